/** The rows and the note of a card as short lines: beside a log, or on a card without one. */

import { group } from 'd3';
import * as strings from '#strings/scene.ts';
import { type Box, boundsOf, centreOf } from '../../../core/base/geometry.ts';
import type { Color } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { balanced, FONTS, type Font, fitted, textWidth } from '../../text.ts';
import type { DrawnCard } from '../elements/card.ts';
import { type Emphasis, outlineOf, withEmphasis } from '../elements/emphasis.ts';
import { type CardContent, FAULT_WORDS, hasChanged, type RowContent } from '../input/content.ts';
import { drawCell, narrowestCell } from './cell.ts';

export interface Line {
  /** Its index among the card's rows. */
  readonly row?: number;
  readonly part?: 'name' | 'note';
  readonly width: number;
  readonly height: number;
  draw(box: Box): readonly Shape[];
}

export const RADIUS = 10;
const HEIGHT = { text: 17, cells: 27 };
/** Wider text wraps, and a wider row of cells shows only its end. */
const USUAL_WIDTH = 104;
const WIDEST = 220;
const GAP = 5;
const DOTS = '···';

export function headLines({ name, role, fault, hue }: CardContent): readonly Line[] {
  const words = fault === undefined ? role : FAULT_WORDS[fault];
  const isPlain = fault === undefined && (hue === 'epoch-0' || hue === 'role-following');
  const color = fault ? 'fault' : isPlain ? 'muted' : hue === 'role-leading' ? 'ink' : hue;
  return [
    { ...textLine(name, FONTS.name, 'ink'), part: 'name' },
    ...wrappedLines(words, isPlain ? FONTS.label : FONTS.strong, color),
  ];
}

/** The lines for the rows from index `first` on, and for the note. */
export function bodyLines(card: CardContent, first: number, before?: CardContent, isWide = false): readonly Line[] {
  const width = isWide ? WIDEST : USUAL_WIDTH;
  const isAlarm = card.hue === 'fault' || card.hue === 'role-seeking';
  return [
    ...card.rows.flatMap((row, index) =>
      index < first ? [] : rowLines(row, before?.rows[index], width).map((line) => ({ ...line, row: index })),
    ),
    ...wrappedLines(card.note, isAlarm ? FONTS.strong : FONTS.label, isAlarm ? card.hue : 'muted', width).map(
      (line): Line => ({ ...line, part: 'note' }),
    ),
  ];
}

export function heightOf(lines: readonly Line[]): number {
  return lines.reduce((sum, { height }) => sum + height, 0);
}

export function widthOf(lines: readonly Line[]): number {
  return Math.max(0, ...lines.map(({ width }) => width));
}

/** Stacks the lines and centres them vertically in the box. A role, row or note that does not fit is left out whole. */
export function stacked(all: readonly Line[], box: Box): readonly (Line & { readonly box: Box })[] {
  const lines: Line[] = [];
  for (const [part, some] of group(all, (line) => line.row ?? line.part))
    if (part === 'name' || (widthOf(some) <= box.width && heightOf([...lines, ...some]) <= box.height))
      lines.push(...some);
  const top = centreOf(box).y - heightOf(lines) / 2;
  return lines.map((line, index) => ({
    ...line,
    box: { ...box, y: top + heightOf(lines.slice(0, index)), height: line.height },
  }));
}

/** A card of stacked lines. `ground` lies between its outline and them. */
export function drawLinesCard(
  content: CardContent,
  box: Box,
  lines: ReturnType<typeof stacked>,
  emphasis: Emphasis,
  ground: readonly Shape[] = [],
): DrawnCard {
  const { fault, hue } = content;
  const shapes = [
    rect(box, RADIUS, { fill: fault === 'crashed' || fault === 'paused' ? 'sunken' : 'surface' }),
    rect(box, RADIUS, {
      ...outlineOf(fault !== undefined || hue === 'fault' ? 'fault' : 'epoch-0', emphasis),
      dash: fault === 'crashed' ? '7 5' : undefined,
    }),
    ...ground,
    ...lines.flatMap((line) => line.draw(line.box)),
  ];
  const rows = [...new Set(lines.flatMap(({ row }) => row ?? []))].map((row) => ({
    row,
    box: boundsOf(lines.filter((line) => line.row === row).map((line) => line.box)),
  }));
  return { content, box, radius: RADIUS, shapes: withEmphasis(shapes, emphasis), timer: undefined, rows };
}

function wrappedLines(words: string, font: Font, color: Color, usual = USUAL_WIDTH): readonly Line[] {
  const longest = Math.max(...words.split(' ').map((word) => textWidth(word, font)));
  const width = Math.max(usual, /\p{Script=Han}/u.test(words) ? 0 : longest);
  return balanced(words, font, width).map((line) => textLine(line, font, color));
}

function textLine(words: string, font: Font, color: Color): Line {
  const shown = fitted(words, font, WIDEST);
  return {
    width: textWidth(shown, font),
    height: HEIGHT.text,
    draw: (box) => [text(fitted(shown, font, box.width), centreOf(box), font, color, 'middle')],
  };
}

function rowLines(row: RowContent, old: RowContent | undefined, width: number): readonly Line[] {
  const label = textLine(row.label, FONTS.label, 'muted');
  if (row.kind === 'cells') return [...(row.label === '' ? [] : [label]), cellsLine(row)];
  const color = old && hasChanged(old, row) ? 'accent' : 'ink';
  const value = textLine(valueText(row), FONTS.strong, color);
  // A row with only a label is a button for playing by hand.
  if (value.width === 0) return [{ ...label, height: HEIGHT.cells }];
  if (label.width === 0) return [value];
  return label.width + value.width > width
    ? [label, ...wrappedLines(valueText(row), FONTS.strong, color, width)]
    : [sideBySide([label, value], GAP)];
}

function valueText(row: Exclude<RowContent, { kind: 'cells' }>): string {
  if (row.kind === 'value') return row.text;
  return row.kind === 'count' ? strings.countOf(row.count, row.of) : strings.percent(Math.round(row.share * 100));
}

function cellsLine({ cells }: RowContent & { kind: 'cells' }): Line {
  const parts = cells.slice(-5).map(
    (cell): Line => ({
      width: narrowestCell(cell),
      height: HEIGHT.cells,
      draw: (box) => drawCell(cell, { ...box, y: box.y + 2, height: box.height - 4 }),
    }),
  );
  while (parts.length > 1 && sideBySide(parts, 0).width > USUAL_WIDTH) parts.shift();
  return sideBySide(parts.length < cells.length ? [textLine(DOTS, FONTS.label, 'muted'), ...parts] : parts, 2);
}

function sideBySide(parts: readonly Line[], gap: number): Line {
  const widthBefore = (count: number) => parts.slice(0, count).reduce((sum, { width }) => sum + width + gap, 0);
  const width = widthBefore(parts.length) - gap;
  return {
    width,
    height: Math.max(0, ...parts.map(({ height }) => height)),
    draw: (box) =>
      parts.flatMap((part, index) =>
        part.draw({ ...box, x: centreOf(box).x - width / 2 + widthBefore(index), width: part.width }),
      ),
  };
}
