/** The knobs; durations in µs. */
import { defineOptions, MS, type OptionsOf } from '../../toolkit.ts';

export const options = defineOptions({
  job: {
    title: 'Job duration',
    hint: 'How long one job takes. Setting the time of day does not change it.',
    fallback: 200 * MS,
    perProcess: true,
  },
  limit: {
    title: 'Job timeout',
    hint: 'A job with a longer measured duration counts as timed out.',
    fallback: 300 * MS,
    perProcess: true,
  },
  poll: {
    title: 'Poll interval',
    hint: 'How often a process asks S1 for the time and steps its clock.',
    fallback: 1000 * MS,
    perProcess: true,
    usedBy: ({ processes }) => processes.slice(1),
  },
});

export type MeasureOptions = OptionsOf<typeof options>;
