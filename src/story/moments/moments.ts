/** A run told in moments: the few turns that a teacher would stop at, and the outcome (docs/dev/moments.md). */

import { atOnce } from '../../core/base/at-once.ts';
import { memoize } from '../../core/base/memoize.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { successOf } from '../goal.ts';
import { markedMoments } from '../marks/marked-moments.ts';
import { toldOutcome } from '../outcome/account.ts';
import { findOutcome } from '../outcome/outcome.ts';
import type { TimeSpan } from '../view/time-span.ts';
import { chooseMoments, keyOf } from './choose-moments.ts';
import { momentOfInstant } from './moment.ts';
import { type Moment, worded } from './moment-type.ts';
import { isAtEnd } from './shown-moment.ts';

/** A stretch of a run with its moments. Most runs are one chapter. Both ends of the span belong to it. */
export interface Chapter extends TimeSpan {
  /** Ascending, each at a time of its own. The last chapter of a computed run ends with the outcome. */
  readonly moments: readonly Moment[];
  /** The moment that the run exists for. */
  readonly key: Moment | undefined;
}

/** A longer run has several chapters, so that the moments around the playhead cost the same in any run. */
export const CHAPTER_EVENTS = 30_000;

const chaptersOf = memoize((_: Simulation) => new Map<TrueTime, Chapter>());

/** The moments of a run; of a long one, those around `at`. */
export function moments(simulation: Simulation, at: TrueTime = 0): readonly Moment[] {
  return atOnce(chapterAt(simulation, at)).moments;
}

/** The moments of all chapters. */
export function* allMoments(simulation: Simulation): Pieces<readonly Moment[]> {
  const all: Moment[] = [];
  for (let time = 0; time <= simulation.reached;) {
    const chapter = yield* chapterAt(simulation, time);
    all.push(...chapter.moments);
    time = chapter.to + 1;
  }
  return all;
}

/** For a still. In a long run it comes from the chapter with the goal or a broken claim, or from the first. */
export function* keyMoment(simulation: Simulation): Pieces<Moment | undefined> {
  const broken = simulation.verdicts.find(({ holds }) => holds === false);
  return (yield* chapterAt(simulation, (successOf(simulation) ?? broken)?.at ?? 0)).key;
}

/** Where Next (`1`) or Back (`-1`) leads from `at`, across chapters. */
export function* adjacentMoment(simulation: Simulation, at: TrueTime, direction: 1 | -1): Pieces<Moment | undefined> {
  for (let time = Math.min(at, simulation.reached); time >= 0 && time <= simulation.reached;) {
    const { from, to, moments: all } = yield* chapterAt(simulation, time);
    const found = direction > 0 ? all.find((one) => one.at > at) : all.findLast((one) => one.at < at);
    if (found !== undefined) return found;
    time = direction > 0 ? to + 1 : from - 1;
  }
  return undefined;
}

export function* chapterAt(simulation: Simulation, at: TrueTime): Pieces<Chapter> {
  const span = spanAt(simulation, at);
  const known = chaptersOf(simulation);
  const chapter = known.get(span.from) ?? (yield* markedChapter(simulation, span));
  known.set(span.from, chapter);
  return chapter;
}

function* markedChapter(run: Simulation, span: TimeSpan): Pieces<Chapter> {
  const { moments: chosen, key } = yield* readChapter(run, span);
  const all = yield* markedMoments(run, chosen, span);
  return { ...span, moments: all, key: key && (all.find(({ at }) => at >= key.at) ?? all.at(-1)) };
}

/** The first chapter's moments, for a layout. They end as the protocol tells it, since the outcome needs further runs. */
export function* unjudgedMoments(run: Simulation): Pieces<readonly Moment[]> {
  const span = spanAt(run, 0);
  const chosen = yield* chooseIn(run, span);
  if (!isAtEnd(run, span.to)) return yield* markedMoments(run, chosen, span);
  const { text = '', focus } = (run.status === 'finished' && toldOutcome(run)) || {};
  const place = { at: span.to, event: undefined, process: undefined };
  const end: Moment = { ...place, title: '', ...worded(text), focus, weight: 'turn' };
  return yield* markedMoments(run, [...chosen, end], span);
}

/** Whether the run is computed to the end of the chapter around `at`. */
export function isChapterComplete(simulation: Simulation, at: TrueTime): boolean {
  return simulation.status !== 'running' || spanAt(simulation, at).to < simulation.reached;
}

export function spanAt({ trace, reached, protocol }: Simulation, at: TrueTime): TimeSpan {
  if (protocol.momentTimes) return { from: 0, to: Math.max(reached, 0) };
  const first = Math.floor(Math.max(trace.countAt(at) - 1, 0) / CHAPTER_EVENTS) * CHAPTER_EVENTS;
  const next = first + CHAPTER_EVENTS;
  return {
    from: first === 0 ? 0 : trace.at(first),
    to: next < trace.length ? trace.at(next) - 1 : Math.max(reached, 0),
  };
}

/** The moments of any span, chosen without regard to the rest of the run. */
export function* readChapter(simulation: Simulation, span: TimeSpan): Pieces<Chapter> {
  const chosen = yield* chooseIn(simulation, span);
  const outcome = isAtEnd(simulation, span.to) ? yield* findOutcome(simulation) : undefined;
  const all = [...chosen, ...(outcome === undefined ? [] : [outcome])];
  return { ...span, moments: all, key: keyOf(simulation, all) };
}

function* chooseIn(run: Simulation, span: TimeSpan): Pieces<readonly Moment[]> {
  const all = yield* sentencesIn(run, span.from, isAtEnd(run, span.to) ? run.reached - 1 : span.to);
  return run.protocol.momentTimes === undefined ? chooseMoments(run, all) : all;
}

export function* sentencesIn(simulation: Simulation, from: TrueTime, to: TrueTime): Pieces<readonly Moment[]> {
  const found: Moment[] = [];
  for (const at of instantsIn(simulation, from, to)) {
    const moment = yield* momentOfInstant(simulation, at);
    if (moment !== undefined) found.push(moment);
  }
  return found;
}

function* instantsIn({ trace, protocol }: Simulation, from: TrueTime, to: TrueTime): Generator<TrueTime> {
  if (protocol.momentTimes) return yield* protocol.momentTimes().filter((at) => at >= from && at <= to);
  const end = trace.countAt(to);
  for (let event = trace.countAt(from - 1); event < end; event = trace.countAt(trace.at(event))) yield trace.at(event);
}
