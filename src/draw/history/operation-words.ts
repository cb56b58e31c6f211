/** Short labels for operations. The key is omitted if the history has only one. */
import * as strings from '#strings/history.ts';
import { unreachable } from '../../core/base/assert.ts';
import { abridged } from '../../core/base/words.ts';
import type { HistoryOperation, PolledLog } from '../../core/check/recorded-history.ts';

export type OperationWords = (operation: HistoryOperation) => string;

/** `write 7`, `read ∅`, `x: cas 1→2 no`. */
export function wordsFor(operations: readonly HistoryOperation[]): OperationWords {
  const [first] = operations;
  const oneKey = operations.every(({ key }) => key === first?.key);
  return (operation) =>
    oneKey || operation.key === '' ? wordsOf(operation) : `${operation.key}: ${wordsOf(operation)}`;
}

/** Characters kept before the ellipsis: enough for the key and the operation, as in `x: append`. */
const MAX_PREFIX_LENGTH = 9;

/** Truncates in the middle, because the value comes last and appended values differ at their ends. */
export function truncateMiddle(words: string, length: number): string {
  const valueLength = words.length - 1 - words.lastIndexOf(' ');
  const prefixLength = Math.min(MAX_PREFIX_LENGTH, length - 1 - Math.min(valueLength, Math.floor(length / 2)));
  const suffixLength = length - 1 - prefixLength;
  return `${words.slice(0, prefixLength)}…${words.slice(words.length - suffixLength)}`;
}

function wordsOf({
  op,
  value = '',
  expected = null,
  result,
  status,
  polled = [],
  assigned = [],
}: HistoryOperation): string {
  const known = status === 'ok';
  switch (op) {
    case 'read':
      return known ? strings.read(resultText(result)) : 'read';
    case 'write':
      return strings.write(value);
    case 'append':
      return strings.append(value);
    case 'add':
      return strings.add(value);
    case 'transfer':
      return value;
    case 'echo':
      return abridged(`echo ${value}${known && result !== value ? ` → ${result}` : ''}`);
    case 'generate':
      return known ? `generate ${resultText(result)}` : op;
    case 'send':
      return `send ${abridged(value)}${known ? `@${result}` : ''}`;
    case 'poll':
      return known
        ? `poll {${abridged(polled.slice(0, MAX_ELEMENTS).map(logText).join('; '))}${polled.length > MAX_ELEMENTS ? '; …' : ''}}`
        : op;
    case 'assign':
      return `assign ${resultText(assigned)}`;
    case 'crash':
      return op;
    case 'cas':
      return `cas ${expected ?? '∅'}→${value}${known && result === false ? ' no' : ''}`;
    default:
      return unreachable(op);
  }
}

/** `9: 5@0,7@1`: the key, then each message at its offset. */
function logText([key, entries]: PolledLog): string {
  return `${key}: ${entries.map(([offset, message]) => `${message}@${offset}`).join(',') || '∅'}`;
}

/** Elements of a set that are spelled out. */
const MAX_ELEMENTS = 20;

function resultText(result: HistoryOperation['result']): string {
  if (!Array.isArray(result)) return result === null ? '∅' : abridged(String(result));
  const shown =
    result.length > MAX_ELEMENTS
      ? [...result.slice(0, MAX_ELEMENTS / 2), '…', ...result.slice(-MAX_ELEMENTS / 2)]
      : result;
  return `{${abridged(shown.join(','))}}`;
}

/** A time of a run, given in µs. */
export function seconds(at: number): string {
  return `${Number((at / 1_000_000).toFixed(3))} s`;
}
