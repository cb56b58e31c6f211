/** The sending side of reliable links: numbers messages and retransmits them until they are acknowledged. */

import type { Address, Json, Micros, ProcessId, Scenario } from '../../../model/scenario.ts';
import type { EventId } from '../../../model/trace/trace-event.ts';
import { recordOn, tickOn } from '../../engine/record.ts';
import { cancelTimer, refreshNext, setTimer } from '../../engine/timers.ts';
import type { Segment } from '../message.ts';
import { NO_FAULTS } from '../message-faults.ts';
import { recordSend, transmit } from '../network.ts';
import { type Endpoint, type Entry, sendingTo, type TransportState, WINDOW, withSending } from './state.ts';
import { transportDetail } from './steps.ts';
import { tagOf } from './tag.ts';

/** The event of the retransmission timer. It never reaches the protocol's machine. */
const RETRANSMISSION = { type: 'retransmission' };

/** Caps the exponential backoff at 2^6 times the first timeout. */
const MAX_BACKOFF = 6;
/** The first timeout is twice the maximum delay plus this margin, µs. */
const SLACK = 1000;

/** Queues a message on the reliable link to `to`, and transmits it if the window has room. */
export function sendReliably(
  state: TransportState,
  record: Endpoint,
  to: number,
  type: string,
  payload: Json,
  claimedSender: number,
  cause: EventId,
  fixedDelay?: Micros,
): void {
  const { id, number, faults } = recordSend(state, record, to, type, payload, cause, fixedDelay);
  const sending = sendingTo(record.transport, to);
  const signs = state.scenario.network.transport === 'authenticated';
  const tagged = { to: state.lanes[to] as string, epoch: record.incarnation, number, type, payload };
  const entry: Entry = {
    seq: sending.next,
    number,
    type,
    payload,
    send: id,
    sentAt: state.now,
    claimedSender,
    copies: 0,
    faults,
    tag: signs ? tagOf(state.scenario.seed, record.id, tagged) : '',
  };
  record.transport = withSending(record.transport, to, {
    ...sending,
    next: sending.next + 1,
    waiting: sending.waiting.push(entry),
  });
  sendWaiting(state, record, to, id);
  if (sending.sent.length === 0) startTimeout(state, record, to, id);
}

/** Handles a retransmission timeout: resends the oldest message and doubles the timeout. */
export function retransmit(state: TransportState, record: Endpoint, to: number, cause: EventId): void {
  const sending = sendingTo(record.transport, to);
  const [oldest] = sending.sent;
  if (oldest === undefined) return;
  record.transport = withSending(record.transport, to, {
    ...sending,
    backoff: Math.min(sending.backoff + 1, MAX_BACKOFF),
  });
  sendSegment(state, record, to, oldest, cause);
  startTimeout(state, record, to, cause);
}

/** Drops the acknowledged messages and transmits queued ones that now fit in the window. */
export function handleAck(
  state: TransportState,
  record: Endpoint,
  from: number,
  { ack }: Segment,
  cause: EventId,
): void {
  const sending = sendingTo(record.transport, from);
  const sent = sending.sent.filter(({ seq }) => seq > ack);
  if (sent.length === sending.sent.length) return;
  record.transport = withSending(record.transport, from, { ...sending, sent, backoff: 0 });
  sendWaiting(state, record, from, cause);
  resetTimeout(state, record, from, cause);
}

/** Transmits queued messages while the window has room. */
function sendWaiting(state: TransportState, record: Endpoint, to: number, cause: EventId): void {
  for (;;) {
    const sending = sendingTo(record.transport, to);
    const { first } = sending.waiting;
    if (first === undefined || first.seq >= (sending.sent[0] ?? first).seq + WINDOW) return;
    record.transport = withSending(record.transport, to, {
      ...sending,
      sent: [...sending.sent, first],
      waiting: sending.waiting.rest(),
    });
    sendSegment(state, record, to, first, cause);
  }
}

