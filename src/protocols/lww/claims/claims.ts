/** What last write wins may lose, and what it must not. */
import { PersistentMap } from '../../../core/base/persistent-map.ts';
import {
  broken,
  type Claim,
  type EventId,
  type LiveWorld,
  type ProcessId,
  type Situation,
  type Step,
  stateOf,
  type TraceEvent,
  upheld,
} from '../../../core/sim/define.ts';
import { type Discard, isLater, type Stamp, type steps, type Version } from '../algorithm/messages.ts';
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

export const converges: Claim<null> = {
  id: 'converges',
  claim: 'When writes stop and the network works, all replicas end with the same data.',
  source: 'Kleppmann, chapter 5, Last write wins',
  on: [],
  start: null,
  observe: () => [null, undefined],
  conclude: (_, world) =>
    new Set(world.processes.map((process) => holdings(world, process))).size === 1
      ? upheld('At the end all replicas have the same data.')
      : undefined,
};

function holdings(world: LiveWorld, process: ProcessId): string {
  const { store } = stateOf(replica, world.snapshotOf(process)) ?? {};
  return JSON.stringify(store?.entries().map(([key, { write }]) => [key, write]));
}
