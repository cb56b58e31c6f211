/** Checks a recorded history against a consistency model, within a time limit. */

import { shellWord } from '../../analysis/programs/test-flags.ts';
import { quote } from '../../core/base/sentences.ts';
import { availabilityOf, checkAvailability } from '../../core/check/availability.ts';
import { HISTORY_MODELS, MAX_STEPS, outOfBudget } from '../../core/check/check-history.ts';
import { beginRecordedCheck, possibleInitial } from '../../core/check/check-recorded.ts';
import {
  HISTORY_OBJECTS,
  hasOwnCheck,
  OWN_CHECKS,
  type OwnCheck,
  type RecordedHistory,
} from '../../core/check/recorded-history.ts';
import {
  checkModel,
  isBoundedModel,
  isTransactionModel,
  modelName,
  type TransactionModel,
} from '../../core/check/transactions/elle-models.ts';
import { ISOLATION_LEVELS, levelsFrom } from '../../core/check/transactions/levels.ts';
import type { HistoryModel, HistoryVerdict } from '../../core/check/verdict.ts';
import {
  type Content,
  type HistoryOptions,
  MAX_HISTORY_BYTES,
  type TransactionContent,
} from '../../interop/histories/history-content.ts';
import { type History, readHistory } from '../../interop/histories/read-history.ts';
import { InputError, OptionError, orThrow } from './input-error.ts';
import { asText, readChoice, readNumber, type Unchecked } from './options.ts';
import type { CheckHistoryOptions, CheckHistoryResult, CheckTransactionsResult } from './types.ts';

export const CHECK_HISTORY_OPTIONS = ['model', 'object', 'initial', 'seconds', 'availability'] as const;

export interface CheckRequest extends HistoryOptions {
  /** undefined: the default for transactions, or the object's own check. */
  readonly model: HistoryModel | TransactionModel | OwnCheck | undefined;
  readonly availability?: number | undefined;
  readonly seconds: number;
}

type OnProgress = CheckHistoryOptions['onProgress'];

const MODELS = [...HISTORY_MODELS, ...ISOLATION_LEVELS, ...OWN_CHECKS] as const;
/** A bank's total is constant under these models. */
const BANK_MODELS = ['bank', 'linearizable', 'sequential', ...levelsFrom('snapshot-isolation')];
/** Steps between two checks of the clock. */
const SLICE = 5_000;

export function readCheckOptions(options: Unchecked<(typeof CHECK_HISTORY_OPTIONS)[number]>): CheckRequest {
  return {
    model: options.model === undefined ? undefined : readModel(options.model),
    object: options.object === undefined ? undefined : readChoice(options.object, 'object', HISTORY_OBJECTS),
    initial: options.initial?.toString(),
    seconds: readNumber(options.seconds, 'seconds', 0, 86_400) ?? 60,
    availability: options.availability === undefined ? undefined : readAvailability(String(options.availability)),
  };
}

function readAvailability(typed: string): number {
  const share = /^:?total$/i.test(typed) ? 1 : Number(typed);
  if (typed.trim() !== '' && share >= 0 && share <= 1) return share;
  throw new OptionError('availability', `availability is total or a share from 0 to 1, not ${quote(typed)}`);
}

function readModel(typed: unknown): CheckRequest['model'] {
  const name = modelName(String(typed));
  if (/^(?:elle-)?(?:list-append|rw-register)$|long-fork$/.test(name))
    throw new OptionError(
      'model',
      `model ${name} is a workload, which is inferred. Leave it out, or name a level: ${ISOLATION_LEVELS.join(', ')}`,
    );
  return isBoundedModel(name) ? name : (MODELS.find((model) => model === name) ?? readChoice(typed, 'model', MODELS));
}

