/** A claim for any protocol whose clients read, write, cas and append: what they see is linearizable, told as the run grows. */
import { present } from '../base/assert.ts';
import { PersistentMap } from '../base/persistent-map.ts';
import { PersistentVector } from '../base/persistent-vector.ts';
import type { Finding, LiveWorld, Monitor } from '../sim/protocol.ts';
import type { EventId } from '../sim/trace-event.ts';
import { abandoned, answered, type Frontier, failed, invoked, newFrontier } from './frontier.ts';
import { type CheckedOperation, withoutUnobserved } from './history.ts';

/**
 * Searches and explains. The first run of the page has nothing that needs it, and whatever else can be opened waits for
 * it (`protocols/loading.ts`), so that the first load goes without (docs/adr/0015).
 */
let search: typeof import('./explain.ts') | undefined;

export async function loadSearch(): Promise<void> {
  search ??= await import('./explain.ts');
}

/** An operation so far, in ids of events: their order is the order of real time. */
type Noted = CheckedOperation & { readonly invoke: EventId; readonly failed: boolean };

interface Memory {
  readonly frontiers: PersistentMap<Frontier>;
  /** By operation. */
  readonly noted: PersistentVector<Noted>;
  /** By client: the operation it waits for. */
  readonly waiting: PersistentMap<number>;
}

/** Steps of the search that follows where the live one gave up, or names what it found. */
const STEPS_AT_THE_END = 300_000;

/** `source`: paper and section in which the protocol promises it. */
export function linearizabilityMonitor(
  source: string,
  {
    id = 'linearizable',
    claim = 'Clients see one up-to-date copy: every operation takes effect at one moment between its call and its answer.',
  } = {},
): Monitor<Memory> {
  return {
    id,
    claim,
    type: 'safety',
    source,
    on: ['invoke', 'respond'],
    start: { frontiers: PersistentMap.empty(), noted: PersistentVector.empty(), waiting: PersistentMap.empty() },
    observe: (memory, world, event) => {
      if (event.kind === 'invoke') return [begin(memory, world, event.operation, event.id), undefined];
      if (event.kind === 'respond') return end(memory, world, event.operation, event.id);
      return [memory, undefined];
    },
    conclude: (memory) => (isUndecided(memory) ? searchAll(memory) : undefined),
  };
}

/** A client that asks again waits for its last operation no longer. */
function begin(memory: Memory, world: LiveWorld, index: number, event: EventId): Memory {
  const asked = world.asked(index);
  const { client, key } = asked;
  const last = memory.waiting.get(client);
  const left = last === undefined ? undefined : memory.noted.get(last);
  const operation: Noted = {
    index,
    invoke: event,
    return: Number.POSITIVE_INFINITY,
    result: null,
    failed: false,
    ...asked,
  };
  const frontiers =
    left === undefined || isOver(left)
      ? memory.frontiers
      : memory.frontiers.set(left.key, abandoned(frontierOf(memory.frontiers, left.key), left.index));
  return {
    frontiers: frontiers.set(key, invoked(frontierOf(frontiers, key), index, asked)),
    noted: memory.noted.set(index, operation),
    waiting: memory.waiting.set(client, index),
  };
}

function end(memory: Memory, world: LiveWorld, index: number, id: EventId): readonly [Memory, Finding | undefined] {
  const operation = memory.noted.get(index);
  const answer = world.answered(index);
  if (operation === undefined || isOver(operation) || answer === undefined) return [memory, undefined];
  const before = frontierOf(memory.frontiers, operation.key);
  const didNothing = answer.status === 'fail';
  const frontier = didNothing ? failed(before, index) : answered(before, index, answer.result);
  const over: Noted = didNothing ? { ...operation, failed: true } : { ...operation, return: id, result: answer.result };
  const next: Memory = {
    frontiers: memory.frontiers.set(operation.key, frontier),
    noted: memory.noted.set(index, over),
    waiting: memory.waiting,
  };
  if (frontier.configurations.length === 0) return [next, violation(next, over, id)];
  return [next, frontier.overflown && !before.overflown ? undecided(operation.key) : undefined];
}

/** The answer that nothing explains, and what it contradicts; or what was seen of an operation that then did not happen. */
function violation(memory: Memory, culprit: Noted, event: EventId): Finding {
  if (search === undefined) return undecided(culprit.key);
  const operations = withoutUnobserved(operationsOn(memory, culprit.key));
  if (!culprit.failed)
    return conflict(
      memory,
      operations,
      operations.findIndex(({ index }) => index === culprit.index),
    );
  const check = new search.KeyCheck(operations);
  const isRefuted = check.advance(STEPS_AT_THE_END) === 'violated';
  const seen = conflict(memory, operations, isRefuted ? check.refuted().stuck : 0);
  return { ...seen, events: [...seen.events, event] };
}

function conflict(memory: Memory, operations: readonly CheckedOperation[], stuck: number): Finding {
  const { operations: indices, message } = present(search, 'search').conflictOf(operations, stuck);
  return { holds: false, events: eventsOf(memory, indices), message };
}

/** Where the live check gave up, the whole history is searched once, when the run is over. */
function searchAll(memory: Memory): Finding {
  for (const [key, { overflown }] of memory.frontiers.entries()) {
    if (!overflown) continue;
    if (search === undefined) return undecided(key);
    const check = new search.KeyCheck(withoutUnobserved(operationsOn(memory, key)));
    const outcome = check.advance(STEPS_AT_THE_END);
    if (outcome === undefined) return undecided(key);
    if (outcome === 'holds') continue;
    return conflict(memory, check.operations, check.refuted().stuck);
  }
  return { holds: true, events: [], message: '' };
}

/** For each operation its answer, or its call where it has none; last the call and the answer of the last one. */
function eventsOf({ noted }: Memory, indices: readonly number[]): readonly EventId[] {
  const events = indices.flatMap((index, place) => {
    const operation = noted.get(index);
    if (operation === undefined) return [];
    const answer = isOver(operation) ? operation.return : operation.invoke;
    return place === indices.length - 1 ? [operation.invoke, answer] : [answer];
  });
  return [...new Set(events)].sort((a, b) => a - b);
}

/** What may have taken effect on a key so far; reads without an answer tell nothing. */
function operationsOn({ noted }: Memory, key: string): readonly CheckedOperation[] {
  return noted
    .slice(0)
    .filter(
      (operation) => operation.key === key && !operation.failed && !(operation.op === 'read' && !isOver(operation)),
    );
}

function isUndecided({ frontiers }: Memory): boolean {
  return frontiers.entries().some(([, { overflown }]) => overflown);
}

function undecided(key: string): Finding {
  return {
    holds: null,
    events: [],
    message: `More operations on ${key} overlap than can be told apart while the run grows.`,
  };
}

function isOver(operation: Noted): boolean {
  return operation.failed || operation.return !== Number.POSITIVE_INFINITY;
}

function frontierOf(frontiers: PersistentMap<Frontier>, key: string): Frontier {
  return frontiers.get(key) ?? newFrontier;
}
