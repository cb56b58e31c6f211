/** Tracks which operations a search has placed and which may come next, in linked lists that support backtracking. */
import { type CheckedOperation, isKnown, precedes } from './history.ts';

export class Roster {
  /** The number of completed operations not yet placed. */
  left: number;
  private readonly operations: readonly CheckedOperation[];
  private readonly known: LinkedList;
  private readonly unknown: LinkedList;
  private readonly taken: Uint8Array;
  /** For each operation, the same client's operation that returned at the instant it was invoked, or −1. */
  private readonly before: Int32Array;
  /** For each operation of unknown outcome, the previous identical one, or −1. */
  private readonly twin: Int32Array;

  /** `operations` must be in order of invocation. */
  constructor(operations: readonly CheckedOperation[]) {
    this.operations = operations;
    const indices = operations.map((_, index) => index);
    this.known = new LinkedList(
      indices.filter((index) => isKnown(operations[index] as CheckedOperation)),
      operations.length,
    );
    this.unknown = new LinkedList(
      indices.filter((index) => !isKnown(operations[index] as CheckedOperation)),
      operations.length,
    );
    this.taken = new Uint8Array(operations.length);
    this.left = this.known.members.length;
    this.before = tiedPredecessors(operations);
    this.twin = earlierTwins(operations);
  }

  /**
   * The operations that may come next: completed ones, then optionally those of unknown outcome, each in order of
   * invocation.
   */
  candidates(withUnknown: boolean): readonly number[] {
    const { operations, known, unknown } = this;
    const indices: number[] = [];
    let first = Number.POSITIVE_INFINITY;
    for (let index = known.first; index >= 0; index = known.after(index)) {
      const operation = operations[index] as CheckedOperation; // the lists hold valid indices
      if (operation.invoke > first) break;
      first = Math.min(first, operation.return);
      if (this.mayFollow(index)) indices.push(index);
    }
    if (!withUnknown) return indices;
    for (let index = unknown.first; index >= 0; index = unknown.after(index)) {
      if ((operations[index] as CheckedOperation).invoke > first) break;
      if (this.mayFollow(index)) indices.push(index);
    }
    return indices;
  }

  /** The unplaced read or cas that returned first, or −1. */
  nextObserver(): number {
    let next = -1;
    let first = Number.POSITIVE_INFINITY;
    for (let index = this.known.first; index >= 0; index = this.known.after(index)) {
      const operation = this.operations[index] as CheckedOperation; // the lists hold valid indices
      if (operation.invoke > first) break;
      if (operation.op === 'write' || operation.op === 'append' || operation.return >= first) continue;
      first = operation.return;
      next = index;
    }
    return next;
  }

  /** Whether an unplaced write or cas, invoked by `until`, writes a prefix of `text`. */
  mayBegin(text: string, until: number): boolean {
    for (const list of [this.known, this.unknown])
      for (let index = list.first; index >= 0; index = list.after(index)) {
        const { op, value = '', invoke, result } = this.operations[index] as CheckedOperation; // the lists hold valid indices
        if (invoke > until) break;
        if ((op === 'write' || (op === 'cas' && result !== false)) && text.startsWith(value)) return true;
      }
    return false;
  }

  take(index: number): void {
    this.taken[index] = 1;
    if (isKnown(this.operations[index] as CheckedOperation)) {
      this.left -= 1;
      this.known.remove(index);
    } else this.unknown.remove(index);
  }

  /** Undoes the latest `take`. */
  putBack(index: number): void {
    this.taken[index] = 0;
    if (isKnown(this.operations[index] as CheckedOperation)) {
      this.left += 1;
      this.known.restore(index);
    } else this.unknown.restore(index);
  }

  /** Whether an identical earlier operation of unknown outcome is still unplaced. By symmetry, that one goes first. */
  hasFreeTwin(index: number): boolean {
    const twin = this.twin[index] as number;
    return twin >= 0 && this.taken[twin] === 0;
  }

  private mayFollow(index: number): boolean {
    const before = this.before[index] as number;
    return before < 0 || this.taken[before] === 1;
  }
}

/** A linked list with removal and restoration as in Knuth's dancing links. */
class LinkedList {
  readonly members: readonly number[];
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  private readonly head: number;

  /** All members must be below `size`. */
  constructor(members: readonly number[], size: number) {
    this.members = members;
    this.head = size;
    this.next = new Int32Array(size + 1).fill(-1);
    this.previous = new Int32Array(size + 1).fill(-1);
    let last = size;
    for (const member of members) {
      this.next[last] = member;
      this.previous[member] = last;
      last = member;
    }
  }

  /** −1 if the list is empty. */
  get first(): number {
    return this.next[this.head] as number;
  }

  after(member: number): number {
    return this.next[member] as number;
  }

  remove(member: number): void {
    const previous = this.previous[member] as number;
    const next = this.next[member] as number;
    this.next[previous] = next;
    if (next >= 0) this.previous[next] = previous;
  }

  restore(member: number): void {
    this.next[this.previous[member] as number] = member;
    const next = this.next[member] as number;
    if (next >= 0) this.previous[next] = member;
  }
}

function tiedPredecessors(operations: readonly CheckedOperation[]): Int32Array {
  const latest = new Map<string, number>();
  const before = new Int32Array(operations.length).fill(-1);
  operations.forEach((operation, index) => {
    const last = latest.get(operation.client);
    if (
      last !== undefined &&
      (operations[last] as CheckedOperation).return === operation.invoke &&
      precedes(operations[last] as CheckedOperation, operation)
    )
      before[index] = last;
    latest.set(operation.client, index);
  });
  return before;
}

function earlierTwins(operations: readonly CheckedOperation[]): Int32Array {
  const latest = new Map<string, number>();
  const twins = new Int32Array(operations.length).fill(-1);
  operations.forEach((operation, index) => {
    if (isKnown(operation)) return;
    const { op, value, expected = null } = operation;
    const key = JSON.stringify([op, value, expected]);
    twins[index] = latest.get(key) ?? -1;
    latest.set(key, index);
  });
  return twins;
}
