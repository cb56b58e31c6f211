/** Draws the text block beside a disc, with the process's role, rows and note. */

import { type Box, centreOf, type Size } from '../../../core/base/geometry.ts';
import type { Color, Hue } from '../../colors.ts';
import { type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth, wrapped } from '../../text.ts';
import type { DrawnCard } from '../elements/card.ts';
import { drawCells } from '../elements/cells.ts';
import { drawGauge } from '../elements/gauge.ts';
import { type CardContent, FAULT_WORDS, hasChanged, NOTHING, type RowContent } from '../input/content.ts';
import { contentWidth } from '../layout/row-size.ts';
import type { CardNeeds } from '../needs/space-needs.ts';
import type { Seat } from './seats.ts';

export interface Detail {
  /** The most lines on a text block, without its note. The role is the first. */
  readonly lines: number;
  readonly hasNotes: boolean;
  /** The disc has only the number from its name, or its id. */
  readonly hasSmallDisc: boolean;
}

export interface TextBlock {
  readonly shapes: readonly Shape[];
  readonly rows: DrawnCard['rows'];
  /** One for each line. */
  readonly boxes: readonly Box[];
}

interface Line {
  readonly width: number;
  readonly row?: number;
  readonly isNew?: boolean;
  draw(box: Box): readonly Shape[];
}

const LINE = 22;
const GAP = 6;
const WIDEST = { row: 220, narrowCells: 136, note: 140 };
const ALIGN = { left: 1, right: 0, above: 0.5, below: 0.5 };

/** `elsewhere`: the rows that the disc or the table of logs shows. */
export function textBlockSize(
  card: CardNeeds,
  elsewhere: readonly number[],
  { lines, hasNotes }: Detail,
  isNarrow: boolean,
): Size {
  const rows = card.rows
    .filter(({ hasValue }, index) => hasValue && !elsewhere.includes(index))
    .map(({ together, cells }) => Math.min(isNarrow && cells > 1 ? WIDEST.narrowCells : WIDEST.row, together + GAP));
  const widths = [card.role, ...rows].filter((width) => width > 0).slice(0, lines);
  const notes = hasNotes ? card.notes.map(noteLines) : [];
  return {
    width: Math.max(
      0,
      ...(lines > 1 ? rows : []),
      ...widths,
      ...notes.flat().map((line) => textWidth(line, FONTS.strong)),
    ),
    height: LINE * (widths.length + Math.max(0, ...notes.map(({ length }) => length))),
  };
}

/** Rows without a value are left out, and so is what does not fit. */
export function drawTextBlock(
  card: CardContent,
  before: CardContent | undefined,
  { textBlock, side, isClient }: Seat,
  elsewhere: readonly number[],
): TextBlock {
  const { fault, color: hue = card.hue } = card;
  const rows = card.rows.map((row, index): Line | undefined => {
    if (elsewhere.includes(index) || (row.kind === 'value' && row.text === NOTHING)) return undefined;
    const old = before?.rows[index];
    const isNew = old !== undefined && hasChanged(old, row);
    const whole = rowLine(row, hue, isNew);
    const isBare = isClient && whole.width > textBlock.width && contentWidth(row) <= textBlock.width;
    const line = isBare ? rowLine({ ...row, label: '' }, hue, isNew) : whole;
    // Cells and long values can be shortened.
    const isShortened = row.kind === 'cells' || textBlock.width >= WIDEST.row;
    return {
      ...line,
      width: isShortened ? Math.min(line.width, Math.max(textBlock.width, WIDEST.narrowCells)) : line.width,
      row: index,
      isNew,
    };
  });
  const change = `${before?.role} → ${card.role}`;
  const showsChange =
    before?.role && card.role && before.role !== card.role && textWidth(change, FONTS.strong) <= textBlock.width;
  const role =
    fault === undefined ? wordsLine(showsChange ? change : card.role, hue) : wordsLine(FAULT_WORDS[fault], 'fault');
  const notes = noteLines(card.note).map((words) => wordsLine(words, fault ? 'fault' : hue));
  const fits = (line: Line | undefined): line is Line => line !== undefined && line.width <= textBlock.width;
  const count = Math.round(textBlock.height / LINE);
  const kept = mostTelling([role, ...rows].filter(fits), count);
  const told = notes.every(fits) && kept.length + notes.length <= count ? [...kept, ...notes] : kept;
  // A process that is paused or cut off still believes in its role.
  const belief = fault && fault !== 'crashed' && told.length < count ? wordsLine(card.role, hue) : undefined;
  const lines = fits(belief) ? [belief, ...told] : told;
  const top = textBlock.y + (textBlock.height - heightOf(lines)) * (side === 'above' ? 1 : side === 'below' ? 0 : 0.5);
  const placed = lines.map((line, index) => {
    const width = Math.min(line.width, textBlock.width);
    return {
      ...line,
      box: {
        x: textBlock.x + (textBlock.width - width) * ALIGN[side],
        y: top + heightOf(lines.slice(0, index)),
        width,
        height: heightOf([line]),
      },
    };
  });
  return {
    shapes: placed.flatMap(({ draw, box }) => draw(box)),
    rows: placed.flatMap(({ row, box }) =>
      row === undefined ? [] : [{ row, box: { ...box, x: box.x - 4, width: box.width + 8 } }],
    ),
    boxes: placed.map(({ box }) => box),
  };
}

/** After the first line, those that have just changed are kept before the others. */
function mostTelling(lines: readonly Line[], count: number): readonly Line[] {
  const kept = [...new Set([...lines.slice(0, 1), ...lines.filter(({ isNew }) => isNew), ...lines])].slice(0, count);
  return lines.filter((line) => kept.includes(line));
}

function heightOf(lines: readonly Line[]): number {
  return lines.length * LINE;
}

function noteLines(note: string): readonly string[] {
  return wrapped(note, FONTS.strong, WIDEST.note);
}

function wordsLine(words: string, color: Color): Line | undefined {
  if (words === '') return undefined;
  return {
    width: textWidth(words, FONTS.strong),
    draw: (box) => [text(words, centreOf(box), FONTS.strong, color, 'middle')],
  };
}

function rowLine(row: RowContent, hue: Hue, isNew: boolean): Line {
  const label = fitted(row.label, FONTS.label, WIDEST.row * 0.7);
  const indent = label === '' ? 0 : textWidth(label, FONTS.label) + GAP;
  return {
    width: indent + contentWidth(row),
    draw: (box) => [
      text(label, { x: box.x, y: centreOf(box).y }, FONTS.label, 'muted'),
      ...drawValue(row, { ...box, x: box.x + indent, width: box.width - indent }, hue, isNew),
    ],
  };
}

function drawValue(row: RowContent, box: Box, hue: Hue, isNew: boolean): readonly Shape[] {
  if (row.kind === 'cells') return drawCells({ ...row, positions: [], span: undefined }, box);
  if (row.kind !== 'value') return drawGauge(row, box, hue);
  const at = { x: box.x, y: centreOf(box).y };
  return [text(fitted(row.text, FONTS.value, box.width), at, FONTS.value, isNew ? 'accent' : 'ink')];
}
