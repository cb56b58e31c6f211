/** Lays out a branching statechart from given state positions, with curved arrows and labels that avoid overlaps. */

import { clamp, lengthOf, type Point, type Size } from '../../core/base/geometry.ts';
import type { Statechart } from '../../core/sim/statechart/statechart.ts';
import { rounded } from '../shapes.ts';
import {
  boxesFor,
  CHARACTER,
  type ChartLayout,
  headAt,
  LINE,
  type PlacedArrow,
  type StateBox,
} from './chart-layout.ts';
import { type Arrow, arrowsOf, wrap } from './edges.ts';

interface Label {
  x: number;
  y: number;
  readonly width: number;
  readonly height: number;
}

const MAX_CHARACTERS = 22;
const BOW = 0.16;
/** A label's offset from its arrow: a fraction of the arrow's length, capped in px. */
const LABEL_OFFSET = { share: 0.05, most: 16 } as const;
/** A tolerance, so that rounding cannot flip the self-loop of a vertically centred state, px. */
const ROUNDING = 1e-6;
/** A label that overlaps a state is pushed inwards, unless it is this far outward of the state's centre, px. */
const OUTSIDE = 8;

export interface Places {
  /** The minimum size without overlapping states. In less space the chart shrinks or scrolls. */
  readonly least: Size;
  /** Returns each state's centre. `loopLines` is the line count of the longest self-loop label. */
  readonly of: (room: Size, loopLines: number) => ReadonlyMap<string, Point>;
}

export function curvedLayout(chart: Statechart, places: Places, size: Size): ChartLayout {
  const room = {
    width: Math.max(size.width, places.least.width),
    height: Math.max(size.height, places.least.height),
  };
  const centre = { x: room.width / 2, y: room.height / 2 };
  const sizes = boxesFor(chart, 112, true);
  const boxes = new Map(
    [...places.of(room, loopsOf(chart))].map(
      ([id, place]) => [id, { ...(sizes.get(id) as StateBox), ...place }] as const,
    ),
  );
  const drafts = arrowsOf(chart).map((arrow) => draft(arrow, boxes, centre));
  separateLabels(
    drafts.map(({ label }) => label),
    [...boxes.values()],
    room,
  );
  return { ...room, boxes: [...boxes.values()], arrows: drafts.map(finish) };
}

/** The line count of the longest self-loop label, or 0 if there are no loops. */
function loopsOf(chart: Statechart): number {
  const loops = arrowsOf(chart).filter(({ from, to }) => from === to);
  return Math.max(0, ...loops.map(({ words }) => wrap(words, MAX_CHARACTERS).length));
}

interface Draft {
  readonly arrow: Arrow;
  readonly path: string;
  readonly head: string;
  readonly lines: readonly string[];
  readonly label: Label;
}

function draft(arrow: Arrow, boxes: ReadonlyMap<string, StateBox>, centre: Point): Draft {
  const from = boxes.get(arrow.from) as StateBox;
  const to = boxes.get(arrow.to) as StateBox;
  const lines = wrap(arrow.words, MAX_CHARACTERS);
  const block = { width: Math.max(...lines.map((line) => line.length)) * CHARACTER, height: lines.length * LINE };
  if (from === to) {
    const up = from.y <= centre.y + ROUNDING ? -1 : 1;
    const y = from.y + (up * from.height) / 2;
    return {
      arrow,
      path: `M${rounded(from.x - 14)},${rounded(y)}c-12,${up * 32} 40,${up * 32} 29,${up * 7}`,
      head: headAt(from.x + 14, y + up, -4, -up * 20),
      lines,
      label: { x: from.x, y: y + up * (30 + block.height / 2), ...block },
    };
  }
  const dx = to.x - from.x;
  const dy = to.y - from.y;
  const off = Math.min(LABEL_OFFSET.share, LABEL_OFFSET.most / lengthOf(dx, dy));
  const control = { x: (from.x + to.x) / 2 + dy * BOW, y: (from.y + to.y) / 2 - dx * BOW };
  const start = onBorder(from, control);
  const end = onBorder(to, control);
  return {
    arrow,
    path: `M${rounded(start.x)},${rounded(start.y)}Q${rounded(control.x)},${rounded(control.y)} ${rounded(end.x)},${rounded(end.y)}`,
    head: headAt(end.x, end.y, end.x - control.x, end.y - control.y),
    lines,
    label: {
      x: (start.x + end.x) / 4 + control.x / 2 + dy * off,
      y: (start.y + end.y) / 4 + control.y / 2 - dx * off,
      ...block,
    },
  };
}

/** The point at which the line from the box's centre to `point` leaves the box. */
function onBorder(box: StateBox, point: Point): Point {
  const dx = point.x - box.x;
  const dy = point.y - box.y;
  const share = Math.min(
    (box.width / 2 + 3) / Math.max(Math.abs(dx), 0.01),
    (box.height / 2 + 3) / Math.max(Math.abs(dy), 0.01),
  );
  return { x: box.x + dx * share, y: box.y + dy * share };
}

/** Iteratively pushes labels up or down, away from other labels and from state boxes. */
function separateLabels(labels: readonly Label[], boxes: readonly StateBox[], size: Size): void {
  for (let turn = 0; turn < 60; turn += 1) {
    for (const [index, label] of labels.entries()) {
      for (const other of [...labels.slice(index + 1), ...boxes]) {
        const x = (label.width + other.width) / 2 + 6 - Math.abs(label.x - other.x);
        const y = (label.height + other.height) / 2 + 4 - Math.abs(label.y - other.y);
        if (x <= 0 || y <= 0) continue;
        if ('id' in other) {
          const outward = other.y < size.height / 2 ? -1 : 1;
          label.y += (y / 2) * ((label.y - other.y) * outward > OUTSIDE ? outward : -outward);
        } else {
          const push = (y / 2) * (label.y < other.y ? -1 : 1);
          label.y += push;
          other.y -= push;
        }
      }
      label.x = clamp(label.x, label.width / 2 + 4, size.width - label.width / 2 - 4);
      label.y = clamp(label.y, label.height / 2 + 4, size.height - label.height / 2 - 4);
    }
  }
}

function finish({ label, ...rest }: Draft): PlacedArrow {
  return {
    ...rest,
    label: { x: rounded(label.x), y: rounded(label.y - label.height / 2 + LINE / 2), anchor: 'middle' },
  };
}
