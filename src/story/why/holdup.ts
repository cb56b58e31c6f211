/** Why an operation waits or has failed, or why a timer has run out. It reads only the past (docs/dev/moments.md). */
import { distinct, type Words } from '#say';
import * as strings from '#strings/holdup.ts';
import { joined } from '../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { RunSoFar } from '../../core/sim/protocol/presentation.ts';
import type { Occasion } from '../../core/sim/protocol/telling.ts';
import { endsOf, handlerOf, sendsOf } from '../find-messages.ts';
import { type Past, type Setback, statusChangesOf, stopOf } from './setback.ts';
import { exchangeOf, setbacksOf, silenceOf } from './waits.ts';

export interface Holdup {
  readonly text: Words;
  /** Indices of the faults to blame. Empty if the cause was chance or the protocol itself. */
  readonly blames: readonly number[];
  /** The messages that the text mentions. */
  readonly sends: readonly EventId[];
  /** The text explains why the client timed out, not why the operation was refused. */
  readonly endsTry?: boolean;
}

/** Only the last tries of an operation are read. */
const MAX_TRIES = 8;

/** Why the operation was unanswered at `at`, was retried, or failed. It uses the latest attempt that had a setback. */
export function holdupOf(run: RunSoFar, invoke: EventId, at: TrueTime): Holdup | undefined {
  const sofar = pastOf(run, run.trace.countAt(at), at);
  const { trace } = sofar;
  const lane = trace.lane(invoke);
  const end = endOfOperation(trace, invoke);
  const tell = (setbacks: readonly Setback[]) => describeSetbacks(sofar, lane, setbacks, end === undefined);
  if (end !== undefined && trace.kind(end) === 'crash') return tell([stopOf(sofar, end, invoke)]);
  const marks = [invoke];
  for (let id = trace.next('timer', invoke, end); id < (end ?? trace.length); id = trace.next('timer', id + 1, end))
    if (trace.lane(id) === lane && trace.cause(id) >= trace.cause(invoke)) marks.push(id);
  const [first] = sendsOf(trace, invoke).filter((id) => id > invoke);
  for (const [index, start] of [...marks.entries()].slice(-MAX_TRIES).reverse()) {
    const timeout = marks[index + 1] ?? (end === undefined ? undefined : timeoutBehind(trace, end, start));
    if (timeout === undefined && end !== undefined) continue;
    const past = timeout === undefined ? sofar : pastOf(run, timeout + 1);
    const own = sendsOf(trace, start).filter((id) => trace.cause(id) === start);
    // A retry may also send other requests, such as a lookup of the server. Prefer those of the original type.
    const again = own.filter((id) => trace.word(id) === trace.word(first ?? id));
    const exchange = exchangeOf(past.trace, start, (send) => (again.length > 0 ? again : own).includes(send));
    const holdup = tell(setbacksOf(past, exchange, lane, timeout !== undefined));
    if (holdup !== undefined) return { ...holdup, endsTry: index + 1 < marks.length };
  }
  return undefined;
}

/** The event that ends an operation: its answer, or its client giving up or crashing. */
function endOfOperation(trace: Trace, invoke: EventId): EventId | undefined {
  const lane = trace.lane(invoke);
  const answer = trace.calls(invoke + 1).find((id) => trace.subject(id) === trace.subject(invoke));
  const giveUp = trace.steps('give-up', invoke, answer).find((id) => trace.lane(id) === lane);
  const crash = statusChangesOf(trace, lane, giveUp ?? answer).find((id) => id > invoke && trace.kind(id) === 'crash');
  return crash ?? giveUp ?? answer;
}

/** The timeout that turned this attempt into a refusal, such as that of a coordinator waiting for a vote. */
function timeoutBehind(trace: Trace, end: EventId, start: EventId): EventId | undefined {
  if (trace.kind(end) !== 'respond' || trace.answered(trace.subject(end))?.status !== 'fail') return undefined;
  let id = end;
  while (id > start && trace.kind(id) !== 'timer') id = trace.cause(id);
  let origin = id;
  while (origin > start) origin = trace.cause(origin);
  // If the refusal belongs to an earlier attempt, this attempt's messages did not cause it.
  return id > start && (origin === start || trace.kind(start) === 'invoke') ? id : undefined;
}

/** Fields to spread into a `Telling`. */
export interface Reason {
  readonly why: Words;
  readonly blames: readonly number[];
}

export interface Waiting {
  /**
   * The processes whose answers are missing. If this and `isOwn` are omitted, the requests are the messages sent when
   * the timer was set.
   */
  readonly peers?: readonly ProcessId[] | undefined;
  /** The start of the wait. By default, the event that set the timer. */
  readonly since?: EventId | undefined;
  /** Distinguishes the requests from the other messages that the process sends. */
  readonly isOwn?: ((send: EventId) => boolean) | undefined;
}

/** Why the process's requests were still unanswered when its timer fired. */
export function whyUnanswered(at: Occasion, waiting: Waiting = {}): Reason | undefined {
  return asReason(at, unansweredAt({ trace: at.past, scenario: at.scenario }, at.event.id, waiting));
}

