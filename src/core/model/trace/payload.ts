/** Reads message payloads from the trace, and deduplicates them in memory. */
import type { Json } from '../scenario.ts';
import type { Trace } from './trace.ts';
import type { EventId } from './trace-event.ts';

export function payloadOf(trace: Trace, send: EventId): Json {
  return trace.extra(send) as Json; // `extra` of a send is its payload
}

/** Returns the previous payload stored under `name` if it is equal, so that repeats share memory. */
export function deduplicate(lastByName: Map<string, Json>, name: string, payload: Json): Json {
  const last = lastByName.get(name);
  if (last !== undefined && (last === payload || haveSameFields(last, payload))) return last;
  lastByName.set(name, payload);
  return payload;
}

/** A shallow comparison, in order. A deep one would be too slow. */
function haveSameFields(last: Json, payload: Json): boolean {
  if (!isRecord(last) || !isRecord(payload)) return false;
  const names = Object.keys(last);
  let count = 0;
  for (const name of Object.keys(payload))
    if (name !== names[count++] || !isSame(last[name], payload[name])) return false;
  return count === names.length;
}

/** Compares by identity, or element by element for arrays such as log entries. */
function isSame(before: Json | undefined, now: Json | undefined): boolean {
  return Object.is(before, now) || (isList(before) && isList(now) && sameElements(before, now));
}

function sameElements(before: readonly Json[], now: readonly Json[]): boolean {
  if (before.length !== now.length) return false;
  for (let index = 0; index < now.length; index += 1) if (!Object.is(before[index], now[index])) return false;
  return true;
}

function isRecord(value: Json): value is Readonly<Record<string, Json>> {
  return typeof value === 'object' && value !== null && !Array.isArray(value);
}

function isList(value: Json | undefined): value is readonly Json[] {
  return Array.isArray(value);
}
