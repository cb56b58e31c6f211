/** Chooses the moments of a run from all its sentences (docs/dev/moments.md). */

import type { TrueTime } from '../../core/model/scenario.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { leadsTo, statedMatches, successOf } from '../goal.ts';
import { isAction, originOf } from '../origin.ts';
import { evidenceAmong } from './decision-telling.ts';
import type { EditMoments } from './edit-moments.ts';
import { faultOccurrencesAt, isRequired } from './fault-occurrences.ts';
import { isSlide } from './fit.ts';
import type { KeptMoments } from './kept-moments.ts';
import type { Moment } from './moment.ts';
import { ownCalls } from './own-calls.ts';
import { roomForPrepared } from './prepared-moments.ts';

/** How many moments: as a rule; besides the required ones, however many those are; at least. */
const ROOM = { usual: 8, free: 4, least: 3 };
/** Before a goal: the last events that it rests on, and the moments in all. A found run has few that could be skipped. */
const ROOM_FOR_GOAL = { evidence: 6, all: 14 };
const SCORES = { detail: 1, turn: 10, key: 30, harm: 60 };
/** The least score of an event that the first harm recalls: less than a key moment, but more than its repetition. */
const RECALLED = 25;
/** What a moment's place multiplies its score by. */
const FACTORS = { onPath: 2.5, new: 2, afterFault: 1.2 };

export function chooseMoments(
  run: Simulation,
  all: readonly Moment[],
  kept: KeptMoments,
  edit?: EditMoments,
  prepared: ReadonlySet<Moment> = new Set(),
): readonly Moment[] {
  const { keyAt } = originOf(run);
  const isOpen = ({ at }: Moment) => at >= kept.until;
  const isStop = (one: Moment) =>
    isOwnCall(run, one.at) ||
    faultOccurrencesAt(run, one.at).some(
      (occurrence) => isRequired(run, occurrence) && (occurrence.phase !== 'end' || isOpen(one)),
    );
  const stops = all.filter((one) => isStop(one) || one.at === keyAt || kept.times.includes(one.at));
  const chosen = new Set([...stops, ...evidenceAmong(run, all)]);
  const inOrder = () => all.filter((one) => chosen.has(one));
  // In a gallery run, that the same happens again can be the point.
  const isSaid = ({ title, text }: Moment) =>
    !isSlide(run) && [...chosen].some((one) => one.text === text && one.title === title);
  const fill = (size: number, moments: readonly Moment[]) => {
    for (const moment of moments) if (chosen.size < size && !isSaid(moment)) chosen.add(moment);
  };
  fill(Infinity, edit?.required.filter(isOpen) ?? []);
  const reached = statedMatches(run).flatMap(({ at, events }) => [
    at,
    ...events.slice(-ROOM_FOR_GOAL.evidence).map((id) => run.trace.at(id)),
  ]);
  for (const moment of all) if (reached.includes(moment.at)) chosen.add(moment);

  const [turns = [], fillers = []] = rank(run, all, edit).map((list) => list.filter((one) => !chosen.has(one)));
  const success = successOf(run);
  const isCause = success && leadsTo(run, success);
  const causes = turns.filter(({ event }) => event !== undefined && isCause?.(event));
  fill(ROOM_FOR_GOAL.all, causes);
  // Code does not say which events its situation rests on.
  const isAside = ({ at }: Moment) => run.scenario.goal !== undefined && at < (success?.at ?? 0);
  const room = Math.max(ROOM.usual, chosen.size + ROOM.free);
  const free = turns.filter((one) => isOpen(one) && !isAside(one));
  const required = new Set(chosen);
  fill(room, free);
  const missing = [...turns, ...fillers].filter((one) => prepared.has(one) && isOpen(one) && !chosen.has(one));
  if (missing.length > 0) {
    const spare = free.filter((one) => chosen.has(one) && !required.has(one) && !prepared.has(one));
    const most = roomForPrepared(run, inOrder());
    addPrepared(chosen, missing, { spare, most: Math.max(most, room), edit });
  }
  fill(ROOM.least, fillers.filter(isOpen));
  return inOrder();
}

