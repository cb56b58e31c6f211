/** Draws a history as one lane of operations per client, with a valid order or the conflicting operations. */
import { ticks as roundNumbers, type ScaleLinear, scaleLinear } from 'd3';
import { padded } from '../../core/base/geometry.ts';
import type { HistoryOperation } from '../../core/check/recorded-history.ts';
import { circle, type Paint, path, rect, rounded, type Shape, text } from '../shapes.ts';
import { columnWidth, FONTS, textWidth } from '../text.ts';
import { orderOf, type PartVerdict } from './history-part.ts';
import { type Box, boxesIn, type HistoryLayout, layoutOf, nearView, type Tick, ticksOf } from './layout.ts';
import { type OperationWords, truncateMiddle, wordsFor } from './operation-words.ts';

const ROW = 44;
const BOX = 24;
const TOP = 40;
const FONT = { ...FONTS.subscript, size: 11 };
const BOLD = { ...FONTS.value, size: 11 };
/** The maximum number of boxes drawn at once. More could not be told apart. */
const MAX_BOXES = 2500;
/** Room for each label of the axis, px. */
const LABEL = 140;
/** The minimum width per operation at the initial zoom, px. */
export const OPERATION_WIDTH = 84;

const OUTLINES: Readonly<Record<HistoryOperation['status'], Paint>> = {
  ok: { stroke: 'accent' },
  unknown: { stroke: 'fault', dash: '3 4' },
  fail: { stroke: 'muted', dash: '1 4' },
};
const IN_CONFLICT: Paint = { fill: 'fault-soft', stroke: 'fault', strokeWidth: 2.4 };

/** What stays the same while the user scrolls and zooms. */
export interface ArrangedHistory extends HistoryLayout {
  readonly ticks: ReadonlyMap<number, Tick>;
  readonly conflict: readonly number[];
  /** The y of each lane's line. */
  readonly lines: readonly number[];
  readonly height: number;
  readonly words: OperationWords;
}

/** `left` and `width` are the visible part of the drawing, px. */
interface View {
  readonly x: ScaleLinear<number, number>;
  readonly left: number;
  readonly width: number;
  readonly cursor: number | undefined;
  readonly timeText: (at: number) => string;
}

/** From back to front. */
interface DrawnHistory {
  readonly ground: readonly Shape[];
  readonly operations: readonly (Box & { readonly shapes: readonly Shape[] })[];
  readonly pointers: readonly Shape[];
}

export function arrangeHistory(
  operations: readonly HistoryOperation[],
  { verdict, places }: PartVerdict,
  isExcerpt: boolean,
): ArrangedHistory {
  const layout = layoutOf(operations, isExcerpt);
  const order = orderOf(verdict);
  // An order that ignores real time (sequential consistency) cannot be drawn on a time axis.
  const isInTime = order.every(({ operation, at }) => at >= (operations[operation]?.invoke ?? 0));
  const ticks = isInTime ? ticksOf(order, operations, layout.end) : [];
  const lines: number[] = [];
  let bottom = TOP;
  for (const count of layout.rows) {
    lines.push(bottom + BOX / 2);
    bottom += ROW + (count - 1) * (BOX + 4);
  }
  return {
    ...layout,
    lines,
    height: bottom + 8,
    ticks: new Map(ticks.map((tick) => [tick.index, { ...tick, place: places?.[tick.place - 1] ?? tick.place }])),
    conflict: verdict?.verdict === 'violated' ? verdict.conflict : [],
    words: wordsFor(operations),
  };
}

export function historyScale({ moments }: HistoryLayout, width: number): ScaleLinear<number, number> {
  return scaleLinear(
    moments,
    moments.map((_, place) => 8 + ((width - 16) * place) / (moments.length - 1)),
  );
}

export function drawHistory(history: ArrangedHistory, view: View): DrawnHistory {
  const { x, left, width, cursor } = view;
  const [from, to] = [x.invert(left - 40), x.invert(left + width + 40)];
  const lanes = history.lines.map((y) => `M${rounded(left - width)},${y}h${rounded(3 * width)}`).join('');
  const playhead = cursor === undefined ? '' : `M${rounded(x(cursor))},18V${history.height}`;
  return {
    ground: [...drawAxis(history, view, from, to), path(lanes, { stroke: 'line', strokeWidth: 2 })],
    operations: boxesIn(history, from, to, MAX_BOXES, new Set(history.conflict)).map((box) => ({
      ...box,
      shapes: drawOperation(history, view, box),
    })),
    pointers: [...drawConflict(history, view), path(playhead, { stroke: 'accent', strokeWidth: 2 })],
  };
}

function middleOf({ lines }: ArrangedHistory, { lane, row }: Box): number {
  return (lines[lane] ?? 0) + row * (BOX + 4);
}

