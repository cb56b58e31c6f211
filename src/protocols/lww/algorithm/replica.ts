/** One replica: it accepts writes, gives them timestamps, and keeps of every key the version with the latest one. */
import type { Effect, ProcessId, Reaction } from '../../toolkit.ts';
import { compareNames, PersistentMap, reducer, rulesOver, startTimer, weigh } from '../../toolkit.ts';
import { afterReceive, beforeSend, laterPairWins, SHARED_FACTS } from './hlc.ts';
import { type Of, type ReplicaEvent, type Seen, type Stamp, send, step, type Version } from './messages.ts';
import { type LwwInput, tickOf } from './options.ts';

export interface Replica extends Pick<LwwInput, 'id' | 'options' | 'rules'> {
  /** All replicas, in the order that breaks ties. */
  readonly ranked: readonly ProcessId[];
  readonly peers: readonly ProcessId[];
  /** On disk before anything is answered, these four. */
  readonly store: PersistentMap<Version>;
  /** The highest time in anything that this replica made or was sent. */
  readonly seen: number;
  /** The HLC's counter at that time. It stays 0 with other timestamps. */
  readonly count: number;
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
type Timed = Pick<ReplicaEvent, 'reading'>;

const rule = rulesOver(({ rules }: Replica) => rules, {
  seen: ['number', 'the highest timestamp that this replica has seen', ({ seen }) => seen],
  received: ['number', 'the highest timestamp that the sender has seen'],
  arriving: ['number', 'the timestamp of the arriving write'],
  stored: ['number', 'the timestamp of the stored write'],
  ...SHARED_FACTS,
});

export const replica = reducer<Replica, ReplicaEvent | (Timed & { readonly type: 'gossip' })>({
  id: 'lww',
  create: ({ id, processes, options, rules }: LwwInput) => ({
    id,
    ranked: processes.toSorted(compareNames),
    peers: processes.filter((other) => other !== id),
    options,
    rules,
    store: PersistentMap.empty(),
    seen: 0,
    count: 0,
    answered: PersistentMap.empty(),
    turn: 0,
    discarded: PersistentMap.empty(),
  }),
  start: (state) => [state, [startTimer('gossip', state.options.gossip)]],
  on: { Request: serve, Spread: merge, gossip },
});

export const lamportStamp = rule('lamport-stamp', {
  says: 'The write gets a timestamp above all that the replica has seen.',
  source: 'Lamport 1978',
  facts: ['seen', 'clock'],
  gives: 'number',
  is: 'seen + 1',
});

export const hybridStamp = rule('hybrid-stamp', {
  says: 'The write gets the time of day, but at least one tick more than all that the replica has seen.',
  source: 'Kulkarni et al. 2014, figure 3: the naive algorithm',
  facts: ['seen', 'clock'],
  gives: 'number',
  is: 'max(clock, seen + 1)',
});

export function nextTime(state: Replica, clock: number): number {
  return (state.options.stamps === 'hybrid' ? hybridStamp : lamportStamp)(state, { clock });
}

function ticksAt({ options }: Replica, { reading }: Timed): number {
  return Math.floor((reading?.wall ?? 0) / tickOf(options));
}

/** The replica's clock, as its messages carry it. */
export function seenBy({ options, seen, count }: Replica): Seen {
  return options.stamps === 'hlc' ? { seen, count } : { seen };
}

/** The HLC has already counted the request's arrival, and the write is that event. */
function stampOf(state: Replica, request: Timed): Stamp {
  const { id: process, seen, count, options } = state;
  return options.stamps === 'hlc'
    ? { time: seen, count, process }
    : { time: nextTime(state, ticksAt(state, request)), process };
}

function serve(state: Replica, event: Of<'Request'>): Next {
  const { from, payload } = event;
  const heard = witness(state, event);
  const { key, request, value, op } = payload;
  const before = state.answered.get(from);
  if (before !== undefined && request < before.request) return [heard, []];
  const isRepeated = before?.request === request;
  if (isRepeated || op === 'read') {
    const result = isRepeated ? before.result : (heard.store.get(key)?.value ?? null);
    return [
      { ...heard, answered: heard.answered.set(from, { request, result }) },
      [send(from, 'Reply', { ...seenBy(heard), request, result })],
    ];
  }
  const stamp = stampOf(heard, event);
  const version: Version = { key, value: value ?? '', stamp, write: `${from}/${request}` };
  const answered = heard.answered.set(from, { request, result: null });
  const [next, effects] = keepLater({ ...heard, answered, seen: Math.max(heard.seen, stamp.time) }, version);
  const spread = next.peers.map((peer) => send(peer, 'Spread', { ...seenBy(next), versions: [version] }));
  const reply = send(from, 'Reply', { ...seenBy(next), request, result: null });
  return [next, [step('accept', version), ...effects, ...spread, reply]];
}

function merge(state: Replica, event: Of<'Spread'>): Next {
  let now = witness(state, event);
  const effects: Effect[] = [];
  for (const version of event.payload.versions) {
    const [next, more] = keepLater(now, version);
    now = next;
    effects.push(...more);
  }
  return [now, effects];
}

export const laterWins = rule('later-wins', {
  says: 'A write replaces the stored one if its timestamp is higher. The higher replica wins a tie.',
  source: 'Kleppmann, chapter 5, Last write wins',
  facts: ['arriving', 'stored', 'replica', 'myReplica'],
  is: 'arriving > stored or arriving = stored and replica > myReplica',
});

function replaces(state: Replica, arriving: Stamp, stored: Stamp): boolean {
  const rankOf = ({ process }: Stamp) => state.ranked.indexOf(process) + 1;
  const ranks = { replica: rankOf(arriving), myReplica: rankOf(stored) };
  if (state.options.stamps !== 'hlc')
    return laterWins(state, { arriving: arriving.time, stored: stored.time, ...ranks });
  const counters = { counter: arriving.count ?? 0, storedCounter: stored.count ?? 0 };
  return laterPairWins(state, { time: arriving.time, storedTime: stored.time, ...counters, ...ranks });
}

function keepLater(state: Replica, version: Version): Next {
  const { key } = version;
  const old = state.store.get(key);
  if (old === undefined) return [{ ...state, store: state.store.set(key, version) }, []];
  if (old.write === version.write) return [state, []];
  const [winner, loser] = replaces(state, version.stamp, old.stamp) ? [version, old] : [old, version];
  const next = { ...state, store: state.store.set(key, winner) };
  if (state.discarded.get(loser.write) === true) return [next, []];
  const detail = { key, winner: winner.write, loser: loser.write, value: loser.value };
  return [{ ...next, discarded: state.discarded.set(loser.write, true) }, [step('discard', detail)]];
}

/** Everything to one of the others, in turn: whatever was lost on the way arrives in the end. */
function gossip(before: Replica, event: Timed): Next {
  const state = before.options.stamps === 'hlc' ? { ...before, ...beforeSend(before, ticksAt(before, event)) } : before;
  const { peers, turn, store } = state;
  const peer = peers[turn % Math.max(1, peers.length)];
  const versions = store.entries().map(([, version]) => version);
  const sent =
    peer === undefined
      ? []
      : [send(peer, 'Spread', { ...seenBy(state), versions }), weigh(LISTED_BYTES * versions.length)];
  return [{ ...state, turn: turn + 1 }, [...sent, startTimer('gossip', state.options.gossip)]];
}

export const onReceive = rule('on-receive', {
  says: 'The replica remembers the highest timestamp that it has heard of.',
  source: 'Lamport 1978',
  facts: ['seen', 'received'],
  gives: 'number',
  is: 'max(seen, received)',
});

function witness(state: Replica, event: ReplicaEvent): Replica {
  if (state.options.stamps === 'hlc') return { ...state, ...afterReceive(state, event.payload, ticksAt(state, event)) };
  const seen = onReceive(state, { received: event.payload.seen });
  return seen === state.seen ? state : { ...state, seen };
}
