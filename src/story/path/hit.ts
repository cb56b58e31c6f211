/** The first step of a fault's path: what it hits. */

import * as strings from '#strings/paths.ts';
import { joined, timeText } from '../../core/base/words.ts';
import type { Fault, ProcessId, TrueTime } from '../../core/model/scenario.ts';
import { sendsHitBy } from '../../core/model/trace/fault-hits.ts';
import { findSend } from '../../core/model/trace/find-send.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { withStatus } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { coversLink } from '../../core/sim/network/links.ts';
import { hitsAllOfKind } from '../../core/sim/staging/written.ts';
import { endsOf, fateOf, hasArrived, sendsOf } from '../find-messages.ts';
import { isLostTo } from '../moments/fault-occurrences.ts';
import { isRoutine } from '../notable.ts';
import { isAction } from '../origin.ts';
import { sendsLostInCrash } from '../staging/tell-staged.ts';
import { type Alignment, contentOf } from './alignment.ts';
import { captionOf, messageOf, receiversOf, tellLost, timerWords } from './message-words.ts';
import { reactionAt } from './reactions.ts';
import { tellRestart } from './state-change.ts';
import type { Point } from './way.ts';

export interface Hit {
  readonly text: string;
  /** Ascending. The sentence is about the last. */
  readonly events: readonly EventId[];
  /** When it first matters, if that is later than its first event. No reaction comes before. */
  readonly at?: TrueTime;
  /** It is on the way to the result, and not merely the first thing that the fault hits. */
  readonly isOnWay: boolean;
}

interface Search extends Alignment {
  readonly fault: Fault;
  /** The event at which the fault begins. */
  readonly begin: EventId;
  readonly way: readonly Point[];
  /** A cause does not come after this time. */
  readonly until: TrueTime;
}

export function hitOf(search: Search): Hit | undefined {
  const { fault, begin, now } = search;
  const { trace } = now.run;
  if (hitsAllOfKind(fault)) return ofMessages(search);
  if ('message' in fault) return ofMessage(search, findSend(trace, fault.message) ?? begin);
  switch (fault.kind) {
    case 'cut':
    case 'partition':
    case 'isolate':
      return ofLosses(search);
    case 'degrade':
    case 'slow':
      return ofLosses(search) ?? ofLateMessage(search);
    case 'crash':
    case 'pause':
    case 'wipe':
      return ofUnsent(search, fault.process) ?? ofStop(search, fault.process);
    case 'corrupt':
      return ofLie(search, fault.process);
    case 'drift':
      return {
        text: strings.timersTake(fault.process, timerPercent(fault.ppm)),
        events: [],
        isOnWay: true,
      };
    case 'trigger':
      if (isAction(now.run, fault)) return undefined;
      return {
        text: strings.isForced(fault.process, timerWords(now.run, fault.timer)),
        events: [begin + 1],
        isOnWay: true,
      };
    default:
      return undefined;
  }
}

/** A crash right after an event drops the later sends of that step. */
function ofUnsent(search: Search, process: ProcessId): Hit | undefined {
  const { fault, now } = search;
  const { trace } = now.run;
  const unsent = sendsLostInCrash(now.run, fault);
  const losses = eventsOfKind(trace, 'lost').filter(
    (id) => unsent.includes(trace.cause(id)) && now.likeness(id) !== 'same',
  );
  const lost = choose(search, losses);
  if (lost === undefined) return undefined;
  const send = trace.cause(lost);
  const wordsOf = (id: EventId) => captionOf(now.run, trace.cause(id));
  const receivers = (words: string) =>
    trace.lanes.filter((_, lane) => losses.some((id) => trace.to(id) === lane && wordsOf(id) === words));
  const first = captionOf(now.run, Math.min(...losses.map((id) => trace.cause(id))));
  const text = joined([
    strings.crashesBeforeSend(timeText(fault.at), process, first, receivers(first)),
    wordsOf(lost) !== first && strings.alsoUnsent(wordsOf(lost), receivers(wordsOf(lost))),
  ]);
  const hit = { text, events: [send, lost], isOnWay: losses.some((id) => isOnWay(search, trace.cause(id))) };
  return hit.isOnWay || !ofStop(search, process)?.isOnWay ? hit : undefined;
}

/** A fault right after an event also meets the rest of that event's instant. */
function actsFrom({ at, afterEvent }: Fault): TrueTime {
  return afterEvent === undefined ? at : at - 1;
}

function ofStop(search: Search, process: ProcessId): Hit | undefined {
  const { fault, begin, now, way, until } = search;
  const { trace } = now.run;
  const hits =
    fault.kind === 'wipe'
      ? []
      : [fault.kind === 'crash' ? ofLosses(search) : ofLateMessage(search), ofSilence(search, process)];
  const restart =
    fault.kind === 'pause'
      ? undefined
      : eventsOfKind(trace, 'restart').find(
          (id) => id > begin && trace.lanes[trace.lane(id)] === process && trace.at(id) <= until,
        );
  const isOnWay = way.some(({ side, event }) => side === now && event === restart);
  const hit = hits.find((one) => one?.isOnWay) ?? (isOnWay ? undefined : hits.find(Boolean));
  if (hit !== undefined || restart === undefined) return hit;
  const text = tellRestart(now.run, begin, restart);
  return text === '' ? undefined : { text, events: [restart], isOnWay };
}

