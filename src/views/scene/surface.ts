/** Hit testing for a scene. The priority is: faults, message labels, processes, edges, message dots, arrows, links. */

import { type Box, boxAt, centreOf, distance, distanceToBox, type Point, type Size } from '../../core/base/geometry.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { DrawnLink } from '../../draw/scene/elements/links.ts';
import { positionOf } from '../../draw/scene/elements/travelling.ts';
import type { Message } from '../../draw/scene/input/messages.ts';
import { DOT_RADIUS } from '../../draw/scene/layout/arrangement.ts';
import { placeOfPoint } from '../../draw/scene/layout/places.ts';
import { pairKey } from '../../draw/scene/needs/space-needs.ts';
import type { Picture } from '../../draw/scene/picture.ts';
import { distanceToTrack, pointOn, type Track, trackThrough } from '../../draw/track.ts';
import type { Target } from '../../story/view/selection.ts';
import type { Surface } from './use-stage-pointer.ts';

/** In pixels. Every target is at least 24 px wide. */
const REACH = { fault: 8, words: 5, card: 3, dot: 12, link: 12 };

export function messageTarget({ address, copy }: Message): Target {
  return { kind: 'message', message: address, copy };
}

export function linkTarget({ from, to }: Pick<DrawnLink, 'from' | 'to'>): Target {
  return { kind: 'link', from, to };
}

/** `now` reads the playhead, which keeps moving between renders. */
export function surfaceOf(
  picture: Picture,
  size: Size,
  now: () => TrueTime,
  reducedMotion: boolean,
  trail?: (pressedAt: number) => readonly TrueTime[],
): Surface {
  const { frame, scale, cards } = picture;
  const inPixels = ({ x, y, width, height }: Box): Box => ({
    x: (x - frame.x) * scale,
    y: (y - frame.y) * scale,
    width: width * scale,
    height: height * scale,
  });
  const boxes = new Map(cards.map(({ content, box }) => [content.id, inPixels(box)]));
  return {
    size,
    processes: [...boxes.keys()],
    places: new Map([...boxes].map(([id, box]) => [id, centreOf(box)])),
    timeAt: (point) => {
      const axis = picture.timeAxes?.find(({ box }) => distanceToBox(point, inPixels(box)) === 0);
      if (axis === undefined) return undefined;
      const { x, width } = inPixels(axis.box);
      return Math.max(0, Math.round(axis.from + ((point.x - x) / width) * (axis.to - axis.from)));
    },
    boxOf: (process) => boxes.get(process),
    placerOf: (process) => {
      const card = cards.find(({ content }) => content.id === process);
      if (card === undefined || !picture.movable?.includes(process)) return undefined;
      const { x, y } = centreOf(card.assigned ?? card.box);
      return (by) => placeOfPoint({ x: x + by.x / scale, y: y + by.y / scale }, frame);
    },
    gripOf: (index) => {
      const handle = picture.handles?.find((one) => one.index === index);
      const [symbol] = handle?.boxes ?? [];
      if (handle === undefined || symbol === undefined) return undefined;
      const stops = handle.stops().map(({ x, at }) => ({ x: (x - frame.x) * scale, at }));
      return { index, stops, ...centreOf(inPixels(symbol)) };
    },
    pick: ({ x, y }, pressedAt) =>
      pick(
        { x: frame.x + x / scale, y: frame.y + y / scale },
        picture,
        [now(), ...(pressedAt === undefined ? [] : (trail?.(pressedAt) ?? []))],
        reducedMotion,
      ),
  };
}

