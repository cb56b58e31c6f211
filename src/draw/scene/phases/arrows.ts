/** Routes and styles the arrows of the visible bands. Focus messages and those to the acting process are emphasized. */

import { type Box, between, clamp, type Point, padded } from '../../../core/base/geometry.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { hueNamedIn } from '../../colors.ts';
import { passesThrough } from '../../track.ts';
import type { RoutedArrow } from '../elements/arrow-line.ts';
import { progressAt } from '../input/flights.ts';
import { messageUnderWay, sentMessage } from '../input/messages.ts';
import { partitionsAt, separates } from '../input/partitions.ts';
import { isPreparedSlide } from '../input/scene-input.ts';
import type { Arrow, Stop } from './bands.ts';
import { lanesBelowWalls } from './lanes.ts';
import { edgeAfter, type Grid } from './layout.ts';
import type { Story } from './story.ts';

const WEIGHTS = ['sibling', 'chain', 'key'];

/** The strongest come last, so that they are on top. Arrows go around the `boxes` unless two lanes leave them one gap to share. */
export function routeArrows(story: Story, grid: Grid, boxes: readonly Box[]): readonly RoutedArrow[] {
  const sent = story.bands.flatMap(({ arrows }) =>
    arrows.flatMap((arrow) => {
      const arrivals = arrow.ends.filter(({ stop }) => stop?.kind === 'arrival');
      return (arrivals.length > 0 ? arrivals : [arrow.ends.at(-1)]).flatMap((end) => {
        const style = styleOf(story, arrow, end?.event);
        const ends = endsOf(story, grid, arrow, end);
        const isStray = style.weight === 'sibling' && grid.placeOf(arrow.start) === undefined;
        return ends && !isStray
          ? { ...style, points: story.lanes.length > 2 ? routed(...ends, boxes, grid) : ends, endsAtFate: true }
          : [];
      });
    }),
  );
  const { box } = grid.columns.find(({ index }) => index === story.current) ?? {};
  const silent = story.input.focus
    .filter(({ fate, from, to }) => fate === 'silent' && story.lanes.includes(from) && story.lanes.includes(to))
    .flatMap((one) => (box ? { ...one, points: [one.from, one.to].map((id) => ({ x: box.x, y: grid.yOf(id) })) } : []));
  return [...sent, ...silent].sort((a, b) => WEIGHTS.indexOf(a.weight) - WEIGHTS.indexOf(b.weight));
}

/** An end in a band that is not shown lies at the edge, between two lanes. */
function endsOf(
  story: Story,
  grid: Grid,
  arrow: Arrow,
  end: Arrow['ends'][number] | undefined,
): readonly [Point, Point] | undefined {
  const { em, pitch, yOf, placeOf } = grid;
  const { start, from, to } = arrow;
  const first = placeOf(start);
  const stop = end?.stop;
  const last = stop && placeOf(stop);
  const lanes = (yOf(from) - yOf(to)) / pitch;
  const atEdge = ({ band }: Stop) => ({ x: edgeAfter(grid, band), y: yOf(to) + (Math.sign(lanes) * pitch) / 2 });
  if (first === undefined) return last && [atEdge(start), { x: last.x, y: yOf(to) }];
  const origin = { x: first.x, y: yOf(from) };
  // Heads that meet on one lane are fanned out, so that they can be counted.
  const fan = (stop?.sources.length ?? 0) > 1 ? 0.3 * em * clamp(lanes, -3, 3) : 0;
  if (stop) return [origin, last ? { x: last.x, y: yOf(to) + fan } : atEdge(stop)];
  const { way = 0 } = grid.columns.find(({ index }) => index === start.band) ?? {};
  const target = { x: first.x + way, y: yOf(to) };
  const latest = story.stops.findLast(({ process }) => process === to);
  const isOvertaken = latest && (placeOf(latest)?.right ?? edgeAfter(grid, latest.band)) > target.x + 1;
  // It stops short of the lane if it is lost, or if an arrival there would be out of order.
  const short =
    lanesBeyondPartition(story, arrow, end?.event) ?? (end ? 0.3 : isOvertaken ? Math.min(0.5, (2.2 * em) / pitch) : 0);
  return [origin, between(origin, target, 1 - short / Math.max(1, Math.abs(lanes)))];
}

