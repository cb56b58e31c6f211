/** Sorts the events of a trace into bands. Each lane keeps the order of the trace, and no event depends on later ones. */

import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId, TraceEvent } from '../../../core/model/trace/trace-event.ts';
import type { Badge, Phase, PhaseReader, Send } from '../../../core/scene/phases.ts';
import { handlerOf, triggeringMessage } from '../../../story/find-messages.ts';

export interface Band extends Pick<Phase, 'title' | 'round'> {
  readonly index: number;
  readonly first: EventId;
  /** The displayed number, from 1. Only bands with messages count. */
  readonly number: number;
  readonly arrows: Arrow[];
  /** In the order of the trace. */
  readonly stops: Stop[];
}

/** A point on a lane. Messages of one band that leave or arrive at one instant share it. */
export interface Stop {
  /** `loss`: a message finds the process down. `status`: a crash, restart, pause or resume. */
  readonly kind: 'send' | 'arrival' | 'loss' | 'step' | 'status';
  readonly process: ProcessId;
  readonly band: number;
  /** Its first event. */
  readonly event: EventId;
  readonly at: TrueTime;
  /** The starts of the arrows that end here. */
  readonly sources: Stop[];
  readonly badges: EventBadge[];
}

export type EventBadge = Badge & { readonly event: TraceEvent };

export interface Arrow extends Phase {
  readonly send: Send;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly start: Stop;
  /** Its arrivals and losses. One that the network loses has no stop; one that is overtaken ends in a later band. */
  readonly ends: { readonly event: EventId; readonly stop: Stop | undefined }[];
}

interface Reading {
  readonly trace: Trace;
  readonly bands: Band[];
  readonly arrows: Map<EventId, Arrow>;
  readonly lanes: Map<ProcessId, Stop[]>;
  /** The stops of the first band, which can begin before its first message. */
  readonly firstStops: Stop[];
}

const STATUS_EVENTS: readonly string[] = ['crash', 'restart', 'pause', 'resume'];
/** A process sends so many times in one band. Then the next band begins. */
const MAX_SENDS = 4;

/** The bands are filled during this call and never changed afterwards. */
export function readBands(
  trace: Trace,
  first: EventId,
  reader: PhaseReader,
  lanes: readonly ProcessId[],
): readonly Band[] {
  const reading: Reading = { trace, bands: [], arrows: new Map(), lanes: new Map(), firstStops: [] };
  const effects: TraceEvent[] = [];
  for (let id = first; id < trace.length; id += 1) {
    const kind = trace.kind(id);
    const process = trace.lanes[trace.lane(id)] ?? '';
    const [effect] = effects;
    if (effect && (effect.process !== process || handlerOf(trace, id) !== handlerOf(trace, effect.id)))
      addEffects(reading, effects.splice(0), reader);
    if (kind === 'receive' || kind === 'lost') addEnd(reading, id);
    if (!lanes.includes(process)) continue;
    if (STATUS_EVENTS.includes(kind)) addStatus(reading, process, id);
    const event = trace.seen(id);
    if (kind === 'step' || kind === 'respond' || (event.kind === 'send' && lanes.includes(event.to)))
      effects.push(event);
  }
  addEffects(reading, effects, reader);
  return reading.bands;
}

/** A handler is atomic, so its badges stand at its cause, or else at its messages, whichever it recorded first. */
function addEffects(reading: Reading, events: readonly TraceEvent[], reader: PhaseReader): void {
  const { id, process = '' } = events[0] ?? {};
  if (id === undefined) return;
  const badges = events.flatMap((event) => {
    const badge = event.kind === 'send' ? undefined : reader.badgeOf?.(event);
    return badge ? { ...badge, event } : [];
  });
  const { title } = badges.find((badge) => badge.title) ?? {};
  const arrival = reading.arrows.get(triggeringMessage(reading.trace, id) ?? -1)?.ends.at(-1)?.stop;
  const cause = arrival ?? (title === undefined ? undefined : addTitledStep(reading, process, id, title));
  const starts = events.flatMap((event) => {
    const phase = event.kind === 'send' ? reader.phaseOf(event) : undefined;
    return event.kind === 'send' && phase ? addArrow(reading, event, phase, cause).start : [];
  });
  if (badges.length > 0) (cause ?? starts.at(-1) ?? addStop(reading, 'step', process, id)).badges.push(...badges);
}

/** A crash stands before the end of a message that is on its way to the process. */
function addStatus(reading: Reading, process: ProcessId, event: EventId): void {
  const isCrash = reading.trace.kind(event) === 'crash';
  const reached = reading.lanes.get(process)?.at(-1)?.band ?? 0;
  const band = isCrash ? reading.bands.slice(reached).findLast((one) => isAwaited(one, process)) : undefined;
  addStop(reading, 'status', process, event, band?.index);
}

