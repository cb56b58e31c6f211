/** Lays out states in a row. Arrows to the next state are straight, self-loops go above, and all others below. */

import type { Size } from '../../core/base/geometry.ts';
import type { Statechart } from '../../core/sim/statechart/statechart.ts';
import { rounded } from '../shapes.ts';
import {
  boxesFor,
  CHARACTER,
  type ChartLayout,
  headAt,
  LINE,
  layersOf,
  type PlacedArrow,
  type StateBox,
} from './chart-layout.ts';
import { type Arrow, arrowsOf, wrap } from './edges.ts';

/** The minimum width per state, which leaves space for the labels of back arrows, px. */
const LEAST_PITCH = 184;
const LOOP = 27;
/** In a shorter chart, states show only their names, px. */
const BRIEF = 250;

interface Row {
  readonly boxes: ReadonlyMap<string, StateBox>;
  readonly order: readonly string[];
  readonly pitch: number;
}

export function rowLayout(chart: Statechart, size: Size): ChartLayout {
  const order = layersOf(chart).flat();
  const width = Math.max(size.width, order.length * LEAST_PITCH);
  const pitch = Math.min(width / order.length, 330);
  const sizes = boxesFor(chart, Math.max(84, Math.min(150, pitch * 0.46)), size.height < BRIEF || pitch < 210);
  const left = (width - pitch * (order.length - 1)) / 2;
  const flat = new Map(
    order.map((id, index) => [id, { ...(sizes.get(id) as StateBox), x: left + index * pitch, y: 0 }]),
  );
  const tallest = Math.max(...[...flat.values()].map(({ height }) => height));
  const row = { boxes: new Map([...flat].map(([id, box]) => [id, { ...box, height: tallest }])), order, pitch };
  const arrows = arrowsOf(chart);
  const { top, bottom } = placeAll(arrows, row, 0);
  const height = Math.max(size.height, bottom - top + 12);
  const shift = (height - bottom - top) / 2;
  return {
    width,
    height,
    boxes: [...row.boxes.values()].map((box) => ({ ...box, y: box.y + shift })),
    arrows: placeAll(arrows, row, shift).placed,
  };
}

/** `shift` is the y of the row. `top` and `bottom` say how far the chart reaches from there. */
function placeAll(arrows: readonly Arrow[], row: Row, shift: number) {
  const placed: PlacedArrow[] = [];
  const placeOf = (id: string) => row.order.indexOf(id);
  const half = ([...row.boxes.values()][0]?.height ?? 0) / 2;
  let top = -half;

  for (const arrow of arrows) {
    const step = placeOf(arrow.to) - placeOf(arrow.from);
    if (step === 0) {
      const lines = wrap(arrow.words, Math.floor(row.pitch / CHARACTER));
      top = Math.min(top, -half - LOOP - 4 - lines.length * LINE);
      placed.push(loop(arrow, row, half, lines, shift));
    } else if (step === 1) placed.push(onward(arrow, row, shift));
  }
  const far = arrows.filter(({ from, to }) => ![0, 1].includes(placeOf(to) - placeOf(from)));
  const span = ({ from, to }: Arrow) => Math.abs(placeOf(to) - placeOf(from));
  let reached = 0;
  let depth = 0;
  // Shorter arrows run closer to the row. Arrows of equal length share a depth.
  for (const length of [...new Set(far.map(span))].sort((a, b) => a - b)) {
    depth = reached + (reached === 0 ? 22 : 15);
    const own = far.filter((arrow) => span(arrow) === length);
    for (const arrow of own) {
      const lines = wrap(arrow.words, Math.floor((row.pitch * length - 12) / CHARACTER));
      reached = Math.max(reached, depth + lines.length * LINE + 8);

      placed.push(back(arrow, row, half, depth, lines, shift));
    }
  }
  return { placed, top, bottom: half + reached };
}

function boxOf(row: Row, id: string): StateBox {
  return row.boxes.get(id) as StateBox;
}

function onward(arrow: Arrow, row: Row, shift: number): PlacedArrow {
  const from = boxOf(row, arrow.from);
  const to = boxOf(row, arrow.to);
  const x1 = from.x + from.width / 2;
  const x2 = to.x - to.width / 2;
  const y = shift - 6;
  const lines = wrap(arrow.words, Math.floor((x2 - x1 - 10) / CHARACTER));
  const bow = 8;
  return {
    arrow,
    path: `M${rounded(x1)},${rounded(y)}Q${rounded((x1 + x2) / 2)},${rounded(y - bow)} ${rounded(x2 - 6)},${rounded(y - 0.6)}`,
    head: headAt(x2 - 1, y, (x2 - x1) / 2, bow),
    lines,
    label: { x: (x1 + x2) / 2, y: y - bow / 2 - 8 - (lines.length - 1) * LINE },
  };
}

function loop(arrow: Arrow, row: Row, half: number, lines: readonly string[], shift: number): PlacedArrow {
  const { x } = boxOf(row, arrow.from);
  const y = shift - half;
  const x1 = x - 15;
  const x2 = x + 15;
  return {
    arrow,
    path: `M${x1},${y}C${x1 - 13},${y - LOOP - 4} ${x2 + 13},${y - LOOP - 4} ${rounded(x2 + 1.5)},${y - 7}`,
    head: headAt(x2, y - 1, -5, LOOP),
    lines,
    label: { x, y: y - LOOP - 5 - (lines.length - 1) * LINE },
  };
}

/** An arrow below the row, from the bottom of one box to the bottom of another. */
function back(
  arrow: Arrow,
  row: Row,
  half: number,
  depth: number,
  lines: readonly string[],
  shift: number,
): PlacedArrow {
  const from = boxOf(row, arrow.from);
  const to = boxOf(row, arrow.to);
  const span = Math.abs(row.order.indexOf(arrow.to) - row.order.indexOf(arrow.from));
  const side = to.x < from.x ? -1 : 1;
  // A longer arrow attaches further out at both ends.
  const inset = from.width * (span === 1 ? 0.3 : -0.16);
  const x1 = from.x + side * inset;
  const x2 = to.x - side * inset;
  const y = shift + half;
  const low = y + depth;
  const corner = Math.min(depth, 24);
  return {
    arrow,
    path: `M${rounded(x1)},${y}V${low - corner}Q${rounded(x1)},${low} ${rounded(x1 + side * corner)},${low}H${rounded(x2 - side * corner)}Q${rounded(x2)},${low} ${rounded(x2)},${low - corner}V${y + 8}`,
    head: headAt(x2, y + 1, 0, -1),
    lines,
    label: { x: (x1 + x2) / 2, y: low + 14 },
  };
}
