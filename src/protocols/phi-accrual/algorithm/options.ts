/** The options of an accrual detector, named as Akka names them where it has them; durations in µs. */
import { defineOptions, MS, type OptionsOf, type ProcessInput } from '../../toolkit.ts';

export const options = defineOptions({
  model: {
    title: 'Model',
    hint: 'The distribution assumed for the intervals: normal (the paper), its logistic approximation (Akka), exponential (Cassandra).',
    fallback: 'normal',
    choices: ['normal', 'logistic', 'exponential'],
  },
  threshold: {
    kind: 'integer',
    title: 'Threshold of φ',
    hint: 'A process is suspected from this φ on. If the model is right, one silence in 10^φ is a mistake.',
    perProcess: true,
    fallback: 8,
    min: 1,
    max: 300,
    dial: { from: 1, to: 20, step: 1 },
  },
  period: {
    title: 'Period',
    hint: 'Time between two heartbeats.',
    perProcess: true,
    fallback: 100 * MS,
    min: 5 * MS,
  },
  check: {
    title: 'Check',
    hint: 'How often φ is computed.',
    perProcess: true,
    fallback: 25 * MS,
    min: 5 * MS,
  },
  samples: {
    kind: 'integer',
    title: 'Samples',
    hint: 'How many intervals are remembered. The oldest are forgotten first.',
    perProcess: true,
    fallback: 100,
    min: 1,
    max: 1000,
  },
  minDeviation: {
    title: 'Minimum deviation',
    hint: 'The standard deviation is never taken below this. Otherwise very regular heartbeats would make the smallest delay look like a crash.',
    perProcess: true,
    fallback: 10 * MS,
    min: 1,
    needs: { option: 'model', values: ['normal', 'logistic'] },
  },
  acceptablePause: {
    title: 'Acceptable pause',
    hint: 'Added to the mean interval, so that pauses of this length cause no suspicion.',
    perProcess: true,
    fallback: 0,
    min: 0,
  },
  firstEstimate: {
    title: 'First estimate',
    hint: 'The interval assumed before any heartbeat has arrived, plus or minus a quarter.',
    perProcess: true,
    fallback: 120 * MS,
    min: 4 * MS,
  },
});

export type AccrualOptions = OptionsOf<typeof options>;
export type AccrualInput = ProcessInput<AccrualOptions>;
