/**
 * Compares two runs: where they diverge, which events only one has, and which processes the change can have reached.
 */
import { present } from '../../base/assert.ts';
import { atOnce } from '../../base/at-once.ts';
import { type Pieces, walk } from '../../base/pieces.ts';
import type { Fault, ProcessId, TrueTime } from '../../model/scenario.ts';
import { isTicking } from '../../model/trace/causality.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { without } from '../staging/lines.ts';
import { isSameLine, isUnresolved } from '../staging/written.ts';
import { type Borders, type Compared, type Side, sideOf, widen } from './divergence-side.ts';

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

export interface Divergence {
  /** The time of the first event that only one run has. */
  readonly at: TrueTime;
  /** The old and new event at which the first process diverges; undefined if no process does. */
  readonly first: (Pair & { readonly process: ProcessId; readonly at: TrueTime }) | undefined;
  /** The origins of the change: processes that diverge before any message could have told them of it. */
  readonly roots: readonly ProcessId[];
  readonly places: readonly Place[];
  /** Indexed by event id: 1 if the other run does not have the event. */
  readonly onlyBefore: Uint8Array;
  readonly onlyNow: Uint8Array;
  readonly counts: { readonly onlyBefore: number; readonly onlyNow: number; readonly now: number };
  /** The runs were compared up to this time, µs. */
  readonly until: TrueTime;
}

/** undefined if the runs are identical as far as both are computed. */
export function divergenceOf(before: Compared, now: Compared): Divergence | undefined {
  return atOnce(findDivergence(before, now));
}

/** Incremental form of `divergenceOf`, for long runs. */
export function* findDivergence(before: Compared, now: Compared): Pieces<Divergence | undefined> {
  const until = Math.min(before.reached, now.reached);
  const names = [...new Set([...before.trace.lanes, ...now.trace.lanes])];
  const old = sideOf(before, names, until);
  const current = sideOf(now, names, until);
  const shared = yield* sharedPrefix(old, current);
  const onlyBefore = new Uint8Array(old.end);
  const onlyNow = new Uint8Array(current.end);
  const rests = [yield* restByPlace(old, shared), yield* restByPlace(current, shared)] as const;
  const forks: (Fork | undefined)[] = [];
  for (let place = 0; place < names.length; place += 1) {
    const [ofOld = [], ofCurrent = []] = rests.map(({ places }) => places[place]);
    forks.push(yield* forkOf(old, current, ofOld, ofCurrent, shared, place));
    yield* flagUnmatched(old, current, ofOld, ofCurrent, onlyBefore, onlyNow);
  }
  yield* flagUnmatched(old, current, rests[0].world, rests[1].world, onlyBefore, onlyNow);
  const at = Math.min(firstAt(old.trace, onlyBefore), firstAt(current.trace, onlyNow));
  if (at === Infinity) return undefined;
  const { roots, borders } = yield* coneOf(old, current, forks);
  const first = earliest(forks);
  return {
    at,
    first:
      first === undefined
        ? undefined
        : { ...first.pair, at: first.at, process: present(names[first.place], 'process') },
    roots: roots.map((place) => present(names[place], 'process')),
    places: names.map((process, place) => {
      const border = borders[place] ?? Infinity;
      const cone = { before: old.tick(place, border), now: current.tick(place, border) };
      const reached = cone.before >= 0 || cone.now >= 0;
      return { process, cone, outcome: forks[place] !== undefined ? 'differs' : reached ? 'reached' : 'outside' };
    }),
    onlyBefore,
    onlyNow,
    counts: { onlyBefore: yield* sum(onlyBefore), onlyNow: yield* sum(onlyNow), now: current.end },
    until,
  };
}

/** Events compared between two yields. */
const AT_ONCE = 512;

/** The point at which one process diverges. */
interface Fork {
  readonly place: number;
  readonly at: TrueTime;
  readonly pair: Pair;
  /** The first own vector counter that can differ. */
  readonly border: number;
}

/** The number of leading events that are identical in both runs. */
function* sharedPrefix(old: Side, current: Side): Pieces<number> {
  if (old.trace.lanes.join() !== current.trace.lanes.join()) return 0;
  const end = Math.min(old.end, current.end);
  let id = 0;
  while (id < end && old.trace.lane(id) === current.trace.lane(id) && isSame(old, id, current, id))
    if (++id % AT_ONCE === 0) yield;
  return id;
}

/** Groups the events from `shared` on by place. Events without a process go into `world`. */
function* restByPlace({ trace, end, placeOf }: Side, shared: number) {
  const places: EventId[][] = placeOf.length === 0 ? [] : Array.from({ length: Math.max(...placeOf) + 1 }, () => []);
  const world: EventId[] = [];
  yield* walk(shared, end, (id) => {
    const lane = trace.lane(id);
    (lane < 0 ? world : (places[placeOf[lane] ?? -1] ?? world)).push(id);
  });
  return { places, world };
}

