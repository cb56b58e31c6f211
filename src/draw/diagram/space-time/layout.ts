/** Lays out a space-time diagram. All is placed with time along x, and then turned. */

import { minIndex, type ScaleLinear, scaleLinear } from 'd3';
import { present } from '../../../core/base/assert.ts';
import {
  type Box,
  boundsOf,
  boxAt,
  centreOf,
  clamp,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Styled } from '../../../story/marks/diagram-labels.ts';
import { FONTS } from '../../text.ts';
import { pointOn, trackThrough } from '../../track.ts';
import type { Content } from './content.ts';
import { arrowHue } from './content.ts';
import { dotLabels, type Label, WORDS_FONT, wordsLabel } from './labels.ts';
import { type Overlays, placeOverlays } from './overlays.ts';
import { type Placement, placeAll } from './place-all.ts';
import type { Placed } from './place-events.ts';
import { placeFrames } from './place-frames.ts';
import type { PlacedLabel, PlacedParts } from './placed-parts.ts';
import { placeRows } from './rows/place-rows.ts';
import { type PlacedRemark, remarkLabelBox } from './rows/remarks.ts';
import { type Spacing, type SpacingOptions, spacingFor } from './spacing.ts';
import { type Turning, turningOf } from './turning.ts';

export interface LayoutOptions extends SpacingOptions {
  /** The lanes go on before and after the events, so that one can draw there. */
  readonly hasRoomToDraw?: boolean;
  readonly hasRows?: boolean;
}

export interface Layout extends PlacedParts, Overlays, Turning {
  readonly content: Content;
  readonly bounds: Box;
  readonly title: PlacedLabel | undefined;
  readonly remarks: readonly PlacedRemark[];
  readonly isDown: boolean;
  /** How many labels of messages have no place. */
  readonly unplaced: number;
  pointAt(lane: number, at: TrueTime): Point;
  /** On the nearest lane. */
  spotAt(point: Point): { readonly lane: number; readonly at: TrueTime };
}

const MARGIN = 10;
/** In rows, labels wrap at a lane's share of `all`, px. */
const ROW_WIDTHS = { all: 1200, least: 170, most: 340 };
/** Beside upright lanes, a frame's label wraps at this width, px. */
const FRAME_HEAD = 110;
const NO_SIZE = { width: 0, height: 0 };
/** Around the ends of a sheet's lanes, so that most new labels move nothing. */
const SHEET_MARGIN = { width: 180, height: 104 };
/** The lanes of a sheet begin this far before its first time. */
const SHEET_START = 20;

export function layOut(content: Content, options: LayoutOptions = {}): Layout {
  const { isDown = false, isToScale, hasRoomToDraw, hasRows } = options;
  const turning = turningOf(options);
  const { turned, unturned, turnedBox, turnedSize } = turning;
  const sizesOf = (some: readonly (Size | undefined)[]) => some.map((size) => size && turnedSize(size));
  const withBox = (label: Label | undefined, box: Box | undefined) => label && box && { ...label, box: turnedBox(box) };
  const { names, ofDots, ofArrows, ofRemarks } = labelsOf(content, hasRows, turning.isUpright);
  const spacing = spacingFor(content, options, sizesOf([...names, ...ofArrows]));
  const sizes = {
    names: sizesOf(names),
    remarks: sizesOf(ofRemarks),
    dots: unshifted(content.dots, sizesOf(ofDots)),
    arrows: unshifted(content.arrows, sizesOf(ofArrows)),
  };
  const placement = (hasRows ? placeRows : placeAll)(content, sizes, spacing);
  const { across, placed, words, stretch } = placement;
  const onLane = (lane: number, x: number): Point => ({ x, y: across[lane] ?? 0 });
  const zoom = isToScale ? stretch : 1;
  const [start, end] = laneEnds(placement, spacing, hasRoomToDraw);
  const axis = axisOf(content, placed, [hasRoomToDraw ? -1 : start, end]);
  const parts = {
    remarks: remarksOf(content, placement, ofRemarks, { ...turning, axis }),
    lanes: sizes.names.map((size, lane) => ({
      ends: [turned(onLane(lane, start)), turned(onLane(lane, end))] as const,
      label: withBox(names[lane], size && boxAt(onLane(lane, start - MARGIN - size.width / 2), size)),
    })),
    dots: content.dots.map((dot, index) => {
      const point = turned(present(placed.dots[index], 'dot'));
      const label = dot.shift
        ? shifted(ofDots[index], [point], turned(dot.shift))
        : withBox(ofDots[index], placed.labels[index]);
      return { ...dot, ...point, label };
    }),
    arrows: content.arrows.map((arrow, index) => {
      const points = placed.arrows[index]?.map(turned) ?? [];
      const label = arrow.shift
        ? shifted(ofArrows[index], points, turned(arrow.shift))
        : withBox(ofArrows[index], words.boxes[index]);
      return { ...arrow, points, label };
    }),
  };
  const all = { ...parts, ...placeOverlays(content, parts, { ...turning, across, axis }) };
  return {
    ...all,
    ...turning,
    content,
    isDown,
    ...underTitle(
      boundsOfAll(
        all,
        hasRoomToDraw ? { width: SHEET_MARGIN.width * zoom, height: SHEET_MARGIN.height * zoom } : undefined,
      ),
      content.title,
    ),
    unplaced: words.missing.length,
    pointAt: (lane, at) =>
      parts.dots.findLast((dot) => dot.lane === lane && dot.at === at) ?? turned(onLane(lane, axis(at))),
    spotAt: (point) => ({
      lane: minIndex(across, (y) => Math.abs(y - unturned(point).y)),
      at: axis.invert(unturned(point).x),
    }),
  };
}

