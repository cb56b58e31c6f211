/** Checks that no two generated IDs are equal, as Jepsen's `unique-ids` does. */
import { abridged, count } from '../base/words.ts';
import type { HistoryOperation } from './recorded-history.ts';
import { type HistoryVerdict, undecided, violatedBy } from './verdict.ts';

export function checkUniqueIds(operations: readonly HistoryOperation[]): HistoryVerdict {
  const answered = operations.filter(({ status }) => status === 'ok');
  if (answered.length === 0) return undecided('no ID was generated');
  const firstWith = new Map(answered.toReversed().map((operation) => [operation.result, operation]));
  const second = answered.find((operation) => firstWith.get(operation.result) !== operation);
  const first = second && firstWith.get(second.result);
  if (first === undefined || second === undefined)
    return { verdict: 'holds', order: [], message: `Unique IDs: no duplicate among ${count(answered.length, 'ID')}.` };
  const id = abridged(String(first.result));
  const who =
    first.client === second.client
      ? `${first.client} gets ${id} twice`
      : `${first.client} and ${second.client} both get ${id}`;
  return violatedBy(
    [operations.indexOf(first), operations.indexOf(second)],
    `Duplicate ID: ${who}. The ${answered.length} IDs include ${count(answered.length - firstWith.size, 'duplicate')}.`,
  );
}
