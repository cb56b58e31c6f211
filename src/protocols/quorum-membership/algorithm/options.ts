/** The knobs of the group; durations in µs. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const SOURCE =
  'Kleppmann: Designing Data-Intensive Applications, chapter 8, “The truth is defined by the majority”';

export const options = defineOptions({
  heartbeat: {
    title: 'Heartbeat interval',
    hint: 'How often a process sends a heartbeat to all others.',
    fallback: 150 * MS,
    min: 10 * MS,
    perProcess: true,
  },
  timeout: {
    title: 'Timeout',
    hint: 'A process that is not heard for this long is voted dead. A member may act for this long after a heartbeat that a majority acknowledged.',
    fallback: 500 * MS,
    min: 10 * MS,
    dial: { from: 200 * MS, to: 1_500 * MS, step: 50 * MS },
  },
  interval: {
    title: 'Work interval',
    hint: 'How often a member does what only members may do.',
    fallback: 200 * MS,
    min: 10 * MS,
    perProcess: true,
  },
  assumedDrift: {
    kind: 'integer',
    unit: 'ppm',
    title: 'Assumed drift',
    hint: 'By how many millionths one clock may run slower than another. Acknowledgements expire earlier by as much.',
    fallback: 1000,
    min: 0,
    max: 500_000,
  },
});

export type MemberInput = ProcessInput<OptionsOf<typeof options>>;
