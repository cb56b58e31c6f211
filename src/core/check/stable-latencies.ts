/** The stable latencies of Jepsen's `set-full`: from when an element is known to the start of the last read without it. */
import { type HistoryOperation, type IndexedOperation, operationsByKey } from './recorded-history.ts';
import { elementsOf } from './set-order.ts';

/** In whole ms. */
export type StableLatencies = Readonly<Record<'min' | 'median' | 'p95' | 'p99' | 'max', number>>;

/** `timeAt` gives the time in µs of an `invoke` or `return`. Returns undefined if no element is in the last read. */
export function stableLatenciesOf(
  operations: readonly HistoryOperation[],
  timeAt: (position: number) => number,
): StableLatencies | undefined {
  const sorted = operationsByKey(operations)
    .flatMap((part) => latenciesOf(part, timeAt))
    .sort((a, b) => a - b);
  const max = sorted.at(-1);
  if (max === undefined) return undefined;
  const quantile = (q: number): number => sorted[Math.floor(sorted.length * q)] ?? max;
  return { min: quantile(0), median: quantile(0.5), p95: quantile(0.95), p99: quantile(0.99), max };
}

function latenciesOf(part: readonly IndexedOperation[], timeAt: (position: number) => number): readonly number[] {
  // `lastAbsent` and `lastPresent` index the reads.
  const elements = new Map<string | undefined, { known: number; lastAbsent: number; lastPresent: number }>();
  for (const { op, value, status, return: end } of part) {
    const known = status === 'ok' ? end : Number.POSITIVE_INFINITY;
    if (op === 'add') elements.set(value, { known, lastAbsent: -1, lastPresent: -1 });
  }
  const reads = part.filter(({ op }) => op === 'read');
  if (reads.length === 0) return [];
  reads.forEach((read, index) => {
    for (const name of elementsOf(read)) {
      const element = elements.get(name);
      if (element === undefined) continue;
      if (element.lastPresent < index - 1) element.lastAbsent = index - 1;
      element.lastPresent = index;
      element.known = Math.min(element.known, read.return);
    }
  });
  return [...elements.values()]
    .filter(({ lastPresent }) => lastPresent === reads.length - 1)
    .map(({ known, lastAbsent }) => {
      const absent = reads[lastAbsent];
      return absent === undefined ? 0 : Math.max(0, Math.floor((timeAt(absent.invoke) - timeAt(known)) / 1000));
    });
}