export function parseHistory(input: unknown, options: HistoryOptions): History {
  // The events of a trace are not needed, and may be larger than the limit.
  const isTrace = typeof input === 'object' && input !== null && Object.hasOwn(input, 'events');
  const text = asText(isTrace ? { ...input, events: undefined } : input, 'a history');
  if (text.length > MAX_HISTORY_BYTES)
    throw new InputError(`the history is larger than ${MAX_HISTORY_BYTES / 1024 / 1024} MiB`);
  return orThrow(readHistory(text, options));
}

export function checkParsedHistory(
  history: History,
  request: CheckRequest,
  onProgress?: OnProgress,
): CheckHistoryResult | CheckTransactionsResult {
  const checked =
    history.object === 'txn'
      ? checkParsedTransactions(history, request)
      : checkOperations(history, request, onProgress);
  if (request.availability === undefined) return { ...checked, ...history.figures };
  const figures = { availability: availabilityOf(history.operations), ...history.figures };
  const available = checkAvailability(history.operations, request.availability);
  const { object, operations, verdict, message, notes = [] } = checked;
  return available.verdict === 'violated' && verdict !== 'violated'
    ? { model: 'availability', object, operations, ...available, notes: [...notes, message], ...figures }
    : { ...checked, notes: [...notes, available.message], ...figures };
}

function checkOperations(history: Content, request: CheckRequest, onProgress: OnProgress): CheckHistoryResult {
  const { object, operations } = history;
  if (object === 'bank' && !BANK_MODELS.includes(request.model ?? 'bank'))
    throw new OptionError(
      'model',
      `model ${request.model} is not for a bank, which is checked for a constant total. Leave it out`,
    );
  const model = hasOwnCheck(object) ? object : readChoice(request.model, 'model', HISTORY_MODELS);
  // One --model is given for a whole store, whose runs may have different workloads.
  const isIgnored = object !== 'bank' && (request.model ?? model) !== model;
  const notes = isIgnored
    ? [...history.notes, `The model ${request.model} was not checked: ${object} has one check of its own.`]
    : history.notes;
  const verdict = decide(history, hasOwnCheck(model) ? 'linearizable' : model, request.seconds, onProgress);
  const message = `${verdict.message}${hintAt(possibleInitial(history, verdict))}`;
  return { model, object, operations: operations.length, ...verdict, message, ...(notes.length > 0 ? { notes } : {}) };
}

function checkParsedTransactions(
  { object, operations, notes, jepsenLevels = [] }: TransactionContent,
  { model = 'serializable', initial }: CheckRequest,
): CheckTransactionsResult {
  if (!isTransactionModel(model))
    throw new OptionError('model', `model ${model} is not for transactions; they take ${ISOLATION_LEVELS.join(', ')}`);
  const verdict = checkModel(operations, model);
  const compared = jepsenLevels
    .filter(isTransactionModel)
    .filter((level) => level !== model)
    .map(
      (level) =>
        `This verdict is about ${model}. With Jepsen’s level, --model ${level}, it is “${checkModel(operations, level).verdict}”.`,
    );
  const hint = verdict.verdict === 'violated' && initial === undefined ? hintAt(verdict.anomaly.unwritten) : '';
  return {
    model,
    object,
    operations: operations.length,
    ...verdict,
    message: `${verdict.message}${hint}`,
    notes: [...notes, ...compared],
  };
}

function hintAt(initial: string | undefined): string {
  return initial === undefined
    ? ''
    : ` ${initial} may be the first value: say so with --initial ${shellWord(initial)}.`;
}

function decide(
  history: RecordedHistory,
  model: HistoryModel,
  seconds: number,
  onProgress: OnProgress,
): HistoryVerdict {
  const deadline = performance.now() + seconds * 1000;
  const check = beginRecordedCheck(history, model);
  for (;;) {
    const verdict = check.advance(SLICE);
    if (verdict !== undefined) return verdict;
    if (performance.now() >= deadline || check.steps >= MAX_STEPS) return outOfBudget(check);
    onProgress?.({ steps: check.steps });
  }
}