/** Like `whyUnanswered`, for any event of a trace. */
export function unansweredAt(run: RunSoFar, event: EventId, { peers, since, isOwn }: Waiting = {}): Holdup | undefined {
  const handler = handlerOf(run.trace, event);
  if (handler < 0) return undefined;
  const past = pastOf(run, handler + 1);
  const { trace } = past;
  const lane = trace.lane(handler);
  const first = since ?? Math.max(0, trace.cause(handler));
  const isRequest = (send: EventId) =>
    trace.from(send) === lane &&
    (peers?.includes(endsOf(trace, send).to) ?? true) &&
    (isOwn?.(send) ?? (peers !== undefined || trace.at(send) === trace.at(first)));
  const exchange = exchangeOf(trace, first, isRequest);
  return describeSetbacks(past, lane, setbacksOf(past, exchange, lane, true));
}

/** Why the event's process has heard nothing from peers that send periodically. */
export function whySilent(
  at: Occasion,
  peers: readonly ProcessId[],
  noun: strings.Noun = 'heartbeat',
): Reason | undefined {
  const past = { trace: at.past, scenario: at.scenario, now: at.event.at };
  const laneOf = (id: ProcessId) => past.trace.lanes.indexOf(id);
  const setbacks = peers.flatMap((peer) => silenceOf(past, laneOf(at.who), laneOf(peer)));
  return asReason(at, describeSetbacks(past, laneOf(at.who), setbacks, true, noun));
}

/** Returns undefined if a `trigger` fault fired the timer, because that needs no other explanation. */
function asReason({ past, event }: Occasion, holdup: Holdup | undefined): Reason | undefined {
  const setter = past.cause(Math.max(0, handlerOf(past, event.id)));
  const isForced = setter >= 0 && past.kind(setter) === 'fault';
  return holdup && !isForced ? { why: holdup.text, blames: holdup.blames } : undefined;
}

function pastOf({ trace, scenario }: RunSoFar, length: number, now = trace.at(length - 1)): Past {
  return { trace: trace.prefix(length), scenario, now };
}

/** One sentence for each kind of setback, for at most three kinds. */
function describeSetbacks(
  past: Past,
  waiter: number,
  setbacks: readonly Setback[],
  isNow = true,
  noun?: strings.Noun,
): Holdup | undefined {
  const groups = [...Map.groupBy(setbacks, ({ how }) => how).values()].slice(0, 3);
  if (groups.length === 0) return undefined;
  return {
    text: joined(
      distinct(
        groups.map((group) => tellGroup(past.trace, waiter, group, { isBrief: groups.length > 1, isNow, noun })),
      ),
    ),
    blames: [...new Set(groups.flat().flatMap(({ blames }) => blames))],
    sends: groups.flat().flatMap(({ send }) => (send !== undefined && past.trace.kind(send) === 'send' ? [send] : [])),
  };
}

interface Wording {
  readonly isBrief: boolean;
  /** The wait is still going on at the end of the trace. */
  readonly isNow: boolean;
  readonly noun: strings.Noun | undefined;
}

function tellGroup(trace: Trace, waiter: number, group: readonly Setback[], { isBrief, isNow, noun }: Wording): Words {
  const names = (lanes: readonly number[]) => trace.lanes.filter((_, lane) => lanes.includes(lane));
  const how = group[0]?.how;
  const lanes = group.map(({ lane }) => lane);
  const stopped = names(lanes);
  const isStill = (kind: string) =>
    isNow && lanes.every((lane) => trace.kind(statusChangesOf(trace, lane).at(-1) ?? 0) === kind);
  const sends = [...new Set(group.flatMap(({ send }) => send ?? []))];
  if (how === 'crashed' && sends.length > 0)
    return lanes.includes(waiter) ? strings.crashedWaiting(stopped) : strings.crashedFirst(stopped);
  if (how === 'crashed' || (how === 'down' && isBrief)) return strings.down(stopped, stopped.length, isStill('crash'));
  if (how === 'halted' || (how === 'paused' && isBrief))
    return strings.paused(stopped, stopped.length, isStill('pause'));
  const from = names(sends.map((send) => trace.from(send)));
  const isFrom = sends.every((send) => trace.from(send) === waiter);
  const isTo = lanes.every((lane) => lane === waiter);
  const count = sends.length;
  const what = isTo
    ? strings.messagesFrom(noun ?? 'answer', from, count)
    : isFrom && waiter >= trace.serverCount
      ? strings.requestsTo(stopped, count)
      : from.length > 1 && from.some((id) => stopped.includes(id))
        ? strings.messagesBetween(names([...lanes, ...sends.map((send) => trace.from(send))]))
        : strings.messagesFromTo(from, stopped, count);
  if (how === 'down') return strings.lostAt(what, count, strings.down(stopped, stopped.length, isStill('crash')));
  if (how === 'paused')
    return strings.unread(what, count, isStill('pause'), strings.paused(stopped, stopped.length, isStill('pause')));
  if (how === 'cut') return strings.lostOnCut(what, count, new Set(sends.map((send) => trace.subject(send))).size);
  if (how === 'overflow') return strings.lostAtFullQueue(what, count);
  return (how === 'queued' ? strings.queued : how === 'delayed' ? strings.delayed : strings.lost)(what, count);
}
