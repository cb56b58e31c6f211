/** The names that `--consistency-models` takes: all of Elle's. */
import { checkModel, isTransactionModel, modelName } from '../../../core/check/transactions/elle-models.ts';
import type { IsolationLevel } from '../../../core/check/transactions/levels.ts';
import type { Transaction, TransactionsVerdict } from '../../../core/check/transactions/transaction.ts';

/** Models that `check` does not know, each with a level that implies it (elle.consistency-model). */
const IMPLIED_BY: ReadonlyMap<string, IsolationLevel> = new Map([
  ['rola', 'snapshot-isolation'],
  ['update-atomic', 'snapshot-isolation'],
  ['view-serializable', 'serializable'],
  ['1sr', 'serializable'],
  ['session-serializable', 'strong-session-serializable'],
  ['linearizable', 'strict-serializable'],
  ['sequential', 'strong-session-serializable'],
  ['causal', 'strong-session-serializable'],
  ['pram', 'strong-session-serializable'],
  ['writes-follow-reads', 'strong-session-serializable'],
  ['monotonic-reads', 'strong-session-serializable'],
  ['monotonic-writes', 'strong-session-serializable'],
  ['read-your-writes', 'strong-session-serializable'],
]);

export function isConsistencyModel(typed: string): boolean {
  return isTransactionModel(modelName(typed)) || IMPLIED_BY.has(modelName(typed));
}

/** Elle forbids a missed own write (`internal`) only in the models that imply read atomic. */
export function allowsMissedOwnWrites(typed: string): boolean {
  return /committed$|-view$|^(?:cursor-stability|monotonic-snapshot-read|repeatable-read|update-serializable)$/.test(
    modelName(typed),
  );
}

export function checkConsistency(transactions: readonly Transaction[], typed: string): TransactionsVerdict {
  const model = modelName(typed);
  if (isTransactionModel(model)) return checkModel(transactions, model);
  const level = IMPLIED_BY.get(model) ?? 'strict-serializable';
  const { verdict, message } = checkModel(transactions, level);
  return verdict === 'holds'
    ? { verdict, message: `${message} That implies ${typed}.` }
    : { verdict: 'undecided', message: `Undecided: ${typed} is checked only through ${level}, which is ${verdict}.` };
}
