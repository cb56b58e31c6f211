/** The options of port and senders; durations in µs. */

import { defineOptions, MS, type OptionsOf, type ProcessId, type ProcessInput, type Scenario } from '../../toolkit.ts';

export const options = defineOptions({
  retry: {
    title: 'Retry',
    hint: 'What a sender does after a timeout: retry at once, or wait longer before each retry.',
    perProcess: true,
    fallback: 'exponential',
    choices: ['exponential', 'at-once'],
    usedBy: senders,
  },
  backOff: {
    title: 'Back-off',
    hint: 'The wait before the first retry. It doubles with each retry, up to the larger value.',
    perProcess: true,
    fallback: [300 * MS, 5000 * MS],
    needs: { option: 'retry', values: ['exponential'] },
    usedBy: senders,
  },
  jitter: {
    title: 'Jitter',
    hint: 'Each wait is random, from 0 to its full length, so that senders do not retry at the same moment.',
    perProcess: true,
    fallback: true,
    needs: { option: 'retry', values: ['exponential'] },
    usedBy: senders,
  },
  maxTries: {
    kind: 'integer',
    title: 'Tries',
    hint: 'How often a request is sent before the sender gives it up.',
    perProcess: true,
    fallback: 10,
    min: 1,
    max: 100,
    usedBy: senders,
  },
  limit: {
    kind: 'integer',
    title: 'Open requests',
    hint: 'How many requests a sender can have open. Further ones wait until one of them ends.',
    perProcess: true,
    fallback: 7,
    min: 1,
    max: 1000,
    usedBy: senders,
  },
  timeout: {
    title: 'Timeout',
    hint: 'How long a sender waits for the reply to one try.',
    perProcess: true,
    fallback: 150 * MS,
    usedBy: senders,
  },
  interval: {
    title: 'Interval',
    hint: 'Average time between two new requests of a sender.',
    perProcess: true,
    fallback: 80 * MS,
    usedBy: senders,
  },
  surge: {
    title: 'Surge',
    hint: 'From when to when new requests come at the surge interval.',
    perProcess: true,
    fallback: [2000 * MS, 3000 * MS],
    min: 0,
    max: 600_000 * MS,
    usedBy: senders,
  },
  surgeInterval: {
    title: 'Surge interval',
    hint: 'Average time between two new requests of a sender during the surge.',
    perProcess: true,
    fallback: 20 * MS,
    usedBy: senders,
  },
  service: { title: 'Service', hint: 'How long the server needs for one request.', fallback: 10 * MS },
  capacity: {
    kind: 'integer',
    title: 'Queue capacity, requests',
    hint: 'How many requests the queue holds. Further ones are dropped.',
    fallback: 20,
    min: 1,
    max: 1000,
    dial: { from: 2, to: 40, step: 1 },
  },
});

export type StormOptions = OptionsOf<typeof options>;
export type StormInput = ProcessInput<StormOptions>;

export function isPort(process: string): boolean {
  return process === 'port';
}

function senders({ processes }: Pick<Scenario, 'processes'>): readonly ProcessId[] {
  return processes.filter((id) => !isPort(id));
}
