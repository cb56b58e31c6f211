/** The knobs; durations in µs. */
import { defineOptions, MS, type OptionsOf } from '../../../core/sim/define.ts';

export const options = defineOptions({
  epsilon: {
    title: 'Clock error ε',
    hint: 'The maximum clock error that servers assume: 1 to 7 ms in Spanner. Each write waits about twice as long.',
    fallback: 7 * MS,
    min: 0,
    max: 10_000 * MS,
    dial: { from: 0, to: 60 * MS, step: MS },
  },
  safeInterval: {
    title: 'Safe-time interval',
    hint: 'How often a server tells the others up to which timestamp its writes are complete.',
    fallback: 100 * MS,
    min: 5 * MS,
    perProcess: true,
    formerly: 'beat',
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits for a reply before it gives up.',
    fallback: 1000 * MS,
    formerly: 'patience',
  },
});

export type TruetimeOptions = OptionsOf<typeof options>;
