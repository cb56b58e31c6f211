/** Follows the messages that a process is waiting on, to find where they got stuck. */
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { handlerOf, sendsOf } from '../find-messages.ts';
import { isFromLiar, type Past, type Setback, setbackOf, statusChangesOf, stopOf } from './setback.ts';

/**
 * Some initial messages and all those they caused, in send order. Maps each send to its arrival, loss or queueing
 * event.
 */
export type Exchange = ReadonlyMap<EventId, EventId | undefined>;

/** A wait with more events or more messages than these limits is not explained. */
const MAX_READ = 20_000;
const MAX_MESSAGES = 500;
/** The number of recent messages used to estimate how often a process sends. */
const INTERVAL_SAMPLES = 8;

/** The arrival of a later message of the same type on the same link also counts for earlier ones that never arrived. */
export function exchangeOf(trace: Trace, first: EventId, isFirst: (send: EventId) => boolean): Exchange {
  const fates = new Map<EventId, EventId | undefined>();
  const missing = new Map<string, readonly EventId[]>();
  const handlers = new Set<EventId>();
  const isCaused = (send: EventId) => handlers.has(arrivalBehind(trace, send));
  if (trace.length - first > MAX_READ) return fates;
  for (let id = first; id < trace.length; id += 1) {
    const kind = trace.kind(id);
    const cause = trace.cause(id);
    const key = kind === 'send' || kind === 'receive' ? `${trace.subject(id)} ${trace.word(id)}` : '';
    if (kind === 'send' && (isCaused(id) || isFirst(id))) {
      fates.set(id, undefined);
      missing.set(key, [...(missing.get(key) ?? []), id]);
    } else if (kind === 'receive') {
      const sends = missing.get(key) ?? [];
      for (const send of sends) if (send <= cause) fates.set(send, id);
      if (fates.has(cause) || sends.some((send) => send <= cause)) handlers.add(id);
      missing.set(
        key,
        sends.filter((send) => send > cause),
      );
    } else if ((kind === 'lost' || kind === 'queued') && fates.has(cause) && !isArrival(trace, fates.get(cause)))
      fates.set(cause, id);
  }
  return fates.size > MAX_MESSAGES ? new Map() : fates;
}

/**
 * The handler that caused a send. A delayed answer to a client is traced back through its timer. Other timers, such as
 * heartbeats, are not followed.
 */
function arrivalBehind(trace: Trace, send: EventId): EventId {
  const handler = handlerOf(trace, send);
  const isPutOff = handler >= 0 && trace.kind(handler) === 'timer' && trace.to(send) >= trace.serverCount;
  return isPutOff ? handlerOf(trace, trace.cause(handler)) : handler;
}

/**
 * The setbacks that block the waiting process. Before its timeout (`isOver`), there are none while a needed message is
 * still in flight, because that message may be enough.
 */