function isAwaited({ arrows }: Band, process: ProcessId): boolean {
  return arrows.some(({ to, ends }) => to === process && ends.length === 0);
}

function addTitledStep(reading: Reading, process: ProcessId, event: EventId, title: string): Stop {
  const reached = reading.lanes.get(process)?.at(-1)?.band ?? -1;
  const shared = reading.bands
    .slice(-2)
    .find((one) => one.arrows.length === 0 && one.title === title && one.index > reached);
  return addStop(reading, 'step', process, event, (shared ?? open(reading, { title }, event, 0)).index);
}

function addArrow(reading: Reading, send: Send, phase: Phase, cause: Stop | undefined): Arrow {
  const { process: from = '', to, id } = send;
  const same = reading.bands.findLast(
    ({ title, round, arrows }) => arrows.length > 0 && title === phase.title && round === phase.round,
  );
  const start =
    (same && startIn(reading, same, send, cause)) ??
    addStop(reading, 'send', from, id, open(reading, phase, id, 1).index);
  const arrow = { ...phase, send, from, to, start, ends: [] };
  reading.bands[start.band]?.arrows.push(arrow);
  reading.arrows.set(id, arrow);
  return arrow;
}

/** Where the message leaves in an existing band; undefined if it needs a new one. */
function startIn(reading: Reading, same: Band, send: Send, cause: Stop | undefined): Stop | undefined {
  const { index } = same;
  const { process = '', id, at } = send;
  const lane = reading.lanes.get(process) ?? [];
  const last = lane.at(-1);
  const sends = lane.filter(({ kind, band }) => kind === 'send' && band === index);
  const previous = sends.at(-1);
  if (previous?.at === at && (previous === last || previous.event >= (cause?.event ?? id))) return previous;
  if ((last?.band ?? 0) > index || sends.length >= MAX_SENDS) return undefined;
  if (cause?.sources.some(({ band }) => band === index)) return undefined;
  // A message that answers nothing, such as a retry, gets a band of its own once something else has happened.
  const isLatest = index === reading.bands.length - 1 && (previous === undefined || previous === last);
  const crosses = previous === undefined && isAwaited(same, process);
  return cause || isLatest || crosses ? addStop(reading, 'send', process, id, index) : undefined;
}

function addEnd(reading: Reading, event: EventId): void {
  const { trace, arrows } = reading;
  const arrow = arrows.get(trace.cause(event));
  const kind = trace.kind(event) === 'receive' ? 'arrival' : trace.word(event) === 'crashed' ? 'loss' : undefined;
  arrow?.ends.push({ event, stop: kind && endStop(reading, arrow, kind, event) });
}

function endStop(reading: Reading, { to, start }: Arrow, kind: Stop['kind'], event: EventId): Stop {
  const lane = reading.lanes.get(to) ?? [];
  const at = reading.trace.at(event);
  const shared = lane.findLast(
    (one) => one.kind === kind && one.at === at && one.event > start.event && one.sources[0]?.band === start.band,
  );
  const stop = shared ?? addStop(reading, kind, to, event, Math.max(start.band, lane.at(-1)?.band ?? 0));
  stop.sources.push(start);
  return stop;
}

function addStop(
  { trace, bands, lanes, firstStops }: Reading,
  kind: Stop['kind'],
  process: ProcessId,
  event: EventId,
  band: number = Math.max(0, bands.length - 1),
): Stop {
  const stop = { kind, process, band, event, at: trace.at(event), sources: [], badges: [] };
  (bands[band]?.stops ?? firstStops).push(stop);
  lanes.set(process, [...(lanes.get(process) ?? []), stop]);
  return stop;
}

function open(
  { bands, firstStops }: Reading,
  { title, round }: Pick<Phase, 'title' | 'round'>,
  first: EventId,
  step: 0 | 1,
): Band {
  const number = (bands.at(-1)?.number ?? 0) + step;
  const band = {
    title,
    round,
    index: bands.length,
    first,
    number,
    arrows: [],
    stops: bands.length > 0 ? [] : firstStops,
  };
  bands.push(band);
  return band;
}

/** The band with the arrows of the first `events` events. It keeps all its stops. */
export function bandAt(band: Band, events: number): Band {
  return {
    ...band,
    arrows: band.arrows
      .filter(({ send }) => send.id < events)
      .map((arrow) => ({ ...arrow, ends: arrow.ends.filter(({ event }) => event < events) })),
  };
}
