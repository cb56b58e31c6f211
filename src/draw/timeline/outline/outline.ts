/**
 * Chooses what the timeline draws of a run, and its axis. A run has far more messages than fit, so:
 *
 * 1. It is cut into *parts*, such as the messages of one moment (`parts.ts`). Each part lists its *needs*: an arrow
 *    from 10 ms to 30 ms, for example, needs that span to be some ems wide.
 * 2. Some parts are always drawn: the faults, and the *spotlight*, which is the moment being told.
 * 3. The others are added by importance, for as long as the total width fits the *room*.
 * 4. `allot.ts` turns the needs into the axis. A span in which messages are left out becomes a narrow *fold*.
 */

import { group, pairs } from 'd3';
import { clamp } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { ClockKind } from '../../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import type { FoldedAxis } from '../../../story/view/view.ts';
import { emsOf } from '../axes/plane.ts';
import { stampAtSpot, stampWidth } from '../causality/stamps.ts';
import { placedFaults } from '../faults/fault-clips.ts';
import { noteWidth } from '../labels/notes.ts';
import { stepLabelsAt } from '../labels/step-labels.ts';
import { callsOf, intervalsAt, outcomeText } from '../lanes/operations.ts';
import type { Flight } from '../messages/endings.ts';
import type { Spotlight } from '../moment/spotlight.ts';
import { valueWidth } from '../moment/value-items.ts';
import { allot, type Gap, type Need, spacingFor, totalRoom } from './allot.ts';
import { clearOfStamps } from './clear-stamps.ts';
import { causesOf, contextOf, latestMessages } from './context.ts';
import { foldTest } from './folds.ts';
import { markedEvents, visiblePart } from './marked-parts.ts';
import { isKey, MAX_FLIGHTS, type Part, partOf, type Story, wholeOf } from './parts.ts';

export interface Outline extends FoldedAxis {
  readonly flights: readonly Flight[];
  /** Timestamps, step labels and operations are drawn at these events only. */
  readonly events: readonly EventId[];
  /** The moments that are not folded. */
  readonly moments: readonly Moment[];
  /** What comes after this time is not told. */
  readonly end: TrueTime;
  /** The room that its own parts ask for. */
  readonly needs: readonly Need[];
  /** The width in which nothing is squeezed, in ems. */
  readonly room: number;
}

export interface OutlineOptions {
  /** The width of the lane area in ems. */
  readonly room: number;
  /** Parts may need this much in all, and are squeezed into `room`. Defaults to a little more than that. */
  readonly budget?: number | undefined;
  readonly spotlight: Spotlight | undefined;
  readonly clock: ClockKind | undefined;
  /** A picture that stands alone has only the time from its first cause to its moment. */
  readonly standsAlone?: boolean | undefined;
  /** What comes later is behind a veil, so it is folded too. */
  readonly hiddenFrom?: TrueTime | undefined;
  /** Without a spotlight, the moments nearest to this time are drawn first. */
  readonly focusAt?: TrueTime | undefined;
  /** Without a spotlight: parts that are drawn whatever room they need, and parts that are tried before all others. */
  readonly given?: Readonly<Record<'required' | 'wanted', readonly Part[]>>;
  /** Another run on the same axis, and the room that it needs. */
  readonly other?: Pick<Story, 'run'> & Pick<Outline, 'needs'>;
}

/** The room of a time in which nothing is drawn, in ems. */
const IDLE = { short: 0.8, folded: 3.4 } as const;
/** A time in which a message travels starts with its share of `whole`, in ems. */
const BUSY = { whole: 16, most: 2.5 } as const;
/** Parts may need this much more than there is. They are then squeezed. */
const SQUEEZE = 1.12;
/** The room before a picture's first fault, in ems. */
const LEAD_IN = 4;
const FEWEST_FLIGHTS = 2;
/** A picture that stands alone adds no more arrows than these to those of its moment. */
const MAX_EXTRA_FLIGHTS = 7;
/** The share of the width that a veil takes. */
const VEIL = 0.22;
/** Half a microsecond, in which nothing can happen. After the last event it holds the values and timestamps. */
const INSTANT = 0.5;

/** All that is fixed before the parts are chosen. */
interface Plan extends OutlineOptions {
  readonly story: Story;
  /** The time of the last event to draw, and the time at which the drawing ends. */
  readonly last: TrueTime;
  readonly end: TrueTime;
  /** The axis covers only what is drawn, and not the whole chapter. */
  readonly isCropped: boolean;
  isFold(gap: TimeSpan): boolean;
  labelNeeds(events: readonly EventId[]): readonly Need[];
}

