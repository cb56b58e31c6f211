/** Operations in few words: the key is left out where the history has only one. */
import * as strings from '#strings/history.ts';
import { unreachable } from '../../base/assert.ts';
import { abridged } from '../../base/words.ts';
import type { Operation } from '../../sim/trace-event.ts';

export type OperationWords = (operation: Operation) => string;

/** `write 7`, `read ∅`, `x: cas 1→2 no`. */
export function wordsFor(operations: readonly Operation[]): OperationWords {
  const [first] = operations;
  const oneKey = operations.every(({ key }) => key === first?.key);
  return (operation) => (oneKey ? wordsOf(operation) : `${operation.key}: ${wordsOf(operation)}`);
}

/** Characters that name the key and the kind of an operation. */
const HEAD = 9;

/** Without its middle: the value stands last, and those that were appended to differ at their ends. */
export function shortened(words: string, length: number): string {
  const value = words.length - 1 - words.lastIndexOf(' ');
  const head = Math.min(HEAD, length - 1 - Math.min(value, Math.floor(length / 2)));
  return `${words.slice(0, head)}…${words.slice(words.length - (length - 1 - head))}`;
}

function wordsOf({ op, value = '', expected = null, result, status }: Operation): string {
  const known = status === 'ok';
  switch (op) {
    case 'read':
      return known ? strings.read(result === null ? '∅' : abridged(String(result))) : 'read';
    case 'write':
      return strings.write(value);
    case 'append':
      return strings.append(value);
    case 'cas':
      return `cas ${expected ?? '∅'}→${value}${known && result === false ? ' no' : ''}`;
    default:
      return unreachable(op);
  }
}
