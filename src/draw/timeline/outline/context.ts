import { intersection, range } from 'd3';
import { countWhile } from '../../../core/base/count-while.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Fault, TrueTime } from '../../../core/model/scenario.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import { isStamp } from '../../../core/model/trace/logical-clock.ts';
import { payloadOf } from '../../../core/model/trace/payload.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { fateOf, sendsOf, triggerOf } from '../../../story/find-messages.ts';
import { type About, aboutOf, withoutStaleValues } from '../../../story/moments/about.ts';
import { carries, hasAnyOf } from '../../../story/moments/sentence-data.ts';
import { isRoutine } from '../../../story/notable.ts';
import { hasChanged } from '../../scene/input/content.ts';
import { wordsOfMessage } from '../../scene/input/messages.ts';
import { isInForce } from '../../scene/input/partitions.ts';
import { lossesAt } from '../faults/barriers.ts';
import { hasBand } from '../lanes/epochs.ts';
import { endingOf, firstFrom, sendOf } from '../messages/endings.ts';
import { flightsIn } from '../messages/flights.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import { contentAt, type LaneValues } from '../moment/values.ts';
import { tonesOf } from '../tones.ts';
import { isKey, MAX_FLIGHTS, type Part, partWith, type Story } from './parts.ts';

/** How far back it is searched: in events, along a chain of messages, and in routine messages. */
const LOOK_BACK = { events: 3000, messages: 2, routine: 4 } as const;

/** The picture ends at `last`. */
export function contextOf(run: Simulation, spotlight: Spotlight, last: TrueTime, standsAlone = false): readonly Part[] {
  const { trace, protocol } = run;
  const { moment, about, messages, wait, evidence } = spotlight;
  const end = trace.countAt(moment.at);
  const recent = range(end - 1, Math.max(end - LOOK_BACK.events, 0) - 1, -1);
  const triggers = (events: readonly (EventId | undefined)[]) =>
    events.flatMap((id) => (id === undefined ? [] : (triggerOf(trace, id) ?? [])));
  const isReply = (send: EventId) => tonesOf(protocol).message(trace.word(send)).direction === 'reply';
  const underWay =
    flightsIn(run, { from: moment.at, to: moment.at }, MAX_FLIGHTS, (send) => !isRoutine(run, send)) ?? [];
  const isSaid = (send: EventId) => about.messages.length === 0 || hasValue(run, send, about.values);
  const groups = [
    [...triggers([moment.event]).filter(isSaid), ...triggers([wait?.start])],
    triggers(messages.filter(({ step, send }) => step !== undefined && isReply(send)).map(({ send }) => send)),
    earlierTries(run, spotlight, recent),
    spotlight.silences.flatMap(({ last: send }) => send ?? []),
    ...evidence.toReversed().map((id) => [...requestsOf(trace, id), ...triggers([id])]),
    moment.faults?.length ? underWay.map(({ send }) => send) : [],
    ...hitByFaults(run, spotlight, last)
      .filter((send) => !standsAlone || isAmongTold(run, spotlight, send))
      .map((send) => [send]),
    protocol.logicalClock ? [] : namedSends(run, spotlight, recent),
    siblingsThatMatter(run, spotlight),
  ];
  return [
    ...groups.map((sends) => partWith(run, sends, [])),
    ...(protocol.logicalClock ? stampHistory(run, spotlight, recent) : []),
  ];
}

function hasValue(run: Simulation, send: EventId, values: readonly string[]): boolean {
  return carries(wordsOfMessage(run, run, send), values);
}

/** The moment's messages as they were sent the time before, if they were lost then, or if it is the key message. */
function earlierTries(run: Simulation, { messages }: Spotlight, recent: readonly EventId[]): readonly EventId[] {
  const { trace } = run;
  return messages
    .filter(({ send, weight }) => weight !== 'sibling' && !isRoutine(run, send))
    .flatMap(({ send, weight }) => {
      const earlier = recent.find(
        (id) =>
          id < send &&
          trace.kind(id) === 'send' &&
          trace.from(id) === trace.from(send) &&
          trace.to(id) === trace.to(send) &&
          trace.word(id) === trace.word(send) &&
          isSame(payloadOf(trace, id), payloadOf(trace, send)) &&
          (fateOf(trace, id) ?? send) < send,
      );
      if (earlier === undefined) return [];
      return weight === 'key' || endingOf(trace, fateOf(trace, earlier) ?? -1) === 'lost' ? earlier : [];
    });
}

