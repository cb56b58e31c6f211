/** Runs a scenario with one seed, as far as its measures need, and keeps only their values. */

import type { Pieces } from '../../core/base/pieces.ts';
import { partsWithin } from '../../core/language/expression.ts';
import type { Fault, Micros } from '../../core/model/scenario.ts';
import { resultOf } from '../../core/scenario/query/ask.ts';
import { numberOf } from '../../core/scenario/query/find-events.ts';
import type { Query } from '../../core/scenario/query/query.ts';
import { termsOf } from '../../core/scenario/query/query.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { beginLean } from '../../core/sim/engine/lean.ts';
import { advance } from '../../core/sim/engine/simulation.ts';
import { timesOf } from '../../core/sim/staging/lines.ts';
import { isUnresolved } from '../../core/sim/staging/written.ts';
import { type Metric, measureIn } from './metric.ts';
import { SOURCES } from './readings.ts';
import type { Subject } from './settings.ts';
import { isUnmeasured, lacksVerdict, overlooksClaim } from './unknowns.ts';
import { withSeed } from './variants.ts';

/** One run. */
export interface Dot {
  readonly seed: number;
  /** One for each metric. */
  readonly values: readonly DotValue[];
  /** A fault found no target. */
  readonly isMoot: boolean;
  /** A fault is due to begin or end after the run, so its harm may not show. */
  readonly isCutShort?: true;
  /** A measure asks about all claims. None is broken, but one has no verdict. */
  readonly hasOpenClaim?: true;
}

/** Times are in µs. null: the run has no value, or met a limit. `atLeast`: a wait had not ended, or a claim has no verdict. */
export type DotValue = number | boolean | null | { readonly atLeast: number };

/** The work between two looks at the measures grows from `first` to `most`, which takes a few ms. */
const SLICE = { first: 128, most: 4096, growth: 1.5 };

export function* measureRun(variant: Subject, seed: number, metrics: readonly Metric[]): Pieces<Dot> {
  const scenario = withSeed(variant, seed);
  if (scenario === undefined) return { seed, values: metrics.map(() => null), isMoot: false };
  let run = beginLean(scenario, variant.protocol, { judges: metrics.some(({ needsClaims }) => needsClaims) });
  const mayStop = metrics.every(({ settles }) => settles);
  for (let work = mayStop ? SLICE.first : SLICE.most; ; work = Math.min(work * SLICE.growth, SLICE.most)) {
    run = advance(run, scenario.duration, work);
    yield;
    if (run.status === 'running' && !isSettled(run, metrics)) continue;
    const values = metrics.map((metric) => (run.status === 'exhausted' ? null : valueIn(run, metric)));
    const isLate = (fault: Fault) => !isUnresolved(fault) && (timesOf(fault)[1] ?? fault.at) > scenario.duration;
    const isCutShort = run.scenario.faults.some(isLate) && !isSettled(run, metrics);
    const hasOpenClaim = metrics.some(({ query }) => overlooksClaim(run, query));
    return {
      seed,
      values,
      isMoot: hasMootFault(run, metrics),
      ...(isCutShort && { isCutShort }),
      ...(hasOpenClaim && { hasOpenClaim }),
    };
  }
}

/** Whether the rest of the run cannot change any value. A situation that has not occurred still may. */
function isSettled(run: Simulation, metrics: readonly Metric[]): boolean {
  return metrics.every((metric) => {
    const value = metric.settles ? valueIn(run, metric) : null;
    return typeof value !== 'object' && (value !== false || metric.query.kind !== 'term');
  });
}

/** One that comes when all values are known does not count, however far the last slice went. */
function hasMootFault(run: Simulation, metrics: readonly Metric[]): boolean {
  const { trace, matches } = run;
  const moot = eventsOfKind(trace, 'moot').find((id) => trace.word(id) === 'begin');
  if (moot === undefined) return false;
  const reached = trace.at(moot);
  return !isSettled(
    { ...run, reached, trace: trace.prefix(moot), matches: matches.filter(({ at }) => at < reached) },
    metrics,
  );
}

export interface Batch {
  readonly seeds: readonly number[];
  readonly metrics: readonly Metric[];
}

export function* measureRuns(run: Subject, { seeds, metrics }: Batch): Pieces<readonly Dot[]> {
  const dots: Dot[] = [];
  for (const seed of seeds) dots.push(yield* measureRun(run, seed, metrics));
  return dots;
}

export function valueIn(run: Simulation, metric: Metric): DotValue {
  const { query } = metric;
  if (query.kind === 'and' || query.kind === 'or' || query.kind === 'not') {
    // One part may decide, although another is unknown.
    const values = query.parts.map((part) => valueIn(run, { ...metric, query: part }));
    const deciding = query.kind === 'or';
    const unknown = values.find((value) => typeof value === 'object');
    if (query.kind !== 'not' && values.includes(deciding)) return deciding;
    return unknown !== undefined ? unknown : query.kind === 'not' ? !values[0] : !deciding;
  }
  if (lacksVerdict(run, query)) return query.type === 'condition' ? { atLeast: 0 } : null;
  return termsOf(query).some((term) => isUnmeasured(run, term)) ? null : quantityIn(run, metric);
}

function quantityIn(run: Simulation, { query, sources }: Metric): DotValue {
  const used = partsWithin(query).map((part) => measureIn(part)?.id);
  const readings = Object.entries(sources)
    .filter(([id]) => used.includes(id))
    .map(([id, source]) => SOURCES[source]?.read(run).find((one) => one.id === id));
  if (readings.some((reading) => reading?.value === undefined)) return null;
  /** The result if each unfinished wait went on for `more`. */
  const resultWith = (more: Micros) => {
    const filled = (part: Query): Query => {
      const { value, isUnfinished } = readings.find((reading) => reading?.id === measureIn(part)?.id) ?? {};
      if (value !== undefined) return { kind: 'constant', type: 'any', value: value + (isUnfinished ? more : 0) };
      return 'parts' in part ? { ...part, parts: part.parts.map(filled) } : part;
    };
    const result = resultOf(run, filled(query));
    return typeof result === 'boolean' ? result : (numberOf(result) ?? null);
  };
  const now = resultWith(0);
  if (!readings.some((reading) => reading?.isUnfinished)) return now;
  if (query.kind === 'term') return { atLeast: Number(now) };
  return /^[<>]/.test(query.kind) && readings.length === 1 && now === resultWith(Infinity) ? now : null;
}
