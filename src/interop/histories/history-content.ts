/** What every reader of histories takes and gives. */
import { own } from '../../core/base/own.ts';
import type { HistoryObject, RecordedHistory } from '../../core/check/recorded-history.ts';
import type { StableLatencies } from '../../core/check/stable-latencies.ts';
import type { Transaction } from '../../core/check/transactions/transaction.ts';

/** More than any run of Lightcone makes; checkers hold all of them. */
export const MAX_HISTORY_OPERATIONS = 100_000;
export const MAX_HISTORY_BYTES: number = 64 * 1024 * 1024;

/** What a history does not say itself. */
export interface HistoryOptions {
  /** Left out: it is told from the operations. */
  readonly object?: HistoryObject | undefined;
  /** What each key holds at first, as the user typed it. */
  readonly initial?: string | undefined;
}

/** Maelstrom's measurements of a run, as far as its files have the data. */
export interface Figures {
  /** The share of operations that succeeded. */
  readonly availability?: number;
  /** Of a set, in ms. */
  readonly stableLatencies?: StableLatencies;
  /** Between servers, quoted from results.edn. */
  readonly messagesPerOperation?: number;
}

export type Content = RecordedHistory & {
  readonly figures?: Figures;
  /** Sentences on what was skipped or assumed. */
  readonly notes: readonly string[];
};

export interface TransactionContent {
  readonly object: 'txn';
  readonly figures?: Figures;
  readonly operations: readonly Transaction[];
  /** The models that Jepsen checked, if its log is at hand and names them. */
  readonly jepsenLevels?: readonly string[];
  readonly notes: readonly string[];
}

/** `a set`, for sentences. */
export function objectText(object: HistoryObject): string {
  return own({ echo: 'echoes', 'unique-ids': 'unique IDs', kafka: 'Kafka logs' }, object) ?? `a ${object}`;
}
