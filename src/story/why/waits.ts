/** Follows the messages of a wait to where they got stuck. */
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { handlerOf, sendsOf } from '../find-messages.ts';
import { changesOf, isFromLiar, type Past, type Setback, setbackOf, stopOf } from './setback.ts';

/** The messages that some first ones have led to, in the order of sending, with the fate of each. */
export type Exchange = ReadonlyMap<EventId, EventId | undefined>;

/** A longer wait, in events, gets no reason. Nor does one with more messages. */
const MAX_READ = 20_000;
const MAX_MESSAGES = 500;
/** This many messages show how often a process sends. */
const RHYTHM = 8;

/** A later message of the same type on the same link takes the place of one that has not arrived. */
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

/** A server may answer its client only after some time. Other timers, such as those of heartbeats, lead nowhere. */
function arrivalBehind(trace: Trace, send: EventId): EventId {
  const handler = handlerOf(trace, send);
  const isPutOff = handler >= 0 && trace.kind(handler) === 'timer' && trace.to(send) >= trace.serverCount;
  return isPutOff ? handlerOf(trace, trace.cause(handler)) : handler;
}

/**
 * What keeps the waiting process from going on. Until its time is up, nothing does while a message is on its way:
 * that one may be enough.
 */
export function setbacksOf(past: Past, exchange: Exchange, waiter: number, isOver: boolean): readonly Setback[] {
  const { trace } = past;
  const byArrival = new Map([...exchange].map(([send, fate]) => [fate, send]));
  const wayTo = (send: EventId | undefined): readonly EventId[] =>
    send === undefined ? [] : [send, ...wayTo(byArrival.get(arrivalBehind(trace, send)))];
  const sentBy = Map.groupBy(exchange.keys(), (send) => trace.from(send));
  /** Its sender has gone on without an answer to it. */
  const isPassed = (send: EventId) =>
    sentBy.get(trace.from(send))?.some((other) => {
      const isLater = handlerOf(trace, other) > send && byArrival.has(handlerOf(trace, other));
      const isAnswer = trace.to(other) === waiter && handlerOf(trace, other) >= handlerOf(trace, send);
      return trace.word(other) !== trace.word(send) && (isLater || isAnswer);
    });
  /** No sender on the way to it has gone on. Only the waiting process can do without its own answer. */
  const isNeeded = (send: EventId) => {
    const way = wayTo(send);
    const latest = way.filter((one) => way.find((other) => trace.from(other) === trace.from(one)) === one);
    // A single message that has arrived was not done without.
    const spare = latest.filter((one) => one === send || sendsOf(trace, one).length > 1);
    return !spare.some((one) => (trace.to(send) !== waiter || trace.from(one) === waiter) && isPassed(one));
  };
  const setbacks: Setback[] = [];
  for (const [send, fate] of exchange) {
    if (fate !== undefined && isArrival(trace, fate)) {
      const server = trace.to(send);
      const changes = changesOf(trace, server).filter((id) => id > fate);
      // After a pause, the process goes on.
      const stop = changes.find((id) => trace.kind(id) === 'crash' || (isStop(trace, id) && id === changes.at(-1)));
      const holdsIt = server !== waiter && server < trace.serverCount && !sentBy.get(server)?.some((id) => id > fate);
      // Without a step, it may have ignored the message.
      const hasTakenIt = fate + 1 < trace.length && trace.cause(fate + 1) === fate;
      if (stop !== undefined && holdsIt && hasTakenIt && isNeeded(send) && !hasLostSequel(trace, fate, waiter))
        setbacks.push(stopOf(past, stop, send));
    } else if (
      isNeeded(send) &&
      (trace.to(send) === waiter || !isCopyOfAnswer(trace, exchange, send, wayTo(send)[1]))
    ) {
      const own = isOver && isTooLateAnyway(past, send, fate) ? undefined : setbackOf(past, send, fate);
      if (own === undefined && !isOver) return [];
      const late = own ?? lateness(past, wayTo(send).slice(1), exchange);
      if (late !== undefined) setbacks.push(late);
    }
  }
  // A liar may have sent messages that lead nowhere, or have left out those that would.
  const isHonest = ({ send }: Setback) => !wayTo(send).some((one) => isFromLiar(past, one));
  return setbacks.filter(isHonest).map((one) => asStop(past, one, exchange, wayTo));
}

