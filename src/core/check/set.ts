/**
 * Checks grow-only sets, and broadcasts as sets of messages.
 *
 * Eventual consistency follows Jepsen's `set-full` and Maelstrom's broadcast checker: no element is lost. As in
 * Jepsen's `set`, no element may appear without an add. The stronger models are in `set-order.ts`.
 */
import { countWhile } from '../base/count-while.ts';
import { count } from '../base/words.ts';
import { valueText } from './operation-clauses.ts';
import { type HistoryOperation, type IndexedOperation, operationsByKey } from './recorded-history.ts';
import { addedText, elementsOf, orderOfSet, setText } from './set-order.ts';
import { type HistoryModel, type HistoryVerdict, undecided, violation } from './verdict.ts';

/** What the reads show about one element. */
interface ElementHistory {
  /** The earliest-returning operation that added or read it. */
  readonly known: IndexedOperation;
  /** Index of the last read that contains it, in order of invocation, or −1. */
  lastPresent: number;
  /** The number of reads that contain it and began after `known` returned. */
  laterReads: number;
}

interface Survey {
  readonly lost: readonly {
    readonly element: string;
    readonly known: IndexedOperation;
    readonly read: IndexedOperation;
  }[];
  /** The number of elements in the last read. */
  readonly stable: number;
  /** The number of stable elements missing from some read that began after they were known. */
  readonly stale: number;
}

/** Maximum lost elements listed in a verdict. */
const MAX_NAMED = 5;

/** `unsettled`: why the replicas had no chance to converge. */
export function checkSet(
  operations: readonly HistoryOperation[],
  model: HistoryModel,
  unsettled?: string,
): HistoryVerdict {
  const parts = operationsByKey(operations);
  const unexpected = parts.map((part) => unexpectedElement(part, model)).find((verdict) => verdict !== undefined);
  if (unexpected !== undefined) return unexpected;
  if (!operations.some(({ op, status }) => op === 'read' && status === 'ok'))
    return { verdict: 'undecided', message: 'Undecided: the set was never read.' };
  if (model === 'eventual')
    return checkLastReads(
      parts,
      operations.some(({ final }) => final),
      unsettled,
    );
  const linearizable = inOneOrder(parts, 'linearizable');
  if (model === 'linearizable') return linearizable;
  if (linearizable.verdict !== 'holds') return inOneOrder(parts, 'sequential');
  const message = `Sequentially consistent, and even linearizable: ${count(linearizable.order.length, 'operation')} in one order.`;
  return { ...linearizable, message };
}

/**
 * Jepsen counts an element whose add failed as recovered, so the eventual model accepts it. The stronger models do not.
 */
function unexpectedElement(part: readonly IndexedOperation[], model: HistoryModel): HistoryVerdict | undefined {
  const adds = part.filter(({ op, status }) => op === 'add' && (model === 'eventual' || status !== 'fail'));
  const added = new Set(adds.map(({ value }) => value));
  for (const read of part) {
    const element = elementsOf(read).find((other) => !added.has(other));
    if (element === undefined) continue;
    const why = part.some(({ value }) => value === element) ? 'though its add failed' : 'which nobody added';
    return violation(model, [read.index], `${read.client} reads ${valueText(element)} in ${setText(read)}, ${why}.`);
  }
  return undefined;
}

function inOneOrder(
  parts: readonly (readonly IndexedOperation[])[],
  model: 'linearizable' | 'sequential',
): HistoryVerdict {
  const verdicts = parts.map((part) => orderOfSet(part, model));
  const bad =
    verdicts.find(({ verdict }) => verdict === 'violated') ?? verdicts.find(({ verdict }) => verdict !== 'holds');
  if (bad !== undefined) return bad;
  const order = verdicts.flatMap((verdict) => (verdict.verdict === 'holds' ? verdict.order : []));
  const size = count(order.length, 'operation');
  if (model === 'linearizable') {
    const sets = parts.length === 1 ? 'one set' : `${parts.length} sets`;
    return {
      verdict: 'holds',
      order: order.sort((a, b) => a.at - b.at),
      message: `Linearizable: ${size} on ${sets} in one order.`,
    };
  }
  // Sequential consistency is not local: an order for each set does not imply one for all sets.
  if (parts.length > 1)
    return {
      verdict: 'undecided',
      message: 'Undecided: each set alone is sequentially consistent; they were not checked together.',
    };
  return {
    verdict: 'holds',
    order: order.map(({ operation }, at) => ({ operation, at })),
    message: `Sequentially consistent, but in an order that real time does not allow: ${size}.`,
  };
}

