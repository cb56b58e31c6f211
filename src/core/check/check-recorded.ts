/** Checks an imported history with the checker for its object type. */
import { listOf } from '../base/words.ts';
import type { Operation } from '../model/trace/trace-event.ts';
import { checkBank } from './bank.ts';
import { beginCheck } from './check-history.ts';
import { checkCounter } from './counter.ts';
import { checkEcho } from './echo.ts';
import { keysReadAtEnd } from './eventual.ts';
import { checkKafka } from './kafka.ts';
import { type HistoryOperation, hasOwnCheck, type RecordedHistory } from './recorded-history.ts';
import { checkSet } from './set.ts';
import { checkUniqueIds } from './unique-ids.ts';
import { type Check, type HistoryModel, type HistoryVerdict, undecided } from './verdict.ts';

export function beginRecordedCheck(history: RecordedHistory, model: HistoryModel): Check {
  const check = checkOf(history, model);
  return {
    get steps() {
      return check.steps;
    },
    get progress() {
      return check.progress;
    },
    advance(steps) {
      const verdict = check.advance(steps);
      return verdict && qualified(verdict, history, model);
    },
  };
}

/** Withdraws a verdict for which the history has too little evidence. */
function qualified(verdict: HistoryVerdict, history: RecordedHistory, model: HistoryModel): HistoryVerdict {
  const { object, unsettled, unchecked } = history;
  // The checker of sets tells a late element from one that nobody added.
  const mayBeLate = model === 'eventual' && unsettled !== undefined && object !== 'set' && !hasOwnCheck(object);
  if (verdict.verdict === 'violated' && mayBeLate)
    return undecided(`the last reads have not converged, but ${unsettled}`);
  if (verdict.verdict !== 'holds') return verdict;
  const operations: readonly HistoryOperation[] = history.operations;
  const isAnswered = ({ status }: HistoryOperation): boolean => status === 'ok';
  if (!operations.some(isAnswered))
    return undecided('no operation is known to have succeeded, so the history shows nothing');
  if (unchecked.length > 0)
    return undecided(`the values read and written show no violation, but ${listOf(unchecked)} were not fully checked`);
  if (
    operations.some(({ op }) => op === 'read') &&
    !operations.filter(isAnswered).some(({ op }) => op === 'read' || op === 'cas')
  )
    return undecided('no read was answered, so the history shows nothing');
  if (model !== 'eventual' || (history.object !== 'register' && history.object !== 'kv')) return verdict;
  const { read, keys } = keysReadAtEnd(history.operations);
  if (read === 0) return undecided('nothing was read after its last write');
  return read === keys
    ? verdict
    : { ...verdict, message: `${verdict.message} Only ${read} of them had a read after the last write.` };
}

function checkOf(history: RecordedHistory, model: HistoryModel): Check {
  if (history.object === 'register' || history.object === 'kv')
    return beginCheck(history.operations, model, history.initial);
  const { object, operations, initial, unsettled } = history;
  const advance = (): HistoryVerdict => {
    if (object === 'bank') return checkBank(operations, initial === null ? undefined : Number(initial));
    if (object === 'echo') return checkEcho(operations);
    if (object === 'unique-ids') return checkUniqueIds(operations);
    if (object === 'kafka') return checkKafka(operations, { unsettled });
    return object === 'set'
      ? checkSet(operations, model, unsettled)
      : checkCounter(operations, model, Number(initial ?? 0));
  };
  return { steps: 0, progress: 1, advance };
}

/** A hint for a violation: a value that the register may have held initially, which a history does not record. */
export function possibleInitial(history: RecordedHistory, verdict: HistoryVerdict): string | undefined {
  if (verdict.verdict !== 'violated' || history.initial !== null) return undefined;
  if (history.object !== 'register' && history.object !== 'kv') return undefined;
  const culprit = history.operations[verdict.conflict.at(-1) ?? -1];
  const onKey = history.operations.filter(({ key, status }) => key === culprit?.key && status !== 'fail');
  const changes = onKey.filter(({ op, result }) => op !== 'read' && result !== false);
  const firstChanged = changes.reduce((at, change) => Math.min(at, change.return ?? at), Number.POSITIVE_INFINITY);
  const early = onKey.filter((operation) => operation.invoke <= firstChanged && valueSeen(operation) !== undefined);
  const firstWritten = new Map(
    changes.toSorted((a, b) => b.invoke - a.invoke).map(({ value, invoke }) => [value, invoke]),
  );
  const unwritten = early.find(
    (operation) => (firstWritten.get(valueSeen(operation)) ?? Number.POSITIVE_INFINITY) > (operation.return ?? 0),
  );
  return changes.some(({ op }) => op === 'append') || unwritten === undefined ? undefined : valueSeen(unwritten);
}

function valueSeen({ op, status, result, expected }: Operation): string | undefined {
  const seen = op === 'cas' && result === true ? expected : result;
  return status === 'ok' && typeof seen === 'string' ? seen : undefined;
}