export function setbacksOf(past: Past, exchange: Exchange, waiter: number, isOver: boolean): readonly Setback[] {
  const { trace } = past;
  const byArrival = new Map([...exchange].map(([send, fate]) => [fate, send]));
  const chainTo = (send: EventId | undefined): readonly EventId[] =>
    send === undefined ? [] : [send, ...chainTo(byArrival.get(arrivalBehind(trace, send)))];
  const sentBy = Map.groupBy(exchange.keys(), (send) => trace.from(send));
  /** Whether the message's sender has moved on without an answer to it. */
  const hasSenderMovedOn = (send: EventId) =>
    sentBy.get(trace.from(send))?.some((other) => {
      const isLater = handlerOf(trace, other) > send && byArrival.has(handlerOf(trace, other));
      const isAnswer = trace.to(other) === waiter && handlerOf(trace, other) >= handlerOf(trace, send);
      return trace.word(other) !== trace.word(send) && (isLater || isAnswer);
    });
  /**
   * Whether the message still matters: no sender in its causal chain has moved on. For an answer to the waiting
   * process, only that process counts.
   */
  const isNeeded = (send: EventId) => {
    const way = chainTo(send);
    const latest = way.filter((one) => way.find((other) => trace.from(other) === trace.from(one)) === one);
    // Of the earlier messages, check only parts of a broadcast. A single message that arrived was clearly needed.
    const spare = latest.filter((one) => one === send || sendsOf(trace, one).length > 1);
    return !spare.some((one) => (trace.to(send) !== waiter || trace.from(one) === waiter) && hasSenderMovedOn(one));
  };
  const setbacks: Setback[] = [];
  for (const [send, fate] of exchange) {
    if (fate !== undefined && isArrival(trace, fate)) {
      const server = trace.to(send);
      const changes = statusChangesOf(trace, server).filter((id) => id > fate);
      // A pause counts only if the process has not resumed.
      const stop = changes.find((id) => trace.kind(id) === 'crash' || (isStop(trace, id) && id === changes.at(-1)));
      const holdsIt = server !== waiter && server < trace.serverCount && !sentBy.get(server)?.some((id) => id > fate);
      // If the arrival caused no event, the server may simply have ignored the message.
      const hasTakenIt = fate + 1 < trace.length && trace.cause(fate + 1) === fate;
      if (stop !== undefined && holdsIt && hasTakenIt && isNeeded(send) && !hasLostFollowUp(trace, fate, waiter))
        setbacks.push(stopOf(past, stop, send));
    } else if (
      isNeeded(send) &&
      (trace.to(send) === waiter || !isCopyOfAnswer(trace, exchange, send, chainTo(send)[1]))
    ) {
      const own = isOver && isTooLateAnyway(past, send, fate) ? undefined : setbackOf(past, send, fate);
      if (own === undefined && !isOver) return [];
      const late = own ?? lateness(past, chainTo(send).slice(1), exchange);
      if (late !== undefined) setbacks.push(late);
    }
  }
  // Ignore setbacks caused via a corrupt process. It may have sent useless messages, or withheld the useful ones.
  const isHonest = ({ send }: Setback) => !chainTo(send).some((one) => isFromLiar(past, one));
  return setbacks.filter(isHonest).map((one) => blamedOnCrash(past, one, exchange, chainTo));
}

/**
 * Whether a later message from the server, outside the exchange, was lost: one to the waiting client, or one sent from
 * a timer that this arrival set.
 */
function hasLostFollowUp(trace: Trace, arrival: EventId, waiter: number): boolean {
  for (let id = trace.next('lost', arrival); id < trace.length; id = trace.next('lost', id + 1)) {
    const send = trace.cause(id);
    if (send < arrival || trace.from(send) !== trace.to(arrival)) continue;
    if (waiter >= trace.serverCount && trace.to(send) === waiter) return true;
    const timer = handlerOf(trace, send);
    if (timer >= 0 && trace.kind(timer) === 'timer' && handlerOf(trace, trace.cause(timer)) === arrival) return true;
  }
  return false;
}

/**
 * Whether `send` is only a copy of an answer. That is so if a server's single `request` caused a broadcast, and another
 * message of that broadcast reached that server, which did not reply.
 */
function isCopyOfAnswer(trace: Trace, exchange: Exchange, send: EventId, request: EventId | undefined): boolean {
  if (request === undefined || trace.from(request) >= trace.serverCount) return false;
  if (sendsOf(trace, request).length > 1) return false;
  return sendsOf(trace, send).some((back) => {
    const arrival = exchange.get(back);
    if (arrival === undefined || !isArrival(trace, arrival) || trace.word(back) !== trace.word(send)) return false;
    const isReply = (one: EventId) => trace.to(one) === trace.from(send);
    return trace.to(back) === trace.from(request) && !sendsOf(trace, arrival).some(isReply);
  });
}

/**
 * Replaces a setback with the crash of a server that had received the request, in two cases. Either the receiver
 * crashed before the message was lost. Or the sender crashed, and the rest of its broadcast had arrived and may have
 * been enough.
 */
