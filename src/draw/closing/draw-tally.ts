/** Draws the items of a run's tally below each other. */

import { unreachable } from '../../core/base/assert.ts';
import type { Point, Size } from '../../core/base/geometry.ts';
import type { Mark, OperationRow, TallyItem, WorkItem } from '../../story/outcome/tally.ts';
import { type Hue, soft } from '../colors.ts';
import { type Layer, layer } from '../drawing.ts';
import { circle, line, linesBelow, rect, type Shape, text } from '../shapes.ts';
import { FONTS, type Font, firstLines, textWidth, wrapped } from '../text.ts';

export interface DrawnTally {
  /** Their origin is the tally's top left corner. */
  readonly layers: readonly Layer[];
  readonly height: number;
  /** The items that have room. */
  readonly shown: readonly TallyItem[];
}

interface Block {
  readonly shapes: readonly Shape[];
  readonly height: number;
}

interface Room {
  readonly width: number;
  /** The size of the text, px. */
  readonly em: number;
  readonly listsOperations: boolean;
}

const MARK_HUES: Readonly<Record<Mark, Hue>> = { good: 'role-leading', open: 'epoch-0', bad: 'fault', broken: 'red' };
/** These are in ems. */
const LINE = 1.3;
const GAP = 0.9;
const INDENT = 1.4;
const ROW = 2;
/** More jobs are one bar. */
const MAX_CELLS = 24;
const MAX_LINES = 6;
/** Operations get a row each if that leaves room for so many items. */
const ENOUGH_ITEMS = 3;

/** `ems`: the sizes of text to try, from the largest. If the smallest is too large, the last items are left out. */
export function drawTally(items: readonly TallyItem[], size: Size, ems: readonly number[]): DrawnTally {
  const fullest = (listsOperations: boolean) =>
    ems
      .map((em) => stacked(items, { width: size.width, em, listsOperations }, size.height))
      .reduce((best, one) => (one.shown.length > best.shown.length ? one : best));
  const listed = fullest(true);
  return listed.shown.length >= Math.min(items.length, ENOUGH_ITEMS) ? listed : fullest(false);
}

function stacked(items: readonly TallyItem[], room: Room, height: number): DrawnTally {
  const layers: Layer[] = [];
  let bottom = 0;
  for (const item of items) {
    const block = blockOf(item, room);
    const y = layers.length === 0 ? 0 : bottom + GAP * room.em;
    if (y + block.height > height) break;
    layers.push(layer(block.shapes, { y }));
    bottom = y + block.height;
  }
  return { layers, height: bottom, shown: items.slice(0, layers.length) };
}

function blockOf(item: TallyItem, room: Room): Block {
  switch (item.kind) {
    case 'claim':
      return claimBlock(item.heading, item.text, room);
    case 'work':
      return workBlock(item, room);
    case 'result':
      return item.isHarm ? harmBlock(item.text, item.value, room) : resultBlock(item.text, item.value, room);
    case 'note':
      return marked(item.text, item.mark, { x: 0, y: 0 }, room);
    default:
      return unreachable(item);
  }
}

function claimBlock(heading: string, claim: string, room: Room): Block {
  const { width, em } = room;
  const inset = 0.65 * em;
  const inner = width - 2 * inset;
  const head = marked(heading, 'broken', { x: inset, y: inset }, { ...room, width: inner });
  const body = paragraph(
    claim,
    { x: inset, y: inset + head.height + 0.2 * em },
    inner,
    { ...FONTS.label, size: em },
    'ink',
  );
  const height = 2 * inset + head.height + 0.2 * em + body.height;
  const card = rect({ x: 0, y: 0, width, height }, 8, { fill: 'red-soft', stroke: 'red' });
  return { shapes: [card, ...head.shapes, ...body.shapes], height };
}

function workBlock({ text: words, mark, jobs, isOngoing, operations }: WorkItem, room: Room): Block {
  const head = marked(words, mark, { x: 0, y: 0 }, room);
  const top = head.height + 0.4 * room.em;
  const rows = room.listsOperations ? operationRows(operations, top, room) : undefined;
  if (rows) return { shapes: [...head.shapes, ...rows.shapes], height: top + rows.height };
  if (jobs.length < 2 || (isOngoing && mark === 'good')) return head;
  return { shapes: [...head.shapes, ...jobBar(jobs, top, room)], height: top + room.em };
}

