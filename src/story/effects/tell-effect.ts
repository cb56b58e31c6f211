/** Puts an effect together from the comparison of two runs and the path between them. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import { isSame } from '../../core/sim/engine/difference.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { shortened } from '../moments/moment.ts';
import { type Account, accountOf } from '../outcome/account.ts';
import { pathBetween } from '../path/path.ts';
import type { Comparison } from './compare-runs.ts';
import type { Effect } from './effect.ts';
import { ACTS, haveSame } from './reach-of-change.ts';
import { reasonFor } from './reasons.ts';
import { whyUnused } from './unused-setting.ts';

/** `faults`: those that `without` lacks; none after another kind of edit. */
export function* tellEffect(
  run: Simulation,
  without: Simulation,
  faults: readonly number[],
  comparison: Comparison,
): Pieces<Effect> {
  const { kind, verdict, result, evidence, why, remark } = comparison;
  const [only] = faults.length === 1 ? faults : [];
  const account = yield* accountOf(run);
  const isHarmless = kind === 'none' || (kind === 'absorbed' && account.status !== 'short' && verdict !== 'hides');
  const reason = only !== undefined && isHarmless ? reasonFor(run, only, kind) : undefined;
  if (kind === 'none')
    return plainEffect(kind, joined([faults.length === 0 ? yield* whyUnused(run, without) : reason, result]));
  const { path, steps } = yield* pathBetween(run, without, faults, evidence);
  const isIgnored = kind === 'absorbed' && (yield* haveSame(ACTS, run.trace, without.trace));
  const cause = why?.();
  // A reaction has said what a job that has ended was waiting for.
  const wait =
    cause &&
    (steps.length === 0 || faults.length === 0 ? cause.text : steps.length < 2 || cause.isWaiting ? cause.wait : '');
  const told = steps.map(({ event, text }) => ({ ...(event !== undefined && { event }), text }));
  const aside =
    steps.length < 2 &&
    (reason ??
      (isIgnored
        ? strings.nobodyReacts
        : kind === 'absorbed' && tellUntouched(account, yield* accountOf(without), path[0])));
  return withResult({ kind, verdict, path, steps: told, hides: [] }, aside, result, wait, remark);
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

/** Says so if the planned work ends before the change acts, or exactly as it does without it. */
function tellUntouched(now: Account, other: Account, first: EventId | undefined): string {
  const [ends = [], usual] = [now, other].map(({ entries }) =>
    entries.flatMap(({ work, jobs }) =>
      work.isOngoing ? [] : [...jobs.values()].map(({ until = Infinity }) => until),
    ),
  );
  if (first === undefined || ends.length === 0 || !isSame(ends, usual) || ends.includes(Infinity)) return '';
  return ends.every((at) => at <= now.run.trace.at(first)) ? strings.comesAfterWork : strings.delaysNoWork;
}