export function outlineOf(story: Story, options: OutlineOptions): Outline {
  const { run, span } = story;
  const plan = planOf(story, options);
  const { room, other, end } = plan;
  const parts = chooseParts(plan);
  const drawn = { flights: flightsOf(parts), events: eventsOf(parts) };
  const gaps = other ? gapsOf(plan, parts) : clearOfStamps(run, drawn, gapsOf(plan, parts), room);
  return {
    span: plan.isCropped ? { from: gaps[0]?.from ?? span.from, to: end } : span,
    room: totalRoom(gaps),
    spacing: spacingFor(gaps, room, Math.max(run.scenario.duration, other?.run.scenario.duration ?? 0)),
    needs: needsOf(plan, parts),
    ...drawn,
    moments: [...new Set(parts.flatMap(({ moment }) => moment ?? []))],
    folds: gaps.filter((gap) => !gap.isBusy && gap.to <= end && plan.isFold(gap)),
    end: end < span.to ? end : Infinity,
  };
}

function planOf(story: Story, options: OutlineOptions): Plan {
  const { span } = story;
  const { spotlight, standsAlone, hiddenFrom, other } = options;
  const isCropped = standsAlone === true && spotlight !== undefined;
  const last = clamp(hiddenFrom ?? (isCropped ? spotlight.span.to : span.to), span.from, span.to);
  const end = isCropped ? last + INSTANT : Math.min(last + INSTANT, span.to);
  const foldTests = [story, other ?? []].flat().map((one) => foldTest(one.run.trace, span));
  const labelNeeds = labelNeedsOf({ ...story, span: { from: span.from, to: end } }, options);
  return { ...options, story, last, end, isCropped, labelNeeds, isFold: (gap) => foldTests.some((test) => test(gap)) };
}

function chooseParts(plan: Plan): readonly Part[] {
  const { story, spotlight, standsAlone, last } = plan;
  const required = requiredParts(plan);
  const own = flightsOf(required).length;
  const maxFlights = standsAlone ? Math.max(own, FEWEST_FLIGHTS) + MAX_EXTRA_FLIGHTS : Math.max(own, MAX_FLIGHTS);
  const addIfItFits = partAdder(plan, maxFlights);
  const parts = candidatesOf(story, plan, last).reduce(addIfItFits, required);
  // A run of nothing but heartbeats shows the last of them.
  const isEmpty = spotlight && own === 0 && flightsOf(parts).length < FEWEST_FLIGHTS && !isAboutLogs(spotlight);
  return isEmpty ? latestMessages(story.run, spotlight).reduce(addIfItFits, parts) : parts;
}

/** The parts that are drawn whatever room they need. */
function requiredParts({ story: { run, landmarks }, spotlight, clock, given }: Plan): readonly Part[] {
  const values = spotlight && !clock && !run.protocol.logicalClock ? valueNeeds(spotlight) : [];
  const main = spotlight ? partOf(run, spotlight, true) : (given?.required ?? []);
  return [main, markedEvents(run.trace, spotlight), bare([...values, ...landmarks])]
    .flat()
    .map((part) => visiblePart(run.trace, spotlight, part));
}

/** A reducer that adds a part, unless that gives too many arrows or needs too much width. */
function partAdder(plan: Plan, maxFlights: number): (parts: readonly Part[], part: Part) => readonly Part[] {
  const { spotlight, isCropped, last, room, budget = room * SQUEEZE } = plan;
  const { trace } = plan.story.run;
  return (parts, part) => {
    const more = [...parts, visiblePart(trace, spotlight, isCropped ? endedBy(trace, part, last) : part)];
    return flightsOf(more).length <= maxFlights && totalRoom(gapsOf(plan, more)) <= budget ? more : parts;
  };
}

function needsOf({ labelNeeds }: Plan, parts: readonly Part[]): readonly Need[] {
  return [...parts.flatMap(({ needs }) => needs), ...labelNeeds(eventsOf(parts))];
}

