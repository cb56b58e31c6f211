/** A segment arrives: the rules of RFC 9293 §3.10.7, in its order. Where it leads is the chart's. */

import type { Effect } from '../../toolkit.ts';
import { acknowledgeData } from './acknowledging.ts';
import { passBottleneck } from './bottleneck.ts';
import { rule } from './facts.ts';
import { announceConnection, askToClose } from './lifecycle.ts';
import { type SegmentEvent, step } from './messages.ts';
import { finIsDue, isAcceptable, offsetOf, serveReader, takeData } from './receiving.ts';
import { checksumOf, has, lengthOf, type Segment } from './segment.ts';
import { acknowledge, refuse, transmit } from './sending.ts';
import { toOffset } from './sequence.ts';
import {
  begin,
  inTurn,
  isFinAcknowledged,
  isFinReceived,
  isSynAcknowledged,
  type Next,
  type TcpContext,
} from './state.ts';

export const checksumMatches = rule('checksum-matches', {
  says: 'Its checksum is right.',
  source: 'RFC 9293 §3.1',
  facts: ['computed', 'checksum'],
  is: 'computed = checksum',
});

/** A full queue on the way or a wrong checksum: no state ever sees it. */
export function isDropped(context: TcpContext, { payload, reading }: SegmentEvent): boolean {
  return (
    passBottleneck(context, payload, reading.monotonic) === undefined ||
    !checksumMatches(context, { computed: checksumOf(payload), checksum: payload.checksum })
  );
}

export function drop(context: TcpContext, { payload, reading }: SegmentEvent): Next {
  const passed = passBottleneck(context, payload, reading.monotonic);
  return discard(passed ?? context, payload, passed === undefined ? 'queue full' : 'checksum');
}

function discard(context: TcpContext, { seq, data }: Segment, reason: string): Next {
  return [context, [step('discard', { reason, seq, length: data.length })]];
}

/** It belongs to no connection of this end. */
export function reject(context: TcpContext, { payload: segment }: SegmentEvent): Next {
  if (context.quiet) return discard(context, segment, 'quiet');
  return has(segment, 'RST') ? [context, []] : refuse(context, segment, lengthOf(segment));
}

/** Listening, it gets SYN. */
export function acceptSyn(context: TcpContext, { payload: segment, reading }: SegmentEvent): Next {
  return inTurn(begin(context), announceConnection, meet(segment), (now) => transmit(now, reading));
}

/** The initial number of the other end is known now. */
function meet({ seq }: Segment): (context: TcpContext) => Next {
  return (context) => [
    { ...context, receive: { ...context.receive, irs: seq, next: 1 } },
    [step('meet', { irs: seq })],
  ];
}

export const acknowledgesSyn = rule('acknowledges-syn', {
  says: 'The segment acknowledges this end’s SYN, and nothing else.',
  source: 'RFC 9293 §3.10.7',
  facts: ['ack', 'seq'],
  is: 'ack = seq + 1',
});

export function answersSyn(context: TcpContext, { payload: segment }: SegmentEvent): boolean {
  // The rule gets a number that has not wrapped around.
  return has(segment, 'ACK') && acknowledgesSyn(context, { ack: context.send.iss + ackOffset(context, segment) });
}

/** SYN-ACK: the first data acknowledge the other SYN as well. */
export function completeHandshake(context: TcpContext, { payload: segment, reading }: SegmentEvent): Next {
  const [open, effects] = inTurn(
    context,
    meet(segment),
    (now) => acknowledgeData(now, segment, reading),
    (now) => transmit(now, reading, true),
  );
  const [last, more] = inTurn(open, sends(effects) ? nothing : acknowledge, askToClose);
  return [last, [...effects, ...more]];
}

/** Both opened at once: SYN again, this time with an acknowledgement. */
export function crossSyn(context: TcpContext, { payload: segment, reading }: SegmentEvent): Next {
  const again = { ...context, send: { ...context.send, next: 0 } };
  return inTurn(again, meet(segment), (now) => transmit(now, reading));
}

