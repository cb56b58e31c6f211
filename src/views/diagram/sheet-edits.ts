/** Turns a press, a drag or a key on the space-time diagram into an edit of the drawing. */

import { present } from '../../core/base/assert.ts';
import { clamp, type Point } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Redrawing, Spot, TracedStroke } from '../../core/sim/strokes/strokes.ts';
import { AT_ONCE } from '../../core/sim/strokes/strokes.ts';
import type { DiagramChoices } from '../../draw/diagram/space-time/choices.ts';
import type { Dot } from '../../draw/diagram/space-time/content.ts';
import type { Layout } from '../../draw/diagram/space-time/layout.ts';
import { type DiagramPart, distanceToLane, dotAt, REACH } from './parts.ts';

export interface Sheet {
  readonly layout: Layout;
  readonly choices: Pick<DiagramChoices, 'lanes' | 'isToScale' | 'hasRows' | 'hasNumbers'>;
  readonly strokes: readonly TracedStroke[];
}

export interface Drag {
  readonly start: Point;
  readonly end: Point;
  /** The pointer has left its starting lane. If it returns there, the drag is a message from the process to itself. */
  readonly hasLeft: boolean;
}

/** In a diagram that is drawn to scale, events snap to a grid with about this many positions. */
const GRID = 80;
/** In grid units: how far a key moves an event, and how much later a new event is placed. */
const STEPS = { key: 2, added: 6 };

/** The strokes that begin or end at a dot. */
export function strokesAt({ strokes }: Pick<Sheet, 'strokes'>, dot: Place | undefined): readonly TracedStroke[] {
  return strokes.filter(({ stamps }) => [stamps.from, stamps.to ?? -1].some((stamp) => dot?.events?.includes(stamp)));
}

function strokesFrom({ strokes }: Sheet, { events }: Place): readonly TracedStroke[] {
  return strokes.filter(({ stamps }) => events?.includes(stamps.from));
}

export function redrawingForPress(sheet: Sheet, point: Point): Redrawing {
  return { erased: [], stroke: { from: freeSpot(sheet, sheet.layout.spotAt(point)) } };
}

/**
 * Dragging a dot along its lane moves it. A drag along a lane draws a bar instead if it starts at an empty spot, ends
 * on a later dot, or goes too far for a move. Any other drag sends a message.
 */
export function redrawingForDrag(sheet: Sheet, { start, end, hasLeft }: Drag): Redrawing | undefined {
  const { layout } = sheet;
  const grabbedDot = dotAt(layout, start);
  const from = grabbedDot ?? layout.spotAt(start);
  const to = layout.spotAt(end);
  const isOnLaterDot = (dotAt(layout, end)?.at ?? 0) > from.at;
  const move = grabbedDot && to.lane === from.lane && !hasLeft && !isOnLaterDot && moveDot(sheet, grabbedDot, to.at);
  if (move) return move;
  if (to.lane === from.lane && (to.at <= from.at || distanceToLane(layout, to.lane, end) > 2 * REACH)) return undefined;
  return (to.lane === from.lane && !hasLeft ? drawBar : drawMessage)(sheet, from, dotAt(layout, end) ?? to);
}

function drawBar(sheet: Sheet, start: Place, end: Place): Redrawing | undefined {
  const from = { ...freeSpot(sheet, start), ...(start.events && { at: start.at }) };
  const to = end.events ? { ...from, at: end.at } : freeSpot(sheet, end);
  const next = end.events ? undefined : { erased: [], stroke: { from: to } };
  return to.at - from.at > gridUnit(sheet)
    ? { erased: [], stroke: start.events ? undefined : { from }, next, bar: [from, to] }
    : undefined;
}

export function movedByKey(sheet: Sheet, dot: Dot, direction: number): Redrawing | undefined {
  return moveDot(sheet, dot, dot.at + direction * STEPS.key * gridUnit(sheet));
}

export function addedTo(sheet: Sheet, lane: number): Redrawing {
  const at = (sheet.layout.dots.at(-1)?.at ?? sheet.layout.content.span.from) + STEPS.added * gridUnit(sheet);
  return { erased: [], stroke: { from: freeSpot(sheet, { lane, at }) } };
}

export function sentTo(sheet: Sheet, dot: Dot, lane: number): Redrawing | undefined {
  return drawMessage(sheet, dot, { lane, at: dot.at + STEPS.added * gridUnit(sheet) });
}

