/** The datagram network: sends, delays, duplicates, loses and receives messages. */

import type { Json, Micros, ProcessId, Scenario, SystemModel, TrueTime } from '../../model/scenario.ts';
import type { EventId, LossReason } from '../../model/trace/trace-event.ts';
import { type Author, mergeFrom, recordOn, recordWorld, tickOn } from '../engine/record.ts';
import type { ProtocolRuntime } from '../protocol/runtime.ts';
import { draw, drawHeavy, drawTail, drawWithin } from '../randomness.ts';
import type { EventQueue } from './event-queue.ts';
import type { LinkParameters, Links } from './links.ts';
import type { MessageFaults, MessageInFlight, OutgoingMessage } from './message.ts';
import { type FaultedState, faultsOn, NO_FAULTS } from './message-faults.ts';

const MILLION = 1_000_000;

/** The part of the simulation state that the network uses. */
export interface NetworkState extends FaultedState {
  readonly scenario: Pick<Scenario, 'seed' | 'network' | 'model' | 'faults'>;
  readonly protocol: Pick<ProtocolRuntime, 'delayOf'>;
  readonly lanes: readonly ProcessId[];
  readonly links: Links;
  /** Number of active `hold` faults. Under one, nothing is lost or duplicated by chance. */
  readonly holds: number;
  /** Number of messages sent on each link, indexed by `from × lanes + to`. */
  readonly sent: Int32Array;
  /** How many of them had a fixed delay, by link. */
  fixedSends: ReadonlyMap<number, number>;
  /** The latest scheduled arrival on each link. On FIFO links, no later message may arrive before it. */
  readonly lastArrival: Float64Array;
  readonly inFlight: EventQueue;
  /** The next sequence number for breaking ties. */
  sequence: number;
}

export type Sender = Author & { readonly id: ProcessId };

/** Sends a datagram, subject to random loss, duplication and delay. */
export function send(
  state: NetworkState,
  sender: Sender,
  to: number,
  type: string,
  payload: Json,
  claimedSender: number,
  cause: EventId,
  fixedDelay?: Micros,
): void {
  const { id, number, faults } = recordSend(state, sender, to, type, payload, cause, fixedDelay);
  transmit(
    state,
    { from: sender.lane, to, number, type, payload, send: id, claimedSender, segment: undefined },
    0,
    faults,
  );
}

/** Without a fixed delay, a message to oneself bypasses the network and is delivered before anything else happens. */
export function sendToItself(
  state: NetworkState,
  sender: Sender,
  type: string,
  payload: Json,
  cause: EventId,
): MessageInFlight {
  const { lane } = sender;
  const { id, number } = recordSend(state, sender, lane, type, payload, cause);
  return {
    ...{ at: state.now, sequence: state.sequence++, from: lane, to: lane, number, copy: 1, type, payload, send: id },
    ...{ sentAt: state.now, arrivesAt: state.now, dropReason: undefined, claimedSender: lane, segment: undefined },
  };
}

/** Numbers the message, records its `send` event, and collects the faults that target it. */
export function recordSend(
  state: NetworkState,
  sender: Sender,
  to: number,
  type: string,
  payload: Json,
  cause: EventId,
  fixedDelay?: Micros,
): { readonly id: EventId; readonly number: number; readonly faults: MessageFaults } {
  const link = sender.lane * state.lanes.length + to;
  const number = (state.sent[link] as number) + 1;
  state.sent[link] = number;
  tickOn(state, sender.lane);
  const id = recordOn(state, 'send', sender, cause, type, payload, link, number);
  state.resolver?.atSend(id);
  const { onMessage, filters } = state.script;
  const faults =
    onMessage.size + filters.length === 0
      ? NO_FAULTS
      : faultsOn(state, { id, from: sender.id, to: state.lanes[to] ?? '', number, type, payload });
  if (fixedDelay === undefined && state.fixedSends.size === 0) return { id, number, faults };
  const fixedBefore = state.fixedSends.get(link) ?? 0;
  if (fixedDelay !== undefined) state.fixedSends = new Map(state.fixedSends).set(link, fixedBefore + 1);
  return { id, number, faults: { ...faults, fixedDelay, fixedBefore } };
}

