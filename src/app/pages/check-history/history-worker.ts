/** Reads a history and checks it against every model, in a thread of its own. */

import { expose } from 'comlink';
import { HISTORY_MODELS, type HistoryModel, MAX_STEPS, outOfBudget } from '../../../core/check/check-history.ts';
import { beginRecordedCheck, possibleInitial } from '../../../core/check/check-recorded.ts';
import { hasOwnCheck } from '../../../core/check/recorded-history.ts';
import { checkSessions, type SessionVerdict } from '../../../core/check/sessions.ts';
import { checkTransactions } from '../../../core/check/transactions/check-transactions.ts';
import { ISOLATION_LEVELS, type IsolationLevel } from '../../../core/check/transactions/levels.ts';
import type { Transaction, TransactionsVerdict } from '../../../core/check/transactions/transaction.ts';
import type { HistoryVerdict } from '../../../core/check/verdict.ts';
import { type Run, readRun } from '../../../interop/find-runs.ts';
import type { HistoryOptions } from '../../../interop/histories/history-content.ts';
import type { History } from '../../../interop/histories/read-history.ts';
import { createProgressTimer, reportProgress } from '../../../scheduling/worker.ts';
import { type NoteNotUtf8, readFile } from '../../../store/read-file.ts';

export type OperationHistory = Exclude<History, { readonly object: 'txn' }>;
/** The page draws only the transactions of an anomaly, so the others stay here. */
export type TransactionSummary = Omit<Extract<History, { readonly object: 'txn' }>, 'operations'> & {
  readonly count: number;
};

/** The results so far. Each progress report replaces the fields that it contains. */
export interface HistoryFindings {
  readonly history: OperationHistory | TransactionSummary | undefined;
  readonly verdicts: Readonly<Partial<Record<HistoryModel, HistoryVerdict>>>;
  readonly levels: Readonly<Partial<Record<IsolationLevel, TransactionsVerdict>>>;
  /** An initial value that might explain a violation. */
  readonly possibleInitial: string | undefined;
  readonly sessions: readonly SessionVerdict[];
  readonly progress: { readonly model: HistoryModel; readonly steps: number; readonly share: number } | undefined;
}

/** Steps between two readings of the clock. */
const SLICE = 2_000;
/** The longest search for one model; the user may stop it earlier. */
const SECONDS = 60;

const report = reportProgress<Partial<HistoryFindings>>;
const api = { checkRun };
export type HistoryApi = typeof api;
expose(api);

/** Returns why the history cannot be read; undefined: it was checked. */
async function checkRun(run: Run<File>, options: HistoryOptions, note: NoteNotUtf8): Promise<string | undefined> {
  const read = await readRun(run, (file, count) => readFile(file, count, note), options);
  if (!read.ok) return read.error;
  const history = read.value;
  if (history.object === 'txn') {
    const { operations, ...rest } = history;
    report({ history: { ...rest, count: operations.length } });
    checkLevels(operations, options);
    return undefined;
  }
  report({ history });
  // Quick checks come first, so that a long search does not delay them.
  if ((history.object === 'register' || history.object === 'kv') && history.unchecked.length === 0)
    report({ sessions: checkSessions(history.operations, history.initial) });
  const verdicts: Partial<Record<HistoryModel, HistoryVerdict>> = {};
  let initial: string | undefined;
  const models: readonly HistoryModel[] = hasOwnCheck(history.object) ? ['linearizable'] : HISTORY_MODELS;
  for (const model of models.toSorted(byCost)) {
    const verdict = decide(history, model);
    verdicts[model] = verdict;
    initial ??= possibleInitial(history, verdict);
    report({ verdicts, possibleInitial: initial, progress: undefined });
  }
  return undefined;
}

/** The default level comes first. */
function checkLevels(transactions: readonly Transaction[], { initial }: HistoryOptions): void {
  const levels: Partial<Record<IsolationLevel, TransactionsVerdict>> = {};
  for (const level of new Set(['serializable', ...ISOLATION_LEVELS] as const)) {
    const verdict = checkTransactions(transactions, level);
    levels[level] = verdict;
    const unwritten = verdict.verdict === 'violated' && initial === undefined ? verdict.anomaly.unwritten : undefined;
    report({ levels, possibleInitial: unwritten });
  }
}

function decide(history: OperationHistory, model: HistoryModel): HistoryVerdict {
  const check = beginRecordedCheck(history, model);
  const deadline = performance.now() + SECONDS * 1000;
  const isProgressDue = createProgressTimer();
  for (;;) {
    const verdict = check.advance(SLICE);
    if (verdict !== undefined) return verdict;
    if (performance.now() > deadline || check.steps >= MAX_STEPS) return outOfBudget(check);
    if (isProgressDue()) report({ progress: { model, steps: check.steps, share: check.progress } });
  }
}

function byCost(a: HistoryModel, b: HistoryModel): number {
  const cost: Readonly<Record<HistoryModel, number>> = { eventual: 0, linearizable: 1, sequential: 2 };
  return cost[a] - cost[b];
}