/** Counts the messages, and tells one that arrives without the fault. */
function ofMessages(search: Search): Hit | undefined {
  const { now, begin, until, fault } = search;
  const { trace } = now.run;
  const sends = sendsHitBy(trace, trace.subject(begin));
  const comparable = sends.filter(
    (id) => trace.at(id) <= until && now.likeness(id) === 'same' && usualArrival(search, id) !== undefined,
  );
  const send = choose(search, comparable) ?? trace.cause(begin);
  const hit = ofMessage(search, send);
  if (sends.length === 1) return hit;
  const tell =
    fault.kind === 'drop' ? strings.dropsMany : fault.kind === 'delay' ? strings.delaysMany : strings.duplicatesMany;
  return { events: [send], isOnWay: false, ...hit, text: joined([hit?.text, tell(sends.length)]) };
}

function ofMessage(search: Search, send: EventId): Hit | undefined {
  const { fault, now, other } = search;
  const { run } = now;
  const { trace } = run;
  const message = String(messageOf(run, send));
  const arrivals = eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send);
  const fate = fateOf(trace, send);
  const hit = (text: string, last = fate): Hit => ({
    text,
    events: last === undefined ? [send] : [send, last],
    isOnWay: true,
  });
  const usual = usualArrival(search, send);
  if (usual === undefined && arrivals.length === 0) return hit(strings.neverArrives(message));
  if (fault.kind === 'duplicate') {
    const copy = arrivals.at(-1);
    if (copy === undefined || arrivals.length < 2) return undefined;
    const { to } = endsOf(trace, send);
    const [answer] = sendsOf(trace, copy);
    const then = answer !== undefined && strings.copyAnswered(to, captionOf(run, answer));
    const at = trace.at(copy);
    return { ...hit(joined([strings.arrivesAgain(timeText(at), message), then]), copy), at };
  }
  if (fate === undefined) return hit(strings.arrivesAfterEnd(message));
  if (trace.kind(fate) === 'lost') return hit(String(tellLost(run, fate)));
  const time = timeText(trace.at(fate));
  if (fault.kind === 'drop' && trace.streams) return hit(strings.isRetransmitted(message, time));
  if (trace.streams && trace.copy(fate) > 1)
    return hit(strings.resentArrives(time, captionOf(run, send), endsOf(trace, send).to));
  const before = usual === undefined ? time : timeText(other.run.trace.at(usual));
  return before === time ? undefined : hit(strings.arrivesLate(message, time, before));
}

/** The first message that a corrupt process sends with other content. */
function ofLie(search: Search, process: ProcessId): Hit | undefined {
  const { now, until } = search;
  const { trace } = now.run;
  const event = eventsOfKind(trace, 'send').find(
    (id) => now.likeness(id) === 'changed' && endsOf(trace, id).from === process && trace.at(id) <= until,
  );
  const lie = event === undefined ? undefined : reactionAt(search, { side: now, event });
  return lie && { text: lie.text, events: [lie.event], isOnWay: true };
}

function ofLosses(search: Search): Hit | undefined {
  const { now, fault, until } = search;
  const { run } = now;
  const { trace } = run;
  const reason = fault.kind === 'slow' ? 'overflow' : 'loss';
  const isHit =
    fault.kind === 'degrade' || fault.kind === 'slow'
      ? (id: EventId) => trace.word(id) === reason && now.likeness(id) === 'new' && isOnLink(trace, fault, id)
      : isLostTo(trace, fault);
  const losses = eventsOfKind(trace, 'lost').filter((id) => isHit(id) && now.likeness(id) !== 'same');
  const chosen = choose(
    search,
    losses.filter((id) => trace.at(id) <= until),
  );
  if (chosen === undefined) return undefined;
  const send = trace.cause(chosen);
  return {
    text: String(tellLost(run, chosen)),
    events: [send, chosen],
    at: trace.at(chosen),
    isOnWay: losses.some((id) => isOnWay(search, trace.cause(id))),
  };
}

