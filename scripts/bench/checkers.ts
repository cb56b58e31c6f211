/** Times the checkers of linearizability and of transactions on generated histories, and prints the figures as one line of JSON. */
import { checkHistory } from '../../src/core/check/check-history.ts';
import { checkTransactions } from '../../src/core/check/transactions/check-transactions.ts';
import {
  busyHistory,
  crowdedHistory,
  registerHistory,
  withLostAppend,
  withReadFromNowhere,
  withStaleRead,
} from './busy-history.ts';
import { transactionHistory } from './transaction-history.ts';

const busy = busyHistory(10_000, 10, 5);
const crowded = crowdedHistory(2_000, 50, 10);
const register = registerHistory(2_000, 10, 5);

const HISTORIES = {
  '10,000 operations, 10 clients, 5 keys': busy,
  '10,000 operations, one stale read': withStaleRead(busy),
  '10,000 operations, 2 % lost replies': busyHistory(10_000, 10, 5, 20),
  '2,000 gets and appends, 50 clients, 10 keys': crowded,
  '2,000 gets and appends, one lost append': withLostAppend(crowded),
  '2,000 register operations, 5 values': register,
  '2,000 register operations, one invented value': withReadFromNowhere(register),
};

const figures = Object.entries(HISTORIES).map(([name, operations]) => {
  const start = performance.now();
  checkHistory(operations, { model: 'linearizable' });
  return [`check ${name}, ms`, performance.now() - start];
});
for (const kind of ['lists', 'registers'] as const)
  for (const count of [10_000, 100_000]) {
    const transactions = transactionHistory(count, kind);
    const start = performance.now();
    const { verdict } = checkTransactions(transactions, 'serializable');
    figures.push([`check ${count / 1000},000 transactions on ${kind} (${verdict}), ms`, performance.now() - start]);
  }
process.stdout.write(`${JSON.stringify(Object.fromEntries(figures))}\n`);