/** How far the receiver lies behind the partition that stops the message. */
function lanesBeyondPartition(
  { input, lanes }: Story,
  { from, to, send }: Arrow,
  loss: EventId | undefined,
): number | undefined {
  const { run, world } = input;
  // A message that was sent into a partition is lost, even if that heals meanwhile.
  const doomed = world.drawnFlights.filter((one) => one.send === send.id && one.loss).map(({ sentAt }) => sentAt);
  const times = loss === undefined ? [world.at, ...doomed] : [run.trace.at(send.id), run.trace.at(loss)];
  const partitions = times.flatMap((at) => partitionsAt(run.scenario.faults, at));
  if (!partitions.some((one) => separates(one, from, to))) return undefined;
  const start = lanes.indexOf(from);
  const end = lanes.indexOf(to);
  const walls = partitions.flatMap((one) => lanesBelowWalls(one, lanes)).map((id) => lanes.indexOf(id) - 0.5);
  return Math.max(0, ...walls.filter((wall) => wall > start !== wall > end).map((wall) => Math.abs(end - wall)));
}

/** Straight, or else with a stretch between two lanes. */
function routed(start: Point, end: Point, boxes: readonly Box[], { pitch, em }: Grid): readonly Point[] {
  const isOpen = (points: readonly Point[]) => !boxes.some((box) => passesThrough(points, padded(box, 1)));
  if (isOpen([start, end])) return [start, end];
  const half = (Math.sign(end.y - start.y) * pitch) / 2;
  const step = Math.min(0.5 * em, (end.x - start.x) / 10);
  const detours = [end.y - half, start.y + half].flatMap((y) =>
    [0.9, 0.7, 0.5, 0.3, 0.15, 0.02].map((share) => [
      start,
      { x: between(start, end, share).x, y },
      { x: end.x - step, y },
      end,
    ]),
  );
  const bends = [
    [start, { x: end.x - step, y: end.y - half }, end],
    [start, { x: start.x + step, y: start.y + half }, end],
  ];
  return [...bends, ...detours].find(isOpen) ?? [start, end];
}

function styleOf({ input, bands }: Story, arrow: Arrow, end: number | undefined): Omit<RoutedArrow, 'points'> {
  const { run, world, content, focus } = input;
  const { from, to, send, isBad } = arrow;
  const { band } = arrow.start;
  const flight = end === undefined ? world.drawnFlights.find((one) => one.send === send.id) : undefined;
  const message = flight ? messageUnderWay(run, content.named, flight) : sentMessage(run, content.named, send.id, end);
  const focused = focus.find((one) => one.message?.send === send.id && one.weight !== 'sibling');
  const isAtCrashed = end !== undefined && message.fate === 'lost' && run.trace.word(end) === 'crashed';
  const fate = isAtCrashed ? 'crashed' : focused?.fate === 'missing' ? 'missing' : message.fate;
  const { arrows = [] } = bands[band] ?? {};
  const isInBand = arrow.ends.some(({ stop }) => stop?.band === band);
  const isSparse = arrows.length <= 4 && fate === 'arrived' && isInBand;
  const weight = focused?.weight ?? (isSparse ? 'chain' : 'sibling');
  const color =
    (focused?.tone ? undefined : hueNamedIn(arrow.says)) ??
    (isBad || fate === 'lost' ? 'fault' : focused ? undefined : 'muted');
  const { tone, mark } = focused ?? {};
  const words = mark === undefined ? '' : (focused?.words ?? '');
  const progress = flight &&
    fate === 'under way' &&
    !isPreparedSlide(input) && { progress: progressAt(message, world.at) };
  return { from, to, message, fate, weight, color, tone, mark, step: undefined, words, ...progress };
}
