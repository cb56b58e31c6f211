/** Sorts the events of a trace into bands. An effect is never left of its cause, and no event depends on later ones. */

import type { Badge, Phase, PhaseReader, Send } from '../../../core/sim/protocol/scene-phases.ts';
import type { ProcessId } from '../../../core/sim/scenario.ts';
import type { Trace } from '../../../core/sim/trace/trace.ts';
import type { EventId, TraceEvent } from '../../../core/sim/trace/trace-event.ts';
import { triggerOf } from '../../../story/find-messages.ts';

export interface Band extends Pick<Phase, 'title' | 'round'> {
  readonly index: number;
  readonly first: EventId;
  /** The displayed number, from 1. Only bands with messages count. */
  readonly number: number;
  readonly arrows: Arrow[];
  readonly badges: (Badge & { readonly event: TraceEvent })[];
}

export interface Arrow extends Phase {
  readonly send: Send;
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly band: number;
  /** Its arrivals and losses. A message that another round overtook ends in a later band. */
  readonly ends: { readonly event: EventId; readonly band: number; readonly hasArrived: boolean }[];
}

interface Reading {
  readonly trace: Trace;
  readonly bands: Band[];
  readonly arrows: Map<EventId, Arrow>;
  /** The last band in which each process did or received something. */
  readonly reached: Map<ProcessId, number>;
  /** The band of each process's last crash, restart, pause or timeout. Nothing later is drawn before it. */
  readonly barriers: Map<ProcessId, number>;
}

export const STATUS_EVENTS: readonly string[] = ['crash', 'restart', 'pause', 'resume'];

/** The bands are filled during this call and never changed afterwards. */
export function readBands(
  trace: Trace,
  first: EventId,
  reader: PhaseReader,
  lanes: readonly ProcessId[],
): readonly Band[] {
  const reading: Reading = { trace, bands: [], arrows: new Map(), reached: new Map(), barriers: new Map() };
  // The messages of a handler follow its badges, whichever it recorded first.
  const sends: Send[] = [];
  const flush = () => {
    for (const send of sends.splice(0)) addArrow(reading, send, send.process ?? '', reader.phaseOf(send));
  };
  for (let id = first; id < trace.length; id += 1) {
    const kind = trace.kind(id);
    const process = trace.lanes[trace.lane(id)] ?? '';
    if (kind !== 'send' && kind !== 'step') flush();
    if (kind === 'receive' || kind === 'lost') addEnd(reading, id);
    if (STATUS_EVENTS.includes(kind)) reading.barriers.set(process, reading.bands.length - 1);
    if (!lanes.includes(process)) continue;
    const event = trace.seen(id);
    if (event.kind === 'send' && lanes.includes(event.to)) sends.push(event);
    if (kind === 'step' || kind === 'respond') addBadge(reading, event, process, reader.badgeOf?.(event));
  }
  flush();
  return reading.bands;
}

function addArrow(reading: Reading, send: Send, from: ProcessId, phase: Phase | undefined): void {
  if (phase === undefined) return;
  const { bands, arrows, reached, barriers } = reading;
  const cause = causeOf(reading, send.id);
  const last = reached.get(from) ?? -1;
  const same = bands.findLast(
    ({ title, round, arrows }) => arrows.length > 0 && title === phase.title && round === phase.round,
  );
  const isStraggler = cause !== undefined && bands[last]?.round === phase.round;
  const isInOrder = same !== undefined && same.index > Math.max(cause ?? -1, barriers.get(from) ?? -1);
  // A retry gets a band of its own once something else has happened.
  const isRetry = cause === undefined && same !== bands.at(-1) && same?.arrows.some((one) => one.from === from);
  const band = isInOrder && !isRetry && (same.index >= last || isStraggler) ? same : open(reading, phase, send.id, 1);
  const arrow = { ...phase, send, from, to: send.to, band: band.index, ends: [] };
  band.arrows.push(arrow);
  arrows.set(send.id, arrow);
  reached.set(from, Math.max(last, band.index));
}

function addEnd({ trace, bands, arrows, reached, barriers }: Reading, event: EventId): void {
  const arrow = arrows.get(trace.cause(event));
  if (arrow === undefined) return;
  const hasArrived = trace.kind(event) === 'receive';
  const last = reached.get(arrow.to) ?? -1;
  const { round, first = event } = bands[last] ?? {};
  // Messages that arrive at one instant stay together.
  const overtaken = round === arrow.round || trace.at(first) === trace.at(event) ? -1 : last;
  const getsThere = hasArrived || trace.word(event) === 'crashed';
  const band = getsThere ? Math.max(arrow.band, overtaken, barriers.get(arrow.to) ?? -1) : arrow.band;
  arrow.ends.push({ event, band, hasArrived });
  if (hasArrived) reached.set(arrow.to, Math.max(last, band));
}

function addBadge(reading: Reading, event: TraceEvent, process: ProcessId, badge: Badge | undefined): void {
  if (badge === undefined) return;
  const { bands, reached, barriers } = reading;
  const { title = '' } = badge;
  const last = reached.get(process) ?? -1;
  const cause = causeOf(reading, event.id);
  const shared = bands.slice(-2).find((one) => one.arrows.length === 0 && one.title === title && one.index >= last);
  const previous = bands.findLastIndex(({ badges }) => badges.some((one) => one.event.process === process));
  const band =
    (cause === undefined ? shared : bands[Math.max(cause, previous)]) ?? open(reading, { title }, event.id, 0);
  band.badges.push({ ...badge, event });
  reached.set(process, Math.max(last, band.index));
  if (cause === undefined) barriers.set(process, band.index);
}

/** The band in which the message arrived that led to the event. */
function causeOf({ trace, arrows }: Reading, event: EventId): number | undefined {
  return arrows.get(triggerOf(trace, event) ?? -1)?.ends.at(-1)?.band;
}

function open({ bands }: Reading, { title, round }: Pick<Phase, 'title' | 'round'>, first: EventId, step: 0 | 1): Band {
  const number = (bands.at(-1)?.number ?? 0) + step;
  const band = { title, round, index: bands.length, first, number, arrows: [], badges: [] };
  bands.push(band);
  return band;
}

/** The band restricted to the first `events` events. */
export function bandAt(band: Band, events: number): Band {
  return {
    ...band,
    arrows: band.arrows
      .filter(({ send }) => send.id < events)
      .map((arrow) => ({ ...arrow, ends: arrow.ends.filter(({ event }) => event < events) })),
    badges: band.badges.filter(({ event }) => event.id < events),
  };
}
