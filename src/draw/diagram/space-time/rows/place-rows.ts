/**
 * Places a diagram as sequence diagrams are drawn: each message, event and remark has a row of its own, so that every
 * label finds room. A message that arrives rows later runs along its receiver's lane. Time runs along x.
 */
import { sort } from 'd3';
import { present } from '../../../../core/base/assert.ts';
import { boxAt } from '../../../../core/base/geometry.ts';
import type { TrueTime } from '../../../../core/model/scenario.ts';
import type { Arrow, Content } from '../content.ts';
import { sidesOf } from '../lanes.ts';
import type { Placement } from '../place-all.ts';
import { type Stop, stopsOf } from '../place-events.ts';
import { PADDING, placeRemarks } from './remarks.ts';
import { placeRowLanes, type RowSizes } from './row-lanes.ts';

/** The head of a remark is `remark`, and the end of a frame is `closes`. */
interface Row extends Partial<Stop> {
  readonly at: TrueTime;
  readonly remark?: number;
  readonly closes?: number;
}

/** The x of everything, by its index. */
interface Along {
  readonly dots: number[];
  readonly labels: number[];
  /** Where each arrow crosses the lanes, and where it ends. */
  readonly crossings: number[];
  readonly ends: number[];
  readonly remarks: [from: number, to: number][];
}

const DOT = { width: 12, height: 12 };
/** Between rows, and between a label and its arrow. */
const GAP = 3;
/** The time that an arrow takes within one row. */
const SLANT = 4;
/** A cross stands this far before its receiver's lane. */
const SHORT = 16;

export function placeRows(content: Content, sizes: RowSizes): Placement {
  const rows = rowsOf(content);
  const direct = new Set(rows.flatMap((row, index) => (isDirect(content, row, rows[index - 1]) && row.arrow) || []));
  const { across, offsets, gutters } = placeRowLanes(
    content,
    sizes,
    content.arrows.filter((arrow) => !direct.has(arrow)),
  );
  const along = stack(content, sizes, rows, { direct, offsets });
  const dots = content.dots.map(({ lane }, dot) => ({ x: along.dots[dot] ?? 0, y: across[lane] ?? 0 }));
  const labels = sizes.dots.map(
    (size, dot) => size && boxAt({ x: along.labels[dot] ?? 0, y: (dots[dot]?.y ?? 0) + (offsets[dot] ?? 0) }, size),
  );
  const arrows = content.arrows.map((arrow, index) => {
    const start = present(dots[arrow.from], 'dot of a send');
    const [leaves, arrives] = sidesOf(content, arrow);
    const lane = across[arrow.lane] ?? 0;
    const turn = { x: along.crossings[index] ?? 0, y: lane + arrives * (gutters.get(arrow) ?? SHORT) };
    const near = { x: along.ends[index] ?? 0, y: turn.y };
    const end = dots[arrow.to ?? -1];
    const fork = turn.x > start.x ? [{ x: turn.x, y: start.y + leaves * DOT.height }] : [];
    const size = sizes.arrows[index];
    const middle = lane === start.y ? lane + leaves * (SHORT + (size?.height ?? 0) / 2) : (start.y + lane) / 2;
    return {
      route: direct.has(arrow) ? [start, end ?? near] : [start, ...fork, turn, near, ...(end ? [end] : [])],
      label: size && boxAt({ x: turn.x - GAP - size.width / 2, y: middle }, size),
    };
  });
  const events = [...dots.map((dot) => boxAt(dot, DOT)), ...labels.filter((box) => box !== undefined)];
  const remarks = placeRemarks(content, sizes.remarks, { across, along: along.remarks, events });
  const ends = arrows.flatMap(({ route }) => route.slice(-1).map((end) => boxAt(end, DOT)));
  return {
    across,
    remarks,
    stretch: 1,
    placed: { dots, labels, arrows: arrows.map(({ route }) => route), obstacles: [...events, ...ends, ...remarks] },
    words: { boxes: arrows.map(({ label }) => label), missing: [] },
  };
}

function rowsOf(content: Content): readonly Row[] {
  const { remarks = [] } = content;
  const heads = remarks.map(({ from }, remark) => ({ at: from, remark }));
  const feet = remarks.flatMap(({ kind, to }, closes) => (kind === 'frame' ? { at: to, closes } : []));
  return sort<Row>([...heads, ...stopsOf(content), ...feet.reverse()], ({ at }: Row) => at);
}

/** Whether the row's arrow can end in the row where it begins. */
function isDirect({ arrows, dots }: Content, { arrow }: Row, before: Row | undefined): boolean {
  if (arrow === undefined || before?.dot !== arrow.from || dots[arrow.from]?.lane === arrow.lane) return false;
  return !arrows.some((other) => other !== arrow && other.from === arrow.from);
}

function stack(
  content: Content,
  sizes: RowSizes,
  rows: readonly Row[],
  { direct, offsets }: { readonly direct: ReadonlySet<Arrow>; readonly offsets: readonly number[] },
): Along {
  const { arrows } = content;
  const along: Along = { dots: [], labels: [], crossings: [], ends: [], remarks: [] };
  const half = (dot = -1) => Math.max(sizes.dots[dot]?.width ?? 0, DOT.width) / 2;
  let free = 0;
  for (const { dot, arrow, remark, closes } of rows) {
    const edge = remark ?? closes;
    if (edge !== undefined) {
      const from = free + PADDING;
      const to = remark === undefined ? from : from + (sizes.remarks[remark]?.width ?? 0) + PADDING;
      along.remarks[edge] = [along.remarks[edge]?.[0] ?? from, to];
      free = to + GAP;
      continue;
    }
    const leaving = [...arrows.entries()].filter(([, { from }]) => from === dot);
    let x = arrow && direct.has(arrow) ? (along.dots[arrow.from] ?? 0) + SLANT : free + GAP + half(dot);
    for (const [index, one] of leaving) {
      free += GAP + Math.max((sizes.arrows[index]?.width ?? 0) + GAP, half(dot), direct.has(one) ? half(one.to) : 0);
      along.crossings[index] = free;
      if (index === leaving[0]?.[0]) x = free;
      free += DOT.width / 2;
    }
    // If arrows leave on both sides, the dot's label comes after them.
    const isBlocked = leaving.some(([, one]) => sidesOf(content, one)[0] === Math.sign(offsets[dot ?? -1] ?? 0));
    const label = isBlocked ? free + half(dot) : x;
    free = Math.max(free, label + half(dot) + (content.dots[dot ?? -1]?.words?.text ? PADDING : 0));
    if (arrow) along.ends[arrows.indexOf(arrow)] = x;
    if (dot === undefined) continue;
    along.dots[dot] = x;
    along.labels[dot] = label;
  }
  return along;
}
