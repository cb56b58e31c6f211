/** Finds the events at which each fault is told. */
import { present } from '../../core/base/assert.ts';
import { memoize } from '../../core/base/memoize.ts';
import type { Fault, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId, EventKind } from '../../core/model/trace/trace-event.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { linksCutBy } from '../../core/sim/network/links.ts';
import { hasArrived } from '../find-messages.ts';
import { isAction, originOf } from '../origin.ts';
import { sendsLostInCrash } from '../staging/tell-staged.ts';

/** A point in a run at which a fault begins, ends or turns out to be moot. */
export interface FaultOccurrence {
  readonly index: number;
  readonly fault: Fault;
  readonly phase: 'begin' | 'end' | 'moot';
  /** The event that records it. */
  readonly start: EventId;
  /** The event that shows it best, such as the crash or the loss. */
  readonly event: EventId;
  /** `event`, and the other events that merely record the fault. */
  readonly events: readonly EventId[];
}

/**
 * If a run has more faults than this, as runs found by a search do, faults of the same kind are described as a group.
 */
const MAX_TOLD_SINGLY = 12;
const SMALLEST_GROUP = 4;
/** The maximum number of events to scan after a fault. */
const MAX_READ = 4_000;
const RECORDS: readonly EventKind[] = ['crash', 'restart', 'pause', 'resume', 'clock'];

/** In the order of their `start`. */
export const faultOccurrences = memoize((run: Simulation): readonly FaultOccurrence[] => {
  const { trace, scenario } = run;
  const starts = scenario.faults.length === 0 ? [] : [...eventsOfKind(trace, 'fault'), ...eventsOfKind(trace, 'moot')];
  return starts.sort((a, b) => a - b).flatMap((id) => occurrencesOf(run, id));
});

const occurrencesByTime = memoize((run: Simulation) => {
  // Within one instant, moot faults are told last.
  const all = faultOccurrences(run).toSorted((a, b) => Number(a.phase === 'moot') - Number(b.phase === 'moot'));
  return Map.groupBy(all, ({ event }) => run.trace.at(event));
});

export function faultOccurrencesAt(run: Simulation, at: TrueTime): readonly FaultOccurrence[] {
  return occurrencesByTime(run).get(at) ?? [];
}

function occurrencesOf(run: Simulation, id: EventId): readonly FaultOccurrence[] {
  const { trace, scenario } = run;
  // A fault on a kind of message is told only at the first message that it hits.
  if (trace.number(id) > 0) return [];
  const index = trace.subject(id);
  const fault = present(scenario.faults[index], 'fault');
  const occurrence = (phase: FaultOccurrence['phase'], event: EventId, events = [event]) => ({
    index,
    fault,
    phase,
    start: id,
    event,
    events,
  });
  const isBegin = trace.word(id) === 'begin';
  if (trace.kind(id) === 'moot') return isBegin ? [occurrence('moot', id)] : [];
  if (fault.kind === 'drop' || fault.kind === 'lose') {
    const loss = firstLoss(trace, id, (lost) => trace.address(lost) === fault.message);
    return [occurrence('begin', loss ?? id)];
  }
  const events = [id];
  for (let next = id + 1; next < trace.length && trace.at(next) === trace.at(id) && next < id + MAX_READ; next += 1)
    if (trace.cause(next) === id && RECORDS.includes(trace.kind(next))) events.push(next);
  return [occurrence(isBegin ? 'begin' : 'end', events.findLast((one) => trace.kind(one) !== 'clock') ?? id, events)];
}

/** Whether the event loses a copy of a message that has already arrived. */
export function isSpareCopy(trace: Trace, id: EventId): boolean {
  return trace.kind(id) === 'lost' && trace.cause(id) >= 0 && hasArrived(trace.prefix(id), trace.cause(id));
}

/** Returns a test for `lost` events: was the message lost to this crash, or on a link that this fault cuts? */
export function isLostTo(trace: Trace, fault: Fault): (lost: EventId) => boolean {
  const links = linksCutBy(fault, trace.lanes);
  const crashed = fault.kind === 'crash' ? trace.lanes.indexOf(fault.process) : -1;
  const restarts = crashed < 0 ? [] : eventsOfKind(trace, 'restart');
  const restart = restarts.find((id) => trace.lane(id) === crashed && trace.at(id) > fault.at) ?? Infinity;
  const until = endOf(fault) ?? Infinity;
  const unsent = sendsLostInCrash({ trace }, fault);
  return (id) => {
    if (trace.at(id) < fault.at) return false;
    if (unsent.includes(trace.cause(id))) return true;
    if (crashed >= 0)
      return trace.word(id) === 'crashed' && trace.to(id) === crashed && id < restart && trace.at(id) < until;
    // A message that is sent onto a cut link may end after the link has healed.
    const isInTime = trace.at(trace.cause(id)) < until;
    return isInTime && trace.word(id) === 'cut' && links.includes(trace.from(id) * trace.lanes.length + trace.to(id));
  };
}

function firstLoss(trace: Trace, after: EventId, matches: (lost: EventId) => boolean): EventId | undefined {
  const end = Math.min(trace.length, after + MAX_READ);
  for (let id = trace.next('lost', after, end); id < end; id = trace.next('lost', id + 1, end))
    if (matches(id)) return id;
  return undefined;
}

/** The faults that share a sentence with this one. Faults that the user added always get their own sentence. */
export function groupOf(run: Simulation, index: number): readonly number[] {
  return originOf(run).ownFaults.includes(index) ? [index] : likeFaults(run, index);
}

/**
 * If the run has many faults, all those of the same kind as this one, in time order. The first represents the group.
 */
export function likeFaults(run: Simulation, index: number): readonly number[] {
  const { faults } = run.scenario;
  if (faults.length <= MAX_TOLD_SINGLY) return [index];
  const own = new Set(originOf(run).ownFaults);
  const peers = [...faults.entries()].filter(([other]) => own.has(other) === own.has(index));
  const group = peers.filter(([, { kind }]) => kind === faults[index]?.kind).sort(([, a], [, b]) => a.at - b.at);
  return peers.length <= MAX_TOLD_SINGLY || group.length < SMALLEST_GROUP ? [index] : group.map(([other]) => other);
}

/**
 * Whether this occurrence must become a moment. A gallery run's actions are workload, so they are chosen like other
 * events.
 */
export function isRequired(run: Simulation, { index, fault, phase }: FaultOccurrence): boolean {
  const group = groupOf(run, index);
  if (isOneOfMany(run, index)) return false;
  if (phase === 'end') return group.length === 1;
  return group[0] === index && (originOf(run).ownFaults.includes(index) || !isAction(run, fault));
}

/** Whether this is a fault on a single message that follows many others of its kind, as in a run found by a search. */
function isOneOfMany({ scenario: { faults } }: Simulation, index: number): boolean {
  const fault = faults[index];
  const isEarlier = (other: Fault) => other.kind === fault?.kind && other.at <= fault.at;
  const isOnMessage = fault?.kind === 'drop' || fault?.kind === 'delay' || fault?.kind === 'duplicate';
  return isOnMessage && faults.slice(0, index).filter(isEarlier).length >= MAX_TOLD_SINGLY;
}
