/** Decides which moments of a run the other run lacks. An event that only comes at another time, or in other words, is not new. */

import { present } from '../../core/base/assert.ts';
import { type Pieces, walk } from '../../core/base/pieces.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import { processesIn } from '../../core/sim/staging/lines.ts';
import { faultOccurrencesAt } from '../moments/fault-occurrences.ts';
import { type Moment, momentOfEvent, momentOfInstant, WEIGHTS } from '../moments/moment.ts';
import type { Aligned } from '../path/alignment.ts';

/** A moment that is told by an event. */
export type EventMoment = Moment & { readonly event: EventId };

export interface News {
  /** The moments since the runs parted, without those that only announce a fault. */
  readonly all: readonly EventMoment[];
  readonly fresh: readonly EventMoment[];
  /** An added fault's own moment, if the protocol has words for it. */
  readonly begin: EventMoment | undefined;
  /** The first message that an added fault destroys. */
  readonly hit: EventMoment | undefined;
}

/** So many events are read for their sentences: in all, of one shape that both runs share, and of one kind in the other run. */
const MAX_READ = { all: 30_000, shared: 3, alike: 200 };
/** A key moment that the other run has more often than this is its routine. */
const RARE = 3;

/** `other` may last longer than the run, since an event may only come later there. `faults`: those that it lacks. `job` has suffered. */
export function* newsIn(side: Aligned, other: Simulation, faults: readonly number[], job?: Job): Pieces<News> {
  const { run } = side;
  const told = yield* sentencesSince(side, job);
  // The first sentence of a run only describes its setup.
  const all = told.filter(({ at, weight }) => at > 0 || weight === 'harm').flatMap((moment) => ownPart(run, moment));
  const hit = faults.flatMap((index) => processesIn(present(run.scenario.faults[index], 'fault')).slice(0, 1));
  const groups = new Map<string, EventMoment[]>();
  for (const moment of all) {
    const meaning = meaningOf(run, moment, hit);
    if (groups.get(meaning)?.push(moment) === undefined) groups.set(meaning, [moment]);
  }
  const fresh = new Set<EventMoment>();
  for (const group of groups.values()) for (const moment of yield* newAmong(group, side, other, hit)) fresh.add(moment);
  const isOwn = ({ at }: Moment) => faultOccurrencesAt(run, at).some(({ index }) => faults.includes(index));
  const isFault = ({ at, event }: EventMoment) => faultOccurrencesAt(run, at).some((one) => one.events.includes(event));
  const isLoss = ({ at }: Moment) => faultOccurrencesAt(run, at).every(({ phase }) => phase === 'loss');
  const loss = told.filter(hasEvent).find((one) => isOwn(one) && isLoss(one) && side.likeness(one.event) === 'new');
  return {
    all,
    fresh: all.filter((one) => {
      if (one.result === 'broken') return !breaksAnyway(run, other, one.at);
      return fresh.has(one) && (!isFault(one) || isOwn(one) || one.weight !== 'turn');
    }),
    begin: all.find((one) => fresh.has(one) && one.weight === 'turn' && isFault(one) && isOwn(one) && !isLoss(one)),
    hit: loss,
  };
}

/** A sentence may need a replay. So of the events that both runs share, only the first few of each kind are read, and those during the job. */
function* sentencesSince({ run, first, likeness }: Aligned, job: Job | undefined): Pieces<readonly Moment[]> {
  const { trace, verdicts } = run;
  const end = Math.min(trace.countAt(run.reached - 1), first + MAX_READ.all);
  const counts = new Map<string, number>();
  const times = new Set<TrueTime>();
  yield* walk(first, end, (id) => {
    const at = trace.at(id);
    const isShared = likeness(id) === 'same' || likeness(id) === 'moved';
    const isOfJob = job !== undefined && at >= job.from && at <= (job.until ?? at);
    const shape = `${trace.kind(id)} ${trace.word(id)} ${trace.lane(id)}`;
    if (isShared) counts.set(shape, (counts.get(shape) ?? 0) + 1);
    if (!isShared || isOfJob || (counts.get(shape) ?? 0) <= MAX_READ.shared || verdicts.some((one) => one.at === at))
      times.add(at);
  });
  const found: Moment[] = [];
  for (const at of times) {
    const moment = yield* momentOfInstant(run, at);
    if (moment !== undefined) found.push(moment);
  }
  return found;
}

function hasEvent(moment: Moment): moment is EventMoment {
  return moment.event !== undefined;
}