/** The lanes of a sheet that is to scale begin at the same place, whatever is drawn on it. */
function laneEnds(
  { placed, words, stretch }: Placement,
  { step, length, isToScale }: Spacing,
  hasRoomToDraw = false,
): readonly [start: number, end: number] {
  const boxes = [...placed.obstacles, ...words.boxes.filter((box) => box !== undefined)];
  const used = boxes.length > 0 ? boundsOf(boxes) : { x: 0, width: length / 2 };
  const [start, end] = [used.x - 2 * MARGIN, Math.max(0, used.x + used.width + 3 * MARGIN)];
  if (!hasRoomToDraw) return [start, end];
  const last = placed.dots.at(-1)?.x ?? 0;
  return isToScale
    ? [-SHEET_START * stretch, Math.max(end, length * stretch, last)]
    : [Math.min(start, -SHEET_START), Math.max(end, length, last + 4 * step)];
}

/** Without rows there are only frames, and their words wrap to fit. */
function remarksOf(
  content: Content,
  placement: Placement,
  labels: readonly (Label | undefined)[],
  { axis, isUpright, turnedBox, turnedSize }: Turning & { axis(at: TrueTime): number },
): readonly PlacedRemark[] {
  const { remarks = [] } = content;
  const fitted = [...labels];
  const sizeOf = (frame: number, length: number) => {
    const width = isUpright ? FRAME_HEAD : length;
    const words = remarks[frame]?.words;
    fitted[frame] = wordsLabel(words && { lines: [{ text: words.text }], ...words }, WORDS_FONT, 'muted', width);
    return fitted[frame] && turnedSize(fitted[frame]);
  };
  return (placement.remarks ?? placeFrames(content, placement, axis, sizeOf)).map((box, index) => {
    const [remark, label] = [present(remarks[index], 'remark'), fitted[index]];
    return {
      ...remark,
      box: turnedBox(box),
      label: label && { ...label, box: turnedBox(remarkLabelBox(remark, box, turnedSize(label))) },
    };
  });
}

function labelsOf(content: Content, hasRows: boolean | undefined, isUpright: boolean) {
  const { lanes, dots, arrows, remarks = [] } = content;
  const column = isUpright ? clamp(ROW_WIDTHS.all / lanes.length, ROW_WIDTHS.least, ROW_WIDTHS.most) : ROW_WIDTHS.least;
  const between = (from = 0, to = 0) =>
    hasRows ? column * (isUpright ? clamp(Math.abs(to - from), 1, 3) : 1) : undefined;
  return {
    names: lanes.map((words) => wordsLabel(words, FONTS.name, 'ink', between())),
    ofDots: dotLabels(dots, between()),
    ofArrows: arrows.map((arrow) =>
      wordsLabel(arrow.words, WORDS_FONT, arrowHue(content, arrow), between(dots[arrow.from]?.lane, arrow.lane)),
    ),
    ofRemarks: remarks.map(({ kind, words, lanes: [first, last] }) =>
      wordsLabel(words, WORDS_FONT, kind === 'frame' ? 'muted' : 'ink', between(first, Math.max(last, first + 1.5))),
    ),
  };
}

function boundsOfAll(
  parts: Pick<Layout, 'lanes' | 'dots' | 'arrows' | 'remarks' | 'fences' | 'pointers' | 'cuts'>,
  around: Size = NO_SIZE,
): Box {
  const { lanes, arrows, remarks, fences, pointers } = parts;
  const ends = lanes.flatMap((lane) => lane.ends.map((end) => boxAt(end, around)));
  const points = [...arrows, ...pointers].flatMap((arrow) => arrow.points.map((point) => boxAt(point, NO_SIZE)));
  const labels = Object.values(parts).flatMap((some) => some.flatMap(({ label }) => label?.box ?? []));
  return padded(boundsOf([...labels, ...ends, ...points, ...[...remarks, ...fences].map(({ box }) => box)]), MARGIN);
}

function underTitle(bounds: Box, text = ''): Pick<Layout, 'bounds' | 'title'> {
  const label = wordsLabel({ text, lines: [{ text }] }, FONTS.name, 'ink', bounds.width - 2 * MARGIN);
  if (label === undefined) return { bounds, title: undefined };
  const box = boxAt({ x: centreOf(bounds).x, y: bounds.y - MARGIN - label.height / 2 }, label);
  return { bounds: boundsOf([bounds, padded(box, MARGIN)]), title: { ...label, box } };
}

/** A label that the author has placed takes no part in the layout. */
function unshifted(parts: readonly Styled[], sizes: readonly (Size | undefined)[]): readonly (Size | undefined)[] {
  return sizes.map((size, index) => (parts[index]?.shift ? undefined : size));
}

function shifted(label: Label | undefined, points: readonly Point[], by: Point): PlacedLabel | undefined {
  const { x, y } = middleOf(points);
  return label && { ...label, box: boxAt({ x: x + by.x, y: y + by.y }, label) };
}

export function middleOf(points: readonly Point[]): Point {
  return pointOn(trackThrough(points), 0.5);
}

function axisOf(
  content: Content,
  placed: Placed,
  [start, end]: readonly [number, number],
): ScaleLinear<number, number> {
  const { span } = content;
  // Several dots can share a time, and then the first stands for it.
  const knots = content.dots
    .map(({ at }, dot) => ({ at, x: placed.dots[dot]?.x ?? 0 }))
    .filter(({ at }, dot) => at !== content.dots[dot - 1]?.at);
  return scaleLinear(
    [span.from - 1, ...knots.map(({ at }) => at), span.to + 1],
    [start, ...knots.map(({ x }) => x), end],
  ).clamp(true);
}
