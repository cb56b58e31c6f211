/** How a client reads an answer: its error code, its type and its one field. Other fields are ignored. */
import { own } from '../../../core/base/own.ts';
import { abridged, listOf, oneLine } from '../../../core/base/words.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { hasLargeInteger, isJsonList, isJsonObject, stringifyExact } from '../exact-json.ts';
import { type Body, type Memory, type Move, TIMEOUT } from './workload.ts';

export interface Shape {
  /** Completes "must be". */
  readonly text: string;
  fits(value: Json): boolean;
}

export const ANYTHING: Shape = { text: 'any value', fits: () => true };
export const INTEGER: Shape = { text: 'an integer', fits: Number.isSafeInteger };
export const LIST: Shape = { text: 'a list', fits: (value) => isListOf(value, () => true) };

/** Starts the error of an operation whose answer leaves out its field. */
export const INCOMPLETE = 'incomplete answer: ';

/** Error codes which say that the operation did not happen. */
const DEFINITE: readonly Json[] = [1, 10, 11, 12, 14, 20, 21, 22, 30];
const ENVELOPE = ['type', 'msg_id', 'in_reply_to'];

/** Sends `request`, or, once there is an `answer`, ends with the value of its `field`. */
export function exchange(
  request: Body,
  answer: Body | undefined,
  memory: Memory,
  field?: readonly [name: string, shape: Shape],
): Move {
  if (answer === undefined) return { kind: 'request', body: request };
  const failed = (error: string, isDefinite: boolean): Move => {
    const status = isDefinite || request.type === 'read' ? 'fail' : 'unknown';
    return { kind: 'done', status, result: null, memory, error };
  };
  if (answer.type === 'error') return failed(errorText(answer), DEFINITE.includes(answer.code ?? null));
  const type = `${request.type}_ok`;
  if (answer.type !== type) return { kind: 'malformed', why: mustBe('type', `"${type}" or "error"`, answer.type) };
  if (field === undefined) return succeeded(null, memory);
  const [name, shape] = field;
  const value = own(answer, name);
  if (value !== undefined && shape.fits(value)) return succeeded(value, memory);
  if (value !== undefined && hasLargeInteger(value))
    return { kind: 'malformed', why: mustBe(name, `${shape.text} (Lightcone’s limit for integers is 2^53)`, value) };
  if (value !== undefined && value !== null) return { kind: 'malformed', why: mustBe(name, shape.text, value) };
  const others = Object.keys(answer).filter((other) => other !== name && !ENVELOPE.includes(other));
  if (value === undefined && others.length > 0)
    return {
      kind: 'malformed',
      why: `it needs "${name}", but has ${abridged(listOf(others.map((other) => stringifyExact(other))))}`,
    };
  // Go's `omitempty` drops a 0 or an empty list. Maelstrom gives up on that one operation, and the test can pass.
  return failed(`${INCOMPLETE}${type} has no "${name}"`, false);
}

export function succeeded(result: Json, memory: Memory): Move {
  return { kind: 'done', status: 'ok', result, memory };
}

/** Go writes an empty slice as null, which Maelstrom accepts. */
export function isListOf(value: Json, fits: (item: Json) => boolean): boolean {
  return value === null || (isJsonList(value) && value.every(fits));
}

export function isObjectOf(value: Json, fits: (field: Json) => boolean): boolean {
  return value === null || (isJsonObject(value) && Object.values(value).every(fits));
}

export function itemsOf(value: Json | undefined): readonly Json[] {
  return isJsonList(value) ? value : [];
}

export function fieldsOf(value: Json): readonly (readonly [string, Json])[] {
  return isJsonObject(value) ? Object.entries(value) : [];
}

function errorText({ code, text }: Body): string {
  if (code === TIMEOUT.code && text === TIMEOUT.text) return 'timeout';
  const head = code === undefined ? 'error without a code' : `error ${stringifyExact(code)}`;
  return abridged(typeof text === 'string' && text !== '' ? `${head}: ${oneLine(text)}` : head);
}

function mustBe(name: string, shape: string, value: Json | undefined): string {
  return `"${name}" must be ${shape}, but it is ${value === undefined ? 'missing' : abridged(stringifyExact(value))}`;
}
