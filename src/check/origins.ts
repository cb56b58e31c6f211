/** Takes the values of a key apart into what was written and what was appended to it. */
import type { CheckedOperation } from './history.ts';

export type Origin =
  | {
      /** The last change; null: none, the register was empty. */
      readonly maker: CheckedOperation | null;
      /** The write or cas at the beginning; null: the first append found an empty register. */
      readonly start: CheckedOperation | null;
      /** Each append with the change right before it, as far as no earlier value has told already. */
      readonly appended: readonly (readonly [CheckedOperation | null, CheckedOperation])[];
    }
  /** Nothing can have made this value. */
  | 'none'
  /** It can have come about in more ways than one. */
  | 'unclear';

/** Lengths of appended texts above which values are not taken apart: it would take too long. */
const MOST_LENGTHS = 40;

/** Texts by which operations are known; null: several operations put in the same one. */
type Texts = Map<string, CheckedOperation | null>;

/** Fast where values come in alphabetical order: what one has in common with the last is not taken apart again. */
export class Origins {
  private readonly written: Texts;
  private readonly appended: Texts;
  private readonly writtenLengths: ReadonlySet<number>;
  private readonly appendedLengths: readonly number[];
  private value = '';
  /** By length: in how many ways the beginning of `value` can have come about, 2 for all above 1. */
  private ways: number[] = [1];
  /** By length: the last change that made the beginning of `value`, where there is one way. */
  private makers: (CheckedOperation | null)[] = [null];
  private told: boolean[] = [true];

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
    // An empty text leaves no trace in what it is appended to.
    if (this.written.has('') || this.appended.has('') || this.appendedLengths.length > MOST_LENGTHS) return 'unclear';
    if (value === '') return 'none';
    if (!this.hasAppends) {
      const maker = this.written.get(value);
      if (maker === undefined) return 'none';
      return maker === null ? 'unclear' : { maker, start: maker, appended: [] };
    }
    this.read(value);
    const ways = this.ways[value.length];
    return ways === 0 ? 'none' : ways === 1 ? this.trace(value.length) : 'unclear';
  }

  private read(value: string): void {
    if (!value.startsWith(this.value)) {
      this.ways = [1];
      this.makers = [null];
      this.told = [true];
    }
    this.value = value;
    for (let length = this.ways.length; length <= value.length; length += 1) this.readUntil(length);
  }

  private readUntil(end: number): void {
    let ways = 0;
    let maker: CheckedOperation | null = null;
    const take = (operation: CheckedOperation | null | undefined, before: number) => {
      if (operation === undefined) return;
      ways += operation === null ? 2 : before;
      maker = operation;
    };
    if (this.writtenLengths.has(end)) take(this.written.get(this.value.slice(0, end)), 1);
    for (const length of this.appendedLengths) {
      const before = length > end ? 0 : (this.ways[end - length] ?? 0);
      if (before > 0) take(this.appended.get(this.value.slice(end - length, end)), before);
    }
    this.ways.push(Math.min(ways, 2));
    this.makers.push(maker);
    this.told.push(false);
  }

  private trace(length: number): Origin {
    const appended: (readonly [CheckedOperation | null, CheckedOperation])[] = [];
    const maker = this.makers[length] ?? null;
    let end = length;
    let operation = maker;
    while (operation?.op === 'append' && this.told[end] !== true) {
      this.told[end] = true;
      end -= operation.value?.length ?? 0;
      const before = this.makers[end] ?? null;
      appended.push([before, operation]);
      operation = before;
    }
    return { maker, start: operation?.op === 'append' ? null : operation, appended };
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