/** Divides the axis into spans of time, each with the width that these parts ask for. */
function gapsOf(plan: Plan, parts: readonly Part[]): readonly Gap[] {
  const { story, end, spotlight, room, other } = plan;
  const { run, span } = story;
  const needs = needsOf(plan, parts);
  const idleRoom = (gap: TimeSpan) => (plan.isFold(gap) ? IDLE.folded : IDLE.short);
  if (plan.isCropped) return croppedGaps(story, needs, end, idleRoom);
  // Values stand after the playhead, and need the room more than a veil does.
  const later = spotlight?.values.length ? IDLE.folded : room * VEIL;
  return [
    ...allot({ from: span.from, to: end }, [...needs, ...(other?.needs ?? [])], idleRoom, busyRoomIn(span)),
    ...laterGaps(run.trace, { from: end, to: span.to }, flightsOf(parts), later),
  ];
}

/** The time from the first fault or drawn event to `end`. Half a microsecond before it shows how things stood. */
function croppedGaps(
  { run, span }: Story,
  needs: readonly Need[],
  end: TrueTime,
  idleRoom: (gap: TimeSpan) => number,
): readonly Gap[] {
  const faults = placedFaults(run.scenario.faults, run.trace).filter(
    (one) => one.kind !== 'trigger' && !('message' in one),
  );
  const drawn = needs.filter(({ isBackground, isCurrent }) => isCurrent || !isBackground).map(({ from }) => from);
  const begin = Math.min(...faults.map(({ at }) => at), ...drawn);
  // A single instant tells nothing without its past.
  const from = begin < end - 1 ? Math.max(begin - INSTANT, span.from) : span.from;
  const lead = { from, to: from, room: faults.some(({ at }) => at === from + INSTANT) ? LEAD_IN : 0 };
  const inside = needs.filter((need) => need.to >= from && (!need.isBackground || need.from <= end - INSTANT));
  return allot({ from, to: end }, [lead, ...inside], idleRoom, busyRoomIn({ from, to: end })).map((gap) =>
    gap.to - gap.from < 1 ? { ...gap, isRigid: true } : gap,
  );
}

/** Under a slow message, a long gap gets room of its own, so that distant events do not look simultaneous. */
function busyRoomIn(span: TimeSpan): (gap: TimeSpan) => number {
  return ({ from, to }) => Math.min((BUSY.whole * (to - from)) / (span.to - span.from), BUSY.most);
}

/** Without the messages that would leave the picture. */
function endedBy(trace: Trace, part: Part, last: TrueTime): Part {
  const flights = part.flights.filter(({ end }) => end >= 0 && trace.at(end) <= last);
  return { ...part, flights, needs: part.needs.filter(({ to, isBusy }) => !isBusy || to <= last) };
}

/** The parts up to `last` that are drawn if they fit, the most important first. */
function candidatesOf(
  story: Story,
  { spotlight, standsAlone, focusAt, given }: OutlineOptions,
  last: TrueTime,
): readonly Part[] {
  const { run, span, roles } = story;
  const others = standsAlone && spotlight ? causesOf(story, spotlight) : byImportance(story, spotlight, focusAt);
  const begin = standsAlone ? Math.min(run.scenario.faults[0]?.at ?? Infinity, spotlight?.span.from ?? 0) : 0;
  return [
    given?.wanted ?? [],
    standsAlone && spotlight && isAboutLogs(spotlight) ? [] : (wholeOf(run, { ...span, to: last }, standsAlone) ?? []),
    spotlight ? contextOf(run, spotlight, last, standsAlone) : [],
    others.filter(({ moment }) => (moment?.at ?? 0) <= last),
    bare(roles.filter(({ to }) => to > begin)),
  ].flat();
}

function isAboutLogs({ messages, values }: Spotlight): boolean {
  return messages.length === 0 && values.some(({ items }) => items[0]?.column);
}

export function bare(needs: readonly Need[]): Part {
  return { flights: [], events: [], needs: needs.map((need) => ({ ...need, isBackground: true })) };
}

/** Most of their room comes before the next arrival, so that a message on its way does not seem to have arrived. */
function laterGaps(trace: Trace, { from, to }: TimeSpan, flights: readonly Flight[], room: number): readonly Gap[] {
  const next = Math.min(to, ...flights.map(({ end }) => (end < 0 ? to : trace.at(end))).filter((at) => at > from));
  const gaps = [
    { from, to: next, room },
    { from: next, to, room: IDLE.short },
  ];
  return gaps
    .filter((gap) => gap.to > gap.from)
    .map((gap) => ({ ...gap, isBusy: false, isCurrent: false, isRigid: true }));
}

