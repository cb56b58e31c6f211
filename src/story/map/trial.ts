/** One run that is tried for a map: what a fault did in it, as plain data. */

import * as strings from '#strings/map.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { compareRuns } from '../effects/compare-runs.ts';
import type { Effect, EffectSummary } from '../effects/effect.ts';
import { RUN_WORK } from '../extra-run.ts';
import { accountOf, toldOutcome } from '../outcome/account.ts';
import { causeOf } from '../outcome/cause.ts';
import { resultOf } from '../outcome/outcome.ts';

/**
 * The results on a map, from the least to the worst. They are the kinds of effect, except that a fault which adds no
 * damage is `fine` only if the run ends well, and otherwise `same` or `undecided`. `impossible`: it cannot happen there.
 */
export const GRADES = [
  'untried',
  'impossible',
  'better',
  'fine',
  'same',
  'undecided',
  'slower',
  'refused',
  'stuck',
  'harm',
  'broken',
] as const;
export type Grade = (typeof GRADES)[number];

export interface Trial extends Pick<Effect, 'kind' | 'text'>, EffectSummary {
  readonly grade: Grade;
  /** The damage that the run had without the fault is there too. */
  readonly isOnTop?: boolean;
  /** About the number of events that were computed; 0 if nothing was run. It does not depend on what was cached. */
  readonly cost: number;
}

/** An event of a scenario's own code takes about this many times as long. */
const CODE_COST = 8;
/** Reading this many events takes as long as computing one. */
const READS_PER_EVENT = 4;

/** Pictures have one amber, and a fault that only costs time has the colour of the run's outcome. */
export type ShownGrade = Exclude<Grade, 'slower' | 'refused' | 'stuck'>;

export function shownGrade({ grade, isOnTop }: Pick<Trial, 'grade' | 'isOnTop'>): ShownGrade {
  if (grade === 'slower') return isOnTop ? 'same' : 'fine';
  return grade === 'refused' || grade === 'stuck' ? 'harm' : grade;
}

export function looksAlike(a: Trial, b: Trial): boolean {
  return shownGrade(a) === shownGrade(b);
}

export function isAlike(a: Trial, b: Trial): boolean {
  return a.grade === b.grade && a.topic === b.topic;
}

export function isSameEffect(a: Trial, b: Trial): boolean {
  return isAlike(a, b) && a.kind === b.kind;
}

export function isDamage(grade: Grade): boolean {
  return GRADES.indexOf(grade) >= GRADES.indexOf('slower');
}

/** `brief` and `text` say why. */
export function impossible(kind: 'none' | 'unknown', brief: string, text = brief): Trial {
  return { kind, grade: 'impossible', text, brief, topic: brief, size: 0, cost: 0 };
}

export function tooCostly(): Trial {
  return { ...impossible('unknown', strings.tooCostly), grade: 'untried', cost: RUN_WORK };
}

/** Both runs are finished, and the same before `at`. */
export function* trialOf(run: Simulation, without: Simulation, at: TrueTime): Pieces<Trial> {
  const { kind, result, undone, remark, summary } = yield* compareRuns(run, without);
  const text = joined([result, causeOf(run, undone), remark]);
  const trial = { kind, text, brief: '', topic: '', size: 0, cost: yield* costOf(run, at) };
  const end = yield* gradeOfEnd(run);
  const before = yield* gradeOfEnd(without);
  if (kind === 'none' || kind === 'absorbed' || kind === 'unknown')
    return { ...trial, grade: !isDamage(end) ? end : isDamage(before) ? 'same' : 'undecided' };
  const plain = { ...trial, ...summary, grade: kind };
  if (kind === 'slower' && isDamage(end) && isDamage(before))
    return { ...plain, topic: 'on top', brief: strings.onTop(plain.brief), briefest: undefined, isOnTop: true };
  if ((kind !== 'stuck' && kind !== 'refused') || !isHarm(before)) return plain;
  // Work that is not done can keep the run's own damage from happening.
  const isOnTop = isHarm(end);
  const brief = (isOnTop ? strings.onTop : strings.instead)(plain.brief);
  return { ...plain, topic: `${plain.topic} ${isOnTop}`, brief, isOnTop };
}

function isHarm(grade: Grade): boolean {
  return grade === 'harm' || grade === 'broken';
}

/** A finished run by itself, with nothing to compare it to. */
export function* trialOfOutcome(run: Simulation): Pieces<Trial> {
  const grade = yield* gradeOfEnd(run);
  return { kind: 'unknown', grade, text: '', brief: '', topic: '', size: 0, cost: yield* costOf(run, 0) };
}

/** An outcome that only needs more time is judged by running on. */
function* gradeOfEnd(run: Simulation): Pieces<Grade> {
  const result = yield* resultOf(run);
  if (result === 'fine' || result === 'broken') return result;
  const { told, entries, later } = yield* accountOf(run);
  if (result === 'allowed') {
    const isStuck = entries.some(({ status, tally }) => status === 'short' && tally.waiting + tally.abandoned > 0);
    return told?.result === 'harm' ? 'harm' : isStuck ? 'stuck' : 'refused';
  }
  if (later === undefined || later.verdicts.some(({ holds }) => holds === false)) return 'undecided';
  return (toldOutcome(later)?.result ?? 'fine') === 'fine' ? 'fine' : 'undecided';
}

function* costOf(run: Simulation, from: TrueTime): Pieces<number> {
  const { trace } = (yield* accountOf(run)).later ?? run;
  const computed = (trace.length - trace.countAt(from)) * (run.scenario.code === undefined ? 1 : CODE_COST);
  return computed + Math.floor(run.trace.length / READS_PER_EVENT) + 1;
}
