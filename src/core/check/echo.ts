/** Checks Maelstrom's echo workload: every answer repeats its request. */
import { abridged, count } from '../base/words.ts';
import type { HistoryOperation } from './recorded-history.ts';
import { type HistoryVerdict, undecided, violatedBy } from './verdict.ts';

export function checkEcho(operations: readonly HistoryOperation[]): HistoryVerdict {
  const answered = operations.filter(({ status }) => status === 'ok');
  if (answered.length === 0) return undecided('no echo was answered');
  const wrong = answered.filter(({ value, result }) => value !== result);
  const [first] = wrong;
  if (first !== undefined)
    return violatedBy(
      [operations.indexOf(first)],
      `Wrong echo: ${first.client} sends ${abridged(first.value ?? '')} and gets back ${abridged(String(first.result))}. The echo differs in ${wrong.length} of ${count(answered.length, 'answer')}.`,
    );
  const missing = operations.length - answered.length;
  if (missing > answered.length) return undecided(`${missing} of ${count(operations.length, 'request')} got no echo`);
  const rest = missing === 0 ? '' : ` ${count(missing, 'request')} got no echo, which Maelstrom counts as an error.`;
  const message = `Correct echoes: ${count(answered.length, 'answer')}, and each repeats its request.${rest}`;
  return { verdict: 'holds', order: [], message };
}