/** An element that is missing before the last read may only be late. */
function checkLastReads(
  parts: readonly (readonly IndexedOperation[])[],
  isMarked: boolean,
  unsettled: string | undefined,
): HistoryVerdict {
  const verdict = convergence(parts.filter((part) => hasLastRead(part, isMarked)).map(survey));
  if (verdict.verdict === 'violated')
    return unsettled === undefined
      ? verdict
      : undecided(`the latest read lacks elements, but ${unsettled}, so they may only be late`);
  const [unread] =
    parts.find((part) => part.some(({ status }) => status === 'ok') && !hasLastRead(part, isMarked)) ?? [];
  if (unread === undefined) return verdict;
  const why = unsettled ?? (isMarked ? 'no final read was answered' : 'no read began after the last add');
  const missing = parts.flatMap((part) => survey(part).lost).length;
  const late = missing === 0 ? '' : `. The latest read lacks ${count(missing, 'element')}, which may be late or lost`;
  return undecided(`${setText(unread)} has no last read, because ${why}${late}`);
}

/** Where the history does not mark final reads, any read after all adds counts as one. */
function hasLastRead(part: readonly IndexedOperation[], isMarked: boolean): boolean {
  if (isMarked) return part.some(({ final }) => final);
  const last = part.findLast(({ op }) => op === 'read');
  const adds = part.filter(({ op, status }) => op === 'add' && status !== 'fail');
  return last !== undefined && adds.every((add) => (add.status === 'ok' ? add.return : add.invoke) < last.invoke);
}

function convergence(surveys: readonly Survey[]): HistoryVerdict {
  const lost = surveys.flatMap((one) => one.lost);
  const [first] = lost;
  if (first !== undefined) {
    const { element, known, read } = first;
    const names = lost.slice(0, MAX_NAMED).map((one) => valueText(one.element));
    const list = `${names.join(', ')}${lost.length > MAX_NAMED ? ', …' : ''}`;
    const why = `${read.client}’s last read of ${setText(read)} lacks ${valueText(element)} though ${addedText(known, element)} before`;
    return violation('eventual', [known.index, read.index], `${count(lost.length, 'element')} lost (${list}). ${why}.`);
  }
  const stable = surveys.reduce((sum, one) => sum + one.stable, 0);
  const stale = surveys.reduce((sum, one) => sum + one.stale, 0);
  if (stable === 0)
    return { verdict: 'undecided', message: 'Undecided: no element is lost, but none was read at the end.' };
  const late = stale === 0 ? '' : `; ${stale} of them were missing from some read after their add`;
  return {
    verdict: 'holds',
    order: [],
    message: `Eventually consistent: no element is lost. The last read has ${count(stable, 'element')}${late}.`,
  };
}

/** An element is lost if it was known before the last read began, and that read lacks it. */
function survey(part: readonly IndexedOperation[]): Survey {
  const reads = part.filter(({ op }) => op === 'read');
  const last = reads.at(-1);
  if (last === undefined) return { lost: [], stable: 0, stale: 0 };
  const elements = [...elementHistories(part, reads)];
  const stable = elements.filter(([, { lastPresent }]) => lastPresent === reads.length - 1);
  const lost = elements.flatMap(([element, { known, lastPresent }]) =>
    known.return < last.invoke && lastPresent < reads.length - 1 ? [{ element, known, read: last }] : [],
  );
  const stale = stable.filter(([, history]) => history.laterReads < readsAfter(reads, history.known.return));
  return { lost, stable: stable.length, stale: stale.length };
}

function elementHistories(
  part: readonly IndexedOperation[],
  reads: readonly IndexedOperation[],
): ReadonlyMap<string, ElementHistory> {
  const elements = new Map<string, ElementHistory>();
  for (const operation of part.filter(({ status }) => status === 'ok').sort((a, b) => a.return - b.return))
    for (const element of operation.op === 'add' ? [operation.value ?? ''] : elementsOf(operation))
      if (!elements.has(element)) elements.set(element, { known: operation, lastPresent: -1, laterReads: 0 });
  reads.forEach((read, index) => {
    for (const element of elementsOf(read)) {
      const history = elements.get(element);
      if (history === undefined) continue;
      history.lastPresent = index;
      if (history.known.return < read.invoke) history.laterReads += 1;
    }
  });
  return elements;
}

/** The number of reads that began after `at`. `reads` must be in order of invocation. */
function readsAfter(reads: readonly IndexedOperation[], at: number): number {
  return reads.length - countWhile(reads, ({ invoke }) => invoke <= at);
}
