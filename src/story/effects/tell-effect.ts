/** Puts an effect together from the comparison of two runs and the path between them. */
import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { shortened } from '../moments/moment.ts';
import { pathBetween } from '../path/path.ts';
import type { Comparison } from './compare-runs.ts';
import type { Effect } from './effect.ts';
import { ACTS, haveSame } from './reach-of-change.ts';
import { reasonFor } from './reasons.ts';

/** `faults`: those that `without` lacks; none after another kind of edit. */
export function* tellEffect(
  run: Simulation,
  without: Simulation,
  faults: readonly number[],
  comparison: Comparison,
): Pieces<Effect> {
  const { kind, verdict, result, evidence, why } = comparison;
  const [only] = faults.length === 1 ? faults : [];
  const reason = only === undefined ? undefined : reasonFor(run, only, verdict);
  if (kind === 'none') return plainEffect(kind, joined([reason, result]));
  const { path, steps } = yield* pathBetween(run, without, faults, evidence);
  const isIgnored = kind === 'absorbed' && (yield* haveSame(ACTS, run.trace, without.trace));
  const cause = why?.();
  const wait = cause && (steps.length > 0 && faults.length > 0 ? cause.wait : cause.text);
  const told = steps.map(({ event, text }) => ({ ...(event !== undefined && { event }), text }));
  const aside = steps.length < 2 && (reason ?? (isIgnored && strings.nobodyReacts));
  return withResult({ kind, verdict, path, steps: told, hides: [] }, aside, result, wait);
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