function sends(effects: readonly Effect[]): boolean {
  return effects.some(({ type }) => type === 'send');
}

function nothing(context: TcpContext): Next {
  return [context, []];
}

export const resetCounts = rule('reset-counts', {
  says: 'The reset has exactly the sequence number that is expected.',
  source: 'RFC 5961',
  facts: ['first', 'expected'],
  is: 'first = expected',
});

export function resets(context: TcpContext, { payload: segment }: SegmentEvent): boolean {
  return isAcceptable(context, segment) && resetCounts(context, { first: offsetOf(context, segment) });
}

/** A connection exists on both ends, or is about to. */
export function handleSegment(context: TcpContext, event: SegmentEvent): Next {
  const { payload: segment, reading } = event;
  if (!isAcceptable(context, segment)) return handleUnacceptable(context, segment, reading);
  // Whoever sends a second SYN knows nothing of this connection, and our answer tells it so (RFC 5961).
  if (has(segment, 'RST') || has(segment, 'SYN')) return acknowledge(context);
  if (!has(segment, 'ACK')) return [context, []];
  if (!isSynAcknowledged(context) && !answersSyn(context, event)) return refuse(context, segment, lengthOf(segment));
  return ackOffset(context, segment) > context.send.max ? acknowledge(context) : handleData(context, segment, reading);
}

function ackOffset({ send, space }: TcpContext, { ack }: Segment): number {
  return toOffset(ack, send.iss, send.una, space);
}

/** Old, or beyond the window: the answer says what is expected. Its acknowledgement may still be news. */
function handleUnacceptable(context: TcpContext, segment: Segment, reading: SegmentEvent['reading']): Next {
  if (has(segment, 'RST')) return [context, []];
  const offset = offsetOf(context, segment);
  const { next } = context.receive;
  const discarded = (now: TcpContext): Next =>
    segment.data === '' ? [now, []] : discard(now, segment, offset < next ? 'duplicate' : 'outside the window');
  const waits = !isSynAcknowledged(context) || (isFinReceived(context) && isFinAcknowledged(context));
  const isNews = has(segment, 'ACK') && !has(segment, 'SYN') && !waits && offset >= next;
  if (!isNews || ackOffset(context, segment) > context.send.max) return inTurn(context, discarded, acknowledge);
  const [known, effects] = inTurn(context, discarded, (now) => acknowledgeData(now, segment, reading));
  if (isOver(known)) return [known, effects];
  const [last, more] = inTurn(known, (now) => transmit(now, reading, now.send.una > context.send.una), acknowledge);
  return [last, [...effects, ...more]];
}

/** Both have closed, the other end first, and our FIN is acknowledged: nothing more is to be said. */
function isOver(context: TcpContext): boolean {
  return context.send.closedLast && isFinAcknowledged(context);
}

function handleData(context: TcpContext, segment: Segment, reading: SegmentEvent['reading']): Next {
  const [known, effects] = acknowledgeData(context, segment, reading);
  if (isOver(known)) return [known, effects];
  const length = lengthOf(segment);
  const take = (now: TcpContext): Next =>
    length > 0 && !isFinReceived(now) ? inTurn(now, (one) => takeData(one, segment), takeFin, serveReader) : [now, []];
  const [sent, more] = inTurn(known, take, (now) => transmit(now, reading, now.send.una > context.send.una));
  // What is sent anyway acknowledges what came in order; a hole is told by an acknowledgement of its own.
  const isTold = length === 0 || (sends(more) && offsetOf(context, segment) === context.receive.next);
  const [last, rest] = inTurn(sent, isTold ? nothing : acknowledge, askToClose);
  return [last, [...effects, ...more, ...rest]];
}

function takeFin(context: TcpContext): Next {
  if (!finIsDue(context)) return [context, []];
  const { receive } = context;
  const next = receive.next + 1;
  return [{ ...context, receive: { ...receive, next, edge: Math.max(receive.edge, next) } }, []];
}