/** The neighbours of the current moment come first, causes before consequences, and key moments before others. */
function byImportance({ moments }: Story, spotlight: Spotlight | undefined, focusAt = -1): readonly Part[] {
  const at = spotlight?.moment.at ?? focusAt;
  const now = moments.findLastIndex(({ moment }) => (moment?.at ?? 0) <= at);
  const distanceOf = (part: Part) => {
    const ahead = moments.indexOf(part) - now;

    return Math.abs(ahead) <= 1 ? 0 : Math.abs(ahead + 0.4) / (isKey(part) ? 3 : 1);
  };
  return moments
    .filter(({ moment }) => moment?.at !== spotlight?.moment.at)
    .sort((a, b) => distanceOf(a) - distanceOf(b));
}

function flightsOf(parts: readonly Part[]): readonly Flight[] {
  return [...new Map(parts.flatMap(({ flights }) => flights).map((one) => [`${one.send} ${one.end}`, one])).values()];
}

export function eventsOf(parts: readonly Pick<Part, 'flights' | 'events'>[]): readonly EventId[] {
  const ends = parts.flatMap(({ flights }) =>
    flights.flatMap(({ send, end, ending }) => (ending === 'arrived' ? [send, end] : [send])),
  );
  return [...new Set([...ends, ...parts.flatMap(({ events }) => events)])].sort((a, b) => a - b);
}

export function valueNeeds({ moment, values, span }: Spotlight): readonly Need[] {
  const after = (at: TrueTime, room: number) => ({ from: at, to: at, room, isCurrent: true });

  return [
    after(moment.at, 4),
    after(span.to, span.to > moment.at || moment.event === undefined ? 3 : Math.max(noteWidth(moment.title) + 2, 6)),
    ...values.map((one) =>
      after(
        one.isLeft ? one.at - INSTANT : one.at,
        0.95 * Math.max(valueWidth(one.items) + one.indent, noteWidth(one.note) + 1.5) + 1,
      ),
    ),
  ];
}

/** Keeps the timestamps and step labels of one lane apart, and gives each operation room for its words. */
function labelNeedsOf(
  { run, span }: Story,
  { clock, spotlight, standsAlone }: OutlineOptions,
): (events: readonly EventId[]) => readonly Need[] {
  const { trace, protocol } = run;
  const calls = callsOf(trace);
  const widthAt = (event: EventId) => {
    const stamp = clock && stampAtSpot(trace, event, clock, protocol.logicalClock !== undefined);
    if (stamp) return stampWidth(stamp.text) + (standsAlone ? 2.2 : 0.6);
    return Math.max(0, ...stepLabelsAt(run, [event]).map(({ text }) => 0.6 * emsOf(text) + 1));
  };
  const widths = new Map<EventId, number>();
  return (events) => {
    for (const event of events) if (!widths.has(event)) widths.set(event, widthAt(event));
    const labelled = events.filter((event) => widths.get(event));
    const apart = [...group(labelled, (event) => trace.lane(event)).values()].flatMap((own) => {
      const labels = own.map((event) => ({ at: trace.at(event), width: widths.get(event) ?? 0 }));
      return pairs([{ at: span.from, width: 0 }, ...labels, { at: span.to, width: 0 }], (a, b) => ({
        from: a.at,
        to: b.at,
        room: a.at === b.at ? 0 : (a.width + b.width) / 2 + (standsAlone && clock && a.width === 0 ? 1 : 0),
        isBackground: true,
      }));
    });
    const operations = intervalsAt(calls, events).map(({ from, to, operation }) => ({
      from,
      to,
      room: Math.min(0.85 * emsOf(outcomeText(operation, protocol.outcomeOf?.(operation))) + 1, 10),
      isCurrent: spotlight?.evidence.some((id) => trace.at(id) === to) === true,
    }));
    return [
      ...events.map((event) => ({ from: trace.at(event), to: trace.at(event), room: 0 })),
      ...apart,
      ...operations,
    ];
  };
}

/** From this zoom on, every message is drawn. */
const OPENING_ZOOM = 3;

/** Whether a view shows the outline. Inside a fold, zoomed far in or beyond the chapter, it shows every message. */
export function isOutlined({ spacing, span, folds }: Outline, { from, to }: TimeSpan): boolean {
  const zoom = (spacing(span.to) - spacing(span.from)) / (spacing(to) - spacing(from));
  const isWithin = (outer: TimeSpan) => from >= outer.from - 1 && to <= outer.to + 1;
  return zoom < OPENING_ZOOM && isWithin(span) && (zoom < 1.001 || !folds.some(isWithin));
}
