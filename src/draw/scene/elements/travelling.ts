/** Draws the messages that have no labelled arrow of their own: as dots that move, and as pills while they are held. */

import { type Box, boxAt, distanceToBox, type Point, type Size } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { cheapestPlace } from '../../label-place.ts';
import { circle, line, type Shape } from '../../shapes.ts';
import { passesThrough, pointOn, type Track, trackThrough, upTo, upToWall } from '../../track.ts';
import { foldedFlights, inSteps, progressAt } from '../input/flights.ts';
import { type Message, messageUnderWay } from '../input/messages.ts';
import { isPausedOnMoment, isPreparedSlide, type SceneInput } from '../input/scene-input.ts';
import { isUntold } from '../input/travelling-arrows.ts';
import { drawArrow, drawPill, headRoom, pillSize } from './arrow.ts';
import { reachedShare } from './arrow-line.ts';
import type { DrawnFocus } from './focus.ts';
import { isClear, type Occupied } from './labels.ts';

export interface DrawnFlight {
  readonly message: Message;
  /** Drawn as a small grey dot: a routine message, or one that a prepared slide does not mention. */
  readonly isFaint?: boolean;
  readonly track: Track;
  /** The position of a held message along its track, from 0 to 1. */
  readonly share?: number;
  /** Undefined if the message is drawn as a dot. */
  readonly pill?: Size;
  /**
   * The track as a faint line. Empty for a faint dot, or one that moves along a focus arrow. `arrowAt` draws the part
   * travelled.
   */
  readonly arrow: readonly Shape[];
  /** Centred on the origin; translate them by `positionOf`. */
  readonly shapes: readonly Shape[];
}

const ORIGIN = { x: 0, y: 0 };
export const DOT = { width: 12, height: 12 };
export const ROUTINE_DOT = { radius: 3.5, paint: { fill: 'muted', opacity: 0.45 } } as const;
const ARROW_WIDTH = 1.4;
/** Held messages beyond this number are drawn as dots. */
const MAX_PILLS = 16;
/** The gap between a pill and a card that keeps the arrowhead visible. */
const CARD_MARGIN = 9;
const SHARES = Array.from({ length: 25 }, (_, index) => index / 24);
/** The preferred position of a held message along its track: slightly past the middle. */
const HELD_SHARE = 0.58;
const COST = { besideTrack: 2, nearCard: 0.5, coversTrack: 0.6 };

export function positionOf({ message, track, share }: DrawnFlight, at: TrueTime, reducedMotion = false): Point {
  return pointOn(track, share ?? reachedShare(inSteps(progressAt(message, at), reducedMotion)));
}

/** The arrow from the sender to just ahead of the dot or pill. Only the shapes' path data changes over time. */
export function arrowAt(flight: DrawnFlight, at: TrueTime, reducedMotion = false): readonly Shape[] {
  const { message, track, share, arrow, pill = DOT } = flight;
  if (arrow.length === 0 || track.length === 0) return [];
  const middle = track.length * (share ?? reachedShare(inSteps(progressAt(message, at), reducedMotion)));
  // On a diagonal path the arrowhead needs more space to clear the pill.
  const body = boxAt(pointOn(track, middle / track.length), { ...pill, height: pill.height + 10 });
  let reached = middle;
  while (reached < track.length && distanceToBox(pointOn(track, reached / track.length), body) === 0) reached += 1;
  const way = upTo(track, (reached + headRoom(ARROW_WIDTH)) / track.length);
  return drawArrow(way, 'epoch-0', { strokeWidth: ARROW_WIDTH, dash: '5 4' });
}

/**
 * `wayOf` returns a path from card edge to card edge. A message that is counted in the label of a `focus` arrow moves
 * along that arrow instead.
 */
