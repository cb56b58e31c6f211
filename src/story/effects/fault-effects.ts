/** The effect of each fault of a run, computed from the run without it (docs/effects.md). */
import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type Allowance, extraRun, RUN_WORK, withoutFaults } from '../extra-run.ts';
import { groupOf } from '../moments/fault-marks.ts';
import { tellMoot } from '../moments/tell-fault.ts';
import { isAction, originOf } from '../origin.ts';
import { compareRuns } from './compare-runs.ts';
import type { Effect, EffectKind, FaultEffect } from './effect.ts';
import { reasonFor } from './reasons.ts';

/** For all the extra runs of one scenario. */
const ALL_WORK = 6 * RUN_WORK;
const DAMAGE: readonly EffectKind[] = ['refused', 'stuck', 'harm', 'broken'];

const cache = new WeakMap<Simulation, readonly FaultEffect[]>();

/** One for each fault, in the scenario's order. The run must have ended. */
export function* faultEffects(run: Simulation): Pieces<readonly FaultEffect[]> {
  const effects = cache.get(run) ?? (yield* findEffects(run));
  cache.set(run, effects);
  return effects;
}

function* findEffects(run: Simulation): Pieces<readonly FaultEffect[]> {
  const { scenario, trace } = run;
  const allowance = { left: ALL_WORK };
  const applied = new Set(eventsOfKind(trace, 'fault').map((id) => trace.subject(id)));
  const effects = new Map<number, FaultEffect>();
  const harmless: number[] = [];
  // The user's latest fault comes first, in case the allowance runs out.
  for (const index of [...originOf(run).ownFaults.toReversed(), ...scenario.faults.keys()]) {
    const fault = scenario.faults[index];
    if (fault === undefined || effects.has(index)) continue;
    if (!applied.has(index) && run.status === 'finished') {
      effects.set(index, { fault: index, kind: 'none', text: joined([strings.nothingChanges, tellMoot(run, fault)]) });
      // Another fault may have taken its target, and so cover for it.
      if (groupOf(run, index).length === 1 && !isAction(run, fault)) harmless.push(index);
      continue;
    }
    const group = groupOf(run, index).filter((one) => one === index || applied.has(one));
    const { kind, text } = yield* effectOf(run, [], group, allowance);
    if (group.length > 1) share(effects, group, { kind, text: strings.ofGroup(group.length, text) });
    else {
      const reason = DAMAGE.includes(kind) ? yield* needOfOthers(run, index, allowance) : reasonFor(run, index, kind);
      effects.set(index, {
        fault: index,
        kind,
        text: joined(kind === 'none' || DAMAGE.includes(kind) ? [text, reason] : [reason, text]),
      });
      if (isHarmless(kind) && !isAction(run, fault)) harmless.push(index);
    }
  }
  const unnoticed = harmless.filter((index) => effects.get(index)?.kind !== 'slower');
  const covered =
    (yield* coveredEffect(run, harmless, DAMAGE, allowance)) ??
    (yield* coveredEffect(run, unnoticed, ['slower'], allowance));
  if (covered !== undefined) {
    const hasMoot = covered.faults.some((index) => !applied.has(index));
    share(effects, covered.faults, { ...covered, text: joined([covered.text, hasMoot && strings.oneIsMoot]) });
  }
  return [...effects.values()].sort((a, b) => a.fault - b.fault);
}

/** A short delay can push work into another fault's outage. The sentence then names that outage, so this explains it. */
function* needOfOthers(run: Simulation, index: number, allowance: Allowance): Pieces<string | undefined> {
  const { faults } = run.scenario;
  const others = faults.flatMap((fault, other) => (other === index || isAction(run, fault) ? [] : [other]));
  if (others.length === 0 || !originOf(run).ownFaults.includes(index)) return undefined;
  const { kind } = yield* effectOf(run, others, [...others, index], allowance);
  return isHarmless(kind) ? strings.onlyWithOthers : undefined;
}

function isHarmless(kind: EffectKind): boolean {
  return kind === 'none' || kind === 'absorbed' || kind === 'slower';
}

function share(effects: Map<number, FaultEffect>, faults: readonly number[], { kind, text }: Effect): void {
  for (const fault of faults) effects.set(fault, { fault, kind, text, together: faults.toSorted((a, b) => a - b) });
}

/** Compares the run without the faults `absent` to the run without the faults `removed`. */
function* effectOf(
  run: Simulation,
  absent: readonly number[],
  removed: readonly number[],
  allowance: Allowance,
): Pieces<Effect> {
  const unknown: Effect = { kind: 'unknown', text: strings.notComputed };
  if (run.status !== 'finished') return unknown;
  // A comparison reads both runs whole, even where they share their past.
  allowance.left -= run.trace.length;
  const now = absent.length === 0 ? run : yield* extraRun(run, withoutFaults(run.scenario, absent), allowance);
  const without = now && (yield* extraRun(run, withoutFaults(run.scenario, removed), allowance));
  return now && without ? yield* compareRuns(now, without, allowance) : unknown;
}

/**
 * Faults can cover for each other, so that taking back only one helps nothing. To blame no bystander, this finds a
 * smallest set that does the damage, and adds each fault that can stand in for one of its members.
 */
function* coveredEffect(
  run: Simulation,
  harmless: readonly number[],
  kinds: readonly EffectKind[],
  allowance: Allowance,
): Pieces<(Effect & { readonly faults: readonly number[] }) | undefined> {
  if (harmless.length < 2) return undefined;
  const all = yield* effectOf(run, [], harmless, allowance);
  if (!kinds.includes(all.kind)) return undefined;
  function* suffice(kept: readonly number[]): Pieces<boolean> {
    const absent = harmless.filter((one) => !kept.includes(one));
    return kept.length > 0 && (yield* effectOf(run, absent, harmless, allowance)).kind === all.kind;
  }
  let core = harmless;
  for (const fault of harmless) {
    const fewer = core.filter((one) => one !== fault);
    if (yield* suffice(fewer)) core = fewer;
  }
  const faults = [...core];
  for (const fault of harmless)
    for (const place of core.keys())
      if (!faults.includes(fault) && (yield* suffice(core.with(place, fault)))) faults.push(fault);
  const fewest = faults.length < harmless.length ? yield* effectOf(run, [], faults, allowance) : all;
  const [blamed, { kind, text }] = fewest.kind === all.kind ? [faults, fewest] : [harmless, all];
  return { faults: blamed, kind, text: strings.ofCovering(blamed.length, text) };
}
