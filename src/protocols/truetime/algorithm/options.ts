/** The knobs; durations in µs. */
import { defineOptions, MS, type OptionsOf } from '../../toolkit.ts';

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
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits for a reply before it gives up.',
    fallback: 1000 * MS,
    perProcess: true,
    usedBy: ({ clients }) => clients,
  },
  offsetCheck: {
    title: 'Monitor clock offsets',
    hint: 'Each server compares its clock with the others, and stops itself if it is too far off, as in CockroachDB.',
    fallback: false,
  },
  checkInterval: {
    title: 'Check interval',
    hint: 'How often a server measures its offsets. A clock that jumps can do harm until the next check.',
    fallback: 250 * MS,
    min: 20 * MS,
    needs: { option: 'offsetCheck', values: [true] },
    perProcess: true,
  },
});

export type TruetimeOptions = OptionsOf<typeof options>;