/** A message that waits for a paused or slow process, or crosses a slow link. */
function ofLateMessage(search: Search): Hit | undefined {
  const { now, other, fault, until } = search;
  const { trace } = now.run;
  const usual = other.run.trace;
  const due = eventsOfKind(usual, 'receive').filter(
    (id) =>
      usual.at(id) >= (fault.kind === 'pause' ? actsFrom(fault) : fault.at) &&
      usual.at(id) <= Math.min(until, endOf(fault) ?? until) &&
      other.likeness(id) !== 'same' &&
      other.likeness(usual.cause(id)) === 'same' &&
      isOnLink(usual, fault, id),
  );
  const send = choose(
    search,
    due.flatMap((id) => other.peer(usual.cause(id)) ?? []),
  );
  if (send === undefined) return undefined;
  const fate = fateOf(trace, send);
  const arrival = fate !== undefined && trace.kind(fate) === 'receive' ? timeText(trace.at(fate)) : undefined;
  const at = usual.at(usualArrival(search, send) ?? 0);
  if (
    fault.kind === 'pause' &&
    withStatus(passingWorld(now.run, Math.max(at, fault.at)), 'paused', [fault.process]).length === 0
  )
    return undefined;
  const before = timeText(at);
  const message = String(messageOf(now.run, send));
  const text =
    fault.kind === 'pause'
      ? arrival
        ? strings.waitsUntil(before, message, fault.process, arrival)
        : strings.staysUnread(before, message, fault.process)
      : arrival && (fault.kind === 'slow' ? strings.isHandledLate : strings.arrivesLate)(message, arrival, before);
  return text
    ? { text, events: arrival && fate ? [send, fate] : [send], at, isOnWay: isOnWay(search, send) }
    : undefined;
}

/** What a stopped process would have sent. */
function ofSilence({ now, other, fault, way, until, begin }: Search, process: ProcessId): Hit | undefined {
  const { trace } = other.run;
  const lane = trace.lanes.indexOf(process);
  const own = now.run.trace;
  // A pause ends with a crash too.
  const ends = ['restart', 'resume', ...(fault.kind === 'pause' ? ['crash'] : [])];
  const back = own.landmarks(begin).find((id) => own.lane(id) === lane && ends.includes(own.kind(id)));
  const end = Math.min(until, back === undefined ? until : own.at(back) - 1);
  const sends = eventsOfKind(trace, 'send').filter(
    (id) =>
      trace.from(id) === lane &&
      trace.to(id) !== lane &&
      trace.at(id) >= actsFrom(fault) &&
      trace.at(id) <= end &&
      other.likeness(id) !== 'same',
  );
  const onWay = sends.find((id) => way.some(({ side, event }) => event === (side === other ? id : other.peer(id))));
  const send = firstAlike(other.run, sends, onWay) ?? sends.find((id) => !isRoutine(other.run, id)) ?? sends[0];
  if (send === undefined) return undefined;
  const isRepeat = eventsOfKind(trace, 'send').some(
    (id) =>
      id < other.first && trace.subject(id) === trace.subject(send) && contentOf(trace, id) === contentOf(trace, send),
  );
  const text = (isRepeat && !isRoutine(other.run, send) ? strings.doesNotRepeat : strings.staysSilent)(
    timeText(trace.at(send)),
    process,
    fault.kind === 'crash',
    captionOf(other.run, send),
    receiversOf(other.run, send),
  );
  return { text, events: [], at: trace.at(send), isOnWay: onWay !== undefined };
}

/** Of these sends or losses, the one on the way; else the first that is not routine. */
function choose(search: Search, events: readonly EventId[]): EventId | undefined {
  const { run } = search.now;
  const sendOf = (id: EventId) => (run.trace.kind(id) === 'send' ? id : run.trace.cause(id));
  const end = search.way.at(-1);
  const onWay = events.filter((id) => isOnWay(search, sendOf(id)));
  const own = onWay.find((id) => run.trace.from(id) === end?.side.run.trace.lane(end.event));
  return firstAlike(run, events, own ?? onWay[0]) ?? events.find((id) => !isRoutine(run, sendOf(id))) ?? events[0];
}

function isOnWay({ now, way }: Search, send: EventId): boolean {
  return way.some(({ side, event }) => side.run.trace.cause(event) === (side === now ? send : now.peer(send)));
}

function isOnLink(trace: Trace, fault: Fault, message: EventId): boolean {
  const { from, to } = endsOf(trace, message);
  return fault.kind === 'degrade' ? coversLink(fault, from, to) : 'process' in fault && fault.process === to;
}

function usualArrival({ now, other }: Alignment, send: EventId): EventId | undefined {
  const peer = now.peer(send);
  return peer !== undefined && hasArrived(other.run.trace, peer) ? fateOf(other.run.trace, peer) : undefined;
}

/** Which of many alike messages is on the way is a guess, so the first between the two processes stands for them. */
function firstAlike(run: Simulation, events: readonly EventId[], event: EventId | undefined): EventId | undefined {
  if (event === undefined) return undefined;
  const { trace } = run;
  const sendOf = (id: EventId) => (trace.kind(id) === 'send' ? id : trace.cause(id));
  const kindOf = (id: EventId) => [trace.word(sendOf(id)), trace.from(id), trace.to(id)].sort().join();
  return events.find((id) => kindOf(id) === kindOf(event));
}

/** With as many decimals as it takes to differ from 100. */
function timerPercent(ppm: number): string {
  const percent = 100 / (1 + ppm / 1_000_000);
  return percent.toFixed([0, 1, 2, 3, 4].find((decimals) => Number(percent.toFixed(decimals)) !== 100) ?? 0);
}
