/** The requests that all three key-value services take: `read`, `write` and `cas`. */
import type { Json } from '../../../core/model/scenario.ts';
import { canonicalText } from '../exact-json.ts';
import type { Body } from '../workloads/workload.ts';

export interface Execution {
  readonly answer: Body;
  /** The key's new value; undefined if nothing is written. */
  readonly written?: Json;
}

/** Any JSON value is a key, and `1` is not `"1"`. */
export function keyOf({ key = null }: Body): string {
  return canonicalText(key);
}

/** `current` is the value of the request's key; undefined if the key does not exist. */
export function execute(request: Body, current: Json | undefined): Execution {
  const { type, value = null, from = null, to = null, create_if_not_exists: creates = null } = request;
  if (type === 'write') return { answer: { type: 'write_ok' }, written: value };
  if (type !== 'read' && type !== 'cas') return { answer: notSupported('read, write and cas') };
  const swapped = { answer: { type: 'cas_ok' }, written: to };
  // Programs match these two texts, so they are worded as in Maelstrom.
  if (current === undefined)
    return type === 'cas' && creates !== null && creates !== false
      ? swapped
      : { answer: { type: 'error', code: 20, text: 'key does not exist' } };
  if (type === 'read') return { answer: { type: 'read_ok', value: current } };
  const found = canonicalText(current);
  const expected = canonicalText(from);
  return found === expected
    ? swapped
    : { answer: { type: 'error', code: 22, text: `current value ${found} is not ${expected}` } };
}

export function notSupported(types: string): Body {
  return { type: 'error', code: 10, text: `this service takes only ${types}` };
}
