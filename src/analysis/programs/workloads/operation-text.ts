import { own } from '../../../core/base/own.ts';
import { abridged } from '../../../core/base/words.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { isJsonObject, stringifyExact } from '../exact-json.ts';
import { itemsOf } from './answers.ts';
import type { Finding, TestOperation } from './workload.ts';

const MAX_VALUE_LENGTH = 120;

export interface Witness {
  readonly operation: TestOperation;
  readonly text: string;
}

/** The request and its outcome, without client, node and time: `read key 3 → 4`, `add 2 → unknown (timeout)`. */
export function operationText(operation: TestOperation): string {
  const { f, status, result, error } = operation;
  const hasResult = result !== null || f === 'read' || f === 'echo' || f === 'generate';
  const answer = hasResult ? abridged(stringifyExact(result), MAX_VALUE_LENGTH) : 'ok';
  const failure = `${status === 'fail' ? 'failed' : 'unknown'} (${error ?? 'no answer'})`;
  const outcome = status === 'ok' ? `${f === 'send' ? 'offset ' : ''}${answer}` : failure;
  return `${abridged(requestText(operation), MAX_VALUE_LENGTH)} → ${outcome}`;
}

/** The operations that show a finding. A poll keeps only the log that the finding is about. */
export function witnessesOf({ operations, log }: Finding, history: readonly TestOperation[]): readonly Witness[] {
  return operations
    .flatMap((index) => history[index] ?? [])
    .map((operation) => {
      if (log === undefined || operation.f !== 'poll') return { operation, text: operationText(operation) };
      const entries = abridged(stringifyExact(entriesOf(operation, log)), MAX_VALUE_LENGTH);
      return { operation, text: `poll log ${abridged(log)} → ${entries}` };
    });
}

/** The `[offset, message]` pairs that a poll got from one log. */
export function entriesOf({ result }: TestOperation, log: string): readonly Json[] {
  return itemsOf(isJsonObject(result) ? own(result, log) : null);
}

export function transactionName({ invoke }: TestOperation): string {
  return `T${invoke}`;
}

function requestText(operation: TestOperation): string {
  const { f, value } = operation;
  const [key, argument] = itemsOf(value);
  if (value === null || f === 'poll') return f;
  if (f === 'read') return `read key ${key}`;
  if (f === 'write') return `write ${argument} to key ${key}`;
  if (f === 'cas') return `cas key ${key} from ${itemsOf(argument).join(' to ')}`;
  if (f === 'send') return `send ${argument} to log ${key}`;
  return `${f === 'txn' ? transactionName(operation) : f} ${stringifyExact(value)}`;
}
