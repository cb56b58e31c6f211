/** A few events and messages as a textbook draws them: in their true order, but not to scale. */
import { present } from '../../core/base/assert.ts';
import { type Box, boxAt, centreOf, type Point, padded } from '../../core/base/geometry.ts';
import { type Drawing, layer } from '../drawing.ts';
import { drawArrow } from '../scene/marks/arrow.ts';
import { line, rect, type Shape, text } from '../shapes.ts';
import { FONTS, textWidth } from '../text.ts';
import { passesThrough } from '../track.ts';

export interface DiagramEvent {
  readonly lane: number;
  readonly words: string;
  /** It has room for these words too, so that nothing moves when they are shown. */
  readonly widest: string;
  readonly isMarked: boolean;
  /** Of a send event: the receiver's lane. */
  readonly to?: number;
  /** Of a receive event: the place of its send event. */
  readonly from?: number;
}

const MARGIN = 10;
const ROW = 72;
const HEIGHT = 26;
/** The least distance from one event to the next in time, and between two on a lane. */
const STEP = 20;
const GAP = 10;
/** The length of the arrow of a message that has not arrived. */
const UNDER_WAY = 28;

export function eventDiagram(lanes: readonly string[], events: readonly DiagramEvent[]): Drawing {
  const names = lanes.map((name, lane) => text(name, { x: MARGIN, y: yOf(lane) }, FONTS.strong, 'ink'));
  const left = Math.max(...names.map(({ box }) => box.width)) + 2 * MARGIN;
  const boxes = arrange(events, left);
  const width = Math.max(...boxes.map((box) => box.x + box.width)) + 2 * MARGIN;
  const lines = lanes.map((_, lane) =>
    line(
      [left, width].map((x) => ({ x, y: yOf(lane) })),
      { stroke: 'line', strokeWidth: 2 },
    ),
  );
  const arrows = events.flatMap((event, place) =>
    drawMessage(event, present(boxes[place], 'box'), boxes[events.findIndex(({ from }) => from === place)]),
  );
  const pills = events.flatMap((event, place) => drawEvent(event, present(boxes[place], 'box')));
  const height = yOf(lanes.length - 1) + HEIGHT / 2 + MARGIN;
  return { width, height, layers: [layer([...names, ...lines, ...arrows, ...pills])] };
}

function yOf(lane: number): number {
  return MARGIN + HEIGHT / 2 + lane * ROW;
}

/** A receive event moves right until its arrow hits no event on a lane that it crosses. */
function arrange(events: readonly DiagramEvent[], left: number): readonly Box[] {
  const boxes: Box[] = [];
  let x = left;
  for (const { lane, widest, from } of events) {
    const size = { width: Math.max(HEIGHT, textWidth(widest, FONTS.value) + 12), height: HEIGHT };
    const before = boxes.findLast((_, place) => events[place]?.lane === lane);
    x = Math.max(x + STEP, (before ? before.x + before.width : left) + GAP + size.width / 2);
    const send = boxes[from ?? -1];
    const inTheWay = boxes.filter((box) => send && (box.y - send.y) * (centreOf(box).y - yOf(lane)) < 0);
    const isBlocked = (end: Box) => send && inTheWay.some((box) => passesThrough(between(send, end), padded(box, 7)));
    while (isBlocked(boxAt({ x, y: yOf(lane) }, size))) x += 4;
    boxes.push(boxAt({ x, y: yOf(lane) }, size));
  }
  return boxes;
}

/** From the edge of one box to the facing edge of the other. */
function between(send: Box, receive: Box): readonly [Point, Point] {
  const down = Math.sign(receive.y - send.y) * (HEIGHT / 2);
  return [
    { x: centreOf(send).x, y: centreOf(send).y + down },
    { x: centreOf(receive).x, y: centreOf(receive).y - down },
  ];
}

function drawMessage({ lane, to }: DiagramEvent, send: Box, receive: Box | undefined): readonly Shape[] {
  if (to === undefined) return [];
  if (receive !== undefined) return drawArrow(between(send, receive), 'ink', { strokeWidth: 1.5 });
  const [start] = between(send, { ...send, y: yOf(to) });
  const end = { x: start.x + STEP / 2, y: start.y + Math.sign(to - lane) * UNDER_WAY };
  return drawArrow([start, end], 'muted', { strokeWidth: 1.5, dash: '2 3' });
}

function drawEvent({ words, isMarked }: DiagramEvent, box: Box): readonly Shape[] {
  return [
    rect(box, HEIGHT / 2, isMarked ? { fill: 'accent' } : { fill: 'surface', stroke: 'muted' }),
    text(words, centreOf(box), FONTS.value, isMarked ? 'surface' : 'ink', 'middle'),
  ];
}
