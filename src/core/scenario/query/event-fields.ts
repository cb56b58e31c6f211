/** What a query can ask an event: what it says itself, then who, when and where. */
import { own } from '../../base/own.ts';
import type { Json } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { follow } from '../../sim/goal/values.ts';
import type { Place } from '../../sim/selection/selection.ts';

/** Found on every event that has them, unless it says something of that name itself. Times in µs. */
const GENERAL = new Map<string, (trace: Trace, id: EventId) => Json | undefined>([
  ['at', (trace, id) => trace.at(id)],
  ['process', (trace, id) => trace.lanes[trace.lane(id)]],
  ['clock', (trace, id) => known(trace.clock(id))],
  /** How far the process's clock is ahead of true time. */
  ['ahead', (trace, id) => known(trace.clock(id) - trace.at(id))],
  ['lamport', (trace, id) => trace.lamport(id)],
  /** How long a received message took since it was sent. */
  ['travel', (trace, id) => (trace.kind(id) === 'receive' ? trace.at(id) - trace.at(trace.cause(id)) : undefined)],
  ['message', (trace, id) => (isMessage(trace, id) ? trace.address(id) : undefined)],
  ['sender', (trace, id) => (isMessage(trace, id) ? trace.lanes[trace.from(id)] : undefined)],
  ['receiver', (trace, id) => (isMessage(trace, id) ? trace.lanes[trace.to(id)] : undefined)],
  /** In the order of the run's processes, whichever way the message went. */
  ['link', (trace, id) => (isMessage(trace, id) ? linkOf(trace, id) : undefined)],
]);

export const TIME_FIELDS = ['at', 'clock', 'ahead', 'travel', 'latency'];

/** `term`, or a way into what the event says: `ballot.round`. In a list it is followed for each item. */
export function fieldOf(trace: Trace, id: EventId, name: string): Json | undefined {
  const [head = '', ...path] = name.split('.');
  const first = said(trace, id, head) ?? GENERAL.get(head)?.(trace, id);
  return partAt(first, path);
}

export function partAt(whole: Json | undefined, path: readonly string[]): Json | undefined {
  return path.reduce(inside, whole);
}

/** Whether the event has this field, but no value in it. An operation without an answer has no result at all. */
export function isEmptyField(trace: Trace, id: EventId, name: string): boolean {
  return said(trace, id, name) === null && !GENERAL.has(name) && said(trace, id, 'status') !== 'unknown';
}

export function partOf(
  trace: Trace,
  id: EventId,
  part: 'kind' | 'name' | Place,
  byRealSender = true,
): string | undefined {
  const kind = trace.kind(id);
  if (part === 'kind') return kind;
  if (part === 'on') return trace.lanes[trace.lane(id)];
  if (part === 'name')
    return kind === 'invoke' || kind === 'respond' ? trace.asked(trace.subject(id)).op : trace.word(id);
  if (part === 'from' && byRealSender && isMessage(trace, id)) return trace.lanes[trace.from(id)];
  const process = fieldOf(trace, id, part === 'to' ? 'receiver' : 'sender');
  return typeof process === 'string' ? process : undefined;
}

function inside(value: Json | undefined, name: string): Json | undefined {
  if (typeof value !== 'object' || value === null) return undefined;
  if (Array.isArray(value)) {
    const parts = value.flatMap((item: Json) => inside(item, name) ?? []);
    return parts.length > 0 ? parts : (follow(value, [name]) ?? []);
  }
  return own(value as Readonly<Record<string, Json>>, name); // no list is left
}

function said(trace: Trace, id: EventId, name: string): Json | undefined {
  return inside(ownFields(trace, id), name);
}

/** What the event says itself. */
export function ownFields(trace: Trace, id: EventId): Json | undefined {
  switch (trace.kind(id)) {
    case 'send':
    case 'receive':
    case 'step':
    case 'clock':
      return trace.extra(id) as Json;
    case 'invoke':
    case 'respond':
      return ofOperation(trace, trace.subject(id));
    default:
      return undefined;
  }
}

/** `latency`: µs until it was answered; an operation without an answer has none. */
function ofOperation(trace: Trace, index: number): Json | undefined {
  const operation = trace.operations[index];
  if (operation === undefined) return undefined;
  const latency = operation.return === null ? undefined : operation.return - operation.invoke;
  return { ...operation, ...operation.args, latency } as unknown as Json;
}

function isMessage(trace: Trace, id: EventId): boolean {
  const kind = trace.kind(id);
  return kind === 'send' || kind === 'receive' || kind === 'lost';
}

function linkOf(trace: Trace, id: EventId): string {
  const ends = [trace.from(id), trace.to(id)].sort((a, b) => a - b);
  return ends.map((lane) => trace.lanes[lane]).join('-');
}

function known(number: number): number | undefined {
  return Number.isNaN(number) ? undefined : number;
}
