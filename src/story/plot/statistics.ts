/** The typical value of many runs, with its confidence interval. */

import { meanOf } from '../../core/base/mean.ts';
import type { Dot } from './measure-run.ts';
import type { Metric } from './metric.ts';

export interface Estimate {
  readonly value: number;
  /** Infinite where the runs give no bound. */
  readonly low: number;
  readonly high: number;
  /** Because of unfinished waits it is only known to be above `value`. */
  readonly isLowerBound?: boolean;
  /** The share if all runs without a verdict counted. `value` counts none of them. */
  readonly most?: number;
}

export interface Summary {
  /** undefined: no run has a value. */
  readonly estimate: Estimate | undefined;
  readonly runs: number;
  /** The runs behind the estimate, unfinished ones included. */
  readonly counted: number;
  /** For a condition: the runs in which its claim has no verdict. */
  readonly unfinished: number;
  readonly withoutValue: number;
  readonly moot: number;
}

/** The standard normal quantile of a two-sided 95 % interval. */
const Z_95 = 1.96;
/** For up to so many rows, the 95 % quantile of Tukey's studentized range. */
// biome-ignore format: a table
const RANGES = [[5, 3.86], [7, 4.17], [10, 4.47], [15, 4.8], [20, 5.01], [30, 5.3], [50, 5.65], [70, 5.86], [100, 6.09]] as const;

/** The quantile for intervals so wide that, among equal rows, two lie apart in only one plot of 20. */
export function quantileFor(rows: number): number {
  const [, range = Infinity] = RANGES.find(([most]) => rows <= most) ?? [];
  return Math.max(Z_95, range / 2);
}

/** Fewer runs give no 95 % interval for a median. */
const FEWEST_RUNS = 6;

/** Times have long tails and may be unfinished. The median of a count of rare events would always be 0. */
export function statisticOf({ unit }: Pick<Metric, 'unit'>): 'share' | 'median' | 'mean' {
  return unit === 'condition' ? 'share' : unit === 'time' ? 'median' : 'mean';
}

/** Of the metric with this index. Runs with a moot fault are another experiment: they count only if there is no other. */
export function summaryOf(
  dots: readonly Dot[],
  metric: Pick<Metric, 'unit'>,
  index: number,
  z: number = Z_95,
): Summary {
  const hit = dots.filter(({ isMoot }) => !isMoot);
  const all = (hit.length > 0 ? hit : dots).map(({ values }) => values[index] ?? null);
  const values = all.filter((value) => value !== null);
  const numbers = values.filter((value) => typeof value !== 'object').map(Number);
  const bounds = values.flatMap((value) => (typeof value === 'object' ? value.atLeast : []));
  const known = metric.unit === 'condition' ? numbers : values;
  return {
    estimate: known.length === 0 ? undefined : ESTIMATORS[statisticOf(metric)](numbers, z, bounds),
    runs: dots.length,
    counted: values.length,
    unfinished: bounds.length,
    withoutValue: all.length - values.length,
    moot: dots.length - hit.length,
  };
}

const ESTIMATORS = { share: estimateShare, mean: estimateMean, median: estimateMedian };

/** Wilson's score interval. */
function estimateShare(ones: readonly number[], z: number, open: readonly number[] = []): Estimate {
  if (open.length > 0) {
    const { value: most, high } = estimateShare([...ones, ...open.map(() => 1)], z);
    return { ...estimateShare([...ones, ...open], z), most, high, isLowerBound: true };
  }
  const value = meanOf(ones) ?? 0;
  const weight = (z * z) / ones.length;
  const centre = (value + weight / 2) / (1 + weight);
  const half = Math.sqrt(weight * value * (1 - value) + (weight * weight) / 4) / (1 + weight);
  return { value, low: value === 0 ? 0 : centre - half, high: value === 1 ? 1 : centre + half };
}

/** Student's interval, with the quantile by Abramowitz and Stegun 26.7.5. */
function estimateMean(numbers: readonly number[], z: number, bounds: readonly number[]): Estimate {
  if (bounds.length > 0) return { ...estimateMean([...numbers, ...bounds], z, []), high: Infinity, isLowerBound: true };
  const value = meanOf(numbers) ?? 0;
  if (numbers.length < FEWEST_RUNS) return { value, low: -Infinity, high: Infinity };
  const freedom = numbers.length - 1;
  const square = z * z;
  const t = z * (1 + (square + 1) / (4 * freedom) + (5 * square * square + 16 * square + 3) / (96 * freedom * freedom));
  const half = t * Math.sqrt((meanOf(numbers.map((one) => (one - value) * (one - value))) ?? 0) / freedom);
  const sorted = numbers.toSorted((a, b) => a - b);
  return { value, low: Math.max(value - half, sorted[0] ?? 0), high: Math.min(value + half, sorted.at(-1) ?? 0) };
}

/** Between two order statistics. An unfinished wait is at least its bound, and may be endless. */
function estimateMedian(numbers: readonly number[], z: number, bounds: readonly number[]): Estimate {
  const finished = numbers.toSorted((a, b) => a - b);
  const least = [...numbers, ...bounds].sort((a, b) => a - b);
  const { length } = least;
  const middle = (sorted: readonly number[]) =>
    ((sorted[(length - 1) >> 1] ?? Infinity) + (sorted[length >> 1] ?? Infinity)) / 2;
  const rank = Math.floor((length + 1 - z * Math.sqrt(length)) / 2);
  return {
    value: middle(least),
    low: least[rank - 1] ?? -Infinity,
    high: finished[length - rank] ?? Infinity,
    isLowerBound: middle(least) < middle(finished),
  };
}
