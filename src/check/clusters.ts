/**
 * What values tell about the order of one key's operations. Where a value can have come about in one way only, every write
 * starts a cluster: the write, each append and each cas that continued it, and the reads of each. A cluster stands
 * together in every order that explains the answers (Gibbons and Korach 1997, “Testing shared memories”, §4).
 */
import type { Pieces } from '../base/pieces.ts';
import { alphabetical } from './alphabetical.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { Origins } from './origins.ts';
import type { State } from './register.ts';

/** An operation that changed the register; null: nothing had yet. */
type Change = CheckedOperation | null;

/** Of the values that are taken apart in one piece; a short one counts as so many. */
const [CHARACTERS_A_PIECE, LEAST_CHARACTERS] = [100_000, 100];

export type Clusters =
  /** Operations in the order that they have inside each cluster; the first cluster is that of the empty register. */
  | { readonly kind: 'clusters'; readonly clusters: readonly (readonly CheckedOperation[])[] }
  /** A value that nothing can have made, or two that exclude each other. */
  | { readonly kind: 'contradiction' };

/** undefined: some value can have come about in several ways. `operations` without cas that were refused. */
export function* clustersOf(operations: readonly CheckedOperation[]): Pieces<Clusters | undefined> {
  const origins = new Origins(operations.filter(({ op }) => op !== 'read'));
  yield;
  const observers = operations.filter((operation) => isKnown(operation) && seenBy(operation) !== undefined);
  const seen = new Set(observers.map(seenBy));
  const makers = new Map<State, Change>([[null, null]]);
  const links = new Links();
  const texts = [...seen].filter((value) => typeof value === 'string');
  const open = origins.hasAppends ? yield* alphabetical(texts) : texts;
  // A register holds texts.
  if (open.length + Number(seen.has(null)) < seen.size) return { kind: 'contradiction' };
  const swaps = new Set(observers.filter(({ op }) => op === 'cas'));
  let characters = 0;
  for (const value of open) {
    if (makers.has(value)) continue;
    characters += value.length + LEAST_CHARACTERS;
    if (characters % CHARACTERS_A_PIECE < value.length + LEAST_CHARACTERS) yield;
    const origin = origins.of(value);
    if (origin === 'unclear') return undefined;
    if (origin === 'none') return { kind: 'contradiction' };
    makers.set(value, origin.maker);
    for (const [earlier, later] of origin.appended) links.add(earlier, later);
    // A cas without an answer whose value was seen did find what it expected.
    const { start } = origin;
    if (start?.op !== 'cas' || swaps.has(start)) continue;
    swaps.add(start);
    if (typeof start.expected === 'string') open.push(start.expected);
  }
  for (const swap of swaps) links.add(makers.get(swap.expected ?? null) ?? null, swap);
  if (links.isBroken) return { kind: 'contradiction' };
  const readers = readersOf(operations, makers);
  yield;
  return inOrder(operations, links, readers);
}

/** The value that an operation was answered with or must have found; undefined: it tells of none. */
function seenBy(operation: CheckedOperation): State | undefined {
  if (operation.op === 'cas') return operation.expected ?? null;
  return operation.op === 'read' ? (operation.result as State) : undefined; // a store answers reads with what it holds
}

function readersOf(
  operations: readonly CheckedOperation[],
  makers: ReadonlyMap<State, Change>,
): ReadonlyMap<Change, readonly CheckedOperation[]> {
  const readers = new Map<Change, CheckedOperation[]>();
  for (const operation of operations) {
    if (operation.op !== 'read') continue;
    const maker = makers.get(operation.result as State) ?? null;
    const others = readers.get(maker);
    if (others === undefined) readers.set(maker, [operation]);
    else others.push(operation);
  }
  return readers;
}

/** Follows each chain from its start. What no chain reaches goes round in a circle: each would have to be first. */
function inOrder(
  operations: readonly CheckedOperation[],
  links: Links,
  readers: ReadonlyMap<Change, readonly CheckedOperation[]>,
): Clusters {
  const follow = (start: Change): readonly CheckedOperation[] => {
    const cluster: CheckedOperation[] = [];
    for (let change: Change | undefined = start; change !== undefined; change = links.after.get(change)) {
      if (change !== null) cluster.push(change);
      for (const reader of readers.get(change) ?? []) cluster.push(reader);
    }
    return cluster;
  };
  const starts = operations.filter((operation) => operation.op !== 'read' && !links.before.has(operation));
  // Without an answer and unseen: as good as never asked.
  const seen = starts.filter((operation) => isKnown(operation) || readers.has(operation) || links.after.has(operation));
  const clusters = [follow(null), ...seen.map(follow)];
  const placed = clusters.reduce((sum, { length }) => sum + length, 0);
  return placed === operations.length - (starts.length - seen.length)
    ? { kind: 'clusters', clusters }
    : { kind: 'contradiction' };
}

/** Changes that directly follow each other. */
class Links {
  readonly before = new Map<CheckedOperation, Change>();
  readonly after = new Map<Change, CheckedOperation>();
  /** A change would have to follow two others, or two would have to follow one. */
  isBroken = false;

  add(earlier: Change, later: CheckedOperation): void {
    const isNew = !this.before.has(later) && !this.after.has(earlier);
    if (!isNew && this.before.get(later) !== earlier) this.isBroken = true;
    this.before.set(later, earlier);
    this.after.set(earlier, later);
  }
}
