/** The knobs of chain replication; durations in µs. */

import { CLIENT_OPTIONS, defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';
import { isController } from './configuration.ts';

export const options = defineOptions({
  heartbeat: {
    kind: 'duration',
    title: 'Heartbeat',
    hint: 'How often a server sends a heartbeat to the control plane.',
    fallback: 50 * MS,
    perProcess: true,
  },
  detectAfter: {
    kind: 'duration',
    title: 'Failure timeout',
    hint: 'How long a server may be silent before the control plane takes it out of the chain. Longer than the lease.',
    fallback: 300 * MS,
    dial: { from: 100 * MS, to: 2000 * MS, step: 50 * MS },
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isController),
  },
  lease: {
    kind: 'duration',
    title: 'Lease',
    hint: 'How long a server may answer reads after a heartbeat that was answered.',
    fallback: 200 * MS,
    min: 0,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isController(id)),
  },
  resend: {
    kind: 'duration',
    title: 'Resend timeout',
    hint: 'How long a server waits for an acknowledgement before it sends its updates again.',
    fallback: 150 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.filter((id) => !isController(id)),
  },
  reply: {
    kind: 'choice',
    title: 'Writes are answered by',
    hint: 'Tail: it answers as soon as it has the update, as in the paper. Head: it answers when the acknowledgement is back, one message delay a link later.',
    // What links of before this option mean.
    fallback: 'head',
    choices: ['head', 'tail'],
  },
  electionTimeout: {
    kind: 'durations',
    title: 'Election timeout',
    hint: 'How long a member of a replicated control plane waits for a leader before it starts an election.',
    fallback: [150 * MS, 300 * MS],
    perProcess: true,
    usedBy: ({ processes }) => processes.filter(isController),
  },
  ...CLIENT_OPTIONS,
});

export type ChainOptions = OptionsOf<typeof options>;

/** A lease has two sides. A server knows the shortest failure timeout of the control plane, and that the longest lease. */
export function withOtherSide({
  id,
  processes,
  options,
  optionsByProcess,
}: ProcessInput<ChainOptions, unknown>): ChainOptions {
  const others = processes.filter((one) => isController(one) !== isController(id));
  const valuesOf = (name: 'lease' | 'detectAfter') =>
    others.map((one) => optionsByProcess?.[one]?.[name] ?? options[name]);
  return isController(id)
    ? { ...options, lease: Math.max(...valuesOf('lease')) }
    : { ...options, detectAfter: Math.min(...valuesOf('detectAfter')) };
}
