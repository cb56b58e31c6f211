/** One replica: it accepts writes, gives them timestamps, and keeps of every key the version with the latest one. */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import { timeText } from '../../../core/base/words.ts';
import type { Effect, OptionsOf, ProcessId, ProcessInput, Reaction } from '../../../core/sim/define.ts';
import { defineOptions, MS, reducer, startTimer, weigh } from '../../../core/sim/define.ts';
import { isLater, type Of, type ReplicaEvent, type Stamp, send, step, type Version } from './messages.ts';

export const options = defineOptions({
  stamps: {
    title: 'Timestamps',
    hint: 'lamport: one more than the highest seen. hybrid: the time of day, if that is higher.',
    fallback: 'lamport',
    choices: ['lamport', 'hybrid'],
  },
  gossip: {
    title: 'Gossip interval',
    hint: 'How often a replica sends all its data to another replica.',
    fallback: 100 * MS,
    min: 5 * MS,
    perProcess: true,
  },
  requestTimeout: {
    title: 'Request timeout',
    hint: 'How long a client waits for an answer before it gives up.',
    fallback: 500 * MS,
    formerly: 'patience',
  },
});

export interface Replica extends Pick<Input, 'id' | 'options' | 'flaws'> {
  readonly peers: readonly ProcessId[];
  /** On disk before anything is answered, these three. */
  readonly store: PersistentMap<Version>;
  /** The highest time in anything that this replica made or was sent. */
  readonly seen: number;
  /** By client: its last request and the answer, so that a second copy is no second write. */
  readonly answered: PersistentMap<{ readonly request: number; readonly result: string | null }>;
  /** Whose turn it is to be sent everything. */
  readonly turn: number;
  /** Writes that it has discarded, by name: each is told once, though it may come again. */
  readonly discarded: PersistentMap<true>;
}

/** What a version takes in the list of a message. */
const LISTED_BYTES = 8;

type Next = Reaction<Replica>;
type Input = ProcessInput<OptionsOf<typeof options>>;

export const replica = reducer<Replica, ReplicaEvent | { readonly type: 'gossip' }>({
  id: 'lww',
  create: ({ id, processes, options, flaws }: Input) => ({
    id,
    peers: processes.filter((other) => other !== id),
    options,
    flaws,
    store: PersistentMap.empty(),
    seen: 0,
    answered: PersistentMap.empty(),
    turn: 0,
    discarded: PersistentMap.empty(),
  }),
  start: (state) => [state, [startTimer('gossip', state.options.gossip)]],
  on: { Request: serve, Spread: merge, gossip },
});

function serve(state: Replica, { from, payload, reading }: Of<'Request'>): Next {
  const heard = witness(state, payload.seen);
  const { key, request, value, op } = payload;
  const before = state.answered.get(from);
  if (before !== undefined && request < before.request) return [heard, []];
  const isRepeated = before?.request === request;
  if (isRepeated || op === 'read') {
    const result = isRepeated ? before.result : (heard.store.get(key)?.value ?? null);
    return [
      { ...heard, answered: heard.answered.set(from, { request, result }) },
      [send(from, 'Reply', { seen: heard.seen, request, result })],
    ];
  }
  const stamp = nextStamp(heard, reading?.wall ?? 0);
  const version: Version = { key, value: value ?? '', stamp, write: `${from}/${request}` };
  const answered = heard.answered.set(from, { request, result: null });
  const [next, effects] = keepLater({ ...heard, answered, seen: Math.max(heard.seen, stamp.time) }, version);
  const spread = next.peers.map((peer) => send(peer, 'Spread', { seen: next.seen, versions: [version] }));
  const reply = send(from, 'Reply', { seen: next.seen, request, result: null });
  return [next, [step('accept', version), ...effects, ...spread, reply]];
}

/**
 * By Lamport's rule a new write is above everything seen; a hybrid clock is the same with the time of day where that is
 * ahead (Kulkarni et al. 2014). The flaw takes the time of day alone.
 */
function nextStamp({ id, seen, options, flaws }: Replica, wall: number): Stamp {
  if (flaws.includes('wall-clock-stamps')) return { time: wall, process: id };
  return { time: options.stamps === 'hybrid' ? Math.max(wall, seen + 1) : seen + 1, process: id };
}

/** A count, or a time of day with as many digits as tell two timestamps apart. */
export function timestampText({ options, flaws }: Replica, time: number): string {
  if (flaws.includes('wall-clock-stamps')) return timeText(time);
  return options.stamps === 'hybrid' ? timeText(time, 6) : String(time);
}

function merge(state: Replica, { payload }: Of<'Spread'>): Next {
  let now = witness(state, payload.seen);
  const effects: Effect[] = [];
  for (const version of payload.versions) {
    const [next, more] = keepLater(now, version);
    now = next;
    effects.push(...more);
  }
  return [now, effects];
}

/** Last write wins: of two versions of a key the one with the later timestamp stays, the other is discarded. */
function keepLater(state: Replica, version: Version): Next {
  const { key } = version;
  const old = state.store.get(key);
  if (old === undefined) return [{ ...state, store: state.store.set(key, version) }, []];
  if (old.write === version.write) return [state, []];
  const [winner, loser] = isLater(version.stamp, old.stamp) ? [version, old] : [old, version];
  const next = { ...state, store: state.store.set(key, winner) };
  if (state.discarded.get(loser.write) === true) return [next, []];
  const detail = { key, winner: winner.write, loser: loser.write, value: loser.value };
  return [{ ...next, discarded: state.discarded.set(loser.write, true) }, [step('discard', detail)]];
}

/** Everything to one of the others, in turn: whatever was lost on the way arrives in the end. */
function gossip(state: Replica): Next {
  const { peers, turn, store, seen } = state;
  const peer = peers[turn % Math.max(1, peers.length)];
  const versions = store.entries().map(([, version]) => version);
  const sent =
    peer === undefined ? [] : [send(peer, 'Spread', { seen, versions }), weigh(LISTED_BYTES * versions.length)];
  return [{ ...state, turn: turn + 1 }, [...sent, startTimer('gossip', state.options.gossip)]];
}

/** Lamport's rule on receiving: never behind anything one has heard of. */
function witness(state: Replica, seen: number): Replica {
  return seen > state.seen ? { ...state, seen } : state;
}
