/** Describes the transport's state for views: acknowledgements and queued messages. */

import type { ProcessId } from '../../../model/scenario.ts';
import type { ProcessRecord } from '../../engine/process-record.ts';
import type { PastState } from '../../engine/simulation-state.ts';
import type { Acknowledgement, Flight } from '../../world.ts';
import type { MessageInFlight } from '../message.ts';
import type { Entry, Receiving } from './state.ts';

/** Whether the datagram carries a protocol message rather than an acknowledgement. */
export function carriesMessage({ segment }: MessageInFlight): boolean {
  return segment === undefined || segment.kind === 'data';
}

export function acknowledgementOf({ lanes }: PastState, message: MessageInFlight): readonly Acknowledgement[] {
  const { segment, dropReason, copy, send, sentAt, arrivesAt } = message;
  if (segment === undefined || segment.kind === 'data') return [];
  return [
    {
      kind: segment.kind,
      from: lanes[message.from] as ProcessId,
      to: lanes[message.to] as ProcessId,
      ack: segment.ack,
      segment: send,
      copy,
      sentAt,
      arrivesAt,
      ...(dropReason === undefined ? {} : { loss: { reason: dropReason, endsAt: message.at } }),
    },
  ];
}

/** Whether the receiver has already delivered or buffered this message. */
export function isSuperfluous(state: PastState, { segment, from, to }: MessageInFlight): boolean {
  if (segment === undefined) return false;
  const location = locationOf(state.records[to]?.transport.receiving[from], segment.epoch, segment.seq);
  return location !== undefined;
}

/** Undelivered messages with no copy on the wire, by link and in order. */
export function waitingMessages(state: PastState): readonly Flight[] {
  if (state.scenario.network.transport === 'datagram') return [];
  const lanes = state.lanes.length;
  const wire = new Set<number>();
  const key = (from: number, to: number, number: number) => number * lanes * lanes + from * lanes + to;
  for (const { from, to, number } of state.inFlight) wire.add(key(from, to, number));
  for (const { inbox } of state.records) for (const { from, to, number } of inbox) wire.add(key(from, to, number));
  const up = state.records.filter(({ status }) => status !== 'crashed');
  return up.flatMap((record) =>
    Object.entries(record.transport.sending).flatMap(([peer, { sent, waiting }]) => {
      const to = Number(peer);
      const stream = state.records[to]?.transport.receiving[record.lane];
      const unacknowledged = sent.flatMap((entry) => {
        const location = locationOf(stream, record.incarnation, entry.seq);
        if (location === 'process' || (location === undefined && wire.has(key(record.lane, to, entry.number))))
          return [];
        return [waitingFlight(state, record, to, entry, location ?? 'sender')];
      });
      const { first, length } = waiting;
      if (first === undefined) return unacknowledged;
      return [...unacknowledged, { ...waitingFlight(state, record, to, first, 'sender'), behind: length - 1 }];
    }),
  );
}

/** Whether segment `seq` was delivered (`process`) or is buffered (`receiver`). undefined if it has not arrived. */
function locationOf(stream: Receiving | undefined, epoch: number, seq: number): 'process' | 'receiver' | undefined {
  if (stream?.epoch !== epoch) return undefined;
  if (seq < stream.expected) return 'process';
  return stream.held.some(({ segment }) => segment?.seq === seq) ? 'receiver' : undefined;
}

function waitingFlight(
  state: PastState,
  { id }: ProcessRecord,
  lane: number,
  entry: Entry,
  waitsAt: 'sender' | 'receiver',
): Flight {
  const to = state.lanes[lane] as ProcessId;
  const { number, type, payload, send, sentAt, copies } = entry;
  return {
    message: `${id}-${to}.${number}`,
    copy: Math.max(copies, 1),
    from: id,
    to,
    type,
    payload,
    send,
    sentAt,
    arrivesAt: sentAt,
    waitsAt: waitsAt,
  };
}
