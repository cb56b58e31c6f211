/** The messages of a tape with their fates, and what the key-value services held when they answered. */
import type { Pieces } from '../../../core/base/pieces.ts';
import type { Json } from '../../../core/model/scenario.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { canonicalText, isJsonObject } from '../exact-json.ts';
import { keyOf } from '../services/key-value.ts';
import { KEPT_VERSIONS } from '../services/services.ts';
import { isClient } from '../settings.ts';
import type { Body } from '../workloads/workload.ts';
import { EVENTS_PER_PIECE, endsOf } from './replayed.ts';

export interface Flight {
  readonly send: EventId;
  readonly from: string;
  readonly to: string;
  readonly fate: 'arrived' | 'lost' | 'under way';
  /** Its arrival or loss, or else its send. */
  readonly end: EventId;
}

/** The answer of lin-kv or seq-kv to one request. Keys and values are JSON text. */
export interface StoreCall extends Flight {
  readonly type: Json | undefined;
  readonly key: string;
  readonly isRefused: boolean;
  /** The value that the answer shows the key to have, or `NO_VALUE`. */
  readonly shown: string | undefined;
  readonly written: string | undefined;
  /** The key's newest value before the request, or `NO_VALUE`. undefined: the tape does not tell. */
  readonly held: string | undefined;
}

export const NO_VALUE = '';

/** All messages between two servers, in the order of sending. */
export function* flightsOf(trace: Trace): Pieces<readonly Flight[]> {
  const flights = new Map<EventId, Flight>();
  for (let id = 0; id < trace.length; id += 1) {
    if (id % EVENTS_PER_PIECE === 0) yield;
    const kind = trace.kind(id);
    const flight = kind === 'receive' || kind === 'lost' ? flights.get(trace.cause(id)) : undefined;
    if (flight !== undefined && flight.fate !== 'arrived')
      flights.set(flight.send, { ...flight, end: id, fate: kind === 'lost' ? 'lost' : 'arrived' });
    if (kind !== 'send') continue;
    const { from, to } = endsOf(trace, id);
    // A service may answer a client directly, and that can change what it holds.
    if (from !== to && !isClient(from) && (!isClient(to) || isStore(from)))
      flights.set(id, { send: id, from, to, end: id, fate: 'under way' });
  }
  return [...flights.values()];
}

/** It ends before the first request that the tape has not kept whole. */
export function* storeCallsOf(trace: Trace, flights: readonly Flight[]): Pieces<readonly StoreCall[]> {
  const calls: StoreCall[] = [];
  const keys = new Map<string, { readonly held: string | undefined; readonly recent: readonly string[] }>();
  for (const flight of flights.filter(({ from }) => isStore(from))) {
    if (calls.length % EVENTS_PER_PIECE === 0) yield;
    const arrival = trace.cause(flight.send);
    const request = trace.kind(arrival) === 'receive' ? payloadOf(trace, arrival) : null;
    const answer = payloadOf(trace, flight.send);
    if (!isJsonObject(request) || !isJsonObject(answer) || '$abridged' in request) break;
    const key = keyOf(request);
    const { held, recent } = keys.get(flight.from + key) ?? { held: NO_VALUE, recent: [] };
    const { shown, written } = valuesOf(request, answer, held);
    calls.push({ ...flight, type: request.type, key, isRefused: answer.type === 'error', shown, written, held });
    if (written === undefined || written === held) continue;
    // seq-kv may apply a write to an old version that has this value already, and then keeps its newest value.
    const isUnsure = flight.from === 'seq-kv' && request.type === 'write' && recent.includes(written);
    const kept = isUnsure ? recent : recent.slice(0, KEPT_VERSIONS);
    keys.set(flight.from + key, { held: isUnsure ? undefined : written, recent: [...new Set([written, ...kept])] });
  }
  return calls;
}

function valuesOf(request: Body, answer: Body, held: string | undefined): { shown?: string; written?: string } {
  const text = (value: Json = null): string => canonicalText(value);
  if (answer.code === 20) return { shown: NO_VALUE };
  if (answer.type === 'read_ok' && 'value' in answer) return { shown: text(answer.value) };
  if (answer.type === 'write_ok') return { written: text(request.value) };
  if (answer.type !== 'cas_ok') return {};
  const to = text(request.to);
  return to === text(request.from) && held !== NO_VALUE ? { shown: to } : { written: to };
}

function isStore(process: string): boolean {
  return process === 'lin-kv' || process === 'seq-kv';
}
