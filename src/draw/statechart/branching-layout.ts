/** Lays out a branching statechart with dagre, across or down, whichever shows more of it. */
import { type EdgeLabel, Graph, type GraphLabel, layout, type NodeLabel } from '@dagrejs/dagre';
import { curveBasis, greatest, line } from 'd3';
import { present } from '../../core/base/assert.ts';
import { type Box, boxAt, clamp, contains, overlaps, type Point, type Size } from '../../core/base/geometry.ts';
import type { Statechart } from '../../core/sim/statechart/statechart.ts';
import { rounded } from '../shapes.ts';
import {
  boxesFor,
  type ChartLayout,
  headAt,
  isCrowded,
  LINE,
  labelSize,
  layersOf,
  MIN_SCALE,
  type PlacedArrow,
  type StateBox,
} from './chart-layout.ts';
import { arrowsOf, wrap } from './edges.ts';

/** The best first. Labels are wrapped after `characters`. */
const STYLES = [
  { isAcross: true, characters: 22 },
  { isAcross: false, characters: 22 },
  { isAcross: true, characters: 12 },
] as const;
const STATE_WIDTH = 108;
/** How far a self-loop reaches, px. */
const LOOP = 26;
/** The vertical moves that a label tries to get out of the way, px. */
const MOVES = [0, -8, 8, -16, 16, -24, 24, -32, 32, -40, 40, -48, 48];

const curveThrough = line<Point>(
  ({ x }) => x,
  ({ y }) => y,
)
  .curve(curveBasis)
  .digits(1);

export function branchingLayout(chart: Statechart, room: Size): ChartLayout {
  const shown = ({ width, height }: Size) =>
    Math.min(1, room.width / width / MIN_SCALE) * Math.min(1, room.height / height / MIN_SCALE);
  const layouts: ChartLayout[] = [];
  for (const style of STYLES) if (layouts.every((one) => shown(one) < 1)) layouts.push(arrange(chart, room, style));
  return present(greatest(layouts, shown), 'a layout');
}

function arrange(chart: Statechart, room: Size, { isAcross, characters }: (typeof STYLES)[number]): ChartLayout {
  const crowded = isCrowded(chart);
  const graph = new Graph<GraphLabel, NodeLabel, EdgeLabel>();
  const edgesep = crowded ? 4 : 8;
  graph.setGraph({ rankdir: isAcross ? 'LR' : 'TB', ranksep: 18, nodesep: 16, edgesep, marginx: 26, marginy: 8 });
  const sizes = boxesFor(chart, STATE_WIDTH, true);
  // dagre starts at the first state that it is given. Its keys are numbers, because users name states too.
  const order = layersOf(chart).flat();
  const keyOf = (id: string) => String(order.indexOf(id));
  for (const { id, width, height } of sizes.values()) graph.setNode(keyOf(id), { width, height });
  const arrows = arrowsOf(chart).map((arrow) => {
    const lines = wrap(arrow.words, characters);
    // A crowded chart shows few labels at a time, and keeps no room for them.
    const { width, height } = crowded ? { width: 1, height: 1 } : labelSize(lines);
    const edge: EdgeLabel =
      arrow.from === arrow.to
        ? { width: width + (isAcross ? 0 : LOOP), height: height + (isAcross ? LOOP : 0), labelpos: 'c' }
        : { width, height, labelpos: 'l', labeloffset: 2 };
    graph.setEdge(keyOf(arrow.from), keyOf(arrow.to), edge);
    return { arrow, lines, edge };
  });
  layout(graph);

  const { width = 0, height = 0 } = graph.graph();
  const frame = { x: 0, y: 0, width: Math.max(width, room.width), height: Math.max(height, room.height) };
  const spread = (value: number, used: number, all: number) =>
    rounded(all / 2 + (value - used / 2) * Math.min(all / used, crowded ? 4 : 1.4));
  const at = ({ x = 0, y = 0 }: Partial<Point>) => ({
    x: spread(x, width, frame.width),
    y: spread(y, height, frame.height),
  });
  const boxes = [...sizes.values()].map((box) => ({ ...box, ...at(graph.node(keyOf(box.id))) }));
  const boxOf = (id: string) =>
    present(
      boxes.find((box) => box.id === id),
      id,
    );
  const taken: { box: Box; from?: string }[] = boxes.map((box) => ({ box: boxAt(box, box) }));
  const placed = arrows.map(({ arrow, lines, edge }): PlacedArrow => {
    const size = labelSize(lines);
    const bends = (edge.points ?? []).slice(1, -1).map(at);
    const { centre, ...shaft } =
      arrow.from === arrow.to
        ? loop(boxOf(arrow.from), size, isAcross)
        : { ...curve(boxOf(arrow.from), bends, boxOf(arrow.to)), centre: at(edge) };
    const x = clamp(centre.x, size.width / 2 + 1, frame.width - size.width / 2 - 1);
    const others = taken.filter(({ from = arrow.from }) => !crowded || from === arrow.from);
    const isFree = (box: Box) => contains(frame, box) && !others.some((other) => overlaps(other.box, box));
    const box = MOVES.map((move) => boxAt({ x, y: centre.y + move }, size)).find(isFree) ?? boxAt(centre, size);
    taken.push({ box, from: arrow.from });
    return { arrow, lines, ...shaft, label: { x, y: box.y + LINE / 2 } };
  });
  return { width: frame.width, height: frame.height, boxes, arrows: placed };
}

/** dagre keeps room for a self-loop, below its state or to the right, but gives it no usable path. */
function loop(box: StateBox, label: Size, isBelow: boolean) {
  const x = rounded(box.x + (isBelow ? 0 : box.width / 2));
  const y = rounded(box.y + (isBelow ? box.height / 2 : 0));
  return isBelow
    ? {
        path: `M${rounded(x - 14)},${y}c-12,30 40,30 29,7`,
        head: headAt(x + 14, y + 1, -4, -20),
        centre: { x, y: y + LOOP + label.height / 2 },
      }
    : {
        path: `M${x},${rounded(y - 10)}c30,-10 30,30 7,21`,
        head: headAt(x + 1, y + 10, -20, -4),
        centre: { x: x + LOOP + label.width / 2, y },
      };
}

function curve(from: StateBox, bends: readonly Point[], to: StateBox) {
  const last = bends.at(-1) ?? from;
  const end = onBorder(to, last);
  return {
    path: curveThrough([onBorder(from, bends[0] ?? to), ...bends, end]) ?? '',
    head: headAt(end.x, end.y, end.x - last.x, end.y - last.y),
  };
}

/** The point at which the line from the box's centre to `point` leaves the box. */
function onBorder(box: StateBox, point: Point): Point {
  const dx = point.x - box.x;
  const dy = point.y - box.y;
  const share = Math.min((box.width / 2 + 2) / Math.abs(dx), (box.height / 2 + 2) / Math.abs(dy));
  return { x: box.x + dx * share, y: box.y + dy * share };
}