/** The server has lost a message outside the exchange: one to the client, or one of a timer that the arrival set. */
function hasLostSequel(trace: Trace, arrival: EventId, waiter: number): boolean {
  for (let id = trace.next('lost', arrival); id < trace.length; id = trace.next('lost', id + 1)) {
    const send = trace.cause(id);
    if (send < arrival || trace.from(send) !== trace.to(arrival)) continue;
    if (waiter >= trace.serverCount && trace.to(send) === waiter) return true;
    const timer = handlerOf(trace, send);
    if (timer >= 0 && trace.kind(timer) === 'timer' && handlerOf(trace, trace.cause(timer)) === arrival) return true;
  }
  return false;
}

/** Another part of its broadcast has gone back to the server whose single message led to it, and got no reply. */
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
 * A crash of a server that had the request is the cause if it comes before the loss of a message to that server.
 * So it is after the loss of a part of its broadcast, since the rest may have been enough.
 */
function asStop(past: Past, setback: Setback, exchange: Exchange, wayTo: (send?: EventId) => readonly EventId[]) {
  const { trace } = past;
  const { send } = setback;
  if (send === undefined) return setback;
  const crashOf = (server: number, upTo?: EventId) => {
    const request = wayTo(send).findLast((one) => trace.to(one) === server);
    const arrival = exchange.get(request ?? -1);
    if (arrival === undefined || !isArrival(trace, arrival)) return undefined;
    const crash = changesOf(trace, server, upTo).find((id) => id > arrival && trace.kind(id) === 'crash');
    return crash === undefined ? undefined : stopOf(past, crash, request);
  };
  const isPart = sendsOf(trace, send).some(
    (one) => one !== send && trace.word(one) === trace.word(send) && isArrival(trace, exchange.get(one)),
  );
  return crashOf(setback.lane, exchange.get(send)) ?? (isPart ? crashOf(trace.from(send)) : undefined) ?? setback;
}

/** A datagram is lost halfway. It is no cause of a timeout that it would not have come in time for. */
function isTooLateAnyway({ trace, now }: Past, send: EventId, fate: EventId | undefined): boolean {
  if (fate === undefined || trace.streams || trace.kind(trace.length - 1) !== 'timer') return false;
  return ['cut', 'dropped', 'loss'].includes(trace.word(fate)) && 2 * trace.at(fate) - trace.at(send) > now;
}

/** The first of these messages that has arrived late. */
function lateness(past: Past, sends: readonly EventId[], exchange: Exchange): Setback | undefined {
  const isOwn = (send: EventId) => past.trace.cause(exchange.get(send) ?? send) === send;
  return sends
    .toReversed()
    .map((send) => (isOwn(send) ? setbackOf(past, send, exchange.get(send)) : undefined))
    .find(Boolean);
}

/** Why `waiter` hears nothing from `peer`, although that one has been sending again and again. */
export function silenceOf(past: Past, waiter: number, peer: number): readonly Setback[] {
  const { trace, now, scenario } = past;
  const link = peer * trace.lanes.length + waiter;
  const [heard = -1] = latestOn(trace, waiter, 'receive', link, 1).map((id) => trace.cause(id));
  const restart = changesOf(trace, waiter).findLast((id) => trace.kind(id) === 'restart') ?? 0;
  const first = Math.max(heard + 1, restart);
  const exchange = exchangeOf(trace, first, (send) => trace.subject(send) === link);
  const setbacks = [...exchange].flatMap(([send, fate]) => setbackOf(past, send, fate) ?? []);
  const sends = latestOn(trace, peer, 'send', link, RHYTHM);
  const stop = changesOf(trace, peer).find((id) => id > (sends[0] ?? -1));
  const isBack = changesOf(trace, peer, first).at(-1) !== stop && changesOf(trace, peer, first).includes(stop ?? -1);
  // Behind a cut link, the next message would have been lost like the last.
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
