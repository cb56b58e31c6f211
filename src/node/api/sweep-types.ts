/** The library's types for `sweep`. The rule on imports in `types.ts` holds here too. */
import type { SweepRow } from '../../story/plot/sweep-row.ts';
import type { ScenarioOptions } from './types.ts';

export type { SweepRow };

/** The scenario's `plot` and `vary` lines give the defaults. */
export interface SweepOptions extends ScenarioOptions {
  /** `{ loss: ['0%', '10%'] }` or `['loss=0%', 'loss=10%']`, with values as in scenario text. */
  readonly vary?: Readonly<Record<string, readonly (string | number | boolean)[]>> | readonly string[] | undefined;
  /** `[1, 200]` or `'1-200'`, both ends included. Default: 1 to 40. */
  readonly seeds?: readonly [first: number, last: number] | string | undefined;
  /** The name of a measure, or a query. */
  readonly measure?: string | undefined;
  /** A second measure. */
  readonly beside?: string | undefined;
  /** Threads. Default: 1. */
  readonly workers?: number | undefined;
  /** `[3, 8]` or `'3/8'`: run only the third of every eight seeds. */
  readonly shard?: readonly [index: number, count: number] | string | undefined;
  readonly onProgress?: ((progress: { readonly done: number; readonly total: number }) => void) | undefined;
}

export interface SweepResult {
  /** One for each run. The first setting changes slowest, and the seed fastest. */
  readonly rows: readonly SweepRow[];
  /** One for each measure and combination of values. */
  readonly summaries: readonly SweepSummary[];
  /** The plot's sentence. */
  readonly text: string;
  /** With the option `shard`: the data for `lightcone sweep --merge`. Its form may change between releases. */
  readonly shard?: unknown;
}

/** Times are in ms, and shares are fractions. */
export interface SweepSummary {
  readonly settings: SweepRow['settings'];
  readonly measure: string;
  readonly statistic: 'median' | 'mean' | 'share';
  /** null: no run has a value, too many waits are unfinished, or a run has no verdict on the claim. */
  readonly value: number | null;
  /** The ends of the 95 % confidence interval. null: the runs give no bound. */
  readonly low: number | null;
  readonly high: number | null;
  readonly runs: number;
  /** The runs behind `value`, unfinished ones included. */
  readonly counted: number;
  /** For a share: the runs without a verdict on its claim. */
  readonly unfinished: number;
  readonly withoutValue: number;
  readonly moot: number;
}