interface Places {
  /** The moments that were chosen only because there was room, the best first. */
  readonly spare: readonly Moment[];
  readonly most: number;
  readonly edit: EditMoments | undefined;
}

/**
 * Changes `chosen`. Prepared moments first replace the lesser ones that have nothing to do with the edit, and then get
 * further places. The edit's own story never gives way.
 */
function addPrepared(chosen: Set<Moment>, missing: readonly Moment[], { spare, most, edit }: Places): void {
  const isLesser = ({ weight }: Moment) => weight === 'turn' || weight === 'detail';
  const unrelated = spare.filter((one) => isLesser(one) && !edit?.path.has(one.at) && !edit?.news.has(one));
  for (const moment of missing) {
    const replaced = unrelated.pop();
    if (replaced !== undefined) chosen.delete(replaced);
    if (chosen.size < most) chosen.add(moment);
  }
}

/** The moment that a still shows. After an edit, a broken claim comes before the event that the header names. */
export function keyOf(run: Simulation, moments: readonly Moment[], edit?: EditMoments): Moment | undefined {
  const { keyAt, gallery, original } = originOf(run);
  const isEndKey = original !== undefined && gallery?.keyAt === original.duration;
  const events = moments.filter(({ event }) => event !== undefined);
  const outcome = moments.find(({ event }) => event === undefined);
  return (
    moments.find(({ at }) => at === keyAt) ??
    events.find(({ at }) => at === successOf(run)?.at) ??
    (isEndKey ? outcome : events.find(({ result }) => result === 'broken')) ??
    events.find((one) => one.at === gallery?.keyAt || one === edit?.key) ??
    (outcome?.weight === 'key' ? outcome : events.find(({ weight }) => weight === 'harm')) ??
    events.findLast(({ weight }) => weight === 'key') ??
    events.at(-1) ??
    outcome
  );
}

/**
 * The turns, and the details and repetitions, each with the best first. Each further moment of one kind scores less, so
 * that a run is told with variety. A fault starts the count again.
 */
function rank(run: Simulation, all: readonly Moment[], edit?: EditMoments) {
  const counts = new Map<string, number>();
  const countOf = (...parts: readonly unknown[]) => {
    const before = counts.get(parts.join()) ?? 0;
    counts.set(parts.join(), before + 1);
    return before;
  };
  const recalled = all.find(({ recalls }) => recalls?.length)?.recalls?.map((event) => run.trace.at(event)) ?? [];
  let faults = 0;
  const rated = all.map((moment) => {
    const { at, title, text, weight, result } = moment;
    const occurrences = faultOccurrencesAt(run, at);
    const isFault =
      isOwnCall(run, at) || occurrences.some(({ fault, phase }) => phase !== 'loss' && !isAction(run, fault));
    if (isFault) faults += 1;
    const isMereLoss =
      weight === 'turn' && occurrences.some(({ phase, event }) => phase === 'loss' && event === moment.event);
    // A protocol signals a repetition by the same title, and a variant by one that differs only in its numbers.
    const isRepeated = () => countOf(faults, title) > 0 || (countOf(title, text) > 0 && !isSlide(run));
    const isFiller = weight === 'detail' || isMereLoss || (isRepeated() && result === undefined);
    const kind = [weight, isFiller, title.replace(/\d+/g, '')];
    const place = edit?.path.has(at) ? FACTORS.onPath : isFault || edit?.news.has(moment) ? FACTORS.new : 1;
    const worth =
      result === 'broken' ? Number.MAX_VALUE : SCORES[weight] * place * (faults > 0 ? FACTORS.afterFault : 1);
    const score = worth / (1 + countOf(faults, kind) + countOf(kind) / 4);
    if (!recalled.includes(at)) return { moment, isFiller, score };
    return { moment, isFiller: false, score: Math.max(score, RECALLED * (edit ? FACTORS.onPath : 1)) };
  });
  rated.sort((a, b) => b.score - a.score);
  return [false, true].map((wanted) => rated.flatMap(({ moment, isFiller }) => (isFiller === wanted ? [moment] : [])));
}

function isOwnCall(run: Simulation, at: TrueTime): boolean {
  return ownCalls(run).some((event) => run.trace.at(event) === at);
}
