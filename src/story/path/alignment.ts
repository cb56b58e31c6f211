/** Pairs the events of two runs, so that an event that merely comes at another time is not taken for a new one. */
import { isSame } from '../../core/base/is-same.ts';
import { type Pieces, walk } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';

/** `moved`: the other run has it at another time. `changed`: with other content. `new`: not at all. */
export type Likeness = 'same' | 'moved' | 'changed' | 'new';

/** One run, seen against the other. */
export interface Aligned {
  readonly run: Simulation;
  /** The events before this one are the same in both runs, and have the same ids. */
  readonly first: EventId;
  likeness(event: EventId): Likeness;
  /** The event of the other run; undefined if it is `new`. */
  peer(event: EventId): EventId | undefined;
}

export interface Alignment {
  readonly now: Aligned;
  readonly other: Aligned;
}

type Pair = readonly [now: EventId, other: EventId];
type Lists = readonly [now: EventId[], other: EventId[]];

const cache = new WeakMap<Simulation, Alignment>();

export function* align(run: Simulation, other: Simulation): Pieces<Alignment> {
  const known = cache.get(run);
  const alignment = known?.other.run === other ? known : yield* pairEvents(run, other);
  cache.set(run, alignment);
  return alignment;
}

function* pairEvents(run: Simulation, other: Simulation): Pieces<Alignment> {
  const traces = [run.trace, other.trace] as const;
  const first = yield* sharedLength(...traces);
  const peers = [new Int32Array(run.trace.length).fill(-1), new Int32Array(other.trace.length).fill(-1)] as const;
  const likenesses = new Map<EventId, Likeness>();
  const pair = (likeness: Likeness, pairs: readonly Pair[]) => {
    for (const [a, b] of pairs) {
      peers[0][a] = b;
      peers[1][b] = a;
      if (likeness !== 'same') likenesses.set(a, likeness);
    }
  };
  /** Groups the events that have no peer yet. */
  function* unpairedBy(keyOf: (trace: Trace, id: EventId) => string | number): Pieces<Iterable<Lists>> {
    const groups = new Map<string | number, Lists>();
    for (const side of [0, 1] as const)
      yield* walk(first, traces[side].countAt(Math.min(run.reached, other.reached)), (id) => {
        if (peers[side][id] !== -1) return;
        const key = keyOf(traces[side], id);
        if (!groups.has(key)) groups.set(key, [[], []]);
        groups.get(key)?.[side].push(id);
      });
    return groups.values();
  }
  for (const lists of yield* unpairedBy((trace, id) => `${trace.at(id)} ${contentOf(trace, id)}`))
    pair('same', nearest(...traces, lists));
  for (const lists of yield* unpairedBy(contentOf)) pair('moved', nearest(...traces, lists));
  for (const lists of yield* unpairedBy(shapeOf)) pair('changed', nearest(...traces, lists));

  const aligned = (one: Simulation, side: 0 | 1): Aligned => {
    const peer = (id: EventId) => (id < first ? id : peers[side][id] === -1 ? undefined : peers[side][id]);
    const likeness = (id: EventId) => {
      const found = peer(id);
      return found === undefined ? 'new' : (likenesses.get(side === 0 ? id : found) ?? 'same');
    };
    return { run: one, first, peer, likeness };
  };
  return { now: aligned(run, 0), other: aligned(other, 1) };
}

/** Another seed or range of delays changes every message, so no single difference leads to a result. */
export function hasSameChances(one: Scenario, other: Scenario): boolean {
  return one.seed === other.seed && isSame(one.network.delay, other.network.delay);
}

/** Who does what kind of thing, and to whom. */
export function shapeOf(trace: Trace, id: EventId): string {
  const { lanes } = trace;
  const kind = trace.kind(id);
  const isMessage = kind === 'send' || kind === 'receive' || kind === 'lost' || kind === 'queued';
  const who = isMessage ? `${lanes[trace.from(id)]} ${lanes[trace.to(id)]}` : lanes[trace.lane(id)];
  const word = trace.word(id);
  return `${kind} ${who} ${word === 'role' ? Object(trace.extra(id)).role : word}`;
}

const printed = new WeakMap<object, string>();

export function contentOf(trace: Trace, id: EventId): string {
  const extra = trace.extra(id);
  if (typeof extra !== 'object' || extra === null) return `${shapeOf(trace, id)} ${extra}`;
  if (!printed.has(extra)) printed.set(extra, JSON.stringify(extra));
  return `${shapeOf(trace, id)} ${printed.get(extra)}`;
}

function* sharedLength(a: Trace, b: Trace): Pieces<number> {
  const end = Math.min(a.length, b.length);
  let id = a.sharedWith(b);
  while (id < end && a.at(id) === b.at(id) && contentOf(a, id) === contentOf(b, id)) if (++id % 512 === 0) yield;
  return id;
}

/** Pairs two ascending lists in order. The longer one leaves out the events that are furthest in time from a partner. */
function nearest(a: Trace, b: Trace, [ofA, ofB]: Lists): readonly Pair[] {
  if (ofA.length > ofB.length) return nearest(b, a, [ofB, ofA]).map(([x, y]) => [y, x]);
  let skipped = 0;
  return ofA.map((id, index) => {
    const distance = (skip: number) => Math.abs(b.at(ofB[index + skip] ?? 0) - a.at(id));
    while (skipped < ofB.length - ofA.length && distance(skipped + 1) < distance(skipped)) skipped += 1;
    return [id, ofB[index + skipped] ?? 0];
  });
}
