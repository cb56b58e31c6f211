/** The knobs: how often a process reads its clock, and what it believes about it. Durations in µs. */
import { defineOptions, MS, type OptionsOf } from '../../toolkit.ts';

export const options = defineOptions({
  interval: {
    title: 'Reading interval',
    hint: 'How often a process reads its clock, measured by that clock.',
    fallback: 500 * MS,
    perProcess: true,
  },
  bound: {
    kind: 'integer',
    unit: 'ppm',
    title: 'Drift bound, ppm',
    hint: 'The largest drift that a process assumes for its clock. Google assumes 200 ppm for its servers.',
    fallback: 200,
    min: 0,
    max: 500_000,
    dial: { from: 0, to: 10_000, step: 100 },
  },
  accuracy: {
    title: 'Accuracy when set',
    hint: 'The largest error of a clock at the start, when it was set.',
    fallback: MS,
    min: 0,
    max: 10_000 * MS,
  },
});

export type DriftOptions = OptionsOf<typeof options>;
