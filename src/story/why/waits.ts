/** Follows the messages of a wait to where they got stuck. */
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { handlerOf, triggeringMessage } from '../find-messages.ts';
import { changesOf, type Past, type Setback, setbackOf, stopOf } from './setback.ts';

/** The messages that some first ones have led to, in the order of sending, with the fate of each. */
export type Exchange = ReadonlyMap<EventId, EventId | undefined>;

/** A wait is followed for this many events. */
const MAX_READ = 20_000;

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
  return fates;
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
  const isNeeded = (send: EventId) => {
    const latest = [
      ...new Map(
        wayTo(send)
          .toReversed()
          .map((one) => [trace.from(one), one]),
      ).values(),
    ];
    return !latest.some((one) => (trace.to(send) !== waiter || trace.from(one) === waiter) && isPassed(one));
  };
  const setbacks: Setback[] = [];
  for (const [send, fate] of exchange) {
    if (fate !== undefined && isArrival(trace, fate)) {
      // Its receiver stops, and has sent nothing since.
      const stop = changesOf(trace, trace.to(send)).find((id) => id > fate && trace.kind(id) === 'crash');
      const hasSent = sentBy.get(trace.to(send))?.some((other) => other > fate);
      if (stop !== undefined && !hasSent && trace.to(send) !== waiter && isNeeded(send))
        setbacks.push(stopOf(past, stop, send));
    } else if (isNeeded(send)) {
      const own = setbackOf(past, send, fate);
      if (own === undefined && !isOver) return [];
      const late = own ?? lateness(past, wayTo(send).slice(1), exchange);
      if (late !== undefined) setbacks.push(late);
    }
  }
  return setbacks.map((one) => asStop(past, one, exchange, wayTo));
}

/** An answer that is lost because its asker has crashed meanwhile is only a symptom of that crash. */
function asStop(past: Past, setback: Setback, exchange: Exchange, wayTo: (send?: EventId) => readonly EventId[]) {
  const { trace } = past;
  const request = wayTo(setback.send).findLast((send) => trace.to(send) === setback.lane);
  const arrival = exchange.get(request ?? -1);
  if (arrival === undefined || !isArrival(trace, arrival) || setback.how !== 'down') return setback;
  return { ...setback, how: 'crashed' as const, send: request };
}

/** The first of these messages that has arrived late. */
function lateness(past: Past, sends: readonly EventId[], exchange: Exchange): Setback | undefined {
  const isOwn = (send: EventId) => past.trace.cause(exchange.get(send) ?? send) === send;
  return sends
    .toReversed()
    .map((send) => (isOwn(send) ? setbackOf(past, send, exchange.get(send)) : undefined))
    .find(Boolean);
}

/** Why `waiter` has heard nothing from `peer` since an event, although that one sends by itself, time and again. */
export function silenceOf(past: Past, waiter: number, peer: number, since: EventId): readonly Setback[] {
  const { trace, now, scenario } = past;
  const link = peer * trace.lanes.length + waiter;
  const sends: EventId[] = [];
  // Two earlier messages show how often it sends.
  for (let tick = trace.tickCount(peer); tick > 0 && (sends[2] ?? since) >= since; tick -= 1) {
    const id = trace.tick(peer, tick);
    if (trace.length - id > MAX_READ) break;
    if (trace.kind(id) === 'send' && trace.subject(id) === link) sends.unshift(id);
  }
  const heard = triggeringMessage(trace, since);
  const first = heard !== undefined && trace.subject(heard) === link ? heard + 1 : since;
  const exchange = exchangeOf(trace, first, (send) => trace.subject(send) === link);
  const unheard = [...exchange].filter(([send, fate]) => trace.subject(send) === link && !isArrival(trace, fate));
  const setbacks = unheard.flatMap(([send, fate]) => setbackOf(past, send, fate) ?? []);
  const last = sends.at(-1) ?? -1;
  const stop = changesOf(trace, peer).findLast((id) => id > last && ['crash', 'pause'].includes(trace.kind(id)));
  if (stop === undefined) return setbacks;
  const gaps = sends.slice(1).map((send, index) => trace.at(send) - trace.at(sends[index] ?? send));
  const due =
    gaps.length > 0 ? trace.at(last) + Math.max(...gaps) : Math.max(trace.at(since), trace.at(Math.max(last, 0)));
  const isBack = changesOf(trace, peer, since).some((id) => id > stop);
  const wouldHaveSent =
    (gaps.length === 0 ? setbacks.length === 0 : trace.at(stop) <= due) && due + scenario.network.delay[0] < now;
  // Behind a cut link, the next message would have been lost like the last.
  return wouldHaveSent && !isBack && setbacks.at(-1)?.how !== 'cut' ? [...setbacks, stopOf(past, stop)] : setbacks;
}

export function isArrival(trace: Trace, fate: EventId | undefined): boolean {
  return fate !== undefined && trace.kind(fate) === 'receive';
}