/** Where a fault is announced, only the protocol's own words count. */
function ownPart(run: Simulation, moment: Moment): readonly EventMoment[] {
  const { at, text, result } = moment;
  if (result === 'broken' || faultOccurrencesAt(run, at).length === 0) return [moment].filter(hasEvent);
  for (let event = run.trace.countAt(at) - 1; event >= run.trace.countAt(at - 1); event -= 1) {
    const one = momentOfEvent(run, event);
    const words = one?.consequence ?? one?.text;
    if (one && words && text.includes(words)) return [{ ...one, event, text }];
  }
  return [];
}

/** The moments of `group` mean the same. */
function* newAmong(
  group: readonly EventMoment[],
  side: Aligned,
  other: Simulation,
  hit: readonly ProcessId[],
): Pieces<readonly EventMoment[]> {
  const [sample] = group;
  if (sample === undefined) return [];
  const { run } = side;
  const meaning = meaningOf(run, sample, hit);
  const isAlike = (moment: Moment) => {
    const words = meaningOf(other, moment, hit);
    return moment.text === sample.text || words.startsWith(meaning) || meaning.startsWith(words);
  };
  const theirs: Moment[] = [];
  for (const id of eventsLike(side, other, sample)) {
    const moment = momentOfEvent(other, id);
    if (moment && isAlike(moment) && theirs.push(moment) > RARE) return [];
    yield;
  }
  if (theirs.length === 0) return group.filter((moment) => !hasTwin(side, other, moment));
  if (sample.weight === 'detail' || sample.weight === 'turn') return [];
  // One more election is news, also in a run that has another.
  const surplus = theirs.reduce((left, { at }) => {
    const nearest = left.toSorted((a, b) => Math.abs(a.at - at) - Math.abs(b.at - at))[0];
    return left.filter((moment) => moment !== nearest);
  }, group);
  return surplus.filter(({ event }) => side.likeness(event) !== 'same');
}

/** The other run's events of the same kind since the runs parted, the nearest in time first. */
function eventsLike({ run, first }: Aligned, other: Simulation, { at, event }: EventMoment): readonly EventId[] {
  const { trace } = other;
  const word = run.trace.word(event);
  return eventsOfKind(trace, run.trace.kind(event))
    .filter((id) => id >= first && trace.word(id) === word)
    .sort((a, b) => Math.abs(trace.at(a) - at) - Math.abs(trace.at(b) - at))
    .slice(0, MAX_READ.alike);
}

/** The very same event under another title is new only if its sentence now weighs more. */
function hasTwin(side: Aligned, other: Simulation, { event, weight }: EventMoment): boolean {
  const twin = ['same', 'moved'].includes(side.likeness(event)) ? side.peer(event) : undefined;
  const usual = twin === undefined ? undefined : momentOfEvent(other, twin);
  return usual !== undefined && WEIGHTS.indexOf(weight) <= WEIGHTS.indexOf(usual.weight);
}

function breaksAnyway(run: Simulation, other: Simulation, at: TrueTime): boolean {
  return run.verdicts
    .filter((one) => one.holds === false && one.at === at)
    .every(({ claim }) => other.verdicts.some((one) => one.claim === claim && one.holds === false));
}

/**
 * The role of its process, who joins or leaves a group, and its title without numbers. It matters whether the title
 * speaks of a process that the edit has `hit`: "S1 suspects S2" is news after a crash of S2, whoever else is suspected.
 */
function meaningOf(run: Simulation, { process = '', title, event = 0 }: Moment, hit: readonly ProcessId[]): string {
  const named = title.split(/\W/).filter((word) => word !== process && hit.includes(word));
  return `${withoutNumbers(process)}|${changeOfMembers(run, event)}|${named}|${withoutNumbers(title)} `;
}

export function withoutNumbers(text: string): string {
  return text.replace(/\d+([.,]\d+)?/g, '');
}

/** For a step that starts an epoch with a list of processes, such as a new chain. */
function changeOfMembers({ trace }: Simulation, event: EventId): string {
  const epochOf = (id: EventId): number | undefined => Object(trace.extra(id)).epoch;
  const isGroup = (value: unknown): value is string[] =>
    Array.isArray(value) && value.length > 0 && value.every((id) => trace.lanes.includes(id));
  const membersOf = (id: EventId) => Object.values(Object(trace.extra(id))).find(isGroup);
  const epoch = trace.kind(event) === 'step' ? epochOf(event) : undefined;
  const members = epoch === undefined ? undefined : membersOf(event);
  if (epoch === undefined || members === undefined) return '';
  const last = trace.steps(trace.word(event)).findLast((id) => id < event && (epochOf(id) ?? epoch) < epoch);
  const former = (last !== undefined && membersOf(last)) || [];
  return trace.lanes.filter((id) => members.includes(id) !== former.includes(id)).join();
}
