/** What a process has to decide by: a card for the message that arrives, an arrow, and a card for its own state; or one card. */

import { type Box, centreOf, type Point } from '../../core/base/geometry.ts';
import type { Cells } from '../../core/questions/practice.ts';
import { type Hue, hueNamedIn, hueOf, soft } from '../colors.ts';
import { type Drawing, layer } from '../drawing.ts';
import { drawArrow } from '../scene/elements/arrow.ts';
import { line, linesBelow, rect, type Shape, text } from '../shapes.ts';
import { FONTS, textWidth, wrapped } from '../text.ts';
import { vertical } from '../track.ts';

interface GivenCard {
  readonly title: string;
  readonly rows: readonly GivenRow[];
}

interface GivenRow {
  readonly label: string;
  readonly value: string | Cells;
}

/** Shapes with their origin at the top left. */
interface Part {
  readonly shapes: readonly Shape[];
  readonly height: number;
}

const WIDTH = 330;
const PAD = 12;
const HEAD = 34;
const LINE = 19;
const ROW_GAP = 8;
const CELL = 24;
const RULER = 14;
/** The length of the arrow beside the cards, and between them. */
const ARROW = { beside: 56, between: 34 };
const INDEX_FONT = { ...FONTS.subscript, size: 11 };
const EMPTY = '–';

export function drawGivenCards(cards: readonly GivenCard[], isSideBySide: boolean): Drawing {
  const parts = cards.map((card, place) => drawCard(card, place === cards.length - 1 ? 'epoch-0' : 'accent'));
  const [first = 0, second = 0] = parts.map(({ height }) => height);
  if (parts.length === 1) return { width: WIDTH, height: first, layers: parts.map(({ shapes }) => layer(shapes)) };
  const height = isSideBySide ? Math.max(first, second) : first + ARROW.between + second;
  const width = isSideBySide ? 2 * WIDTH + ARROW.beside : WIDTH;
  const places: readonly Point[] = isSideBySide
    ? [
        { x: 0, y: (height - first) / 2 },
        { x: WIDTH + ARROW.beside, y: (height - second) / 2 },
      ]
    : vertical(0, 0, first + ARROW.between);
  const ends = isSideBySide
    ? [WIDTH, WIDTH + ARROW.beside].map((x) => ({ x, y: height / 2 }))
    : [first, first + ARROW.between].map((y) => ({ x: WIDTH / 2, y }));
  const arrow = layer(drawArrow(ends, 'accent', { strokeWidth: 2.6 }));
  return { width, height, layers: [arrow, ...parts.map(({ shapes }, place) => layer(shapes, places[place]))] };
}

function drawCard({ title, rows }: GivenCard, hue: Hue): Part {
  const shapes: Shape[] = [text(title, { x: PAD, y: HEAD / 2 + 1 }, FONTS.name, 'ink')];
  let y = HEAD;
  if (rows.length > 0) {
    const ends = [1, WIDTH - 1].map((x) => ({ x, y: HEAD }));
    shapes.push(line(ends, { stroke: hue, strokeWidth: 1, opacity: 0.5 }));
    y += ROW_GAP;
  }
  for (const row of rows) {
    const drawn = drawRow(row, y);
    shapes.push(...drawn.shapes);
    y += drawn.height + ROW_GAP;
  }
  const frame = { x: 1, y: 1, width: WIDTH - 2, height: y };
  return {
    shapes: [rect(frame, 9, { fill: hue === 'accent' ? soft(hue) : 'surface', stroke: hue }), ...shapes],
    height: y + 2,
  };
}

/** A value that leaves its label too little room stands below it. */
function drawRow({ label, value }: GivenRow, top: number): Part {
  const room = WIDTH - 2 * PAD;
  const shown = typeof value !== 'string' && value.cells.length === 0 ? EMPTY : value;
  const needed = typeof shown === 'string' ? textWidth(shown, FONTS.value) : shown.cells.length * CELL;
  const isBelow = needed > room / 2 && needed + textWidth(label, FONTS.label) + PAD > room;
  const labels = wrapped(label, FONTS.label, isBelow ? room : room - needed - PAD);
  const valueTop = top + (isBelow ? labels.length * LINE : 0);
  const drawn = typeof shown === 'string' ? drawWords(shown, valueTop) : drawCells(shown, valueTop);
  const labelTop = top + (isBelow || typeof shown === 'string' ? 0 : RULER + (CELL - LINE) / 2);
  return {
    shapes: [...linesBelow(labels, { x: PAD, y: labelTop }, LINE, FONTS.label, 'muted'), ...drawn.shapes],
    height: Math.max(labelTop + labels.length * LINE, valueTop + drawn.height) - top,
  };
}

function drawWords(words: string, top: number): Part {
  const lines = wrapped(words, FONTS.value, WIDTH - 2 * PAD);
  const color = hueNamedIn(words) ?? 'ink';
  return {
    shapes: linesBelow(lines, { x: WIDTH - PAD, y: top }, LINE, FONTS.value, color, 'end'),
    height: lines.length * LINE,
  };
}

function drawCells({ cells, first }: Cells, top: number): Part {
  const shapes = cells.flatMap((cell, place) => {
    const box: Box = {
      x: WIDTH - PAD - (cells.length - place) * CELL + 2,
      y: top + RULER,
      width: CELL - 2,
      height: CELL,
    };
    const hue = hueOf(cell);
    return [
      text(String(first + place), { x: centreOf(box).x, y: top + RULER / 2 - 1 }, INDEX_FONT, 'muted', 'middle'),
      rect(box, 4, { fill: soft(hue), stroke: hue }),
      text(String(cell), centreOf(box), FONTS.value, 'ink', 'middle'),
    ];
  });
  return { shapes, height: RULER + CELL };
}