function* forkOf(
  old: Side,
  current: Side,
  before: readonly EventId[],
  now: readonly EventId[],
  shared: number,
  place: number,
): Pieces<Fork | undefined> {
  let index = 0;
  let ticked = old.ticksBelow(place, shared);
  for (; ; index += 1) {
    const [a, b] = [before[index], now[index]];
    if (a === undefined && b === undefined) return undefined;
    if (a === undefined || b === undefined || !isSame(old, a, current, b)) {
      const times = [a === undefined ? Infinity : old.trace.at(a), b === undefined ? Infinity : current.trace.at(b)];
      return { place, at: Math.min(...times), pair: { before: a ?? -1, now: b ?? -1 }, border: ticked + 1 };
    }
    if (isTicking(old.trace.kind(a))) ticked += 1;
    if ((index + 1) % AT_ONCE === 0) yield;
  }
}

/** Flags the events that have no equal event at the same time in the other run. Both lists are sorted by time. */
function* flagUnmatched(
  old: Side,
  current: Side,
  before: readonly EventId[],
  now: readonly EventId[],
  onlyBefore: Uint8Array,
  onlyNow: Uint8Array,
): Pieces {
  for (const id of before) onlyBefore[id] = 1;
  let first = 0;
  yield* walk(0, now.length, (place) => {
    const id = now[place] ?? -1;
    const at = current.trace.at(id);
    while (first < before.length && old.trace.at(present(before[first], 'event')) < at) first += 1;
    let found = -1;
    for (let index = first; found < 0 && index < before.length; index += 1) {
      const other = before[index] ?? -1;
      if (old.trace.at(other) > at) break;
      if (onlyBefore[other] === 1 && isSame(old, other, current, id)) found = other;
    }
    if (found < 0) onlyNow[id] = 1;
    else onlyBefore[found] = 0;
  });
}

/** Compares content and time, but not ids, which any added or removed event shifts. */
function isSame(old: Side, a: EventId, current: Side, b: EventId): boolean {
  const [first, second] = [old.trace, current.trace];
  const kind = first.kind(a);
  if (kind !== second.kind(b) || first.at(a) !== second.at(b) || first.word(a) !== second.word(b)) return false;
  if (kind === 'fault' || kind === 'moot')
    return isSameFault(old.faults[first.subject(a)], current.faults[second.subject(b)]);
  if (kind === 'send' || kind === 'receive' || kind === 'lost') {
    if (first.number(a) !== second.number(b) || first.copy(a) !== second.copy(b)) return false;
    if (first.lanes[first.from(a)] !== second.lanes[second.from(b)]) return false;
    if (first.lanes[first.to(a)] !== second.lanes[second.to(b)]) return false;
  }
  return sameJson(first.extra(a), second.extra(b));
}

/** A role and the process that has it make the same fault. */
function isSameFault(a: Fault | undefined, b: Fault | undefined): boolean {
  if (a === undefined || b === undefined || isUnresolved(a) || isUnresolved(b)) return isSameLine(a, b);
  const plain = (fault: Fault) => without(without(fault, 'staged'), 'afterEvent');
  return ('message' in a && isSameLine(a, b)) || isSameLine(plain(a), plain(b));
}

function sameJson(a: unknown, b: unknown): boolean {
  return a === b || JSON.stringify(a) === JSON.stringify(b);
}

/**
 * Computes the light cone of the change. A process is a root if it diverges outside the cones of all earlier roots. The
 * cone spreads from the roots along the messages of both runs.
 */
function* coneOf(old: Side, current: Side, forks: readonly (Fork | undefined)[]) {
  const borders: Borders = forks.map(() => Infinity);
  const roots: number[] = [];
  const inOrder = forks.filter((one) => one !== undefined).sort((a, b) => a.at - b.at || a.place - b.place);
  for (const { place, border } of inOrder) {
    if ((borders[place] ?? Infinity) <= border) continue;
    roots.push(place);
    borders[place] = border;
    while ((yield* widen(old, borders)) || (yield* widen(current, borders)));
  }
  return { roots, borders };
}

function earliest(forks: readonly (Fork | undefined)[]): Fork | undefined {
  return forks.reduce(
    (best, one) => (one !== undefined && (best === undefined || one.at < best.at) ? one : best),
    undefined,
  );
}

function firstAt(trace: Trace, only: Uint8Array): TrueTime {
  const id = only.indexOf(1);
  return id < 0 ? Infinity : trace.at(id);
}

function* sum(flags: Uint8Array): Pieces<number> {
  let total = 0;
  yield* walk(0, flags.length, (id) => {
    total += present(flags[id], 'flag');
  });
  return total;
}
