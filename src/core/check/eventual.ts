/**
 * Eventual consistency of a finished history: once writes to a key have stopped, its readers agree.
 *
 * A key is quiet after the last return of a write, append or successful cas. Take each client's last read invoked after
 * that. These reads must all return the same value, and one that an operation on the key can have left. A write of
 * unknown outcome may still take effect, so differing reads are then undecided.
 */
import type { Json } from '../model/scenario.ts';
import type { Operation } from '../model/trace/trace-event.ts';
import { type CheckedOperation, isKnown } from './history.ts';
import { hadSaid, keyText, says } from './operation-clauses.ts';
import { onlyObserves, type State } from './register.ts';
import { operationsToCheck, partition } from './to-check.ts';
import { type Check, type HistoryVerdict, violation } from './verdict.ts';

export class EventualCheck implements Check {
  readonly steps = 0;
  readonly progress = 1;
  private readonly operations: readonly Operation[];
  private readonly initial: State;

  constructor(operations: readonly Operation[], initial: State = null) {
    this.initial = initial;
    this.operations = operations;
  }

  advance(): HistoryVerdict {
    const parts = [...partition(operationsToCheck(this.operations)).values()];
    const verdicts = parts.map((part) => verdictOn(part, this.initial));
    return (
      verdicts.find(({ verdict }) => verdict === 'violated') ??
      verdicts.find(({ verdict }) => verdict === 'undecided') ?? {
        verdict: 'holds',
        order: [],
        message: `Eventually consistent: on ${parts.length === 1 ? 'one key' : `${parts.length} keys`} the last reads agree once writes have stopped.`,
      }
    );
  }
}

/** The number of keys, and of those that were read once they were quiet. */
export function keysReadAtEnd(operations: readonly Operation[]): { readonly keys: number; readonly read: number } {
  const parts = [...partition(operationsToCheck(operations)).values()];
  return { keys: parts.length, read: parts.filter((part) => lastReads(part).length > 0).length };
}

function verdictOn(operations: readonly CheckedOperation[], initial: State): HistoryVerdict {
  const writes = operations.filter((operation) => !onlyObserves(operation, operation.result));
  const last = lastReads(operations);
  const isPossible = possibleValues(writes, initial);
  const unexplained = last.find((read) => !isPossible(read.result));
  if (unexplained !== undefined)
    return violation('eventual', [unexplained.index], `${says(unexplained)}, which nothing wrote.`);
  const [first] = last;
  const other = last.find((read) => read.result !== first?.result);
  if (first === undefined || other === undefined) return { verdict: 'holds', order: [], message: '' };
  const open = writes.find((operation) => !isKnown(operation));
  if (open !== undefined)
    return {
      verdict: 'undecided',
      message: `Undecided: readers of ${keyText(first)} differ at the end, but whether ${says(open)} took effect is not known, so writes may not have stopped.`,
    };
  return violation(
    'eventual',
    [first.index, other.index],
    `${says(other)} though ${hadSaid(first)}, both after the last write to ${keyText(first)} was over.`,
  );
}

/** One read per client, in order of invocation. */
function lastReads(operations: readonly CheckedOperation[]): CheckedOperation[] {
  const quietFrom = operations
    .filter((operation) => isKnown(operation) && !onlyObserves(operation, operation.result))
    .reduce((latest, operation) => Math.max(latest, operation.return), Number.NEGATIVE_INFINITY);
  const last = new Map<string, CheckedOperation>();
  for (const operation of operations)
    if (operation.op === 'read' && operation.invoke > quietFrom) last.set(operation.client, operation);
  return [...last.values()].sort((a, b) => a.invoke - b.invoke || a.index - b.index);
}

function possibleValues(writes: readonly CheckedOperation[], initial: State): (value: Json) => boolean {
  if (writes.some(({ op }) => op === 'append')) return () => true;
  const values = new Set<Json>(writes.map(({ value = '' }) => value));
  if (!writes.some(isKnown)) values.add(initial);
  return (value) => values.has(value);
}
