/** A plot as plain data, as far as it is known. */

import type { PlotSpec } from '../../core/model/scenario.ts';
import type { Dot } from './measure-run.ts';
import type { Metric } from './metric.ts';
import type { Variant } from './variants.ts';

export interface PlotPlan {
  /** With what the scenario left open filled in. */
  readonly spec: PlotSpec & { readonly seeds: number };
  readonly metrics: readonly Metric[];
  readonly variants: readonly Variant[];
}

export interface Plot extends PlotPlan {
  /** For each variant, the runs so far in the order of their seeds. */
  readonly dots: readonly (readonly Dot[])[];
  /** For each variant, the value of the first metric that a source gives, if any. */
  readonly published?: readonly (number | undefined)[] | undefined;
}

export function isComplete({ dots, spec }: Plot): boolean {
  return dots.every(({ length }) => length >= spec.seeds);
}