function blamedOnCrash(
  past: Past,
  setback: Setback,
  exchange: Exchange,
  chainTo: (send?: EventId) => readonly EventId[],
) {
  const { trace } = past;
  const { send } = setback;
  if (send === undefined) return setback;
  const crashOf = (server: number, upTo?: EventId) => {
    const request = chainTo(send).findLast((one) => trace.to(one) === server);
    const arrival = exchange.get(request ?? -1);
    if (arrival === undefined || !isArrival(trace, arrival)) return undefined;
    const crash = statusChangesOf(trace, server, upTo).find((id) => id > arrival && trace.kind(id) === 'crash');
    return crash === undefined ? undefined : stopOf(past, crash, request);
  };
  const isPart = sendsOf(trace, send).some(
    (one) => one !== send && trace.word(one) === trace.word(send) && isArrival(trace, exchange.get(one)),
  );
  return crashOf(setback.lane, exchange.get(send)) ?? (isPart ? crashOf(trace.from(send)) : undefined) ?? setback;
}

/**
 * Whether a lost datagram would have arrived after the timeout anyway. A loss is recorded halfway through the flight.
 */
function isTooLateAnyway({ trace, now }: Past, send: EventId, fate: EventId | undefined): boolean {
  if (fate === undefined || trace.streams || trace.kind(trace.length - 1) !== 'timer') return false;
  return ['cut', 'dropped', 'loss'].includes(trace.word(fate)) && 2 * trace.at(fate) - trace.at(send) > now;
}

/** The setback of the earliest of these messages that arrived late. */
function lateness(past: Past, sends: readonly EventId[], exchange: Exchange): Setback | undefined {
  const isOwn = (send: EventId) => past.trace.cause(exchange.get(send) ?? send) === send;
  return sends
    .toReversed()
    .map((send) => (isOwn(send) ? setbackOf(past, send, exchange.get(send)) : undefined))
    .find(Boolean);
}

/** Why `waiter` hears nothing from `peer`, which has been sending periodically. */
export function silenceOf(past: Past, waiter: number, peer: number): readonly Setback[] {
  const { trace, now, scenario } = past;
  const link = peer * trace.lanes.length + waiter;
  const [heard = -1] = latestOn(trace, waiter, 'receive', link, 1).map((id) => trace.cause(id));
  const restart = statusChangesOf(trace, waiter).findLast((id) => trace.kind(id) === 'restart') ?? 0;
  const first = Math.max(heard + 1, restart);
  const exchange = exchangeOf(trace, first, (send) => trace.subject(send) === link);
  const setbacks = [...exchange].flatMap(([send, fate]) => setbackOf(past, send, fate) ?? []);
  const sends = latestOn(trace, peer, 'send', link, INTERVAL_SAMPLES);
  const stop = statusChangesOf(trace, peer).find((id) => id > (sends[0] ?? -1));
  const isBack =
    statusChangesOf(trace, peer, first).at(-1) !== stop && statusChangesOf(trace, peer, first).includes(stop ?? -1);
  // If the link is cut, the peer's stop is not the cause: its next message would have been lost too.
  if (stop === undefined || !isStop(trace, stop) || isBack || setbacks.at(-1)?.how === 'cut') return setbacks;
  const times = sends.map((send) => trace.at(send));
  const gaps = times.slice(1).map((time, index) => (times[index] ?? time) - time);
  const due = gaps.length > 0 ? (times[0] ?? 0) + 2 * Math.max(...gaps) : now;
  const isInTime = trace.at(stop) <= due && trace.at(stop) + scenario.network.delay[0] < now;
  return isInTime ? [...setbacks, stopOf(past, stop)] : setbacks;
}

/** The last sends or arrivals of a process on a link, the latest first. */
function latestOn(trace: Trace, lane: number, kind: 'send' | 'receive', link: number, most: number): EventId[] {
  const found: EventId[] = [];
  const last = trace.tickCount(lane);
  for (let tick = last; tick > Math.max(0, last - MAX_READ) && found.length < most; tick -= 1) {
    const id = trace.tick(lane, tick);
    if (trace.kind(id) === kind && trace.subject(id) === link) found.push(id);
  }
  return found;
}

function isStop(trace: Trace, change: EventId): boolean {
  return trace.kind(change) === 'crash' || trace.kind(change) === 'pause';
}

function isArrival(trace: Trace, fate: EventId | undefined): boolean {
  return fate !== undefined && trace.kind(fate) === 'receive';
}
