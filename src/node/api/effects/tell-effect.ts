/** Puts an effect together from the comparison of two runs and the path between them. */

import * as strings from '#strings/effects.ts';
import { present } from '../../../core/base/assert.ts';
import type { Pieces } from '../../../core/base/pieces.ts';
import { joined } from '../../../core/base/words.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { reasonFor, tellNoArrival } from '../../../story/answer/no-effect.ts';
import { tellOtherLine } from '../../../story/answer/other-lines.ts';
import { ACTS, haveSame } from '../../../story/effects/reach-of-change.ts';
import { shortened } from '../../../story/moments/moment.ts';
import { pathBetween } from '../../../story/path/path.ts';
import type { Effect } from './effect.ts';
import type { Judged } from './verdict.ts';

/** `faults`: those that `without` lacks, the one to tell first. */
export function* tellEffect(
  run: Simulation,
  without: Simulation,
  faults: readonly number[],
  comparison: Judged,
): Pieces<Effect> {
  const { kind, verdict, result, evidence, remark } = comparison;
  const index = present(faults[0], 'fault');
  const isSlight = faults.length === 1 && (kind === 'none' || kind === 'absorbed');
  const reason = isSlight ? reasonFor(run, index, kind === 'none') : undefined;
  if (kind === 'none') return plainEffect(kind, joined([tellNoArrival(run, without, index) ?? reason, result]));
  const { path, steps } = yield* pathBetween(run, without, faults, evidence);
  const other = tellOtherLine(run, without, faults);
  const told = other ? [...steps, { text: other }] : steps;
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
