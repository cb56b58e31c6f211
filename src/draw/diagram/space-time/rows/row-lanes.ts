/** Places the lanes of a diagram in rows, each gap as wide as its own labels need. Time runs along x. */
import { cumsum, max, range, sort, sum } from 'd3';
import type { Size } from '../../../../core/base/geometry.ts';
import type { Arrow, Content } from '../content.ts';
import { sidesOf } from '../lanes.ts';

type Sizes = readonly (Size | undefined)[];

export type RowSizes = Readonly<Record<'names' | 'dots' | 'arrows' | 'remarks', Sizes>>;

export interface RowLanes {
  readonly across: readonly number[];
  /** The y of the middle of each dot's label, from its lane. */
  readonly offsets: readonly number[];
  /** How far from its receiver's lane an arrow runs while it passes other rows. */
  readonly gutters: ReadonlyMap<Arrow, number>;
}

/** Two lanes must be this far apart. */
interface Need {
  readonly lanes: readonly [number, number];
  readonly distance: number;
}

/** Few lanes share `all`. */
const LEAST_GAP = { each: 90, all: 480 };
const CLEARANCE = 8;
const GUTTER = { first: 20, step: 7 };
/** How far an aside juts out beyond its lanes. */
export const JUT = 24;

/** `passing` are the arrows that end in a later row. */
export function placeRowLanes(content: Content, sizes: RowSizes, passing: readonly Arrow[]): RowLanes {
  const { dots, arrows, lanes, remarks = [] } = content;
  const gutters = guttersOf(content, passing);
  const inset = (lane: number, side: number) =>
    CLEARANCE +
    (max(passing, (one) => (one.lane === lane && sidesOf(content, one)[1] === side ? gutters.get(one) : 0)) ?? 0);
  const breadth = (of: keyof RowSizes, index: number) => sizes[of][index]?.height ?? 0;
  const beside = (lane: number, side: number, room: number): Need => ({
    lanes: [lane, lane + side],
    distance: room + inset(lane + side, -side),
  });
  const labels = dots.map(({ lane }, dot) => {
    const side = labelSide(content, dot);
    const near = inset(lane, side);
    return { offset: side * (near + breadth('dots', dot) / 2), need: beside(lane, side, near + breadth('dots', dot)) };
  });
  const needs = [
    ...lanes.map((_, lane) =>
      beside(lane, 1, (breadth('names', lane) + breadth('names', lane + 1)) / 2 + 2 * CLEARANCE),
    ),
    ...labels.map(({ need }) => need),
    ...arrows.map((arrow, index): Need => {
      const from = dots[arrow.from]?.lane ?? 0;
      const [side] = sidesOf(content, arrow);
      const to = arrow.lane === from ? from + side : arrow.lane;
      return {
        lanes: [from, to],
        distance: breadth('arrows', index) + 2 * (Math.max(inset(from, side), inset(to, -side)) + CLEARANCE),
      };
    }),
    ...remarks.flatMap(({ lanes: [first, last] }, index): readonly Need[] =>
      first === last
        ? [-1, 1].map((side) => beside(first, side, breadth('remarks', index) / 2 + CLEARANCE))
        : [{ lanes: [first, last], distance: breadth('remarks', index) - JUT }],
    ),
  ];
  return { gutters, across: spread(lanes.length, needs), offsets: labels.map(({ offset }) => offset) };
}

/** Away from its arrows. A local event's label is on the outside, where there is one. */
function labelSide(content: Content, dot: number): number {
  const arriving = content.arrows.find(({ to }) => to === dot);
  const leaving = content.arrows.find(({ from }) => from === dot);
  if (arriving) return -sidesOf(content, arriving)[1];
  if (leaving) return -sidesOf(content, leaving)[0];
  return content.dots[dot]?.lane === 0 ? -1 : 1;
}

/** Arrows that are on their way to one lane together run side by side. */
function guttersOf(content: Content, passing: readonly Arrow[]): ReadonlyMap<Arrow, number> {
  const gutters = new Map<Arrow, number>();
  for (const arrow of passing) {
    const sentAt = content.dots[arrow.from]?.at ?? 0;
    const taken = passing
      .filter(
        (one) =>
          one.lane === arrow.lane && one.endsAt >= sentAt && sidesOf(content, one)[1] === sidesOf(content, arrow)[1],
      )
      .map((one) => gutters.get(one));
    let gutter = GUTTER.first;
    while (taken.includes(gutter)) gutter += GUTTER.step;
    gutters.set(arrow, gutter);
  }
  return gutters;
}

/** Neighbours come first, since their gaps often meet the needs of lanes that are further apart. */
function spread(count: number, needs: readonly Need[]): readonly number[] {
  let gaps = range(count - 1).map(() => Math.max(LEAST_GAP.each, LEAST_GAP.all / count));
  for (const { lanes, distance } of sort(needs, ({ lanes: [a, b] }) => Math.abs(a - b))) {
    const first = Math.min(...lanes);
    const last = Math.max(...lanes);
    if (first < 0 || last >= count) continue;
    const more = Math.max(0, distance - sum(gaps.slice(first, last))) / (last - first);
    gaps = gaps.map((gap, lane) => (lane >= first && lane < last ? gap + more : gap));
  }
  return [0, ...cumsum(gaps)];
}
