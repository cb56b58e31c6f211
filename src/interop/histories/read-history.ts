/** A history in whichever form it comes. Every operation in it is understood, or it is refused. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { listOf } from '../../core/base/words.ts';
import { entriesInClojure, isClojure } from './clojure-source.ts';
import { type Edn, fieldOf, isList, isMap, type Notation, parseValues } from './edn.ts';
import { etcdHistory } from './etcd-history.ts';
import {
  type Content,
  type HistoryOptions,
  MAX_HISTORY_OPERATIONS,
  objectText,
  type TransactionContent,
} from './history-content.ts';
import { ownHistory } from './history-json.ts';
import { notationOf, withoutPasting } from './history-text.ts';
import { entriesOfLines, entriesOfMaps, isTransaction } from './jepsen-entries.ts';
import { jepsenHistory } from './jepsen-history.ts';
import { levelsInLog, resultsNote } from './jepsen-results.ts';
import { isMaelstromObject } from './maelstrom-history.ts';

/** `json`: Lightcone's own. `log`: the lines of history.txt or jepsen.log. */
export type HistoryFormat = 'json' | 'edn' | 'jepsen-json' | 'log' | 'etcd';

export type History = (Content | TransactionContent) & { readonly format: HistoryFormat };

/** Each operation has two entries. */
const MAX_ENTRIES = 2 * MAX_HISTORY_OPERATIONS;
const TOO_MANY = `the history has more than ${MAX_HISTORY_OPERATIONS} operations`;

export function readHistory(written: string, options: HistoryOptions = {}): Result<History, string> {
  const text = withoutPasting(written);
  if (text.trim() === '') return fail('the history is empty');
  const notation = notationOf(text);
  const history = notation === undefined ? fromLines(text, options) : fromValues(text, notation, options);
  // Names of processes and keys may hold line breaks.
  if (!history.ok) return fail(history.error.replace(/\s+/g, ' '));
  const { operations, notes } = history.value;
  if (operations.length > MAX_HISTORY_OPERATIONS) return fail(TOO_MANY);
  if (isMaelstromObject(history.value.object) || hasAnswer(history.value)) return history;
  return ok({ ...history.value, notes: [...notes, 'No read was answered, so the history shows little.'] });
}

function hasAnswer(history: History): boolean {
  // A transaction without an answer has no reads.
  return history.object === 'txn'
    ? history.operations.some(({ accesses }) => accesses.some(({ op }) => op === 'read' || op === 'read-list'))
    : history.operations.some(({ op, status }) => (op === 'read' || op === 'cas') && status === 'ok');
}

function fromLines(text: string, options: HistoryOptions): Result<History, string> {
  const entries = entriesOfLines(text, MAX_ENTRIES);
  if (!entries.ok) return entries;
  const { length } = entries.value.entries;
  if (length > MAX_ENTRIES) return fail(TOO_MANY);
  if (length === 0 && entries.value.notes.length > 0)
    return fail(
      'this is no history: it is neither JSON nor EDN, and no line is an operation like "0 :invoke :read nil"',
    );
  const history = inFormat('log', jepsenHistory(entries.value, options));
  return history.ok ? ok(withJepsenLevels(history.value, text)) : history;
}

/** Maelstrom logs a level for every workload, but uses it only for transactions. */
export function withJepsenLevels(history: History, log: string): History {
  if (history.object !== 'txn' || history.jepsenLevels !== undefined) return history;
  const jepsenLevels = levelsInLog(log);
  if (jepsenLevels.length === 0) return history;
  const note = `Jepsen’s log says that its test checks ${listOf(jepsenLevels)}.`;
  return { ...history, jepsenLevels, notes: [...history.notes, note] };
}

function fromValues(text: string, notation: Notation, options: HistoryOptions): Result<History, string> {
  const values = notation === 'edn' && isClojure(text) ? entriesInClojure(text) : parseValues(text, notation);
  if (!values.ok) return values;
  const only = values.value.length === 1 ? values.value[0] : undefined;
  if (
    notation === 'json' &&
    isMap(only) &&
    (only.has('operations') || !hasAny(only, 'history', 'process', 'Input', 'op'))
  ) {
    const operations = fieldOf(only, 'operations');
    if (!isList(operations)) return fail('operations: a list of operations is missing');
    return inFormat('json', ownHistory(operations, 'operations', options));
  }
  if (isMap(only) && only.has('valid?') && !only.has('history'))
    return fail(
      `these are Jepsen’s results, not its history: give history.edn, or the whole folder. ${resultsNote(text)}`,
    );
  const inner = fieldOf(only, 'history');
  const items = isList(only) ? only : isList(inner) ? inner : values.value;
  const [first] = items;
  if (hasAny(first, 'Input')) {
    if (options.object !== undefined && options.object !== 'register' && options.object !== 'kv')
      return fail(
        `an etcd report is about keys and values, not ${options.object === 'txn' ? 'Jepsen’s transactions' : objectText(options.object)}`,
      );
    return inFormat('etcd', etcdHistory(items, options));
  }
  if (notation === 'json' && !hasAny(first, 'process', 'f') && !isTransaction('', fieldOf(first, 'value')))
    return inFormat('json', ownHistory(items, '', options));
  const entries = entriesOfMaps(items);
  if (!entries.ok) return entries;
  if (entries.value.entries.length > MAX_ENTRIES) return fail(TOO_MANY);
  return inFormat(notation === 'json' ? 'jepsen-json' : 'edn', jepsenHistory(entries.value, options));
}

function hasAny(value: Edn | undefined, ...keys: readonly string[]): boolean {
  return isMap(value) && keys.some((key) => value.has(key));
}

function inFormat(
  format: HistoryFormat,
  content: Result<Content | TransactionContent, string>,
): Result<History, string> {
  return content.ok ? ok({ ...content.value, format }) : content;
}
