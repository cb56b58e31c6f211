/** Decomposes a key's values into the write and the appends that produced them. */
import type { CheckedOperation } from './history.ts';

export type Origin =
  | {
      /** The last operation that changed the value; null for the empty register. */
      readonly lastChange: CheckedOperation | null;
      /** The write or cas at the start; null if the first append went to an empty register. */
      readonly start: CheckedOperation | null;
      /** Each append with the change just before it, except for pairs already reported for an earlier value. */
      readonly appended: readonly (readonly [CheckedOperation | null, CheckedOperation])[];
    }
  /** No operations can have produced this value. */
  | 'none'
  /** The value has more than one possible origin. */
  | 'unclear';

/** With more distinct lengths of appended text than this, decomposing would be too slow. */
const MAX_LENGTHS = 40;

/** Maps a written text to its operation, or to null if several operations wrote it. */
type Texts = Map<string, CheckedOperation | null>;

/** Query values in sorted order: the work for a value is reused if the next one extends it. */
export class Origins {
  private readonly written: Texts;
  private readonly appended: Texts;
  private readonly writtenLengths: ReadonlySet<number>;
  private readonly appendedLengths: readonly number[];
  private value = '';
  /** For each prefix length of `value`, the number of possible origins, capped at 2. */
  private originCounts: number[] = [1];
  /** For each prefix length with a unique origin, the last change that produced it. */
  private lastChanges: (CheckedOperation | null)[] = [null];
  private reported: boolean[] = [true];

  constructor(changes: readonly CheckedOperation[]) {
    this.written = textsOf(changes.filter(({ op }) => op !== 'append'));
    this.appended = textsOf(changes.filter(({ op }) => op === 'append'));
    this.writtenLengths = new Set([...this.written.keys()].map(({ length }) => length));
    this.appendedLengths = [...new Set([...this.appended.keys()].map(({ length }) => length))];
  }

  get hasAppends(): boolean {
    return this.appended.size > 0;
  }

  of(value: string): Origin {
    // An empty text is invisible in the result of an append.
    if (this.written.has('') || this.appended.has('') || this.appendedLengths.length > MAX_LENGTHS) return 'unclear';
    if (value === '') return 'none';
    if (!this.hasAppends) {
      const lastChange = this.written.get(value);
      if (lastChange === undefined) return 'none';
      return lastChange === null ? 'unclear' : { lastChange, start: lastChange, appended: [] };
    }
    this.read(value);
    const count = this.originCounts[value.length];
    return count === 0 ? 'none' : count === 1 ? this.trace(value.length) : 'unclear';
  }

  private read(value: string): void {
    if (!value.startsWith(this.value)) {
      this.originCounts = [1];
      this.lastChanges = [null];
      this.reported = [true];
    }
    this.value = value;
    for (let length = this.originCounts.length; length <= value.length; length += 1) this.readUntil(length);
  }

  private readUntil(end: number): void {
    let count = 0;
    let lastChange: CheckedOperation | null = null;
    const take = (operation: CheckedOperation | null | undefined, before: number) => {
      if (operation === undefined) return;
      count += operation === null ? 2 : before;
      lastChange = operation;
    };
    if (this.writtenLengths.has(end)) take(this.written.get(this.value.slice(0, end)), 1);
    for (const length of this.appendedLengths) {
      const before = length > end ? 0 : (this.originCounts[end - length] ?? 0);
      if (before > 0) take(this.appended.get(this.value.slice(end - length, end)), before);
    }
    this.originCounts.push(Math.min(count, 2));
    this.lastChanges.push(lastChange);
    this.reported.push(false);
  }

  private trace(length: number): Origin {
    const appended: (readonly [CheckedOperation | null, CheckedOperation])[] = [];
    const lastChange = this.lastChanges[length] ?? null;
    let end = length;
    let operation = lastChange;
    while (operation?.op === 'append' && this.reported[end] !== true) {
      this.reported[end] = true;
      end -= operation.value?.length ?? 0;
      const before = this.lastChanges[end] ?? null;
      appended.push([before, operation]);
      operation = before;
    }
    return { lastChange, start: operation?.op === 'append' ? null : operation, appended };
  }
}

function textsOf(operations: readonly CheckedOperation[]): Texts {
  const texts: Texts = new Map();
  for (const operation of operations) {
    const text = operation.value ?? '';
    texts.set(text, texts.has(text) ? null : operation);
  }
  return texts;
}