/** Ordered, open and contradicting operations differ in form as well as in colour. */
function drawOperation(history: ArrangedHistory, view: View, box: Box): readonly Shape[] {
  const { operation, index } = box;
  const [x, right] = nearView(view.x(box.from), view.x(box.to), view);
  const width = Math.max(3, right - x);
  const y = middleOf(history, box) - BOX / 2;
  const paint: Paint = {
    fill: 'surface',
    strokeWidth: 1.3,
    ...OUTLINES[operation.status],
    ...(history.conflict.includes(index) && IN_CONFLICT),
  };
  const open = `M${rounded(x + width)},${y}H${rounded(x + 5)}a5,5 0 0 0 -5,5v${BOX - 10}a5,5 0 0 0 5,5H${rounded(x + width)}`;
  const shapes = [
    operation.return === null ? path(open, paint) : rect({ x, y, width, height: BOX }, Math.min(5, width / 2), paint),
  ];
  const tick = history.ticks.get(index);
  if (tick !== undefined) {
    const at = rounded(view.x(tick.at));
    shapes.push(
      path(`M${at},${y - 5}v${BOX + 9}`, { stroke: 'role-leading', strokeWidth: 2, opacity: 0.75 }),
      circle({ x: at, y: y - 6 }, 3, { fill: 'role-leading' }),
    );
    if (width > 30) shapes.push(text(String(tick.place), { x: at + 5, y: y - 7 }, BOLD, 'role-leading'));
  }
  return [...shapes, ...drawWords(history, view, box, Math.max(x, view.left), x + width)];
}

/** Inside the visible part of the box if they fit, else beside it, else truncated. */
function drawWords(history: ArrangedHistory, view: View, box: Box, left: number, end: number): readonly Shape[] {
  const { operation, index } = box;
  const whole = history.words(operation);
  const right = Math.min(end, view.left + view.width);
  const fits = Math.floor((right - left - 8) / columnWidth(FONT.size));
  const isBeside = whole.length > fits && textWidth(whole, FONT) + 8 < view.x(box.next) - Math.max(view.x(box.to), end);
  if (end <= view.left || (!isBeside && fits < 3)) return [];
  const words = isBeside || whole.length <= fits ? whole : truncateMiddle(whole, fits);
  const x = isBeside ? right + 4 : operation.return === null ? left + 6 : (left + right - textWidth(words, FONT)) / 2;
  const y = middleOf(history, box);
  const [isConflict, isFailed] = [history.conflict.includes(index), operation.status === 'fail'];
  const label = text(words, { x, y }, isConflict ? BOLD : FONT, isConflict ? 'fault' : isFailed ? 'muted' : 'ink');
  return [
    rect(padded(label.box, 1), 0, { fill: isConflict && !isBeside ? 'fault-soft' : 'surface' }),
    label,
    ...(isFailed ? [path(`M${rounded(x)},${y}h${label.box.width}`, { stroke: label.fill, strokeWidth: 1 })] : []),
  ];
}

/** An arrow from the end of the first conflicting operation to the start of the second. */
function drawConflict(history: ArrangedHistory, { x }: View): readonly Shape[] {
  const [first, second] = history.conflict.map((index) => history.boxes.find((box) => box.index === index));
  if (first === undefined || second === undefined || first.to > second.from) return [];
  const [x1, y1, x2, y2] = [x(first.to), middleOf(history, first), x(second.from), middleOf(history, second)];
  const bend = Math.max(14, (x2 - x1) / 2);
  return [
    path(`M${x1},${y1}C${x1 + bend},${y1} ${x2 - bend},${y2} ${x2 - 3},${y2}`, { stroke: 'fault', strokeWidth: 1.8 }),
    path(`M${x2},${y2}l-8,-4.5v9z`, { fill: 'fault' }),
  ];
}

function drawAxis(
  { start, end, moments, height }: ArrangedHistory,
  view: View,
  from: number,
  to: number,
): readonly Shape[] {
  const { x, left, width, timeText } = view;
  const every = Math.ceil(((moments.length - 1) * LABEL) / x(end));
  const times =
    moments.length > 2
      ? moments.slice(0, -1).filter((_, place) => place % every === 0)
      : roundNumbers(Math.max(from, start), Math.min(to, end), Math.max(2, Math.floor(width / LABEL)));
  return times
    .filter((at) => x(at) >= left && x(at) <= left + width)
    .flatMap((at) => {
      const half = textWidth(timeText(at), FONT) / 2;
      const anchor = x(at) < left + half ? 'start' : x(at) > left + width - half ? 'end' : 'middle';
      return [
        path(`M${rounded(x(at))},18V${height}`, { stroke: 'line', strokeWidth: 1 }),
        text(timeText(at), { x: x(at), y: 9 }, FONT, 'muted', anchor),
      ];
    });
}