/** The first and the last request of the operation that ends with this event, to the process that has answered it. */
function requestsOf(trace: Trace, event: EventId): readonly EventId[] {
  const reply = trace.kind(event) === 'respond' ? triggerOf(trace, event) : undefined;
  if (reply === undefined) return [];
  const invoke = trace
    .calls(Math.max(event - LOOK_BACK.events, 0), event)
    .findLast((id) => trace.subject(id) === trace.subject(event));
  const sends = range(invoke ?? reply, reply).filter(
    (id) => trace.kind(id) === 'send' && trace.from(id) === trace.lane(event) && trace.to(id) === trace.from(reply),
  );
  return sends
    .filter((id) => trace.word(id) === trace.word(sends.at(-1) ?? id))
    .filter((_, index, { length }) => index === 0 || index === length - 1);
}

/** Whether a message runs between processes that the sentence or its arrows touch, or has a value of the sentence. */
function isAmongTold(run: Simulation, { about, messages }: Spotlight, send: EventId): boolean {
  const { trace } = run;
  const isTold = (id = '') => about.processes.includes(id) || messages.some(({ from, to }) => from === id || to === id);
  return (
    messages.length === 0 ||
    [trace.from(send), trace.to(send)].every((lane) => isTold(trace.lanes[lane])) ||
    hasValue(run, send, about.values)
  );
}

/** No more faults than these show a message. */
const MAX_FAULTS = 4;

/**
 * The messages that faults name, and one that each cut link has lost, if possible one with a value of the moment.
 * Of a partition's losses, only the last of the moment's client matters.
 */
function hitByFaults(run: Simulation, { moment, about }: Spotlight, last: TrueTime): readonly EventId[] {
  const { trace, scenario } = run;
  const hit = (fault: Fault): EventId | undefined => {
    if (fault.kind === 'drop' || fault.kind === 'delay' || fault.kind === 'duplicate')
      return findSend(trace, fault.message);
    if (fault.kind === 'partition' && isInForce(fault, moment.at) && !run.protocol.logicalClock)
      return lossesAt(trace, fault, moment.at)
        .map((id) => sendOf(trace, id))
        .findLast((send) => trace.lane(send) >= trace.serverCount && trace.lanes[trace.lane(send)] === moment.process);
    if (fault.kind !== 'cut') return undefined;
    const sends = lossesAt(trace, fault, last).map((id) => sendOf(trace, id));
    const past = sends.filter((send) => trace.at(send) <= moment.at);
    const isSaid = (send: EventId) => hasValue(run, send, about.values);
    const isOwn = (send: EventId) => trace.lanes[trace.from(send)] === moment.process;
    return (
      past.findLast(isSaid) ??
      past.findLast(isOwn) ??
      past.findLast((send) => !isRoutine(run, send)) ??
      past.at(-1) ??
      sends[0]
    );
  };
  return scenario.faults
    .filter(({ at }) => at <= last)
    .slice(-MAX_FAULTS)
    .flatMap((fault) => hit(fault) ?? [])
    .filter((send) => trace.at(send) <= last);
}

/** The other messages of the moment's broadcasts that change their receivers' roles or epochs. */
function siblingsThatMatter({ trace }: Simulation, { messages, span }: Spotlight): readonly EventId[] {
  const changes = trace
    .steps('role', trace.countAt(span.from), trace.countAt(span.to))
    .map((id) => triggerOf(trace, id));
  return messages.flatMap(({ send }) => sendsOf(trace, send)).filter((send) => changes.includes(send));
}

/** For each value of the moment, the first message that carried it, unless the focus has one. */
function namedSends(
  run: Simulation,
  { moment, about, messages }: Spotlight,
  recent: readonly EventId[],
): readonly EventId[] {
  const { trace, protocol } = run;
  const takesPart = (lane: number) =>
    about.processes.includes(trace.lanes[lane] ?? '') ||
    (lane < trace.serverCount && (hasBand(protocol) || messages.length === 0));
  const sends = recent.filter((id) => trace.kind(id) === 'send' && takesPart(trace.to(id)));
  // The bare numbers of an outcome are counts.
  const values = withoutStaleValues(about).filter(
    (value) => /\d/.test(value) && (moment.event !== undefined || /\D/.test(value)),
  );
  return values
    .filter((value) => !messages.some(({ words }) => hasAnyOf(words, [value])))
    .flatMap(
      (value) => sends.findLast((id) => carries(protocol.caption(trace.word(id), payloadOf(trace, id)), [value])) ?? [],
    );
}

/** Where the moment's timestamps come from: the events before them on their lanes, back to a receipt, and its message. */
function stampHistory(
  run: Simulation,
  { moment, notes, messages }: Spotlight,
  recent: readonly EventId[],
): readonly Part[] {
  const { trace } = run;
  if (moment.event === undefined && messages.length > 0) return [];
  const parts: Part[] = [];
  let effects = [moment.event ?? [], notes.map(({ event }) => event)].flat();
  for (let depth = 0; depth < LOOK_BACK.messages; depth += 1)
    effects = effects.flatMap((event) => {
      const own = recent.filter((id) => id <= event && trace.lane(id) === trace.lane(event) && isStamp(trace, id));
      const receipt = own.findIndex((id) => triggerOf(trace, id) !== undefined);
      const events = own.slice(0, Math.max(receipt + 1, 2 - depth));
      const sends = events.slice(0, receipt + 1).flatMap((id) => triggerOf(trace, id) ?? []);
      parts.push(partWith(run, sends, events));
      return trace.lanes.length > 3 ? [] : sends;
    });
  return parts;
}

