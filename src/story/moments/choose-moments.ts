/**
 * Chooses the moments of a run from its sentences, in the order of time and from the past alone. So a later fault, a later
 * request or more time changes no earlier moment (docs/dev/moments.md).
 */

import type { TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { stagesOf, statedMatches, successOf } from '../goal.ts';
import { originOf } from '../origin.ts';
import { isFirstDifference } from './decision-telling.ts';
import { faultOccurrencesAt, isRequired } from './fault-occurrences.ts';
import type { Moment } from './moment.ts';
import { type Call, callBehind, callsOf } from './own-calls.ts';
import { sentenceKinds, subjectOf } from './sentence-kind.ts';

/** The time from one fault or single request to the next. Each starts a new story. */
interface Episode {
  /** The kinds of its moments. */
  readonly told: string[];
  /** By kind and subject: how often such a sentence has come. */
  readonly counts: Map<string, number>;
  /** The kinds and subjects of its moments. */
  readonly subjects: Set<string>;
  /** The turns that may still be told. */
  turnsLeft: number;
}

/** Turns that an episode may tell: at its start, and at least after each key moment or harm. */
const TURNS = { first: 5, afterKey: 3 } as const;
/** A turn that the run has told before is told only while so many are left, so that new ones find room. */
const ROOM_FOR_OLD_TURN = 3;
/** A kind of sentence that came so often in one episode is the system's routine, and no turn in the next. */
const ROUTINE = 3;

export function chooseMoments(run: Simulation, all: readonly Moment[]): readonly Moment[] {
  const { stops, until } = preparedStops(run);
  const { sent, required } = requiredTimes(run);
  const kindOf = sentenceKinds(run);
  const told = new Set<string>();
  /** By kind and values: the times at which its latest moment has come again. */
  const repeats = new Map<string, TrueTime[]>();
  /** The kinds that have been told since the last fault, with their subjects and with their values. */
  const recent = new Set<string>();
  const isFirstStep = firstSteps();
  const chosen: Moment[] = [];
  let episode = newEpisode();
  let before = episode;
  for (const moment of all) {
    const { at, event = 0, weight, said } = moment;
    const isFault = faultOccurrencesAt(run, at).some((one) => isRequired(run, one));
    if (isFault || sent.has(at)) [before, episode] = [episode, newEpisode()];
    if (isFault) recent.clear();
    const kind = kindOf(moment);
    const like = `${kind} ${subjectOf(run, moment)}`;
    const same = [kind, ...said.data].join();
    episode.counts.set(like, (episode.counts.get(like) ?? 0) + 1);
    const call = weight === 'detail' ? undefined : callBehind(run, event);
    const isCause = isFault || required.has(at);
    const isDue = isCause || moment.result === 'broken' || (hasDeparted(run) && isFirstDifference(run, event));
    const past = {
      count: episode.told.filter((one) => one === kind).length,
      isTold: told.has(kind),
      isRepeated: episode.subjects.has(like),
      before: before.counts.get(like),
    };
    // The steps of a recurring request are told once between two faults.
    const isRoutine = recent.has(same) || (call?.isSingle === false && weight !== 'harm' && recent.has(like));
    const isWanted = call?.isOwn ? isFirstStep(call, kind) : !isRoutine && isNews(moment, episode, past);
    if (!(at < until ? stops.includes(at) : isDue || isWanted) && !originOf(run).keyTimes?.includes(at)) {
      if (weight !== 'detail') repeats.get(same)?.push(at);
      continue;
    }
    const again: TrueTime[] = [];
    chosen.push({ ...moment, repeats: again });
    repeats.set(same, again);
    recent.add(same).add(like);
    episode.subjects.add(like);
    episode.told.push(kind);
    told.add(kind);
    if (weight === 'key' || weight === 'harm') episode.turnsLeft = Math.max(episode.turnsLeft, TURNS.afterKey);
    else if (!isCause && !call?.isOwn) episode.turnsLeft -= 1;
  }
  return chosen;
}

/** When single requests are `sent`, and when the user's own are sent or answered or a goal is reached. */
function requiredTimes(run: Simulation): Record<'sent' | 'required', ReadonlySet<TrueTime>> {
  const timesOf = (events: readonly (EventId | undefined)[]) =>
    events.flatMap((id) => (id === undefined ? [] : run.trace.at(id)));
  const singles = callsOf(run).filter(({ isSingle }) => isSingle);
  const own = timesOf(singles.flatMap(({ isOwn, invoke, answer }) => (isOwn ? [invoke, answer] : [])));
  return {
    sent: new Set(timesOf(singles.map(({ invoke }) => invoke))),
    required: new Set([...own, ...[...statedMatches(run), ...stagesOf(run)].map(({ at }) => at)]),
  };
}

/** Tells whether a request has a step of this kind for the first time. */
function firstSteps(): (call: Call, kind: string) => boolean {
  const seen = new Set<string>();
  return ({ invoke }, kind) => seen.size < seen.add(`${invoke} ${kind}`).size;
}

function newEpisode(): Episode {
  return { told: [], counts: new Map(), subjects: new Set(), turnsLeft: TURNS.first };
}

/** What is known of a sentence's kind. */
interface Past {
  /** How many moments of this episode are of it. */
  readonly count: number;
  /** How often it came in the episode before, with the same subject. */
  readonly before: number | undefined;
  /** It has been a moment. */
  readonly isTold: boolean;
  /** It has been a moment of this episode, with the same subject. */
  readonly isRepeated: boolean;
}

function isNews({ weight }: Moment, { turnsLeft }: Episode, past: Past): boolean {
  const { count, before = 0, isTold, isRepeated } = past;
  switch (weight) {
    case 'harm':
      return count < 2 || (!isRepeated && count < ROUTINE);
    case 'key':
      return !isRepeated && count < (before < ROUTINE ? ROUTINE : 1);
    case 'turn':
      return count === 0 && (isTold ? before < ROUTINE && turnsLeft >= ROOM_FOR_OLD_TURN : turnsLeft > 0);
    case 'detail':
      return false;
  }
}

/** A gallery run's own stops were chosen with hindsight. They hold up to its first edit, and to its end. */
function preparedStops(run: Simulation): { readonly stops: readonly TrueTime[]; readonly until: TrueTime } {
  const { gallery, original, firstEditAt } = originOf(run);
  const { stops = [] } = gallery ?? {};
  return { stops, until: stops.length > 0 ? Math.min(firstEditAt, original?.duration ?? 0) : 0 };
}

/** The moment that a still shows. After an edit, a broken claim comes before the event that the header names. */
export function keyOf(run: Simulation, moments: readonly Moment[]): Moment | undefined {
  const { keyAt, gallery, original } = originOf(run);
  const isEndKey = original !== undefined && gallery?.keyAt === original.duration;
  const events = moments.filter(({ event }) => event !== undefined);
  const outcome = moments.find(({ event }) => event === undefined);
  return (
    moments.find(({ at }) => at === keyAt) ??
    events.find(({ at }) => at === successOf(run)?.at) ??
    (isEndKey ? outcome : events.find(({ result }) => result === 'broken')) ??
    events.find((one) => one.at === gallery?.keyAt) ??
    (outcome?.weight === 'key' ? outcome : events.find(({ weight }) => weight === 'harm')) ??
    events.findLast(({ weight }) => weight === 'key') ??
    events.at(-1) ??
    outcome
  );
}
