/** Judges one run that is tried for a map. */

import * as strings from '#strings/map.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { tellResult } from '../answer/tell-result.ts';
import { compareRuns, differenceFromFine, differenceOfEquals } from '../effects/compare-runs.ts';
import { type Difference, isWorse } from '../effects/difference.ts';
import { RUN_WORK } from '../extra-run.ts';
import { accountOf } from '../outcome/account.ts';
import { causeOf } from '../outcome/cause.ts';
import { riskOf } from '../outcome/doubt.ts';
import { firstBroken } from '../standing.ts';
import type { Trial } from './trial-result.ts';

/** An event of a scenario's own code takes about this many times as long. */
const CODE_COST = 8;
/** Reading this many events takes as long as computing one. */
const READS_PER_EVENT = 4;

/** `brief` and `text` say why. */
export function impossible(difference: 'none' | 'unknown', brief: string, text = brief): Trial {
  return { difference, severity: 'none', text, brief, topic: brief, size: 0, cost: 0 };
}

export function tooCostly(): Trial {
  return { ...impossible('unknown', strings.tooCostly), severity: 'unknown', cost: RUN_WORK };
}

/** Both runs are finished, and the same before `at`. */
export function* trialOf(run: Simulation, without: Simulation, at: TrueTime): Pieces<Trial> {
  const comparison = yield* compareRuns(run, without);
  const { difference, finding } = comparison;
  const text = String(joined([tellResult(comparison), causeOf(run, finding?.undone)]));
  const trial = {
    difference,
    text,
    brief: '',
    topic: '',
    size: 0,
    cost: yield* costOf(run, at),
    ...(yield* luckOf(run)),
  };
  if (finding === undefined) return { ...trial, severity: yield* differenceOfEquals(run, without) };
  const end = yield* differenceFromFine(run);
  const before = yield* differenceFromFine(without);
  const plain = { ...trial, ...finding.summary, severity: difference };
  if (difference === 'slower' && isWorse(end) && isWorse(before))
    return { ...plain, topic: 'on top', brief: strings.onTop(plain.brief), briefest: undefined, isOnTop: true };
  if ((difference !== 'stuck' && difference !== 'refused') || !isHarm(before)) return plain;
  // Work that is not done can keep the run's own damage from happening.
  const isOnTop = isHarm(end);
  const brief = (isOnTop ? strings.onTop : strings.instead)(plain.brief);
  return { ...plain, topic: `${plain.topic} ${isOnTop}`, brief, isOnTop };
}

function isHarm(severity: Difference): boolean {
  return severity === 'harm' || severity === 'broken';
}

/** A finished run by itself, with nothing to compare it to. */
export function* trialOfOutcome(run: Simulation): Pieces<Trial> {
  const severity = yield* differenceFromFine(run);
  const cost = yield* costOf(run, 0);
  return { difference: 'unknown', severity, text: '', brief: '', topic: '', size: 0, cost, ...(yield* luckOf(run)) };
}

function* luckOf(run: Simulation): Pieces<Pick<Trial, 'isLucky'>> {
  const { told, status } = yield* accountOf(run);
  const endsWell = status !== 'short' && told?.result !== 'allowed' && firstBroken(run) === undefined;
  return endsWell && riskOf(run, told) ? { isLucky: true } : {};
}

function* costOf(run: Simulation, from: TrueTime): Pieces<number> {
  const { ahead, later } = yield* accountOf(run);
  const { trace } = ahead ?? later ?? run;
  const computed = (trace.length - trace.countAt(from)) * (run.scenario.code === undefined ? 1 : CODE_COST);
  return computed + Math.floor(run.trace.length / READS_PER_EVENT) + 1;
}