function pick(point: Point, picture: Picture, times: readonly TrueTime[], reducedMotion: boolean): Target | undefined {
  const { scale, cards, dots, flights, focus, timeAxes, handles = [] } = picture;
  const handle = nearest(handles, REACH.fault / scale, ({ boxes }) =>
    Math.min(...boxes.map((box) => distanceToBox(point, box))),
  );
  if (handle !== undefined) return { kind: 'fault', fault: handle.index };
  const moving = times.flatMap((at) =>
    flights
      .filter(({ message }) => message.sentAt <= at)
      .map((flight) => ({ ...flight, place: positionOf(flight, at, reducedMotion) })),
  );
  const words = [
    ...moving.flatMap(({ message, place, pill }) => (pill === undefined ? [] : [{ message, box: boxAt(place, pill) }])),
    // A chart draws its labels itself.
    ...focus.flatMap(({ message, box, shapes }) =>
      message && message.sentAt <= Math.max(...times) && (timeAxes || shapes.length > 0) ? [{ message, box }] : [],
    ),
  ];
  // The margin of a label does not cover the arrow next to it.
  const gaps = focus.map(({ points }) => distanceToTrack(point, trackThrough(points)));
  const label = nearest(words, Math.min(REACH.words / scale, ...gaps), ({ box }) => distanceToBox(point, box));
  if (label !== undefined) return messageTarget(label.message);
  const card = nearest(cards, REACH.card / scale, (one) =>
    Math.min(...[one, ...one.rows].map(({ box }) => distanceToBox(point, box))),
  );
  if (card !== undefined) return { kind: 'process', process: card.content.id };
  const tag = picture.tags?.find(({ box }) => distanceToBox(point, box) === 0);
  if (tag !== undefined) return { kind: 'process', process: tag.process };
  const [onRing] = nearest([...dots], DOT_RADIUS + REACH.card / scale, ([, place]) => distance(point, place)) ?? [];
  if (onRing !== undefined) return { kind: 'process', process: onRing };
  const lost = nearest(focus, REACH.words / scale, ({ cross }) => (cross ? distanceToBox(point, cross) : Infinity));
  if (lost?.message !== undefined) return messageTarget(lost.message);
  const edge = pickEdge(point, picture, gaps);
  if (edge !== undefined) return linkTarget(edge);
  const dot = nearest(moving, REACH.dot / scale, ({ place }) => distance(point, place));
  if (dot !== undefined) return messageTarget(dot.message);
  return pickLine(point, picture, times[0] ?? 0);
}

/** Messages run beside an edge of a graph, so the edge wins wherever it is nearer than their arrows. */
function pickEdge(
  point: Point,
  { links, flights, scale }: Picture,
  focusGaps: readonly number[],
): DrawnLink | undefined {
  const edges = links.filter(({ isEdge }) => isEdge);
  if (edges.length === 0) return undefined;
  const gaps = flights.map(({ track }) => distanceToTrack(point, track));
  return nearest(edges, Math.min(REACH.link / scale, ...focusGaps, ...gaps), ({ track }) =>
    distanceToTrack(point, track),
  );
}

/** An arrow stands for its message, whose controls offer the link too. So it hides the link that it runs along. */
function pickLine(point: Point, { scale, focus, flights, links, timeAxes }: Picture, at: TrueTime): Target | undefined {
  // Where lines meet, a message of the focus wins: the others have their pills, and a silence is no message.
  const arrows = [
    ...flights
      // By hand, a press on a message delivers it, so its line is left to the link.
      .filter(({ isFaint, message }) => !isFaint && message.sentAt <= at && message.waitsAt !== 'link')
      .map(({ message, track }) => ({ from: message.from, to: message.to, message, track, penalty: 1 })),
    ...focus.map(({ from, to, message, points, progress = 1 }) => {
      const track = trackThrough(points);
      // Of two messages on one line, the one that has come nearer to the press wins.
      const tieBreak = distance(point, pointOn(track, progress)) / 10_000;
      return { from, to, message, track, penalty: message ? tieBreak : 2 };
    }),
  ];
  const gap = ({ track, penalty = 0 }: { readonly track: Track; readonly penalty?: number }) =>
    distanceToTrack(point, track) + penalty;
  // In a chart, a press beside an arrow moves the playhead.
  const arrow = nearest(arrows, (timeAxes ? REACH.words : REACH.link) / scale, gap);
  const own = arrow && links.find(({ from, to }) => pairKey(from, to) === pairKey(arrow.from, arrow.to));
  const link = nearest(
    links.filter((one) => one.isSeen && one !== own),
    arrow ? gap(arrow) - REACH.words / scale : REACH.link / scale,
    gap,
  );
  if (link !== undefined) return linkTarget(link);
  return arrow && (arrow.message ? messageTarget(arrow.message) : linkTarget(own ?? arrow));
}

function nearest<Value>(values: readonly Value[], reach: number, measure: (value: Value) => number): Value | undefined {
  let best: Value | undefined;
  let least = reach;
  for (const value of values) {
    const own = measure(value);
    if (own <= least) [best, least] = [value, own];
  }
  return best;
}
