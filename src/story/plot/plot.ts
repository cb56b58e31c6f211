/** A plot of many runs: what it compares, and its dots (docs/plots.md). */

import { evenSample } from '../../core/base/even-sample.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { ok, type Problem, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { MAX_PLOT_VARIANTS } from '../../core/scenario/limits.ts';
import { printText } from '../../core/scenario/text/print.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { begin } from '../../core/sim/engine/simulation.ts';
import type { Catalog } from '../../core/sim/protocol.ts';
import { extraRun } from '../extra-run.ts';
import { type Dot, measureRuns } from './measure-run.ts';
import { type Metric, readMetric } from './metric.ts';
import type { Plot, PlotPlan } from './plot-data.ts';
import { withListsSplit } from './setting-values.ts';
import { usualMeasure, usualVary } from './suggestions.ts';
import { type Variant, variantsOf } from './variants.ts';

export const USUAL_SEEDS = 40;
/** A protocol may give a measure only in some runs. So many variants are asked before its name is refused. */
const MAX_SAMPLES = 4;

/** Checks every value and measure before the runs begin. `run` has ended. Without `wanted`, a setting is chosen for it. */
export function* planPlot(
  run: Simulation,
  catalog: Catalog,
  wanted = run.scenario.plot,
): Pieces<Result<PlotPlan, string>> {
  const measure = wanted?.measure ?? usualMeasure(run);
  const given = wanted ? wanted.vary : yield* usualVary(run, measure, catalog);
  // Only the scenario's own lines are repaired: an option of `sweep` is one value.
  const vary = given && isSame(given, run.scenario.plot?.vary) ? withListsSplit(run, given) : given;
  const spec = { seeds: USUAL_SEEDS, ...wanted, ...(vary && { vary }), measure };
  yield;
  const variants = variantsOf(run, spec.vary ?? {}, catalog);
  if (!variants.ok) return variants;
  const metrics: Metric[] = [];
  for (const text of [measure, spec.beside ?? []].flat()) {
    const metric = yield* metricFor(text, run, variants.value);
    if (!metric.ok) return metric;
    metrics.push(metric.value);
  }
  return ok({ spec, metrics, variants: variants.value });
}

/** A name that the run lacks may belong to a variant, such as `S7` with more processes. */
function* metricFor(text: string, run: Simulation, variants: readonly Variant[]): Pieces<Result<Metric, string>> {
  let metric = yield* readMetric(text, run);
  for (const { scenario, protocol } of evenSample(variants, MAX_SAMPLES)) {
    if (metric.ok && !metric.value.warning) break;
    const sample = yield* extraRun(begin(scenario, protocol), scenario);
    const other = sample && (yield* readMetric(text, sample));
    if (other?.ok && !(metric.ok && other.value.warning)) metric = other;
  }
  return metric;
}

/** On this thread. Runs that the page has shown are not computed again. */
export function* computePlot(plan: PlotPlan): Pieces<Plot> {
  const dots: (readonly Dot[])[] = [];
  for (const variant of plan.variants) {
    const known = knownDots(plan, variant);
    const more = yield* measureRuns(variant, { metrics: plan.metrics, seeds: seedsAfter(known, plan.spec.seeds) });
    dots.push(keepDots(plan, variant, [...known, ...more]));
  }
  return { ...plan, dots };
}

export function seedsAfter({ length }: readonly Dot[], last: number): readonly number[] {
  return Array.from({ length: last - length }, (_, index) => length + index + 1);
}

/** The latest rows of dots, so that another value or more seeds compute only what is new. */
const cache = new Map<string, readonly Dot[]>();

function keyOf({ metrics }: PlotPlan, { scenario, protocol }: Variant): string {
  return [printText({ ...scenario, seed: 0 }, protocol), ...metrics.map(({ text }) => text)].join('\n');
}

export function knownDots(plan: PlotPlan, variant: Variant): readonly Dot[] {
  return cache.get(keyOf(plan, variant))?.slice(0, plan.spec.seeds) ?? [];
}

export function keepDots(plan: PlotPlan, variant: Variant, dots: readonly Dot[]): readonly Dot[] {
  const key = keyOf(plan, variant);
  cache.delete(key);
  cache.set(key, dots);
  for (const old of [...cache.keys()].slice(0, -MAX_PLOT_VARIANTS)) cache.delete(old);
  return dots;
}

/** Why a plot is refused, or its values and measures may not be those meant. */
export function plotWarnings(plan: Result<PlotPlan, string>): readonly Problem[] {
  if (!plan.ok) return [{ path: 'plot', message: plan.error }];
  const { variants, metrics } = plan.value;
  const messages = [
    ...new Set(variants.flatMap(({ warnings }) => warnings)),
    ...metrics.flatMap(({ text, warning }) => (warning ? `in ${quote(text)}, ${warning}` : [])),
  ];
  return messages.map((message) => ({ path: '', message }));
}
