/** The receiving side of reliable links: discards duplicates, buffers out-of-order segments, and acknowledges data. */

import { present } from '../../../base/assert.ts';
import type { Json, ProcessId } from '../../../model/scenario.ts';
import type { EventId } from '../../../model/trace/trace-event.ts';
import { recordOn, tickOn } from '../../engine/record.ts';
import type { MessageInFlight, Segment } from '../message.ts';
import { NO_FAULTS } from '../message-faults.ts';
import { recordLoss, transmit } from '../network.ts';
import { handleAck, isRuleDisabled } from './sending.ts';
import { type Endpoint, type Receiving, type TransportState, WINDOW, withReceiving } from './state.ts';
import { transportDetail } from './steps.ts';
import { tagOf } from './tag.ts';

/** Handles an arriving segment. Returns the messages that can now be delivered, in order. */
export function receiveSegment(
  state: TransportState,
  record: Endpoint,
  message: MessageInFlight,
  segment: Segment,
): readonly MessageInFlight[] {
  if (segment.kind === 'data') return receiveData(state, record, message, segment);
  receiveAck(state, record, message, segment);
  return [];
}

/** Discards an acknowledgement for a stream from before a crash. */
function receiveAck(state: TransportState, record: Endpoint, message: MessageInFlight, segment: Segment): void {
  const { from, copy, send } = message;
  const detail = { peer: state.lanes[from] as ProcessId, ack: segment.ack, copy };
  if (segment.epoch !== record.incarnation) recordTransportStep(state, record, 'discard', { ...detail, seq: 0 }, send);
  else handleAck(state, record, from, segment, recordTransportStep(state, record, 'ack', detail, send));
}

function receiveData(
  state: TransportState,
  record: Endpoint,
  message: MessageInFlight,
  segment: Segment,
): readonly MessageInFlight[] {
  const { from } = message;
  const existing = record.transport.receiving[from];
  if (existing !== undefined && segment.epoch < existing.epoch) {
    recordLoss(state, message, 'crashed');
    return [];
  }
  const stream = existing?.epoch === segment.epoch ? existing : newStream(state, existing, segment.epoch);
  const [next, ready] = insertSegment(state, record, stream, message, segment.seq);
  record.transport = withReceiving(record.transport, from, next);
  acknowledge(state, record, from, next, message.send);
  return ready.filter((next) => authenticate(state, next));
}

/** Adds a segment to the stream. Returns the new stream and the messages that are now in order. */
function insertSegment(
  state: TransportState,
  record: Endpoint,
  stream: Receiving,
  message: MessageInFlight,
  seq: number,
): readonly [Receiving, readonly MessageInFlight[]] {
  const peer = state.lanes[message.from] as ProcessId;
  const { expected, held } = stream;
  if (seq < expected || held.some(({ segment }) => segment?.seq === seq)) {
    if (seq < expected && isRuleDisabled(state, 'noDeduplication')) {
      recordTransportStep(state, record, 'deliver', { peer, from: seq, to: seq, copy: message.copy }, message.send);
      return [stream, [message]];
    }
    recordTransportStep(state, record, 'discard', { peer, seq, copy: message.copy }, message.send);
    return [stream, []];
  }
  if (seq > expected) {
    recordTransportStep(state, record, 'hold', { peer, seq, expected, copy: message.copy }, message.send);
    const inOrder = [...held, message].sort(
      (a, b) => present(a.segment, 'segment').seq - present(b.segment, 'segment').seq,
    );
    return [{ ...stream, held: inOrder }, []];
  }
  let run = 0;
  while (held[run]?.segment?.seq === expected + 1 + run) run += 1;
  const last = expected + run;
  recordTransportStep(state, record, 'deliver', { peer, from: expected, to: last, copy: message.copy }, message.send);
  return [{ ...stream, expected: last + 1, held: held.slice(run) }, [message, ...held.slice(0, run)]];
}

/** The peer has restarted, so the gap in its old stream will never be filled. The buffered messages are lost. */
function newStream(state: TransportState, old: Receiving | undefined, epoch: number): Receiving {
  for (const message of old?.held ?? []) recordLoss(state, message, 'crashed');
  return { epoch, expected: 1, held: [] };
}

/** Checks the tag against the claimed sender, and records the message as refused if it does not match. */
function authenticate(state: TransportState, message: MessageInFlight): boolean {
  const { network, seed } = state.scenario;
  if (network.transport !== 'authenticated' || isRuleDisabled(state, 'acceptUnsigned')) return true;
  const { to, number, type, payload, claimedSender } = message;
  const { epoch, tag } = present(message.segment, 'segment');
  const tagged = { to: state.lanes[to] as ProcessId, epoch, number, type, payload };
  if (tag === tagOf(seed, state.lanes[claimedSender] as ProcessId, tagged)) return true;
  recordLoss(state, message, 'refused');
  return false;
}

function acknowledge(
  state: TransportState,
  record: Endpoint,
  to: number,
  { epoch, expected }: Receiving,
  cause: EventId,
): void {
  const ack = expected - 1;
  const acks = record.transport.acks + 1;
  record.transport = { ...record.transport, acks };
  const id = recordTransportStep(
    state,
    record,
    'segment',
    { to: state.lanes[to] as ProcessId, flags: 'ack', seq: 0, ack, length: 0, window: WINDOW },
    cause,
  );
  const segment: Segment = { kind: 'ack', epoch, seq: 0, ack, firstSentAt: state.now, tag: '' };
  const number = record.incarnation * ACKS_PER_INCARNATION + acks;
  transmit(
    state,
    { from: record.lane, to, number, type: 'ack', payload: null, send: id, claimedSender: record.lane, segment },
    0,
    NO_FAULTS,
  );
}

/** Combines incarnation and acknowledgement count into one number, so that draw addresses stay unique. */
const ACKS_PER_INCARNATION = 10_000_000;

function recordTransportStep(
  state: TransportState,
  record: Endpoint,
  name: string,
  detail: Readonly<Record<string, Json>>,
  cause: EventId,
): EventId {
  tickOn(state, record.lane);
  return recordOn(state, 'step', record, cause, name, transportDetail(detail));
}
