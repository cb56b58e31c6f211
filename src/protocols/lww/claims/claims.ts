/** What last write wins may lose, and what it must not. */
import type { Claim, EventId, LiveWorld, ProcessId, Situation, Step, TraceEvent } from '../../toolkit.ts';
import { broken, PersistentMap, stateOf, upheld } from '../../toolkit.ts';
import {
  type Discard,
  isLater,
  messageOf,
  type Stamp,
  stampText,
  type steps,
  type Version,
} from '../algorithm/messages.ts';
import { replica } from '../algorithm/replica.ts';

/** Where and when a write was taken, in the order of happened-before. */
interface Accepted {
  readonly event: EventId;
  readonly process: ProcessId;
  readonly vector: Readonly<Record<ProcessId, number>>;
  readonly value: string;
  readonly stamp: Stamp;
}
/** By name of the write. */
type Writes = PersistentMap<Accepted>;

function accepted(writes: Writes, event: TraceEvent, { write, key, value, stamp }: Version): Writes {
  const { id, process = '', vector = {} } = event;
  return writes.set(write, { event: id, process, vector, value: `${key}=${value}`, stamp });
}

/** a happened before b exactly when b knows of a's own count. */
function happenedBefore(a: Accepted, b: Accepted): boolean {
  return a !== b && (b.vector[a.process] ?? 0) >= (a.vector[a.process] ?? 0);
}

function pairOf(writes: Writes, discard: Discard): readonly [winner: Accepted, loser: Accepted] | undefined {
  const [winner, loser] = [writes.get(discard.winner), writes.get(discard.loser)];
  return winner === undefined || loser === undefined ? undefined : [winner, loser];
}

export const laterSurvives: Claim<Writes, Step<typeof steps, 'accept' | 'discard'>> = {
  id: 'later-survives',
  claim: 'No accepted write is lost to a write that happened before it.',
  source: 'Kleppmann, chapter 8, figure 8-3; Lamport 1978',
  on: ['accept', 'discard'],
  start: PersistentMap.empty(),
  observe(writes, _world, step) {
    if (step.name === 'accept') return [accepted(writes, step, step.detail), undefined];
    const pair = pairOf(writes, step.detail);
    if (pair === undefined || !happenedBefore(...pair)) return [writes, undefined];
    const [winner, loser] = pair;
    const why = isLater(winner.stamp, loser.stamp) ? ': the later write has the earlier timestamp' : '';
    const message = `${step.process} discards ${loser.value} for ${winner.value}, which happened before it${why}.`;
    return [writes, broken([winner.event, loser.event, step.id], message)];
  },
};

/** Nothing went wrong: neither knew of the other, and one of them is gone. */
export const concurrentLost: Situation<Writes, Step<typeof steps, 'accept' | 'discard'>> = {
  id: 'concurrent-lost',
  title: 'One of two concurrent writes is lost',
  on: ['accept', 'discard'],
  start: PersistentMap.empty(),
  observe(writes, _world, step) {
    if (step.name === 'accept') return [accepted(writes, step, step.detail), undefined];
    const pair = pairOf(writes, step.detail);
    if (pair === undefined) return [writes, undefined];
    const [winner, loser] = pair;
    const concurrent = !happenedBefore(winner, loser) && !happenedBefore(loser, winner);
    return [writes, concurrent ? [winner.event, loser.event, step.id] : undefined];
  },
};

/** By replica and version: how often it has arrived since the replica's disk was last empty. */
type Arrivals = PersistentMap<number>;

/** One arrival settles a conflict. The others give a slower rule its chance. */
const ROUNDS = 3;

/** It counts arrivals instead of time, so no slow or faulty network can break it. */
export const converges: Claim<Arrivals> = {
  id: 'converges',
  claim: 'When writes stop and the network works, all replicas end with the same data.',
  source: 'Kleppmann, chapter 5, Last write wins',
  on: ['receive', 'restart'],
  start: PersistentMap.empty(),
  observe: (arrivals, _world, event) => [withArrivals(arrivals, event), undefined],
  conclude(arrivals, world) {
    if (new Set(world.processes.map((process) => holdings(world, process))).size === 1)
      return upheld('At the end all replicas have the same data.');
    const [message] = world.processes.flatMap((one) =>
      world.processes.flatMap((other) => conflicts(arrivals, world, one, other)),
    );
    return message === undefined ? undefined : broken([], message);
  },
};

function withArrivals(arrivals: Arrivals, event: TraceEvent): Arrivals {
  const { process = '' } = event;
  if (event.kind === 'restart' && event.wiped)
    return arrivals
      .entries()
      .reduce((rest, [name]) => (name.startsWith(`${process} `) ? rest.delete(name) : rest), arrivals);
  const message = event.kind === 'receive' ? messageOf(event) : undefined;
  if (message?.type !== 'Spread') return arrivals;
  return message.payload.versions.reduce((all, version) => {
    const name = arrivalName(process, version);
    const times = all.get(name) ?? 0;
    return times < ROUNDS ? all.set(name, times + 1) : all;
  }, arrivals);
}

function arrivalName(process: ProcessId, { write, stamp }: Version): string {
  return `${process} ${write} ${stampText(stamp)}`;
}

/** A sentence for each key on which gossip has failed to bring two replicas together. */
function conflicts(arrivals: Arrivals, world: LiveWorld, one: ProcessId, other: ProcessId): readonly string[] {
  const [myStore, theirStore] = [one, other].map((id) => stateOf(replica, world.snapshotOf(id))?.store);
  const knows = (process: ProcessId, version: Version) => arrivals.get(arrivalName(process, version)) === ROUNDS;
  return (myStore?.entries() ?? []).flatMap(([key, mine]) => {
    const theirs = theirStore?.get(key);
    if (!theirs || theirs.value === mine.value || !knows(one, theirs) || !knows(other, mine)) return [];
    return `${one} ends with ${key}=${mine.value} and ${other} with ${key}=${theirs.value}, although each has received the other’s value several times.`;
  });
}

function holdings(world: LiveWorld, process: ProcessId): string {
  const { store } = stateOf(replica, world.snapshotOf(process)) ?? {};
  return JSON.stringify(store?.entries().map(([key, { write }]) => [key, write]));
}