/** Restarts the retransmission timer, or stops it if everything is acknowledged. */
function resetTimeout(state: TransportState, record: Endpoint, to: number, cause: EventId): void {
  cancelTimer(record, to);
  if (sendingTo(record.transport, to).sent.length > 0) startTimeout(state, record, to, cause);
  else refreshNext(record);
}

export function sendSegment(state: TransportState, record: Endpoint, to: number, entry: Entry, cause: EventId): void {
  const isRetransmission = entry.copies > 0;
  tickOn(state, record.lane);
  const detail = transportDetail({
    to: state.lanes[to] as string,
    flags: isRetransmission ? 'data again' : 'data',
    seq: entry.seq,
    ack: (record.transport.receiving[to]?.expected ?? 1) - 1,
    length: 1,
    window: WINDOW,
    message: `${record.id}-${state.lanes[to]}.${entry.number}`,
    copy: entry.copies + 1,
  });
  recordOn(state, 'step', record, cause, 'segment', detail);
  const { number, type, payload, send, claimedSender, seq, tag, sentAt } = entry;
  const segment: Segment = {
    kind: 'data',
    epoch: record.incarnation,
    seq,
    ack: 0,
    firstSentAt: sentAt,
    tag,
  };
  const copies = transmit(
    state,
    { from: record.lane, to, number, type, payload, send, claimedSender, segment },
    entry.copies,
    isRetransmission ? NO_FAULTS : entry.faults,
  );
  setCopies(record, to, entry.seq, copies);
}

function setCopies(record: Endpoint, to: number, seq: number, copies: number): void {
  const sending = sendingTo(record.transport, to);
  const sent = sending.sent.map((entry) => (entry.seq === seq ? { ...entry, copies } : entry));
  record.transport = withSending(record.transport, to, { ...sending, sent });
}

/** Sets the retransmission timer, on the process's local clock. */
function startTimeout(state: TransportState, record: Endpoint, to: number, cause: EventId): void {
  if (isRuleDisabled(state, 'noRetransmission')) return;
  const { backoff, sent } = sendingTo(record.transport, to);
  const maxDelay = state.scenario.network.delay[1];
  const first: Micros = 2 * maxDelay + SLACK;
  const wait = first * 2 ** backoff;
  // Reports how long the oldest message will have taken if it arrives with the next retransmission.
  state.writer?.noteFlight(state.now + wait + maxDelay + SLACK - (sent[0]?.sentAt ?? state.now));
  setTimer(state, record, RETRANSMISSION, to, wait, cause);
  refreshNext(record);
}

/** Whether a flaw in the scenario disables this transport rule. */
export function isRuleDisabled(
  { protocol, scenario }: Pick<TransportState, 'protocol'> & { readonly scenario: Pick<Scenario, 'flaws'> },
  rule: keyof NonNullable<TransportState['protocol']['transportFlaws']>,
): boolean {
  const flaw = protocol.transportFlaws?.[rule];
  return flaw !== undefined && scenario.flaws.includes(flaw);
}

interface Senders {
  readonly laneOf: ReadonlyMap<ProcessId, number>;
  readonly records: readonly Endpoint[];
}

/** Whether the message is unacknowledged and its sender will retransmit it. */
export function keepsMessage(state: Senders, message: Address): boolean {
  const { sending, isThis } = retransmitting(state, message);
  return sending !== undefined && (sending.sent.some(isThis) || [...sending.waiting].some(isThis));
}

/** The same for a message that was transmitted already. */
export function keptEntry(state: Senders, message: Address): Entry | undefined {
  const { sending, isThis } = retransmitting(state, message);
  return sending?.sent.find(isThis);
}

/** The sending end of the message's link, if its retransmission timer is set. */
function retransmitting({ laneOf, records }: Senders, message: Address) {
  const [from = '', to = '', number] = message.split(/[-.]/);
  const lane = laneOf.get(to) ?? -1;
  const sender = records[laneOf.get(from) ?? -1];
  return {
    sending: sender?.timers.has(lane) ? sender.transport.sending[lane] : undefined,
    isThis: (entry: Entry) => entry.number === Number(number),
  };
}