/** Puts the message and any duplicates on the wire. `earlier` counts the copies sent before. Returns the new total. */
export function transmit(
  state: NetworkState,
  message: OutgoingMessage,
  earlier: number,
  faults: MessageFaults,
): number {
  const { from, to, segment } = message;
  const { seed, model, network } = state.scenario;
  const link = from * state.lanes.length + to;
  const { fixedDelay, fixedBefore = 0 } = faults;
  const address = addressOf(state, link, message.number - fixedBefore, segment);
  const { duplicatePpm, lossPpm, delay } = state.links.figures[link] as LinkParameters;
  if (segment !== undefined) state.writer?.noteStreams();
  const unboundedFor = unboundedUntil(model);
  const hasChance = state.holds === 0 && fixedDelay === undefined;
  const isDuplicated = hasChance && happens(seed, duplicatePpm, address, drawSuffix(earlier + 1, '/duplicate'));
  const last = earlier + 1 + (isDuplicated ? 1 : 0) + faults.extraCopies;
  for (let copy = earlier + 1; copy <= last; copy += 1) {
    const drawn = drawWithin(seed, address, delay, drawSuffix(copy, '/delay'));
    const usual = state.protocol.delayOf?.(from, to, drawn, delay) ?? drawn;
    const extra = state.now < unboundedFor ? heavyTail(state, address + drawSuffix(copy, '/tail'), delay[1]) : 0;
    const tail = network.tail ? drawTail(seed, address + drawSuffix(copy, '/long'), network.tail) : 0;
    const arrivesAt = inLinkOrder(
      state,
      link,
      state.now + (fixedDelay ?? usual + extra + tail) + extraDelayOf(faults, copy),
    );
    const dropReason = isDropped(faults, copy)
      ? 'dropped'
      : !state.links.open[link]
        ? 'cut'
        : hasChance && happens(seed, lossPpm, address, drawSuffix(copy, '/loss'))
          ? 'loss'
          : undefined;
    state.writer?.noteFlight(arrivesAt - (segment?.firstSentAt ?? state.now));
    state.inFlight.push({
      at: dropReason === undefined ? arrivesAt : halfway(state.now, arrivesAt),
      sequence: state.sequence++,
      from,
      to,
      number: message.number,
      copy,
      type: message.type,
      payload: message.payload,
      send: message.send,
      sentAt: state.now,
      arrivesAt,
      dropReason: dropReason,
      claimedSender: message.claimedSender,
      segment,
    });
  }
  return last;
}

function isDropped({ drops }: MessageFaults, copy: number): boolean {
  return drops.length > 0 && drops.some((drop) => (drop.copy ?? copy) === copy);
}

function extraDelayOf({ delays }: MessageFaults, copy: number): Micros {
  let sum = 0;
  for (const delay of delays) if ((delay.copy ?? copy) === copy) sum += delay.by;
  return sum;
}

function happens(seed: number, ppm: number, address: string, suffix: string): boolean {
  return ppm > 0 && draw(seed, address, suffix) * MILLION < ppm;
}

/** The suffix of a draw address. Each copy gets its own draws. */
function drawSuffix(copy: number, purpose: string): string {
  return copy === 1 ? purpose : `/copy${copy}${purpose}`;
}

/** The draw address of a datagram. Acknowledgements are numbered separately from messages. */
function addressOf({ links }: NetworkState, link: number, number: number, segment: OutgoingMessage['segment']): string {
  const name = links.names[link];
  return segment === undefined || segment.kind === 'data' ? `${name}.${number}` : `${name}/acknowledgement${number}`;
}

/** Minimum scale of the heavy tail, for networks with almost no delay, µs. */
const MIN_TAIL_SCALE = 1000;

/** The time until which delays are unbounded (docs/dev/adr/system-model.md); 0 if they are always bounded. */
export function unboundedUntil({ timing, gst = 0 }: SystemModel): TrueTime {
  if (timing === 'asynchronous') return Number.POSITIVE_INFINITY;
  return timing === 'partially-synchronous' ? gst : 0;
}

/** The extra delay of a message while delays are unbounded. It is capped so that it ends by `gst`. */
function heavyTail({ scenario, now }: NetworkState, address: string, scale: Micros): Micros {
  const extra = drawHeavy(scenario.seed, address, Math.max(scale, MIN_TAIL_SCALE));
  return Math.min(extra, unboundedUntil(scenario.model) - now);
}

/** Merges the logical clocks, ticks the receiver's, and records the `receive` event. */
export function recordReceive(state: NetworkState, receiver: Author, message: MessageInFlight): EventId {
  mergeFrom(state, message.to, message.send);
  tickOn(state, message.to);
  state.writer?.noteFlight(state.now - (message.segment?.firstSentAt ?? message.sentAt));
  const { from, to, number, copy, type, payload, send } = message;
  return recordOn(state, 'receive', receiver, send, type, payload, from * state.lanes.length + to, number, copy);
}

export function recordLoss(state: NetworkState, message: MessageInFlight, reason: LossReason): void {
  // A lost acknowledgement loses no message, so it is recorded as `astray`.
  const isAck = message.segment !== undefined && message.segment.kind !== 'data';
  recordWorld(state, isAck ? 'astray' : 'lost', message.send, {
    subject: message.from * state.lanes.length + message.to,
    number: message.number,
    copy: message.copy,
    word: reason,
  });
}

/** Drops what the lane has sent in the last microsecond, after the event. */
export function loseSendsAfter({ inFlight, now }: NetworkState, lane: number, event: EventId): void {
  const later = inFlight.remove(
    ({ from, send, sentAt, dropReason }) => from === lane && send > event && sentAt === now - 1 && !dropReason,
  );
  for (const one of later) inFlight.push({ ...one, at: halfway(one.sentAt, one.arrivesAt), dropReason: 'dropped' });
}

/** A lost message ends halfway, so that its arrow is visible and does not look like a delivery. */
function halfway(sentAt: number, arrivesAt: number): number {
  return sentAt + Math.floor((arrivesAt - sentAt) / 2);
}

/** On a FIFO link, delays the arrival so that the message overtakes no earlier one. */
function inLinkOrder(state: NetworkState, link: number, arrivesAt: number): number {
  if (!state.scenario.network.fifo) return arrivesAt;
  const arrival = Math.max(arrivesAt, state.lastArrival[link] as number);
  state.lastArrival[link] = arrival;
  return arrival;
}
