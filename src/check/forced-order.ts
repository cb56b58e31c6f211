/**
 * What every sequentially consistent order must keep, where values tell who wrote them: each client's own order, writes
 * before their reads, and then, again and again, no other write between a write and its read (Gibbons and Korach 1997;
 * Biswas and Enea 2019 call it saturation). A cycle proves that there is no order; without one, the search has less
 * to try.
 */
import { present } from '../base/assert.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { type Graph, newGraph } from './precedence-graph.ts';
import { onlyObserves, type State } from './register.ts';

export type Forced =
  /** By operation: those that come before it in every order. Only what is needed to imply the rest. */
  | { readonly kind: 'order'; readonly before: ReadonlyMap<CheckedOperation, readonly CheckedOperation[]> }
  /** `other` must come between what `read` saw and `read`; undefined: what it saw was never written. */
  | { readonly kind: 'contradiction'; readonly other: CheckedOperation | undefined; readonly read: CheckedOperation };

/** Operations above which reachability takes too much memory. */
const MOST_CALLS = 5_000;

/** A read, and the write that it saw, as places; −1: it saw that nothing was written. */
interface Sight {
  readonly write: number;
  readonly read: number;
}

/** undefined: values repeat or are appended to, so that they do not tell who wrote them. */
export function forcedOrder(all: readonly CheckedOperation[]): Forced | undefined {
  const seen = new Set(all.map((operation) => nameOf(operation.key, versionSeen(operation) ?? null)));
  const operations = all.filter(
    (operation) => isKnown(operation) || seen.has(nameOf(operation.key, operation.value ?? '')),
  );
  if (operations.length > MOST_CALLS || !valuesTell(all)) return undefined;
  const sights = sightsOf(operations);
  const lost = sights.find(({ write }) => write === undefined);
  if (lost !== undefined)
    return { kind: 'contradiction', other: undefined, read: present(operations[lost.read], 'read') };
  const graph = newGraph(operations.length);
  addOwnOrder(graph, operations);
  const known = sights.flatMap(({ write, read }): Sight[] => (write === undefined ? [] : [{ write, read }]));
  for (const { write, read } of known) if (write >= 0) graph.add(write, read);
  return saturate(graph, operations, known);
}

function saturate(graph: Graph, operations: readonly CheckedOperation[], sights: readonly Sight[]): Forced {
  const writes = writesByKey(operations);
  const operationAt = (place: number) => present(operations[place], 'operation');
  for (;;) {
    const stuck = graph.close();
    if (stuck.length > 0) return contradictionAmong(stuck, sights, operationAt);
    let changed = false;
    for (const { write, read } of sights) {
      for (const other of writes.get(operationAt(read).key) ?? []) {
        if (other === write || other === read) continue;
        const isAfter = write < 0 || graph.reaches(write, other);
        const isBefore = graph.reaches(other, read);
        if (isAfter && isBefore) return { kind: 'contradiction', other: operationAt(other), read: operationAt(read) };
        if (isAfter && !graph.reaches(read, other)) changed = graph.add(read, other) || changed;
        if (isBefore && write >= 0 && !graph.reaches(other, write)) changed = graph.add(other, write) || changed;
      }
    }
    if (changed) continue;
    const before = new Map(operations.map((operation, place) => [operation, graph.before(place).map(operationAt)]));
    return { kind: 'order', before };
  }
}

/** Operations that all wait for each other: named by a read among them, and by a write that another client made. */
function contradictionAmong(
  stuck: readonly number[],
  sights: readonly Sight[],
  operationAt: (place: number) => CheckedOperation,
): Forced {
  const among = new Set(stuck);
  const inside = sights.find(({ write, read }) => among.has(read) && among.has(write));
  const read = operationAt(inside?.read ?? stuck.at(-1) ?? 0);
  const other = stuck
    .map(operationAt)
    .find((operation) => operation !== read && operation.op !== 'read' && operation.key === read.key);
  return { kind: 'contradiction', other: other ?? operationAt(stuck[0] ?? 0), read };
}

function addOwnOrder(graph: Graph, operations: readonly CheckedOperation[]): void {
  const last = new Map<string, number>();
  operations.forEach((operation, place) => {
    const before = last.get(operation.client);
    if (before !== undefined) graph.add(before, place);
    // What comes after an operation without an answer need not wait for it.
    if (isKnown(operation)) last.set(operation.client, place);
  });
}

/** `write` undefined: nothing wrote what was seen. */
function sightsOf(
  operations: readonly CheckedOperation[],
): { readonly write: number | undefined; readonly read: number }[] {
  const writers = new Map<string, number>();
  operations.forEach((operation, place) => {
    if (mayWrite(operation)) writers.set(nameOf(operation.key, operation.value ?? ''), place);
  });
  return operations.flatMap((operation, read) => {
    const version = isKnown(operation) ? versionSeen(operation) : undefined;
    if (version === undefined) return [];
    return [{ write: version === null ? -1 : writers.get(nameOf(operation.key, version)), read }];
  });
}

function writesByKey(operations: readonly CheckedOperation[]): ReadonlyMap<string, readonly number[]> {
  const writes = new Map<string, number[]>();
  operations.forEach((operation, place) => {
    if (mayWrite(operation)) writes.set(operation.key, [...(writes.get(operation.key) ?? []), place]);
  });
  return writes;
}

function valuesTell(operations: readonly CheckedOperation[]): boolean {
  const written = operations.filter(mayWrite).map(({ key, value = '' }) => nameOf(key, value));
  return operations.every(({ op }) => op !== 'append') && new Set(written).size === written.length;
}

function versionSeen(operation: CheckedOperation): State | undefined {
  if (operation.op === 'read') return operation.result as State;
  return operation.op === 'cas' && !onlyObserves(operation, operation.result)
    ? (operation.expected ?? null)
    : undefined;
}

function mayWrite(operation: CheckedOperation): boolean {
  return operation.op === 'write' || (operation.op === 'cas' && !onlyObserves(operation, operation.result));
}

function nameOf(key: string, value: State): string {
  return JSON.stringify([key, value]);
}
