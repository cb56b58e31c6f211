/** Which operations of a search have their place already, and which may come next: linked lists that undo in reverse order. */
import { type CheckedOperation, isKnown, precedes } from './history.ts';

export class Roster {
  /** Known operations without a place. */
  left: number;
  private readonly operations: readonly CheckedOperation[];
  private readonly known: Chain;
  private readonly unknown: Chain;
  private readonly taken: Uint8Array;
  /** For each operation the one of the same client that returned at the very instant at which it was invoked; −1: none. */
  private readonly before: Int32Array;
  /** For each operation of unknown outcome the earlier one that asks the same; −1: none. */
  private readonly twin: Int32Array;

  /** `operations` are in order of invocation. */
  constructor(operations: readonly CheckedOperation[]) {
    this.operations = operations;
    const places = operations.map((_, place) => place);
    this.known = new Chain(
      places.filter((place) => isKnown(operations[place] as CheckedOperation)),
      operations.length,
    );
    this.unknown = new Chain(
      places.filter((place) => !isKnown(operations[place] as CheckedOperation)),
      operations.length,
    );
    this.taken = new Uint8Array(operations.length);
    this.left = this.known.members.length;
    this.before = tiedPredecessors(operations);
    this.twin = earlierTwins(operations);
  }

  /** Those that may come next: known operations, then if asked for the others, each kind in order of invocation. */
  candidates(withUnknown: boolean): readonly number[] {
    const { operations, known, unknown } = this;
    const places: number[] = [];
    let first = Number.POSITIVE_INFINITY;
    for (let place = known.first; place >= 0; place = known.after(place)) {
      const operation = operations[place] as CheckedOperation; // chains hold places of operations
      if (operation.invoke > first) break;
      first = Math.min(first, operation.return);
      if (this.mayFollow(place)) places.push(place);
    }
    if (!withUnknown) return places;
    for (let place = unknown.first; place >= 0; place = unknown.after(place)) {
      if ((operations[place] as CheckedOperation).invoke > first) break;
      if (this.mayFollow(place)) places.push(place);
    }
    return places;
  }

  /** The read or cas without a place that returned first; −1: none. */
  nextObserver(): number {
    let next = -1;
    let first = Number.POSITIVE_INFINITY;
    for (let place = this.known.first; place >= 0; place = this.known.after(place)) {
      const operation = this.operations[place] as CheckedOperation; // chains hold places of operations
      if (operation.invoke > first) break;
      if (operation.op === 'write' || operation.op === 'append' || operation.return >= first) continue;
      first = operation.return;
      next = place;
    }
    return next;
  }

  /** Whether a write or cas without a place, invoked by `until`, puts in the beginning of `text`. */
  mayBegin(text: string, until: number): boolean {
    for (const chain of [this.known, this.unknown])
      for (let place = chain.first; place >= 0; place = chain.after(place)) {
        const { op, value = '', invoke, result } = this.operations[place] as CheckedOperation; // chains hold places of operations
        if (invoke > until) break;
        if ((op === 'write' || (op === 'cas' && result !== false)) && text.startsWith(value)) return true;
      }
    return false;
  }

  take(place: number): void {
    this.taken[place] = 1;
    if (isKnown(this.operations[place] as CheckedOperation)) {
      this.left -= 1;
      this.known.remove(place);
    } else this.unknown.remove(place);
  }

  /** Undoes the last `take` that is not undone yet. */
  putBack(place: number): void {
    this.taken[place] = 0;
    if (isKnown(this.operations[place] as CheckedOperation)) {
      this.left += 1;
      this.known.restore(place);
    } else this.unknown.restore(place);
  }

  /** Whether an earlier operation of unknown outcome asks the same and is still free: of twins the earlier goes first. */
  hasFreeTwin(place: number): boolean {
    const twin = this.twin[place] as number;
    return twin >= 0 && this.taken[twin] === 0;
  }

  private mayFollow(place: number): boolean {
    const before = this.before[place] as number;
    return before < 0 || this.taken[before] === 1;
  }
}

/** Members in order; removed and restored like the cells of Knuth's dancing links. */
class Chain {
  readonly members: readonly number[];
  private readonly next: Int32Array;
  private readonly previous: Int32Array;
  private readonly head: number;

  /** `size` is above every member. */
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

  /** −1: empty. */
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
  operations.forEach((operation, place) => {
    const last = latest.get(operation.client);
    if (
      last !== undefined &&
      (operations[last] as CheckedOperation).return === operation.invoke &&
      precedes(operations[last] as CheckedOperation, operation)
    )
      before[place] = last;
    latest.set(operation.client, place);
  });
  return before;
}

function earlierTwins(operations: readonly CheckedOperation[]): Int32Array {
  const latest = new Map<string, number>();
  const twins = new Int32Array(operations.length).fill(-1);
  operations.forEach((operation, place) => {
    if (isKnown(operation)) return;
    const { op, value, expected = null } = operation;
    const asks = JSON.stringify([op, value, expected]);
    twins[place] = latest.get(asks) ?? -1;
    latest.set(asks, place);
  });
  return twins;
}
