/** Turns the entries of a Jepsen or Porcupine history into the operations of its object, or into transactions. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import { quote } from '../../core/base/sentences.ts';
import { count } from '../../core/base/words.ts';
import { availabilityOf } from '../../core/check/availability.ts';
import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import { stableLatenciesOf } from '../../core/check/stable-latencies.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import { Atom, type Edn, ednText, isMap, membersOf, nameOf, numberOf, parseValues } from './edn.ts';
import { callsOf } from './history-calls.ts';
import type { Content, HistoryOptions, TransactionContent } from './history-content.ts';
import { bankHistory, isBank } from './jepsen-bank.ts';
import { type Entries, isTransaction } from './jepsen-entries.ts';
import { transactionHistory } from './jepsen-transactions.ts';
import { isPair, type KnownCall, workloadOf } from './jepsen-workload.ts';
import { isMaelstromObject, maelstromHistory, maelstromObjectOf } from './maelstrom-history.ts';

/** A history with times is the record of a real run, and gets figures. */
export function jepsenHistory(read: Entries, options: HistoryOptions): Result<Content | TransactionContent, string> {
  const content = contentOf(read, options);
  if (!content.ok || read.entries.some(({ time }) => time === undefined)) return content;
  const { object, operations } = content.value;
  const timeAt = (position: number): number => (read.entries[position]?.time ?? 0) / 1000;
  const stableLatencies = object === 'set' ? stableLatenciesOf(operations, timeAt) : undefined;
  const figures = { availability: availabilityOf(operations), ...(stableLatencies && { stableLatencies }) };
  return ok({ ...content.value, figures });
}

function contentOf(
  { entries, notes, unsettled }: Entries,
  { object, initial }: HistoryOptions,
): Result<Content | TransactionContent, string> {
  const first = initialValue(initial);
  if (object === 'txn' || (object === undefined && entries.some(({ f, value }) => isTransaction(f, value)))) {
    const content = transactionHistory(entries, first);
    return content.ok ? ok({ ...content.value, notes: [...notes, ...content.value.notes] }) : content;
  }
  const calls = callsOf(entries);
  if (!calls.ok) return calls;
  if (calls.value.length === 0) return fail('the history is empty: no client has an operation in it');
  if (object === 'bank' || (object === undefined && !isMap(first) && isBank(calls.value))) {
    const content = bankHistory(calls.value, first);
    return content.ok ? ok({ ...content.value, notes: [...notes, ...content.value.notes] }) : content;
  }
  const named = object ?? maelstromObjectOf(calls.value);
  if (isMaelstromObject(named)) {
    const content = maelstromHistory(calls.value, named);
    return content.ok ? ok({ ...content.value, unsettled, notes }) : content;
  }
  const workload = workloadOf(calls.value, named, first);
  if (!workload.ok) return workload;
  const known = workload.value;
  const content =
    known.object === 'set'
      ? setHistory(known.calls, first)
      : known.object === 'counter'
        ? counterHistory(known.calls, first)
        : registerHistory(known.calls, known.object, first);
  if (!content.ok) return content;
  return ok({
    ...content.value,
    // A test that marks its final reads expects them to agree.
    unsettled: entries.some(({ final }) => final) ? undefined : unsettled,
    notes: [...notes, ...known.notes, ...content.value.notes],
  });
}

/** What the user typed, as EDN: `0` is a number, `"0"` a string. Plain words are a string too. */
function initialValue(typed: string | undefined): Edn {
  if (typed === undefined || typed === 'null') return null;
  const values = parseValues(typed, 'edn');
  const [value] = values.ok && values.value.length === 1 ? values.value : [];
  return value === undefined || (value instanceof Atom && /^\p{L}/u.test(value.text)) ? typed : value;
}

function timesOf({ client, key, invoke, return: end, status }: KnownCall): Omit<Operation, 'op' | 'result'> {
  return { client, key, invoke, return: end, status };
}

