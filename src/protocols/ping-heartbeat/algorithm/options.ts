/** The options of a detector. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  style: {
    title: 'Style',
    hint: 'Heartbeats are sent unasked. Pings ask for an answer and need twice the messages.',
    fallback: 'heartbeat',
    choices: ['heartbeat', 'ping'],
  },
  period: {
    title: 'Period',
    hint: 'Time between two heartbeats, or two pings.',
    perProcess: true,
    fallback: 100 * MS,
    min: 5 * MS,
    dial: { from: 20 * MS, to: 500 * MS, step: 10 * MS },
  },
  timeout: {
    title: 'Timeout',
    hint: 'A process is suspected this long after its last heartbeat, or after a ping without an answer.',
    perProcess: true,
    fallback: 250 * MS,
    min: 5 * MS,
    dial: { from: 20 * MS, to: 1000 * MS, step: 10 * MS },
  },
  crashNotice: {
    title: 'Crash notices',
    hint: 'When a process crashes, a script on its machine tells the other nodes.',
    fallback: false,
  },
  crashOf: {
    title: 'What crashes',
    hint: 'Only the process, or its whole machine, as in a power failure. A dead machine sends no notice.',
    perProcess: true,
    fallback: 'process',
    choices: ['process', 'machine'],
    needs: { option: 'crashNotice', values: [true] },
  },
});

export type DetectorInput = ProcessInput<OptionsOf<typeof options>>;
