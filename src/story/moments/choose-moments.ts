/**
 * Chooses which of a run's sentences become moments. It works in time order and looks only at the past, so a later
 * fault, a later request or a longer duration never changes an earlier moment (docs/dev/moments.md).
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

/** The period from one fault or single request to the next. The limits on moments start afresh in each. */
interface Episode {
  /** The sentence kinds of the moments chosen in this episode. */
  readonly told: string[];
  /** How often each combination of kind and subject has occurred, chosen or not. */
  readonly counts: Map<string, number>;
  /** The kinds and subjects of its moments. */
  readonly subjects: Set<string>;
  /** How many more moments of weight `turn` may be chosen. */
  turnsLeft: number;
}

/**
 * The budget for moments of weight `turn`: at the start of an episode, and the minimum after a key moment or a harm.
 */
const TURNS = { first: 5, afterKey: 3 } as const;
/** A kind of turn that was already told needs this much budget left, so that some remains for new kinds. */
const MIN_BUDGET_FOR_REPEAT = 3;
/**
 * A kind of sentence that occurs this often in one episode counts as routine, and is not repeated as a turn in the
 * next.
 */
const ROUTINE_COUNT = 3;

export function chooseMoments(run: Simulation, all: readonly Moment[]): readonly Moment[] {
  const { stops, until } = preparedStops(run);
  const { sent, required } = requiredTimes(run);
  const kindOf = sentenceKinds(run);
  const told = new Set<string>();
  /** For each kind and set of values, the times at which the latest such moment has recurred. */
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
    const subjectKey = `${kind} ${subjectOf(run, moment)}`;
    const valuesKey = [kind, ...said.data].join();
    episode.counts.set(subjectKey, (episode.counts.get(subjectKey) ?? 0) + 1);
    const call = weight === 'detail' ? undefined : callBehind(run, event);
    const isCause = isFault || required.has(at);
    const isDue = isCause || moment.result === 'broken' || (hasDeparted(run) && isFirstDifference(run, event));
    const past = {
      count: episode.told.filter((one) => one === kind).length,
      isTold: told.has(kind),
      isRepeated: episode.subjects.has(subjectKey),
      before: before.counts.get(subjectKey),
    };
    // The steps of a recurring request are told once between two faults.
    const isRoutine =
      recent.has(valuesKey) || (call?.isSingle === false && weight !== 'harm' && recent.has(subjectKey));
    const isWanted = call?.isOwn ? isFirstStep(call, kind) : !isRoutine && isNews(moment, episode, past);
    if (!(at < until ? stops.includes(at) : isDue || isWanted) && !originOf(run).keyTimes?.includes(at)) {
      if (weight !== 'detail') repeats.get(valuesKey)?.push(at);
      continue;
    }
    const again: TrueTime[] = [];
    chosen.push({ ...moment, repeats: again });
    repeats.set(valuesKey, again);
    recent.add(valuesKey).add(subjectKey);
    episode.subjects.add(subjectKey);
    episode.told.push(kind);
    told.add(kind);
    if (weight === 'key' || weight === 'harm') episode.turnsLeft = Math.max(episode.turnsLeft, TURNS.afterKey);
    else if (!isCause && !call?.isOwn) episode.turnsLeft -= 1;
  }
  return chosen;
}

/**
 * `sent`: the times at which single requests are sent. `required`: the times at which the user's own requests are sent
 * or answered, or a goal is reached.
 */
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

/** Returns a stateful test that is true the first time a request has a step of a given kind. */
function firstSteps(): (call: Call, kind: string) => boolean {
  const seen = new Set<string>();
  return ({ invoke }, kind) => seen.size < seen.add(`${invoke} ${kind}`).size;
}

function newEpisode(): Episode {
  return { told: [], counts: new Map(), subjects: new Set(), turnsLeft: TURNS.first };
}

/** The history of one kind of sentence. */
interface Past {
  /** The number of moments of this kind in the current episode. */
  readonly count: number;
  /** How often this kind occurred with the same subject in the previous episode. */
  readonly before: number | undefined;
  /** A moment of this kind has been chosen earlier in the run. */
  readonly isTold: boolean;
  /** A moment of this kind, with the same subject, has been chosen in the current episode. */
  readonly isRepeated: boolean;
}

function isNews({ weight }: Moment, { turnsLeft }: Episode, past: Past): boolean {
  const { count, before = 0, isTold, isRepeated } = past;
  switch (weight) {
    case 'harm':
      return count < 2 || (!isRepeated && count < ROUTINE_COUNT);
    case 'key':
      return !isRepeated && count < (before < ROUTINE_COUNT ? ROUTINE_COUNT : 1);
    case 'turn':
      return count === 0 && (isTold ? before < ROUTINE_COUNT && turnsLeft >= MIN_BUDGET_FOR_REPEAT : turnsLeft > 0);
    case 'detail':
      return false;
  }
}

/**
 * A gallery run's predefined stops, which were chosen knowing the whole run. They apply until the first edit or the
 * original end, whichever is earlier.
 */
function preparedStops(run: Simulation): { readonly stops: readonly TrueTime[]; readonly until: TrueTime } {
  const { gallery, original, firstEditAt } = originOf(run);
  const { stops = [] } = gallery ?? {};
  return { stops, until: stops.length > 0 ? Math.min(firstEditAt, original?.duration ?? 0) : 0 };
}

/**
 * The moment that a still picture shows. After an edit, a broken claim has priority over the gallery run's key moment.
 */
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