/** undefined: there are none, or one is too long. The clients' names are the first to go. */
function operationRows(rows: readonly OperationRow[], top: number, { width, em }: Room): Block | undefined {
  const strong: Font = { ...FONTS.strong, size: smaller(em) };
  const code: Font = { ...FONTS.subscript, size: smaller(em) };
  const inset = 0.5 * em;
  const needed = Math.max(...rows.map(({ request, fate }) => textWidth(request, code) + textWidth(fate, strong)));
  const spare = width - 3 * inset - needed;
  if (rows.length === 0 || spare < 0) return undefined;
  const names = Math.max(...rows.map(({ client }) => textWidth(client, strong))) + inset;
  const hasNames = names <= spare;
  const step = (ROW + 0.25) * em;
  const shapes = rows.flatMap(({ client, request, fate, mark }, index) => {
    const box = { x: 0, y: top + index * step, width, height: ROW * em };
    const y = box.y + box.height / 2;
    const hue = MARK_HUES[mark];
    return [
      rect(box, 6, mark === 'good' ? { fill: 'surface', stroke: 'line' } : { fill: soft(hue), stroke: hue }),
      ...(hasNames ? [text(client, { x: inset, y }, strong, 'ink')] : []),
      text(request, { x: inset + (hasNames ? names : 0), y }, code, 'ink'),
      text(fate, { x: width - inset, y }, strong, mark === 'good' ? 'muted' : hue, 'end'),
    ];
  });
  return { shapes, height: (rows.length - 1) * step + ROW * em };
}

/** A cell for each job. Many jobs are sorted into one stretch for each fate. A job that is not done is hollow. */
function jobBar(jobs: readonly Mark[], y: number, { width, em }: Room): readonly Shape[] {
  const parts =
    jobs.length <= MAX_CELLS
      ? jobs.map((mark) => ({ mark, count: 1 }))
      : [...new Set(['good' as const, ...jobs])]
          .map((mark) => ({ mark, count: jobs.filter((one) => one === mark).length }))
          .filter(({ count }) => count > 0);
  const gap = 4;
  const unit = Math.min((width - INDENT * em - gap * (parts.length - 1)) / jobs.length, 2 * em);
  let x = INDENT * em;
  return parts.map(({ mark, count }) => {
    const box = { x, y, width: count * unit, height: em };
    x += box.width + gap;
    const hue = MARK_HUES[mark];
    return rect(box, 3, mark === 'good' ? { fill: 'effect-better' } : { fill: soft(hue), stroke: hue });
  });
}

function harmBlock(name: string, value: string, room: Room): Block {
  const inset = 0.65 * room.em;
  const { shapes, height } = resultBlock(name, value, { ...room, width: room.width - inset }, inset);
  const card = rect({ x: 0, y: 0, width: room.width, height: height + inset }, 8, {
    fill: 'fault-soft',
    stroke: 'fault',
  });
  return { shapes: [card, ...shapes], height: height + inset };
}

/** A short value stands beside its name, and a long one below it. One with an `inset` is on a card of damage. */
function resultBlock(name: string, value: string, { width: right, em }: Room, inset = 0): Block {
  const isHarm = inset > 0;
  const width = right - inset;
  const corner = { x: inset, y: inset };
  const label: Font = { ...FONTS.label, size: isHarm ? em : smaller(em) };
  const large: Font = { ...FONTS.strong, size: Math.round((isHarm ? 1.7 : 1.25) * em) };
  const [nameColor, color] = isHarm ? (['ink', 'fault'] as const) : (['muted', 'ink'] as const);
  const valueWidth = textWidth(value, large);
  if (valueWidth > 0.4 * width) {
    const above = paragraph(name, corner, width, label, nameColor);
    const font = valueWidth > width ? { ...large, size: em } : large;
    const below = paragraph(value, { x: inset, y: inset + above.height }, width, font, color);
    return { shapes: [...above.shapes, ...below.shapes], height: inset + above.height + below.height };
  }
  const { shapes, height } = paragraph(name, corner, width - valueWidth - 0.7 * em, label, nameColor);
  return {
    shapes: [...shapes, text(value, { x: right, y: inset + height / 2 }, large, color, 'end')],
    height: inset + height,
  };
}

function smaller(em: number): number {
  return Math.max(Math.round(0.88 * em), Math.min(em, 13));
}

/** A sentence behind a tick, a ring or a cross. */
function marked(words: string, mark: Mark, { x, y }: Point, { width, em }: Room): Block {
  const hue = MARK_HUES[mark];
  const isBad = mark === 'bad' || mark === 'broken';
  const font = { ...(isBad ? FONTS.strong : FONTS.label), size: em };
  const { shapes, height } = paragraph(
    words,
    { x: x + INDENT * em, y },
    width - INDENT * em,
    font,
    isBad ? hue : 'ink',
  );
  const at = (right: number, down: number) => ({ x: x + (0.45 + right) * em, y: y + (LINE / 2 + down) * em });
  const paint = { stroke: hue, strokeWidth: em / 7 };
  const symbol = isBad
    ? [line([at(-0.3, -0.3), at(0.3, 0.3)], paint), line([at(-0.3, 0.3), at(0.3, -0.3)], paint)]
    : [
        mark === 'good'
          ? line([at(-0.35, 0), at(-0.1, 0.28), at(0.4, -0.3)], paint)
          : circle(at(0, 0), 0.32 * em, paint),
      ];
  return { shapes: [...symbol, ...shapes], height };
}

function paragraph(words: string, corner: Point, width: number, font: Font, color: Hue | 'ink' | 'muted'): Block {
  const lines = firstLines(wrapped(words, font, width), MAX_LINES, font, width);
  const shapes = linesBelow(lines, corner, LINE * font.size, font, color);
  return { shapes, height: lines.length * LINE * font.size };
}
