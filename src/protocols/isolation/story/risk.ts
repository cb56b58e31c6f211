/** The anomaly that a weak level allows between the transactions of a run, had they overlapped otherwise. */

import { say, type Words } from '#say';
import { type AnomalyName, capitalized, own, type Risk, type Trace } from '../../toolkit.ts';
import { LEVEL_TITLES, type Level } from '../algorithm/options.ts';
import { anomalyText } from '../claims/claims.ts';
import { longCycleAmong } from './long-cycle.ts';
import { meets, type Plan, plansIn, readsFrom, writeSame } from './plans.ts';

/** Whether a level uses the rule that a flaw leaves out, by the flaw. Other flaws matter at every level. */
const MATTERS: Readonly<Record<string, (level: Level) => boolean>> = {
  'release-read-locks': (level) => level === 'two-phase-locking',
  'no-predicate-locks': (level) => level === 'two-phase-locking',
  'no-validation': (level) => level === 'optimistic' || level === 'serializable',
  'no-deadlock-detection': (level) => level !== 'optimistic',
};

export function areUnused(flaws: readonly string[], level: Level): boolean {
  return flaws.every((flaw) => own(MATTERS, flaw)?.(level) === false);
}

export function allowance(level: Level, damage: Words): Words {
  return say`${capitalized(LEVEL_TITLES[level])} allows ${damage}`;
}

export function riskOf(level: Level, trace: Trace): Risk | undefined {
  const hasSnapshots = level === 'snapshot' || level === 'repeatable-read';
  if (!hasSnapshots && level !== 'read-committed' && level !== 'read-uncommitted') return undefined;
  const plans = plansIn(trace);
  const pairs = plans.flatMap((a) => plans.flatMap((b) => (a.client === b.client ? [] : [[a, b] as const])));
  const [name] = pairs.flatMap(([a, b]) => (a.commits && b.commits && anomalyOf(a, b, hasSnapshots)) || []);
  if (name) return { text: say`${allowance(level, anomalyText(name))} if two transactions overlap.`, damage: 'cycle' };
  const cycle = longCycleAmong(plans, hasSnapshots);
  if (cycle) {
    const when = say`if a transaction of ${cycle.pivot.client} overlaps ${cycle.others} others`;
    return { text: say`${allowance(level, anomalyText(cycle.name))} ${when}.`, damage: 'cycle' };
  }
  if (level !== 'read-uncommitted' || !pairs.some(([a, b]) => readsFrom(a, b))) return undefined;
  return { text: say`${allowance(level, say`a dirty read`)} between a write and its commit.`, damage: 'dirty-read' };
}

/** `a` can miss a write of `b`, and yet have to come after `b`. */
function anomalyOf(a: Plan, b: Plan, hasSnapshots: boolean): AnomalyName | undefined {
  const index = a.accesses.findIndex((one) => !one.isWrite && meets(one, b, true));
  if (index < 0) return undefined;
  const later = hasSnapshots ? [] : a.accesses.slice(index + 1).filter((one) => meets(one, b, true));
  if (later.some(({ isWrite }) => isWrite)) return 'lost update';
  if (later.length > 0) return later.some(({ key }) => key !== undefined) ? 'read skew' : 'phantom';
  return !writeSame(a, b) && readsFrom(b, a) ? 'write skew' : undefined;
}
