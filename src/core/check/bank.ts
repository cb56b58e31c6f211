/** Checks Jepsen's bank workload: transfers move money between accounts, so every read of all accounts has one total. */
import { count } from '../base/words.ts';
import type { HistoryOperation } from './recorded-history.ts';
import { type HistoryVerdict, undecided } from './verdict.ts';

interface BankRead {
  readonly index: number;
  readonly client: string;
  readonly balances: readonly unknown[];
  readonly total: number;
}

/** Without a `given` total, the reads are compared with the first one. */
export function checkBank(operations: readonly HistoryOperation[], given: number | undefined): HistoryVerdict {
  const reads = operations.flatMap(({ client, result }, index): BankRead[] =>
    Array.isArray(result)
      ? [{ index, client, balances: result, total: result.reduce((sum: number, one) => sum + Number(one), 0) }]
      : [],
  );
  const first = reads.find(({ balances }) => balances.length > 0);
  if (first === undefined) return undecided('no balance was ever read');
  const blank = reads.find(({ balances }) => balances.includes(null));
  if (blank !== undefined) return violated([blank], `Missing balance: ${blank.client} reads nil in an account.`);
  const total = given ?? first.total;
  const wrong = reads.filter((read) => read.total !== total);
  const [culprit] = wrong;
  if (culprit !== undefined)
    return violated(
      given === undefined ? [first, culprit] : [culprit],
      `Wrong total: ${culprit.client} reads balances that sum to ${culprit.total}, but ${given === undefined ? `${first.client}’s first read sums to` : 'the bank holds'} ${total}. The total differs in ${wrong.length} of ${count(reads.length, 'read')}.`,
    );
  const overdrawn = reads.find(({ balances }) => balances.some((balance) => Number(balance) < 0));
  if (overdrawn !== undefined)
    return undecided(
      `every read sums to ${total}, but ${overdrawn.client} reads a negative balance. Jepsen rejects that unless the test sets :negative-balances?, which a history does not record`,
    );
  if (given === undefined && reads.length === 1)
    return undecided('there is only one read, and no total to compare it with');
  const transfers = operations.filter(({ op }) => op === 'transfer');
  if (transfers.length > 0 && transfers.every(({ status }) => status !== 'ok'))
    return undecided(`every read sums to ${total}, but no transfer is known to have succeeded`);
  const message = `Constant total: the balances sum to ${total} in ${count(reads.length, 'read')}, and none is negative. This is Jepsen’s bank check; it does not search for an order of the transfers.`;
  return { verdict: 'holds', order: [], message };
}

function violated(reads: readonly BankRead[], message: string): HistoryVerdict {
  return { verdict: 'violated', longest: [], conflict: reads.map(({ index }) => index), message };
}