type Place = Pick<Dot, 'lane' | 'at' | 'events'>;

/**
 * Draws a message. A local event at either end becomes its send or its receipt. Starting at a send makes that a
 * broadcast, and starting at a receipt sends an immediate reply.
 */
function drawMessage(sheet: Sheet, start: Place, end: Place): Redrawing | undefined {
  const [first, last] = [start, end].map((one) => strokesFrom(sheet, one)[0]);
  const from = first?.from ?? { ...freeSpot(sheet, start), ...(start.events && { at: start.at + AT_ONCE }) };
  const receipt = last && last.to === undefined && last.from.at > from.at ? last : undefined;
  const to = receipt?.from ?? freeSpot(sheet, { ...end, at: Math.max(end.at, from.at + gridUnit(sheet) / 2) });
  const erased = [first, receipt].flatMap((one) => (one && one.to === undefined ? one.fault : []));
  return to.at > from.at ? { erased, stroke: { from, to } } : undefined;
}

/**
 * Moves a dot. A send must stay before its receipts. In a diagram with rows, where both ends of a message are in one
 * row, such a move takes the whole message along. A reply that shares the dot of a receipt moves with it.
 */
function moveDot(sheet: Sheet, dot: Dot, at: TrueTime): Redrawing | undefined {
  const sends = strokesFrom(sheet, dot);
  const received = strokesAt(sheet, dot).find((one) => !sends.includes(one));
  const spot = freeSpot(sheet, { lane: dot.lane, at }, dot);
  const from = received ? { ...spot, at: spot.at + AT_ONCE } : spot;
  if (sends.some(({ to }) => to && to.at <= from.at) || (received && received.from.at >= spot.at))
    return sheet.choices.hasRows ? moveMessage(sheet, dot, spot.at) : undefined;
  const next = sends[0] && { erased: [sends[0].fault], stroke: { from, to: sends[0].to } };
  return received ? { erased: [received.fault], stroke: { from: received.from, to: spot }, next } : next;
}

function moveMessage(sheet: Sheet, dot: Dot, at: TrueTime): Redrawing | undefined {
  const [stroke, other] = strokesAt(sheet, dot);
  if (stroke?.to === undefined || other !== undefined) return undefined;
  const { dots, remarks, content } = sheet.layout;
  const times = [...dots.map((one) => one.at), ...remarks.flatMap(({ from, to }) => [from, to])];
  const next = Math.min(content.span.to, ...times.filter((time) => time > at));
  return {
    erased: [stroke.fault],
    stroke: { from: { ...stroke.from, at }, to: { ...stroke.to, at: Math.floor((at + next) / 2) } },
  };
}

/** A round time near `at` at which the lane has no event, and which lies between the same two events as `at`. */
function freeSpot(sheet: Sheet, { lane, at }: Place, except?: Dot): Spot {
  const { layout, choices } = sheet;
  const { from, to } = layout.content.span;
  const wanted = clamp(at, from + 1, to - 1);
  const others = layout.dots.filter((dot) => dot.event !== except?.event && (dot.lane === lane || !choices.isToScale));
  const fits = (time: TrueTime) =>
    time > from && time < to && others.every((dot) => (dot.at <= wanted ? dot.at < time : dot.at > time));
  const times = [gridUnit(sheet), 1000, 1].flatMap((unit) =>
    [0, 1, -1].map((by) => (Math.round(wanted / unit) + by) * unit),
  );
  return { process: present(choices.lanes[lane], 'lane'), at: times.find(fits) ?? Math.round(wanted) };
}

function gridUnit({ layout: { content } }: Sheet): number {
  return Math.max(1, Math.round((content.span.to - content.span.from) / GRID / 1000)) * 1000;
}

/** The arrow, bar or event that a change has drawn. undefined: the layout does not have it yet. */
export function drawnPart({ layout, choices }: Sheet, { stroke, bar }: Redrawing): DiagramPart | undefined {
  const spot = bar?.[0] ?? stroke?.to ?? stroke?.from;
  const index = layout.dots.findIndex(({ lane, at }) => at === spot?.at && choices.lanes[lane] === spot.process);
  if (index < 0) return undefined;
  return stroke?.to ? { of: 'arrow', index: layout.arrows.findIndex(({ to }) => to === index) } : { of: 'dot', index };
}
