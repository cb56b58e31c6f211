/** Puts an effect together from the comparison of two runs and the path between them. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { shortened } from '../moments/moment.ts';
import { pathBetween } from '../path/path.ts';
import type { Comparison } from './compare-runs.ts';
import type { Effect } from './effect.ts';
import { tellOtherLine } from './other-lines.ts';
import { ACTS, haveSame } from './reach-of-change.ts';
import { reasonFor, tellNoArrival } from './reasons.ts';
import { tellSetting, whyUnused } from './settings.ts';

/** `faults`: those that `without` lacks, the one to tell first; none after another kind of edit. */
export function* tellEffect(
  run: Simulation,
  without: Simulation,
  faults: readonly number[],
  comparison: Comparison,
): Pieces<Effect> {
  const { kind, verdict, result, evidence, remark } = comparison;
  const [index] = faults;
  const fault = run.scenario.faults[index ?? -1];
  const reason = index !== undefined && faults.length === 1 ? reasonFor(run, index, kind) : undefined;
  if (kind === 'none')
    return plainEffect(
      kind,
      joined([fault ? (tellNoArrival(run, without, fault) ?? reason) : yield* whyUnused(run, without), result]),
    );

  const { path, steps } = yield* pathBetween(run, without, faults, evidence);
  const meaning = fault ? undefined : tellSetting(run, without);
  const other = fault && tellOtherLine(run, without, faults);
  const told = [...(meaning ? [{ text: meaning }] : []), ...steps, ...(other ? [{ text: other }] : [])];
  const effect = { kind, verdict, path, steps: told, hides: [] };
  const isUnnoticed = kind === 'absorbed' && steps.length < 2 && (yield* haveSame(ACTS, run.trace, without.trace));
  return withResult(effect, reason ?? (isUnnoticed && strings.nobodyReacts), result, faults.length < 2 && remark);
}

/** An effect without a path. */
export function plainEffect(kind: 'none' | 'unknown', result: string): Effect {
  return withResult({ kind, verdict: kind, path: [], steps: [], hides: [] }, result);
}

export function withResult(
  effect: Omit<Effect, 'text' | 'result'>,
  ...sentences: readonly (string | false | undefined)[]
): Effect {
  const result = shortened(joined(sentences));
  return { ...effect, result, text: joined([...effect.steps.map(({ text }) => text), result]) };
}