export function drawFlights(
  input: SceneInput,
  focus: readonly DrawnFocus[],
  wayOf: (message: Message) => readonly Point[] | undefined,
  occupied: Occupied,
): readonly DrawnFlight[] {
  const ways = messagesOf(input).flatMap((given) => {
    const carrier = given.isRoutine || given.waitsAt === 'link' ? undefined : carrierOf(given, focus);
    const points = carrier?.points ?? wayOf(given);
    if (points === undefined || (carrier && given.waitsAt)) return [];
    const toWall = given.blockedAt !== undefined && upToWall(points, occupied.walls);
    return { message: given, track: trackThrough(toWall || points), isCarried: carrier !== undefined };
  });
  const held = ways.filter(({ message }) => message.waitsAt === 'link');
  const dots = ways
    .filter((way) => !held.includes(way))
    .map(({ message, track, isCarried }): DrawnFlight => {
      if (message.isRoutine || isPreparedSlide(input))
        return {
          message,
          track,
          isFaint: true,
          arrow: [],
          shapes: [circle(ORIGIN, ROUTINE_DOT.radius, ROUTINE_DOT.paint)],
        };
      const arrow = isCarried ? [] : [line(track.points, { stroke: 'epoch-0', strokeWidth: 1.2, opacity: 0.3 })];
      return { message, track, arrow, shapes: [circle(ORIGIN, 4.5, { fill: 'epoch-0' })] };
    });
  const tracks = held.map(({ track }) => track);
  occupied.arrows.push(...tracks.map(({ points }) => points));
  return [...dots, ...held.map((way, index) => drawHeld(way, index < MAX_PILLS, tracks, occupied))];
}

function carrierOf({ from, to }: Message, focus: readonly DrawnFocus[]): DrawnFocus | undefined {
  return focus.find((one) => one.isUntold && one.from === from && one.to === to);
}

/**
 * The messages to draw as dots or pills. When paused on a moment, an exported file omits routine messages. A lesson's
 * question and an exported prepared slide show only held messages.
 */
function messagesOf(input: SceneInput): readonly Message[] {
  const { run, world, content, upcoming = [], isInteractive, hidesNotes } = input;
  const isLeftOut = ({ isRoutine, waitsAt }: Message) => {
    if (!isPausedOnMoment(input) || waitsAt === 'link') return false;
    return hidesNotes || (isPreparedSlide(input) ? isRoutine || !isInteractive : isRoutine && !isInteractive);
  };
  return [...foldedFlights(world.drawnFlights, world.undelivered).map(({ flight }) => flight), ...upcoming]
    .filter((flight) => isUntold(input, flight))
    .map((flight) => messageUnderWay(run, content.named, flight))
    .filter((message) => !isLeftOut(message))
    .sort((a, b) => a.send - b.send);
}

/**
 * A held message is a button, so it is always drawn. If its label fits nowhere, it gets a shorter one or becomes a dot.
 */
function drawHeld(
  { message, track }: Pick<DrawnFlight, 'message' | 'track'>,
  hasWords: boolean,
  tracks: readonly Track[],
  occupied: Occupied,
): DrawnFlight {
  const { words, shortWords = words, hue, isReply } = message;
  const others = tracks.filter((one) => one !== track);
  const penalty = ({ box }: { readonly box: Box }) =>
    !isClear(box, occupied, 1)
      ? Infinity
      : (isClear(box, occupied, CARD_MARGIN) ? 0 : COST.nearCard) +
        (others.some(({ points }) => passesThrough(points, box)) ? COST.coversTrack : 0);
  const placeOf = (size: Size) => cheapestPlace(placesOf(track, size), penalty);
  const text = (hasWords ? [words, shortWords] : []).find((one) => placeOf(pillSize(one)));
  const place = placeOf(text === undefined ? DOT : pillSize(text));
  if (place) occupied.labels.push(place.box);
  return {
    message: { ...message, words: text ?? words },
    track: place?.track ?? track,
    share: place?.share ?? HELD_SHARE,
    ...(text !== undefined && { pill: pillSize(text) }),
    arrow: [line((place?.track ?? track).points, { stroke: hue, strokeWidth: 1.2, opacity: 0.3 })],
    shapes:
      text === undefined
        ? [circle(ORIGIN, 5.5, { fill: isReply ? 'surface' : hue, stroke: hue, strokeWidth: 2 })]
        : drawPill(text, ORIGIN, hue, isReply),
  };
}

/** Candidate positions: on the track and, if the track is straight, on a parallel line on each side. */
function placesOf(own: Track, size: Size) {
  const [start = ORIGIN, end = ORIGIN, bend] = own.points;
  const isLevel = Math.abs(end.x - start.x) > Math.abs(end.y - start.y);
  const by = isLevel ? { x: 0, y: size.height / 2 + 2 } : { x: (size.width - size.height) / 2, y: 0 };
  return (bend ? [0] : [0, 1, -1]).flatMap((side) => {
    const track = { ...own, points: own.points.map(({ x, y }) => ({ x: x + side * by.x, y: y + side * by.y })) };
    return SHARES.map((share) => ({
      track,
      share,
      box: boxAt(pointOn(track, share), size),
      cost: Math.abs(share - HELD_SHARE) + Math.abs(side) * COST.besideTrack,
    }));
  });
}
