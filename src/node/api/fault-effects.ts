/** The `effects` of `explain`: for each fault, the effect and the path that the page shows (docs/command-line.md). */

import type { Words } from '#say';
import { holds } from '#strings/answer.ts';
import { instead } from '#strings/differences.ts';
import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type Effect, effectOfFaults } from '../../story/answer/effect.ts';
import { withPath } from '../../story/answer/effect-path.ts';
import { beginOf } from '../../story/answer/other-lines.ts';
import { rowsOf } from '../../story/answer/rows.ts';
import { tellResult } from '../../story/answer/tell-result.ts';
import {
  type Comparison,
  compareRuns,
  goesWrong,
  isBroken,
  keepsFlaws,
  tellAvoided,
} from '../../story/effects/compare-runs.ts';
import type { Difference } from '../../story/effects/difference.ts';
import { type Allowance, extraRun, RUN_WORK, withoutFaults } from '../../story/extra-run.ts';
import { likeFaults } from '../../story/moments/fault-occurrences.ts';
import { withNames } from '../../story/names.ts';
import { disturbances, originOf } from '../../story/origin.ts';
import type { EffectKind, FaultEffect } from './types.ts';

/** For all the extra runs of one scenario. */
const ALL_WORK = 6 * RUN_WORK;
const DAMAGE: readonly Difference[] = ['refused', 'stuck', 'harm', 'broken'];

type SharedEffect = Omit<FaultEffect, 'fault'>;

/** One for each fault, in the scenario's order. The run must have ended. */
export function* faultEffects(run: Simulation): Pieces<readonly FaultEffect[]> {
  const allowance = { left: ALL_WORK };
  const effects = new Map<number, SharedEffect>();
  const acts = (fault: number) => beginOf(run, fault) !== undefined;
  // The user's latest fault comes first, in case the allowance runs out.
  for (const fault of [...originOf(run).ownFaults.toReversed(), ...run.scenario.faults.keys()]) {
    if (effects.has(fault)) continue;
    const group = acts(fault) ? likeFaults(run, fault).filter(acts) : [fault];
    const effect = { ...(yield* effectOf(run, group, allowance)), ...together(group) };
    for (const one of group) effects.set(one, effect);
  }
  const ofKind = (...kinds: EffectKind[]) =>
    disturbances(run).filter((fault) => {
      const { kind = 'unknown', together } = effects.get(fault) ?? {};
      return acts(fault) && together === undefined && kinds.includes(kind);
    });
  // Unlike faults that each cost a little time add up, and do not cover for each other.
  const unnoticed = ofKind('none', 'absorbed');
  const { faults } = run.scenario;
  const alike = unnoticed.filter((fault) => faults[fault]?.kind === faults[unnoticed.at(-1) ?? 0]?.kind);
  const { causes = [], standIns = [] } =
    (yield* jointCause(run, ofKind('none', 'absorbed', 'slower'), DAMAGE, allowance)) ??
    (yield* jointCause(run, alike, ['slower'], allowance)) ??
    {};
  for (const fault of causes) {
    const others = [...causes, ...standIns].filter((one) => one !== fault);
    const effect = yield* effectOf(run, [fault, ...others], allowance);
    if (effect.kind !== 'unknown')
      effects.set(fault, { ...effect, ...together(causes), ...(standIns.length > 0 && { standIns }) });
  }
  return [...effects].map(([fault, effect]) => ({ fault, ...effect })).sort((a, b) => a.fault - b.fault);
}

/** The library has one kind for all runs that are no better and no worse. */
export function kindOf(difference: Difference): EffectKind {
  const isAbsorbed =
    difference === 'fine' || difference === 'lucky' || difference === 'same' || difference === 'undecided';
  return isAbsorbed ? 'absorbed' : difference;
}

function verdictOf({ difference, faults, nuance }: Effect, comparison: Comparison): FaultEffect['verdict'] {
  const { finding, gainsGoal, now, other } = comparison;
  if (finding === undefined && gainsGoal !== undefined) return 'goal';
  if (nuance !== undefined) return nuance;
  if (difference === 'same') return 'fails-anyway';
  const kind = kindOf(difference);
  const { run } = now;
  // A restart or an action may be meant to help. Any other fault only hides what is wrong with a run.
  const mayHelp = faults.every(
    (one) => run.scenario.faults[one]?.kind === 'restart' || !disturbances(run).includes(one),
  );
  if (kind === 'better' || (kind === 'absorbed' && goesWrong(other) && !goesWrong(now)))
    return mayHelp && !(isBroken(other) && keepsFlaws(run, other.run)) ? 'better' : 'hides';
  if (difference === 'undecided') return difference;
  return kind === 'absorbed' && mayHelp ? 'same' : kind;
}

function together(faults: readonly number[]): Pick<FaultEffect, 'together'> {
  return faults.length > 1 ? { together: faults.toSorted((a, b) => a - b) } : {};
}

