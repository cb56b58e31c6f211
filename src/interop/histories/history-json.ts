/** Histories in Lightcone's own JSON: an array of operations, or an object that holds one, such as a whole trace. */
import { fail, ok, type Result } from '../../core/base/result.ts';
import type { HistoryObject } from '../../core/check/recorded-history.ts';
import type { Json, OperationKind } from '../../core/model/scenario.ts';
import type { Operation } from '../../core/model/trace/trace-event.ts';
import { Atom, type Edn, ednText, isMap, numberOf } from './edn.ts';
import { type Content, type HistoryOptions, objectText } from './history-content.ts';

const KINDS: readonly OperationKind[] = ['read', 'write', 'cas', 'append'];
const STATUSES: readonly Operation['status'][] = ['ok', 'fail', 'unknown'];
const FIELDS = ['client', 'op', 'key', 'value', 'expected', 'invoke', 'return', 'result', 'status'];

type Fields = Readonly<Record<string, Edn | undefined>>;

/** Keys may be left out, unless the object is `kv`. The sentence of a failure begins with the path of what is wrong. */
export function ownHistory(
  values: readonly Edn[],
  path: string,
  { object = 'register', initial }: HistoryOptions,
): Result<Content, string> {
  if (object !== 'register' && object !== 'kv')
    return fail(
      `Lightcone’s JSON has the operations of registers, not ${object === 'txn' ? 'transactions' : `those of ${objectText(object)}`}`,
    );
  const operations: Operation[] = [];
  for (const [index, value] of values.entries()) {
    const place = `${path}[${index}]`;
    if (!isMap(value)) return fail(`${place}: an operation is an object, not ${said(value)}`);
    const fields: Record<string, Edn | undefined> = {};
    for (const name of FIELDS) fields[name] = plain(name, value.get(name));
    const wrong = problemIn(fields, object);
    if (wrong !== undefined) return fail(`${place}.${wrong}`);
    operations.push(operationOf(fields));
  }
  const first = initial === undefined || initial === 'null' ? null : initial.replace(/^"(.*)"$/s, '$1');
  return ok({ object, operations, initial: first, unchecked: [], notes: [] });
}

/** `5.0` is 5. A value with more digits than a double holds keeps them, as a text. */
function plain(name: string, field: Edn | undefined): Edn | undefined {
  if (!(field instanceof Atom)) return field;
  return name !== 'invoke' && name !== 'return' && /^-?\d+$/.test(field.text) ? field.text : (numberOf(field) ?? field);
}

/** `invoke: "x" is not a number`; undefined: nothing is wrong. */
function problemIn(fields: Fields, object: HistoryObject): string | undefined {
  const { client, op, key, invoke, status } = fields;
  if (!isText(client) || client === '') return `client: ${said(client)} is no name of a client`;
  if (!KINDS.some((kind) => kind === op)) return `op: ${said(op)} is none of ${KINDS.join(', ')}`;
  if (!(isText(key) || (object === 'register' && (key === undefined || key === null))))
    return `key: ${said(key)} is no key`;
  if (!STATUSES.some((other) => other === status)) return `status: ${said(status)} is none of ${STATUSES.join(', ')}`;
  if (!isTime(invoke)) return `invoke: ${said(invoke)} is not a number`;
  if (op !== 'read' && !isValue(fields.value)) return `value: ${said(fields.value)} is no text`;
  if (op === 'cas' && !(fields.expected === null || isValue(fields.expected)))
    return `expected: ${said(fields.expected)} is neither a text nor null`;
  return status === 'ok' ? problemInAnswer(fields) : problemInReturn(fields);
}

function problemInReturn({ invoke, return: end }: Fields): string | undefined {
  if (end === null || end === undefined) return undefined;
  if (!isTime(end)) return `return: ${said(end)} is not a number`;
  return end < Number(invoke) ? `return: ${said(end)} lies before the invocation, ${said(invoke)}` : undefined;
}

function problemInAnswer(fields: Fields): string | undefined {
  const { op, return: end, result } = fields;
  if (!isTime(end)) return `return: ${said(end)} is not a number, though the operation is ok`;
  if (op === 'read' && !(result === null || result === undefined || isValue(result)))
    return `result: ${said(result)} is neither a text nor null`;
  if (op === 'cas' && typeof result !== 'boolean') return `result: ${said(result)} is neither true nor false`;
  return problemInReturn(fields);
}

function operationOf(fields: Fields): Operation {
  const { client, op, key, invoke, status } = fields as unknown as Operation; // `problemIn` has looked at them
  const end = status === 'unknown' ? null : ((fields.return ?? null) as number | null);
  const asked =
    op === 'read'
      ? {}
      : op === 'cas'
        ? { value: String(fields.value), expected: fields.expected === null ? null : String(fields.expected) }
        : { value: String(fields.value) };
  return { client, op, key: key ?? '', ...asked, invoke, return: end, result: resultOf(op, fields.result), status };
}

/** Numbers count as the texts that they are written as. */
function resultOf(op: OperationKind, result: unknown): Json {
  if (op === 'read') return isValue(result) ? String(result) : null;
  return op === 'cas' && typeof result === 'boolean' ? result : null;
}

function isText(value: unknown): value is string {
  return typeof value === 'string';
}

function isValue(value: unknown): value is string | number {
  return isText(value) || isTime(value);
}

function isTime(value: unknown): value is number {
  return typeof value === 'number' && Number.isFinite(value);
}

/** A value in a sentence, short and on one line. */
function said(value: Edn | undefined): string {
  if (value === undefined) return 'nothing';
  const text = typeof value === 'object' && value !== null ? ednText(value) : JSON.stringify(value);
  return text.length > 40 ? `${text.slice(0, 39)}…` : text;
}