/** For a picture that stands alone: the causes of what it shows, in place of the other moments. */
export function causesOf(story: Story, spotlight: Spotlight): readonly Part[] {
  const { run, moments } = story;
  const { trace, protocol } = run;
  const { moment: current, about, messages, values } = spotlight;
  if (protocol.logicalClock) return [];
  const earlier = moments.filter(({ moment }) => moment && moment.at < current.at).reverse();
  if (current.event === undefined) {
    const explains = (part: Part) => current.result !== 'fine' && part.moment?.phrases?.fault !== undefined;
    const likeness = (part: Part) =>
      Number(isKey(part)) + Number(explains(part)) + sharedData(about, aboutOf(run, part.moment));
    return earlier.toSorted((a, b) => likeness(b) - likeness(a)).slice(0, MAX_RECALLED);
  }
  const chain: EventId[] = [];
  const isSaid = (send: EventId) => hasValue(run, send, withoutStaleValues(about));
  // A sentence that sets the length of its chain has no use for the rest of it.
  const isWanted = (send: EventId) => !isRoutine(run, send) && (current.focus?.chain === undefined || isSaid(send));
  const first = Math.min(current.event, ...messages.filter(({ step }) => step === 1).map(({ send }) => send));
  for (
    let send = triggerOf(trace, first);
    send !== undefined && chain.length < LOOK_BACK.messages && isWanted(send);
    send = triggerOf(trace, send)
  )
    chain.push(send);
  const origins = values
    .filter(({ isNamed }) => isNamed)
    .slice(0, MAX_ORIGINS)
    .flatMap((one) => originOfValue(run, one) ?? [])
    .filter((send) => current.weight === 'harm' || isSaid(send));
  // What the other processes of the sentence have done since the first fault.
  const since = run.scenario.faults.find(({ kind }) => kind !== 'trigger')?.at ?? (hasBand(protocol) ? Infinity : 0);
  const deeds = earlier
    .filter(isKey)
    .filter(
      ({ moment }) =>
        moment &&
        moment.at >= since &&
        !run.scenario.clients.includes(moment.process ?? '') &&
        about.processes.includes(moment.process ?? '') &&
        moment.process !== current.process &&
        moment.title !== current.title,
    );
  return [...[...chain, ...origins].map((send) => partWith(run, [send], [])), ...deeds.slice(0, 1)];
}

/** How many processes and values two moments have in common. */
function sharedData(a: About, b: About): number {
  return intersection([...a.processes, ...a.values], [...b.processes, ...b.values]).size;
}

/** An outcome recalls the moments that have most in common with it, and a bad one those that tell a failure. */
const MAX_RECALLED = 3;
/** Each costs some replays. */
const MAX_ORIGINS = 3;

/** The message with which a process came to hold its first value, found by bisection. */
function originOfValue(run: Simulation, { lane, at, row }: LaneValues): EventId | undefined {
  const { trace } = run;
  const end = trace.countAt(at);
  const arrivals = range(Math.max(end - LOOK_BACK.events, 0), end).filter(
    (id) => trace.kind(id) === 'receive' && trace.lane(id) === lane,
  );
  const lacks = (time: TrueTime) =>
    row !== undefined &&
    !contentAt(run, time).cards[lane]?.rows.some((one) => one.label === row.label && !hasChanged(one, row));
  const arrival = arrivals[countWhile(arrivals, (id) => lacks(trace.at(id)))];
  const send = arrival !== undefined && lacks(trace.at(arrival) - 1) ? triggerOf(trace, arrival) : undefined;
  return send === undefined || isRoutine(run, send) ? undefined : send;
}

/** The last routine messages of the moment's process, or of the one that fell silent. */
export function latestMessages(run: Simulation, { moment, silences, crashes }: Spotlight): readonly Part[] {
  const { trace } = run;
  const [crashed] = crashes.map((id) => trace.lanes[trace.lane(id)]);
  const lane = trace.lanes.indexOf(silences[0]?.from ?? moment.process ?? crashed ?? '');
  const end = firstFrom(trace, moment.at);
  const sends = range(Math.max(end - LOOK_BACK.events, 0), end).filter(
    (id) => trace.kind(id) === 'send' && isRoutine(run, id) && (lane < 0 || trace.lane(id) === lane),
  );
  return sends
    .slice(-LOOK_BACK.routine)
    .reverse()
    .map((send) => partWith(run, [send], []));
}
