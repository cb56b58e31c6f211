/** Elle's other names for our levels, and its models that lie between two of them (elle.consistency-model). */
import { checkTransactions } from './check-transactions.ts';
import { type IsolationLevel, isIsolationLevel } from './levels.ts';
import type { Transaction, TransactionsVerdict } from './transaction.ts';

/** For each model, a level that it implies and a level that implies it. */
const BOUNDS = {
  'cursor-stability': ['read-committed', 'snapshot-isolation'],
  'monotonic-view': ['read-committed', 'snapshot-isolation'],
  'monotonic-atomic-view': ['read-committed', 'snapshot-isolation'],
  'monotonic-snapshot-read': ['read-committed', 'snapshot-isolation'],
  'consistent-view': ['read-committed', 'snapshot-isolation'],
  'forward-consistent-view': ['read-committed', 'snapshot-isolation'],
  'read-atomic': ['read-committed', 'snapshot-isolation'],
  'causal-cerone': ['read-committed', 'snapshot-isolation'],
  'parallel-snapshot-isolation': ['read-committed', 'snapshot-isolation'],
  prefix: ['read-committed', 'snapshot-isolation'],
  'update-serializable': ['read-committed', 'serializable'],
  'strong-session-read-uncommitted': ['read-uncommitted', 'strong-session-snapshot-isolation'],
  'strong-session-read-committed': ['read-committed', 'strong-session-snapshot-isolation'],
  'strong-read-uncommitted': ['read-uncommitted', 'strong-snapshot-isolation'],
  'strong-read-committed': ['read-committed', 'strong-snapshot-isolation'],
} as const;

export type BoundedModel = keyof typeof BOUNDS;
export type TransactionModel = IsolationLevel | BoundedModel;

const ALIASES = {
  'strong-serializable': 'strict-serializable',
  'conflict-serializable': 'serializable',
  'PL-1': 'read-uncommitted',
  'PL-2': 'read-committed',
  'PL-2L': 'monotonic-view',
  'PL-2+': 'consistent-view',
  'PL-2.99': 'repeatable-read',
  'PL-3': 'serializable',
  'PL-3U': 'update-serializable',
  'PL-CS': 'cursor-stability',
  'PL-FCV': 'forward-consistent-view',
  'PL-MSR': 'monotonic-snapshot-read',
  'PL-SI': 'snapshot-isolation',
  'PL-SS': 'strict-serializable',
  'strong-session-PL-1': 'strong-session-read-uncommitted',
  'strong-session-PL-2': 'strong-session-read-committed',
  'strong-PL-1': 'strong-read-uncommitted',
  'strong-PL-2': 'strong-read-committed',
} as const;

export type ModelAlias = keyof typeof ALIASES;

/** Our spelling of a model, which may be typed as a keyword and in any case. */
export function modelName(typed: string): string {
  const name = typed
    .trim()
    .replace(/^\[?:|\]$/g, '')
    .replace(/[ _]/g, '-')
    .toLowerCase();
  return Object.entries(ALIASES).find(([alias]) => alias.toLowerCase() === name)?.[1] ?? name;
}

export function isBoundedModel(name: string): name is BoundedModel {
  return Object.hasOwn(BOUNDS, name);
}

export function isTransactionModel(name: string): name is TransactionModel {
  return isIsolationLevel(name) || isBoundedModel(name);
}

export function checkModel(transactions: readonly Transaction[], model: TransactionModel): TransactionsVerdict {
  if (!isBoundedModel(model)) return checkTransactions(transactions, model);
  const [weaker, stronger] = BOUNDS[model];
  const below = checkTransactions(transactions, weaker);
  if (below.verdict === 'violated') return { ...below, message: `${below.message} That rules out ${model}.` };
  if (below.verdict === 'undecided') return below;
  const above = checkTransactions(transactions, stronger);
  if (above.verdict === 'holds') return { ...above, message: `${above.message} That implies ${model}.` };
  const message = `Undecided: ${model} is checked only through the levels around it: ${weaker} holds, and ${stronger} is ${above.verdict}.`;
  return { verdict: 'undecided', message };
}
