/** An online linearizability monitor for any protocol whose clients read, write, cas and append. */
import { PersistentMap } from '../base/persistent-map.ts';
import { PersistentVector } from '../base/persistent-vector.ts';
import type { EarlierWrite, EventId } from '../model/trace/trace-event.ts';
import type { Finding, LiveWorld, Monitor } from '../sim/protocol/claims.ts';
import { searchAll, violation } from './explain.ts';
import { abandoned, answered, type Frontier, failed, invoked, newFrontier } from './frontier.ts';
import { isFinished, type TrackedOperation, undecided } from './noted.ts';

interface Memory {
  readonly frontiers: PersistentMap<Frontier>;
  /** Indexed by operation. */
  readonly history: PersistentVector<TrackedOperation>;
  /** Each client's latest operation. */
  readonly latest: PersistentMap<number>;
}

/** The writes from before the run. A key has at most one that is finished, and that comes first. */
type Earlier = (world: LiveWorld) => readonly EarlierWrite[];

/** `source` is the paper and section in which the protocol promises linearizability. */
export function linearizabilityMonitor(
  source: string,
  {
    id = 'linearizable',
    claim = 'Clients see one up-to-date copy: every operation takes effect at one moment between its call and its answer.',
    earlier = () => [],
  }: { readonly id?: string; readonly claim?: string; readonly earlier?: Earlier } = {},
): Monitor<Memory> {
  return {
    id,
    claim,
    type: 'safety',
    source,
    on: ['invoke', 'respond'],
    start: { frontiers: PersistentMap.empty(), history: PersistentVector.empty(), latest: PersistentMap.empty() },
    observe: (memory, world, event) => {
      // An operation with arguments touches no key.
      if (event.kind === 'invoke' && world.asked(event.operation).args !== undefined) return [memory, undefined];
      if (event.kind === 'invoke') return [begin(memory, world, event.operation, event.id, earlier), undefined];
      if (event.kind === 'respond') return end(memory, world, event.operation, event.id, earlier);
      return [memory, undefined];
    },
    conclude: (memory, world) => conclude(memory, world, earlier),
  };
}

/** A client that starts a new operation has abandoned its previous one. */
function begin(memory: Memory, world: LiveWorld, index: number, event: EventId, earlier: Earlier): Memory {
  const input = world.asked(index);
  const { client, key } = input;
  const last = memory.latest.get(client);
  const previous = last === undefined ? undefined : memory.history.get(last);
  const operation: TrackedOperation = {
    index,
    invoke: event,
    return: Number.POSITIVE_INFINITY,
    result: null,
    failed: false,
    ...input,
  };
  const frontiers =
    previous === undefined || isFinished(previous)
      ? memory.frontiers
      : memory.frontiers.set(previous.key, abandoned(frontierOf(memory.frontiers, previous.key), previous.index));
  return {
    frontiers: frontiers.set(key, invoked(frontiers.get(key) ?? firstFrontier(key, earlier(world)), index, input)),
    history: memory.history.set(index, operation),
    latest: memory.latest.set(client, index),
  };
}

function end(
  memory: Memory,
  world: LiveWorld,
  index: number,
  id: EventId,
  earlier: Earlier,
): readonly [Memory, Finding | undefined] {
  const operation = memory.history.get(index);
  const answer = world.answered(index);
  if (operation === undefined || isFinished(operation) || answer === undefined) return [memory, undefined];
  const before = frontierOf(memory.frontiers, operation.key);
  const hasFailed = answer.status === 'fail';
  const frontier = hasFailed ? failed(before, index) : answered(before, index, answer.result);
  const finished: TrackedOperation = hasFailed
    ? { ...operation, failed: true }
    : { ...operation, return: id, result: answer.result };
  const next: Memory = {
    frontiers: memory.frontiers.set(operation.key, frontier),
    history: memory.history.set(index, finished),
    latest: memory.latest,
  };
  if (frontier.configurations.length === 0) return [next, violation(next.history, finished, id, earlier(world))];
  return [next, frontier.overflowed && !before.overflowed ? undecided(operation.key) : undefined];
}

/** For keys where the online check overflowed, searches the whole history at the end of the run. */
function conclude({ frontiers, history }: Memory, world: LiveWorld, earlier: Earlier): Finding | undefined {
  const keys = frontiers.entries(({ overflowed }) => overflowed).map(([key]) => key);
  return keys.length === 0 ? undefined : searchAll(history, keys, earlier(world));
}

function firstFrontier(key: string, earlier: readonly EarlierWrite[]): Frontier {
  return earlier.reduce((before, write, place) => {
    if (write.key !== key) return before;
    const index = place - earlier.length;
    const frontier = invoked(before, index, { op: 'write', key, value: write.value });
    return write.isFinished ? answered(frontier, index, null) : abandoned(frontier, index);
  }, newFrontier);
}

function frontierOf(frontiers: PersistentMap<Frontier>, key: string): Frontier {
  return frontiers.get(key) ?? newFrontier;
}