/** The path starts at the first of the faults. */
function* effectOf(run: Simulation, faults: readonly number[], allowance: Allowance): Pieces<SharedEffect> {
  const comparison = yield* compareWithout(run, [], faults, allowance);
  if (comparison === undefined) {
    const text = strings.notComputed;
    return { kind: 'unknown', verdict: 'unknown', text, path: [], steps: [], result: text, hides: [] };
  }
  // The page offers no path for an action, but here each line that changes the run has one.
  const hasPath = comparison.difference !== 'none';
  const effect = yield* withPath(run, { ...(yield* effectOfFaults(run, faults)), hasPath });
  const hides: number[] = [];
  const { difference, finding, avoided } = comparison;
  const isHiding = difference === 'better' || (DAMAGE.includes(difference) && avoided !== undefined);
  for (const other of isHiding ? disturbances(run).filter((one) => !faults.includes(one)) : []) {
    const alone = yield* compareWithout(run, faults, [...faults, other], allowance);
    if (alone && DAMAGE.includes(alone.difference)) hides.push(other);
  }
  // A step without an event is about another line. Beside a finding, the reason tells that too.
  const steps = effect.steps
    .filter(({ event }) => event !== undefined || finding === undefined)
    .map((step) => ({ ...step, text: withNames(run, step.text) }));
  const result = withNames(run, resultOf(effect, comparison));
  const text = joined([...steps.map((step) => step.text), result]);
  const verdict = verdictOf(effect, comparison);
  return { kind: kindOf(effect.difference), verdict, text, path: effect.path, steps, result, hides };
}

/** What the page shows in parts: the finding, what else differs, and the reason. */
function resultOf({ faults, text }: Effect, comparison: Comparison): Words {
  const { difference, finding, avoided, changes } = comparison;
  const told = changes.find((change) => change.text === finding?.result)?.name;
  const rows = rowsOf(comparison, faults, '').filter(({ name, now }) => name !== '' && name !== told && now !== holds);
  const differences = rows.map(({ name, now, before }) => instead(name, now, before));
  const hidden = avoided?.kind === 'broken' && difference !== 'better' && tellAvoided(avoided);
  return joined([finding?.result, ...differences, hidden, text]) || tellResult(comparison) || strings.noClaimBreaks;
}

/**
 * Faults can cover for each other, so that taking back only one helps nothing. `causes` are the first of them that do
 * the damage, and each of `standIns` could replace one of those. undefined: all together have none of these effects.
 */
function* jointCause(
  run: Simulation,
  harmless: readonly number[],
  effects: readonly Difference[],
  allowance: Allowance,
): Pieces<Record<'causes' | 'standIns', readonly number[]> | undefined> {
  const all = harmless.length < 2 ? undefined : yield* compareWithout(run, [], harmless, allowance);
  if (all === undefined || !effects.includes(all.difference)) return undefined;
  // A count can grow by small steps that nobody covers for.
  if (all.difference === 'harm' && all.finding?.summary?.topic !== 'outcome') return undefined;
  function* suffice(kept: readonly number[]): Pieces<boolean> {
    const absent = harmless.filter((one) => !kept.includes(one));
    const some = kept.length === 0 ? undefined : yield* compareWithout(run, absent, harmless, allowance);
    return some?.difference === all?.difference && some?.finding?.summary?.topic === all?.finding?.summary?.topic;
  }
  // The gallery's faults come before the user's, and each in the order of time.
  const rankOf = (fault: number) =>
    (run.scenario.faults[fault]?.at ?? 0) + (originOf(run).ownFaults.includes(fault) ? run.reached : 0);
  let causes = harmless;
  for (const fault of harmless.toSorted((a, b) => rankOf(b) - rankOf(a) || b - a)) {
    const fewer = causes.filter((one) => one !== fault);
    if (yield* suffice(fewer)) causes = fewer;
  }
  // If the later faults do other harm in their place, the run fails either way.
  const later = harmless.filter((one) => !causes.includes(one));
  const first = all.difference === 'harm' ? yield* compareWithout(run, later, harmless, allowance) : all;
  if (first?.finding?.summary?.brief !== all.finding?.summary?.brief) return undefined;
  const standIns: number[] = [];
  for (const fault of later)
    for (const place of causes.keys())
      if (!standIns.includes(fault) && (yield* suffice(causes.with(place, fault)))) standIns.push(fault);
  // If the damage stays without these, several of the other faults replace them jointly.
  const joint = yield* compareWithout(run, [], [...causes, ...standIns], allowance);
  const involved = joint?.difference === all.difference ? [...causes, ...standIns] : harmless;
  const last = Math.max(...causes.map(rankOf));
  const chosen = involved.filter((fault) => causes.includes(fault) || rankOf(fault) === last);
  // A fault that comes after the damage would have done it too, but is not its cause.
  const { path } = yield* effectOf(run, [...chosen, ...involved.filter((one) => !chosen.includes(one))], allowance);
  const isOnPath = (fault: number) =>
    path.some((id) => run.trace.kind(id) === 'fault' && run.trace.subject(id) === fault);
  const isCause = (fault: number) => isOnPath(fault) && (chosen.includes(fault) || !chosen.some(isOnPath));
  return { causes: involved.filter(isCause), standIns: involved.filter((fault) => !isCause(fault)) };
}

/** Compares the run without the faults `absent` to the run without the faults `removed`. undefined: it costs too much. */
function* compareWithout(
  run: Simulation,
  absent: readonly number[],
  removed: readonly number[],
  allowance: Allowance,
): Pieces<Comparison | undefined> {
  if (run.status !== 'finished' || run.overflow) return undefined;
  // A comparison reads both runs whole, even where they share their past.
  allowance.left -= run.trace.length;
  const now = absent.length === 0 ? run : yield* extraRun(run, withoutFaults(run.scenario, absent), allowance);
  const without = now && (yield* extraRun(run, withoutFaults(run.scenario, removed), allowance));
  return now && without && (yield* compareRuns(now, without, allowance));
}