function registerHistory(calls: readonly KnownCall[], object: 'register' | 'kv', first: Edn): Result<Content, string> {
  const odd = calls.find(({ op, value }) => op === 'cas' && !isPair(value));
  if (odd !== undefined)
    return fail(`${odd.where}: the :value of a cas is [expected new], not ${quote(ednText(odd.value))}`);
  const changes = calls.filter(({ op }) => op !== 'read');
  const appended = new Set(changes.filter(({ op }) => op === 'append').map(({ key }) => key));
  // Porcupine's store answers "" for what was never written.
  const emptied = new Set(changes.filter((call) => writtenBy(call) === '').map(({ key }) => key));
  // To the checkers null means never written. Where nil is written too, it is a value like any other.
  const nil = changes.some((call) => writtenBy(call) === null && !appended.has(call.key)) ? 'nil' : null;
  const operations = calls.map((call): Operation => {
    // Appends join strings as they are.
    const text = (value: Edn): string | null =>
      value === null ? nil : appended.has(call.key) ? nameOf(value) : ednText(value);
    const { op, value, answer, status } = call;
    if (op === 'read') {
      const result =
        status !== 'ok' ? null : text(answer === '' && first === null && !emptied.has(call.key) ? null : answer);
      return { op, result, ...timesOf(call) };
    }
    const written = text(writtenBy(call)) ?? '';
    if (op !== 'cas' || !isPair(value))
      return { op: op === 'append' ? op : 'write', value: written, result: null, ...timesOf(call) };
    return { op, value: written, expected: text(value[0]), result: status === 'ok' ? true : null, ...timesOf(call) };
  });
  const initial = first === null ? nil : appended.size > 0 ? nameOf(first) : ednText(first);
  return ok({ object, operations, initial, unchecked: [], notes: [] });
}

/** Some clients choose the value themselves, and tell it in the completion. */
function writtenBy({ op, value, answer }: KnownCall): Edn {
  return op === 'cas' && isPair(value) ? value[1] : (value ?? answer);
}

function setHistory(calls: readonly KnownCall[], first: Edn): Result<Content, string> {
  if (first !== null && membersOf(first)?.length !== 0) return fail('a set is empty at first: it takes no first value');
  const operations: HistoryOperation[] = [];
  let repeating = 0;
  for (const call of calls) {
    if (call.op === 'add') {
      operations.push({ ...timesOf(call), op: 'add', value: ednText(writtenBy(call)), result: null });
      continue;
    }
    const members = membersOf(call.answer ?? []);
    if (members === undefined)
      return fail(`${call.where}: a read of a set answers its elements, not ${quote(ednText(call.answer))}`);
    if (members.some((member) => member instanceof Atom && member.text === '...'))
      return fail(`${call.where}: the answer of this read was printed only in part; use history.edn`);
    const elements = [...new Set(members.map(ednText))];
    if (elements.length < members.length) repeating += 1;
    operations.push({
      ...timesOf(call),
      op: 'read',
      final: call.final,
      result: call.status === 'ok' ? elements : null,
    });
  }
  const notes =
    repeating > 0 ? [`An element comes more than once in ${count(repeating, 'read')}. It counts once.`] : [];
  return ok({ object: 'set', operations, initial: null, unchecked: [], notes });
}

function counterHistory(calls: readonly KnownCall[], first: Edn): Result<Content, string> {
  if (!Number.isSafeInteger(numberOf(first ?? 0)))
    return fail(`the first value of a counter is a whole number, not ${quote(ednText(first))}`);
  const operations: HistoryOperation[] = [];
  let total = Math.abs(numberOf(first) ?? 0);
  for (const call of calls) {
    const { op, status, final, where } = call;
    const value = op === 'add' ? writtenBy(call) : status === 'ok' ? call.answer : 0;
    const amount = numberOf(value);
    if (amount === undefined || !Number.isSafeInteger(amount))
      return fail(`${where}: a counter’s ${op} has a whole number, not ${quote(ednText(value))}`);
    if (op === 'add') total += Math.abs(amount);
    if (!Number.isSafeInteger(total)) return fail(`${where}: the adds are too large to be summed exactly`);
    const fields =
      op === 'add' ? { value: String(amount), result: null } : { final, result: status === 'ok' ? amount : null };
    operations.push({ ...timesOf(call), op, ...fields });
  }
  return ok({
    object: 'counter',
    operations,
    initial: first === null ? null : ednText(first),
    unchecked: [],
    notes: [],
  });
}
