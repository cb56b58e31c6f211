/** What a replica holds: one object of each type. An update is prepared at its origin, and then applied everywhere. */
import { NO_CHANGES, type OperationInput, unreachable } from '../../toolkit.ts';
import { type Counter, counted, mergeCounters } from './types/counter.ts';
import { combine, covers, type Letter, type Stamp, type Tag, type Vector } from './types/ids.ts';
import { mergeSets, type OrSet, union, without } from './types/or-set.ts';
import { mergeRegisters, type Registers } from './types/registers.ts';
import { deleted, inserted, isSameText, mergeTexts, type Text, visible } from './types/text.ts';

export type Data = {
  /** The updates that it includes. */
  readonly seen: Vector;
  /** The highest Lamport time among them. */
  readonly time: number;
  readonly counter: Counter;
  readonly registers: Registers;
  readonly set: OrSet;
  readonly text: Text;
};

export type Change =
  | { readonly op: 'increment' | 'decrement' }
  | { readonly op: 'write'; readonly key: string; readonly value: string }
  | { readonly op: 'add' | 'remove'; readonly element: string }
  | { readonly op: 'insert'; readonly text: string; readonly after: Stamp | null }
  | { readonly op: 'delete'; readonly char: string; readonly target: Stamp };

/** `needs` is what its origin had seen before it. */
export type Update = Tag & Stamp & Change & { readonly needs: Vector };

/** Tombstones count too. A text is copied at each change, so its length bounds the cost of one. */
export const MAX_CHARACTERS = 256;

export function emptyData(letters: readonly Letter[]): Data {
  const zero = Object.fromEntries(letters.map((letter) => [letter, 0]));
  return { seen: zero, time: 0, counter: { increment: zero, decrement: zero }, registers: [], set: [], text: [] };
}

/** Undefined if the operation cannot be done here: there is nothing to remove or delete, or the text is full. */
export function prepare(data: Data, origin: Letter, operation: OperationInput): Update | undefined {
  const change = changeOf(data, operation);
  return change && { origin, number: (data.seen[origin] ?? 0) + 1, time: data.time + 1, needs: data.seen, ...change };
}

function changeOf({ set, text }: Data, operation: OperationInput): Change | undefined {
  const { key, value = '', args = {} } = operation;
  const op: string = operation.op;
  if (op === 'increment' || op === 'decrement') return { op };
  if (op === 'write') return { op, key, value };
  if (op === 'add' || op === 'remove') {
    const element = String(args.element);
    return op === 'add' || set.some((member) => member.element === element) ? { op, element } : undefined;
  }
  // A position means something only here and now, so the update names a character instead.
  const stampOf = ({ origin, time }: Stamp) => ({ origin, time });
  if (op === 'delete') {
    const target = visible(text)[Number(args.at)];
    return target && { op, char: target.char, target: stampOf(target) };
  }
  const [typed, left] = [String(args.text), visible(text).slice(0, Number(args.at)).at(-1)];
  if (text.length + [...typed].length > MAX_CHARACTERS) return undefined;
  return { op: 'insert', text: typed, after: left === undefined ? null : stampOf(left) };
}

/** Concurrent updates commute. It leaves `seen` to `markSeen`. */
export function apply(before: Data, update: Update, rules = NO_CHANGES): Data {
  const { origin, number, time, needs } = update;
  const data = { ...before, time: Math.max(before.time, time) };
  switch (update.op) {
    case 'increment':
    case 'decrement':
      return { ...data, counter: counted(data.counter, update.op, origin) };
    case 'write':
      return {
        ...data,
        registers: mergeRegisters(data.registers, [{ key: update.key, value: update.value, origin, time }], rules),
      };
    case 'add':
      // The new tag replaces those that its origin had seen, so repeated adds do not grow the set.
      return {
        ...data,
        set: union(without(data.set, update.element, needs), [{ element: update.element, origin, number }]),
      };
    case 'remove':
      return { ...data, set: without(data.set, update.element, needs) };
    case 'insert': {
      const characters = [...update.text].map((char, index) => {
        const after = index === 0 ? update.after : { origin, time: time + index - 1 };
        return { char, origin, time: time + index, after, deleted: false };
      });
      const last = time + characters.length - 1;
      return { ...data, time: Math.max(data.time, last), text: characters.reduce(inserted, data.text) };
    }
    case 'delete':
      return { ...data, text: deleted(data.text, update.target) };
    default:
      return unreachable(update);
  }
}

export function isSameState(one: Data, other: Data): boolean {
  const withoutText = ({ seen, time, counter, registers, set }: Data) =>
    JSON.stringify([seen, time, counter, registers, set]);
  return isSameText(one.text, other.text) && withoutText(one) === withoutText(other);
}

export function markSeen(data: Data, { origin, number }: Tag): Data {
  return { ...data, seen: { ...data.seen, [origin]: number } };
}

/** Commutative, associative and idempotent, unless a rule is changed. */
export function merge(one: Data, other: Data, rules = NO_CHANGES): Data {
  return {
    seen: combine(one.seen, other.seen, Math.max),
    time: Math.max(one.time, other.time),
    counter: mergeCounters(one.counter, other.counter, rules),
    registers: mergeRegisters(one.registers, other.registers, rules),
    set: mergeSets(one, other, rules),
    text: mergeTexts(one.text, other.text),
  };
}

export function areConcurrent(one: Update, other: Update): boolean {
  return one.origin !== other.origin && !covers(one.needs, other) && !covers(other.needs, one);
}
