/** Finds messages in a trace. A message is identified by its send event. */
import { present } from '../core/base/assert.ts';
import type { ProcessId } from '../core/model/scenario.ts';
import type { Trace } from '../core/model/trace/trace.ts';
import type { EventId, EventKind } from '../core/model/trace/trace-event.ts';
import { MAX_LOOK_BACK } from '../core/sim/define/reader.ts';
import type { MessageQuery } from '../core/sim/protocol/telling.ts';

/** The events that a handler produces. */
const EFFECTS: readonly EventKind[] = ['send', 'step', 'respond'];

export function endsOf(trace: Trace, send: EventId): { readonly from: ProcessId; readonly to: ProcessId } {
  return {
    from: present(trace.lanes[trace.from(send)], 'sender'),
    to: present(trace.lanes[trace.to(send)], 'receiver'),
  };
}

/** The last matching message that was sent, or received, on each link. The earliest comes first. */
export function findMessages(trace: Trace, query: MessageQuery, kind: 'send' | 'receive' = 'send'): readonly EventId[] {
  const { since = 0, until = Infinity } = query;
  const byLink = new Map<string, EventId>();
  for (let id = trace.length - 1; id >= Math.max(0, trace.length - MAX_LOOK_BACK) && trace.at(id) >= since; id -= 1) {
    if (trace.kind(id) !== kind || !isAmong(trace.word(id), query.type)) continue;
    const send = kind === 'send' ? id : triggeringMessage(trace, id);
    if (send === undefined || trace.at(send) < since || trace.at(send) > until) continue;
    const { from, to } = endsOf(trace, send);
    const link = `${from} ${to}`;
    if (from === to || byLink.has(link) || !isAmong(from, query.from) || !isAmong(to, query.to)) continue;
    // The query has named the type, so it knows the payload's shape.
    if (query.where?.(trace.extra(send) as never, from, to) !== false) byLink.set(link, send);
  }
  return [...byLink.values()].reverse();
}

/** The message whose arrival or loss led directly to the event. */
export function triggeringMessage(trace: Trace, event: EventId): EventId | undefined {
  const handler = handlerOf(trace, event);
  if (handler < 0 || (trace.kind(handler) !== 'receive' && trace.kind(handler) !== 'lost')) return undefined;
  const send = trace.cause(handler);
  return send >= 0 && trace.kind(send) === 'send' ? send : undefined;
}

/** The messages to other processes that were sent in the same handler as the event. */
export function sendsOf(trace: Trace, event: EventId): readonly EventId[] {
  const handler = handlerOf(trace, event);
  const first = Math.max(handler + 1, trace.countAt(trace.at(event) - 1));
  const end = Math.min(trace.countAt(trace.at(event)), first + MAX_LOOK_BACK);
  const sends: EventId[] = [];
  for (let id = trace.next('send', first, end); id < end; id = trace.next('send', id + 1, end)) {
    const isOwn = trace.lane(id) === trace.lane(event) && handlerOf(trace, id) === handler;
    if (isOwn && trace.to(id) !== trace.from(id)) sends.push(id);
  }
  return sends;
}

/** The first arrival of a message, else its last loss; undefined while it is under way. */
export function fateOf(trace: Trace, send: EventId): EventId | undefined {
  let loss: EventId | undefined;
  for (let id = send + 1; id < trace.length; id += 1) {
    if (trace.cause(id) !== send) continue;
    if (trace.kind(id) === 'receive') return id;
    if (trace.kind(id) === 'lost') loss = id;
  }
  return loss;
}

export function hasArrived(trace: Trace, send: EventId): boolean {
  const fate = fateOf(trace, send);
  return fate !== undefined && trace.kind(fate) === 'receive';
}

/** The arrival, timer, request or restart that the process was handling; −1 at the start of the run. */
export function handlerOf(trace: Trace, event: EventId): EventId {
  let id = event;
  while (id >= 0 && EFFECTS.includes(trace.kind(id))) id = trace.cause(id);
  return id;
}

function isAmong(value: string, allowed: string | readonly string[] | undefined): boolean {
  return allowed === undefined || (typeof allowed === 'string' ? allowed === value : allowed.includes(value));
}
