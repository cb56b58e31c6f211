/** Where two runs diverge, which events only one has, and which processes the change can have reached. */

import { atOnce } from '../../core/base/at-once.ts';
import { type Pieces, walk } from '../../core/base/pieces.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { type Compared, pairSame } from './alignment.ts';

/**
 * `differs`: behaves differently. `reached`: inside the change's light cone, but unchanged. `outside`: not in the cone.
 */
export type PlaceOutcome = 'differs' | 'reached' | 'outside';

export interface Place {
  readonly process: ProcessId;
  readonly outcome: PlaceOutcome;
  /** The first event inside the change's light cone, in each run. */
  readonly cone: Pair;
}

/** An event of the old run and one of the new; −1 if that run has none. */
export interface Pair {
  readonly before: EventId;
  readonly now: EventId;
}

/** The events at which one process diverges. */
interface Fork extends Pair {
  readonly process: ProcessId;
  readonly at: TrueTime;
}

export interface Divergence {
  /** The time of the first event that only one run has. */
  readonly at: TrueTime;
  /** undefined if no process diverges. */
  readonly first: Fork | undefined;
  /** The origins of the change: processes that diverge before any message could have told them of it. */
  readonly roots: readonly ProcessId[];
  readonly places: readonly Place[];
  /** Indexed by event id: 1 if the other run does not have the event. */
  readonly onlyBefore: Uint8Array;
  readonly onlyNow: Uint8Array;
  readonly counts: { readonly onlyBefore: number; readonly onlyNow: number; readonly now: number };
}

/** The first own vector counter at which a process can know of the change. One that cannot has none. */
type Borders = Map<ProcessId, number>;

/** undefined if the runs are identical as far as both are computed. */
export function divergenceOf(before: Compared, now: Compared): Divergence | undefined {
  return atOnce(findDivergence(before, now));
}

/** Incremental form of `divergenceOf`, for long runs. */
export function* findDivergence(before: Compared, now: Compared): Pieces<Divergence | undefined> {
  const until = Math.min(before.reached, now.reached);
  const old = before.trace.prefix(before.trace.countAt(until));
  const current = now.trace.prefix(now.trace.countAt(until));
  const { first, peers } = yield* pairSame(before, now);
  const ofOld = yield* restOf(old, first, peers[0]);
  const ofCurrent = yield* restOf(current, first, peers[1]);
  const at = Math.min(timeOf(old, ofOld.only.indexOf(1)), timeOf(current, ofCurrent.only.indexOf(1)));
  if (at === Infinity) return undefined;

  const processes = [...new Set([...old.lanes, ...current.lanes])];
  const forks = processes.flatMap((process): Fork | [] => {
    const pair = firstUnpaired(ofOld.eventsOf(process), ofCurrent.eventsOf(process), peers[0]);
    return pair ? { ...pair, process, at: Math.min(timeOf(old, pair.before), timeOf(current, pair.now)) } : [];
  });
  forks.sort((a, b) => a.at - b.at);
  const { roots, borders } = yield* coneOf(old, current, first, forks);
  const places = processes.map((process): Place => {
    const border = borders.get(process) ?? Infinity;
    const cone = { before: tickOf(old, process, border), now: tickOf(current, process, border) };
    if (forks.some((fork) => fork.process === process)) return { process, cone, outcome: 'differs' };
    return { process, cone, outcome: cone.before >= 0 || cone.now >= 0 ? 'reached' : 'outside' };
  });
  const counts = { onlyBefore: ofOld.count, onlyNow: ofCurrent.count, now: current.length };
  return { at, first: forks[0], roots, places, onlyBefore: ofOld.only, onlyNow: ofCurrent.only, counts };
}

/** Sorts the events from `first` on by process, and flags those that have no peer. */
function* restOf(trace: Trace, first: EventId, peers: Int32Array) {
  const byLane = trace.lanes.map((): EventId[] => []);
  const only = new Uint8Array(trace.length);
  let count = 0;
  yield* walk(first, trace.length, (id) => {
    byLane[trace.lane(id)]?.push(id);
    if (peers[id] !== -1) return;
    only[id] = 1;
    count += 1;
  });
  return { only, count, eventsOf: (process: ProcessId) => byLane[trace.lanes.indexOf(process)] ?? [] };
}

/** The same events in another order differ too. */
function firstUnpaired(before: readonly EventId[], now: readonly EventId[], peers: Int32Array): Pair | undefined {
  const found = before.findIndex((id, place) => peers[id] !== now[place]);
  if (found < 0 && now.length === before.length) return undefined;
  const place = found < 0 ? before.length : found;
  return { before: before[place] ?? -1, now: now[place] ?? -1 };
}

/**
 * Computes the light cone of the change. A process is a root if it diverges outside the cones of all earlier roots. The
 * cone spreads from the roots along the messages of both runs.
 */
function* coneOf(old: Trace, current: Trace, first: EventId, forks: readonly Fork[]) {
  const borders: Borders = new Map();
  const roots: ProcessId[] = [];
  for (const { process, before } of forks) {
    const lane = old.lanes.indexOf(process);
    const border = lane < 0 ? 1 : (before < 0 ? old : old.prefix(before)).tickCount(lane) + 1;
    if ((borders.get(process) ?? Infinity) <= border) continue;
    roots.push(process);
    borders.set(process, border);
    while ((yield* widen(old, first, borders)) || (yield* widen(current, first, borders)));
  }
  return { roots, borders };
}

/** Moves the borders along this run's messages. Returns whether any has moved. */
function* widen(trace: Trace, first: EventId, borders: Borders): Pieces<boolean> {
  const processOf = (id: EventId) => trace.lanes[trace.lane(id)] ?? '';
  const counterOf = (id: EventId) => trace.vector(id, trace.lane(id));
  const isInside = (id: EventId) => counterOf(id) >= (borders.get(processOf(id)) ?? Infinity);
  let hasMoved = false;
  yield* walk(first, trace.length, (id) => {
    if (trace.kind(id) !== 'receive' || isInside(id) || !isInside(trace.cause(id))) return;
    borders.set(processOf(id), counterOf(id));
    hasMoved = true;
  });
  return hasMoved;
}

/** The event of a process with this own vector counter, or −1. */
function tickOf(trace: Trace, process: ProcessId, counter: number): EventId {
  const lane = trace.lanes.indexOf(process);
  return lane < 0 || counter > trace.tickCount(lane) ? -1 : trace.tick(lane, counter);
}

function timeOf(trace: Trace, event: EventId): TrueTime {
  return event < 0 ? Infinity : trace.at(event);
}
