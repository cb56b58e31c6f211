/**
 * Checks counters as Jepsen and Maelstrom do, without searching for an order.
 *
 * Jepsen's `counter` approximates linearizability: a read must lie between the sum of the adds that returned before it
 * began and the sum of those that began before it returned. Maelstrom checks eventual consistency: a final read must
 * equal the sum of all acknowledged adds and any subset of those with unknown outcome.
 */
import { count } from '../base/words.ts';
import { valueText } from './operation-clauses.ts';
import { type HistoryOperation, type IndexedOperation, operationsByKey } from './recorded-history.ts';
import { type HistoryModel, type HistoryVerdict, violation } from './verdict.ts';

type Range = readonly [low: number, high: number];

/** Limits the total ranges of possible sums built. Each unknown add can double their number. */
const MAX_RANGES = 2_000_000;

export function checkCounter(
  operations: readonly HistoryOperation[],
  model: HistoryModel,
  initial: number,
): HistoryVerdict {
  if (model === 'sequential')
    return { verdict: 'undecided', message: 'Undecided: counters are not checked for sequential consistency.' };
  const parts = operationsByKey(operations).map((part) => part.filter(({ status }) => status !== 'fail'));
  if (model === 'eventual') return convergence(operations, parts, initial);
  const reads = parts.flat().filter(({ op }) => op === 'read').length;
  if (reads === 0) return { verdict: 'undecided', message: 'Undecided: the counter was never read.' };
  for (const part of parts) {
    const broken = outOfBounds(part, initial) ?? decreasingRead(part);
    if (broken !== undefined) return broken;
  }
  const message = `Within bounds: ${count(reads, 'read')} between the sums of the acknowledged and of the attempted adds. This is Jepsen’s counter check; it does not search for an order of the operations.`;
  return { verdict: 'holds', order: [], message };
}

function outOfBounds(part: readonly IndexedOperation[], initial: number): HistoryVerdict | undefined {
  // A decrement lowers the lower bound when it begins, and the upper bound when it returns.
  const begun = { up: 0, down: 0 };
  const done = { up: 0, down: 0 };
  const doneBefore = new Map<IndexedOperation, Readonly<typeof done>>();
  for (const { operation, isReturn } of eventsOf(part)) {
    if (operation.op === 'add')
      (isReturn ? done : begun)[amountOf(operation) < 0 ? 'down' : 'up'] += amountOf(operation);
    else if (!isReturn) doneBefore.set(operation, { ...done });
    else {
      const before = doneBefore.get(operation) ?? done;
      const [low, high] = [initial + before.up + begun.down, initial + begun.up + before.down];
      if (amountOf(operation) < low || amountOf(operation) > high)
        return violation(
          'linearizable',
          [operation.index],
          `${readText(operation)}, but the adds until then give ${rangeText([low, high])}.`,
        );
    }
  }
  return undefined;
}

/** Without decrements, a read below an earlier one is a violation even within the bounds. */
function decreasingRead(part: readonly IndexedOperation[]): HistoryVerdict | undefined {
  if (part.some((operation) => operation.op === 'add' && amountOf(operation) < 0)) return undefined;
  let highest: IndexedOperation | undefined;
  for (const { operation, isReturn } of eventsOf(part.filter(({ op }) => op === 'read'))) {
    if (isReturn && (highest === undefined || amountOf(operation) > amountOf(highest))) highest = operation;
    if (isReturn || highest === undefined || amountOf(operation) >= amountOf(highest)) continue;
    const why = `${readText(operation)} though ${highest.client} had read ${amountOf(highest)} before. Both reads are within the bounds that Jepsen checks.`;
    return violation('linearizable', [highest.index, operation.index], why);
  }
  return undefined;
}

function eventsOf(
  part: readonly IndexedOperation[],
): readonly { readonly operation: IndexedOperation; readonly isReturn: boolean }[] {
  const calls = part.map((operation) => ({ operation, isReturn: false, at: operation.invoke }));
  const returns = part
    .filter(({ status }) => status === 'ok')
    .map((operation) => ({ operation, isReturn: true, at: operation.return }));
  return [...calls, ...returns].sort((a, b) => a.at - b.at);
}

function convergence(
  all: readonly HistoryOperation[],
  parts: readonly (readonly IndexedOperation[])[],
  initial: number,
): HistoryVerdict {
  const isMarked = all.some(({ final }) => final === true);
  const lastOfClient = new Set(new Map(all.map(({ client, key }, index) => [`${client} ${key}`, index])).values());
  let checked = 0;
  let unread = 0;
  for (const part of parts) {
    const adds = part.filter(({ op }) => op === 'add');
    const quietFrom = adds.reduce((at, add) => Math.max(at, add.status === 'ok' ? add.return : add.invoke), -1);
    // history.txt and jepsen.log do not mark final reads, so they are inferred.
    const finals = part.filter(
      ({ op, final, index, invoke }) =>
        op === 'read' && (isMarked ? final === true : lastOfClient.has(index) && invoke > quietFrom),
    );
    const sums = finals.length === 0 ? [] : possibleSums(adds, initial);
    if (sums === undefined)
      return { verdict: 'undecided', message: 'Undecided: the adds of unknown outcome allow too many sums.' };
    const wrong = finals.find((read) => !sums.some(([low, high]) => amountOf(read) >= low && amountOf(read) <= high));
    const possible = `${sums.slice(0, 3).map(rangeText).join(' or ')}${sums.length > 3 ? ' or …' : ''}`;
    if (wrong !== undefined)
      return violation('eventual', [wrong.index], `${readText(wrong)} at the end, but the adds give ${possible}.`);
    checked += finals.length;
    if (finals.length === 0 && adds.length > 0) unread += 1;
  }
  if (checked === 0)
    return { verdict: 'undecided', message: 'Undecided: the counter was not read after the last add.' };
  return {
    verdict: 'holds',
    order: [],
    message: `Eventually consistent: the adds explain ${count(checked, 'final read')}${unread === 0 ? '' : `; ${count(unread, 'counter')} had none`}.`,
  };
}

/** Sorted ascending; undefined if there are too many. */
function possibleSums(adds: readonly IndexedOperation[], initial: number): readonly Range[] | undefined {
  const certain = adds.filter(({ status }) => status === 'ok').reduce((sum, add) => sum + amountOf(add), initial);
  const unknown = adds.filter(({ status }) => status === 'unknown').map(amountOf);
  let sums: readonly Range[] = [[certain, certain]];
  let built = 0;
  for (const amount of unknown) {
    built += 2 * sums.length;
    if (built > MAX_RANGES) return undefined;
    sums = mergeRanges([...sums, ...sums.map(([low, high]): Range => [low + amount, high + amount])]);
  }
  return sums;
}

function mergeRanges(ranges: readonly Range[]): readonly Range[] {
  const result: Range[] = [];
  for (const [low, high] of ranges.toSorted((a, b) => a[0] - b[0])) {
    const last = result.at(-1);
    if (last !== undefined && low <= last[1] + 1) result[result.length - 1] = [last[0], Math.max(last[1], high)];
    else result.push([low, high]);
  }
  return result;
}

/** The amount added or the value read. */
function amountOf({ op, value, result }: HistoryOperation): number {
  return Number(op === 'add' ? value : result);
}

function readText(read: HistoryOperation): string {
  return `${read.client} reads ${amountOf(read)} from ${read.key === '' ? 'the counter' : `counter ${valueText(read.key)}`}`;
}

function rangeText([low, high]: Range): string {
  return low === high ? `${low}` : `${low} to ${high}`;
}
