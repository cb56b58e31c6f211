/** A run in the Trace Event Format (JSON), which Perfetto and chrome://tracing open: a thread for each process, roles and operations as slices, messages as flows. */

import type { Json } from '../../core/model/scenario.ts';
import { operationText } from '../../core/model/trace/operation-text.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import { valueText } from './value-text.ts';

interface Words {
  caption(type: string, payload: Json): string;
}

type Entry = Readonly<Record<string, Json>>;

/** From `ts` to `ts + dur`, µs. The slices of one thread must nest: two may not overlap in part. */
type Slice = Entry & { readonly tid: number; readonly ts: number; readonly dur: number };

/** Length of the slice that stands for an event, µs: flows need something to begin and end at. */
const INSTANT = 1;
const PID = 1;

/** The text, part by part. `title` names the run; times are µs of true time. */
export function* toPerfetto(trace: Trace, protocol: Words, title: string, duration: number): Generator<string> {
  const first: Entry = { ph: 'M', pid: PID, tid: 0, name: 'process_name', args: { name: title } };
  yield `{"displayTimeUnit":"ms","traceEvents":[${JSON.stringify(first)}`;
  for (const entry of allEntries(trace, protocol, duration)) yield `,${JSON.stringify(entry)}`;
  yield ']}\n';
}

function* allEntries(trace: Trace, protocol: Words, duration: number): Generator<Entry> {
  for (const [lane, name] of trace.lanes.entries()) yield* thread(lane + 1, name, lane);
  // Of slices that begin together the outer one comes first.
  const roleSlices = [...roles(trace, duration)].sort((a, b) => a.ts - b.ts || b.dur - a.dur);
  yield* roleSlices;
  yield* operations(trace, duration, new Set(roleSlices.map(({ tid }) => tid)));
  for (let id = 0; id < trace.length; id += 1) yield* entriesOf(trace, id, protocol);
}

function* thread(tid: number, name: string, lane: number): Generator<Entry> {
  yield { ph: 'M', pid: PID, tid, name: 'thread_name', args: { name } };
  yield { ph: 'M', pid: PID, tid, name: 'thread_sort_index', args: { sort_index: lane } };
}

/** A thread for operations, with the ends of its open slices, the innermost last. */
interface Row {
  readonly tid: number;
  readonly ends: number[];
}

/** Each on the first of its client's threads where it nests. Those in `withRoles` are taken by roles. */
function* operations(trace: Trace, duration: number, withRoles: ReadonlySet<number>): Generator<Entry> {
  const rowsByLane = trace.lanes.map((_, lane): Row[] =>
    withRoles.has(lane + 1) ? [] : [{ tid: lane + 1, ends: [] }],
  );
  let threads = trace.lanes.length;
  for (const { client, invoke, return: answered, status, result, ...asked } of trace.operations) {
    const lane = trace.lanes.indexOf(client);
    const rows = rowsByLane[lane] ?? [];
    const end = Math.max(answered ?? duration, invoke + INSTANT);
    let row = rows.find(({ ends }) => nests(ends, invoke, end));
    if (row === undefined) {
      threads += 1;
      row = { tid: threads, ends: [] };
      rows.push(row);
      yield* thread(row.tid, `${client} operations`, lane);
    }
    row.ends.push(end);
    const slice = { ph: 'X', pid: PID, tid: row.tid, ts: invoke, dur: end - invoke };
    yield { ...slice, name: operationText(asked), cat: 'operation', args: { status, result } };
  }
}

/** Whether a slice lies within all that are open at its start; takes those out of `ends` that are over by then. */
function nests(ends: number[], start: number, end: number): boolean {
  while ((ends.at(-1) ?? Infinity) <= start) ends.pop();
  return end <= (ends.at(-1) ?? Infinity);
}

function entriesOf(trace: Trace, id: number, protocol: Words): readonly Entry[] {
  const event = trace.event(id);
  const place = { pid: PID, tid: trace.lane(id) + 1, ts: event.at };
  switch (event.kind) {
    case 'send': {
      const name = protocol.caption(event.type, event.payload);
      return [
        {
          ...place,
          ph: 'X',
          dur: INSTANT,
          name: `send ${name}`,
          cat: 'message',
          args: { message: event.message, payload: event.payload },
        },
        { ...place, ph: 's', id, name: event.type, cat: 'message' },
      ];
    }
    case 'receive': {
      const name = protocol.caption(event.type, event.payload);
      return [
        { ...place, ph: 'X', dur: INSTANT, name: `receive ${name}`, cat: 'message', args: { message: event.message } },
        { ...place, ph: 'f', bp: 'e', id: trace.cause(id), name: event.type, cat: 'message' },
      ];
    }
    case 'step':
      return event.name === 'role'
        ? []
        : [{ ...place, ph: 'i', s: 't', name: event.name, cat: 'step', args: event.detail }];
    case 'crash':
    case 'restart':
    case 'pause':
    case 'resume':
    case 'clock':
      return [
        { ...place, ph: 'i', s: 't', name: 'wiped' in event ? 'restart with an empty disk' : event.kind, cat: 'fault' },
      ];
    case 'lost':
      return [{ ...place, tid: 0, ph: 'i', s: 'p', name: `lost ${event.message} (${event.reason})`, cat: 'fault' }];
    default:
      return [];
  }
}

/** A slice from each `role` step of a lane to its next. */
function* roles(trace: Trace, duration: number): Generator<Slice> {
  const open = new Map<number, { readonly name: string; readonly ts: number }>();
  function* close(lane: number, at: number): Generator<Slice> {
    const role = open.get(lane);
    if (role !== undefined)
      yield { ph: 'X', pid: PID, tid: lane + 1, ...role, cat: 'role', dur: Math.max(at - role.ts, INSTANT) };
    open.delete(lane);
  }
  for (const id of trace.landmarks()) {
    const lane = trace.lane(id);
    if (trace.kind(id) === 'crash') yield* close(lane, trace.at(id));
    const event = trace.kind(id) === 'step' ? trace.event(id) : undefined;
    if (event?.kind !== 'step' || event.name !== 'role') continue;
    yield* close(lane, event.at);
    open.set(lane, { name: Object.values(event.detail).map(valueText).join(' '), ts: event.at });
  }
  for (const lane of [...open.keys()]) yield* close(lane, duration);
}
