/** The picture of a plot: a row of dots for each variant, and a panel for each measure. */

import * as strings from '#strings/plot.ts';
import { type Box, clamp, type Size } from '../../core/base/geometry.ts';
import { joined } from '../../core/base/words.ts';
import type { Dot } from '../../story/plot/measure-run.ts';
import type { Plot } from '../../story/plot/plot-data.ts';
import { tellPremise } from '../../story/plot/premise.ts';
import type { Color } from '../colors.ts';
import { type Drawing, layer } from '../drawing.ts';
import { rect, type Shape, text, withBackground } from '../shapes.ts';
import { FONTS, type Font, fitted, textWidth, wrapped } from '../text.ts';
import { AXIS_LINES, type Band, drawPanel, type PlotRow } from './plot-panel.ts';

/** With many rows it is higher than was asked for. */
export interface PlotPicture extends Drawing {
  readonly rows: readonly PlotRow[];
}

const MARGIN = 16;
/** Below this width the labels stand above their rows, and the panels below each other, px. */
const NARROW = 560;
const BAND = { least: 18, narrow: 26, most: 96 };
const COLORS: readonly Color[] = ['blue', 'fault', 'role-leading', 'epoch-1', 'epoch-3', 'epoch-0'];

export function drawPlot(plot: Plot, size: Size): PlotPicture {
  const { width } = size;
  const isNarrow = width < NARROW;
  const font: Font = { ...FONTS.label, size: isNarrow ? 12 : width < 1000 || size.height < 480 ? 13 : 16 };
  const small: Font = { ...font, size: Math.min(font.size, 14) - 1 };
  const lineHeight = font.size + 3;
  const key = wrapped(keyOf(plot), small, width - 2 * MARGIN);
  const keyHeight = key.length * (small.size + 3) + 4;
  const premise = wrapped(tellPremise(plot), small, width - 2 * MARGIN);
  const top = premise.length * (small.size + 3);
  const paragraph = (lines: readonly string[], y: number, color: Color) =>
    lines.map((words, index) => text(words, { x: MARGIN, y: y + (index + 0.5) * (small.size + 3) }, small, color));
  const floors = isNarrow ? plot.metrics.map((metric) => [metric]) : [plot.metrics];
  const above = (isNarrow ? 2.8 : 1.8) * lineHeight;
  const below = (AXIS_LINES + 0.3) * lineHeight;
  const shapes: Shape[] = paragraph(premise, 2, 'ink');
  const rows: PlotRow[] = [];
  let y = top;
  for (const metrics of floors) {
    const room = {
      x: MARGIN,
      y: y + above,
      width: width - 2 * MARGIN,
      height: (size.height - top - keyHeight) / floors.length - above - below,
    };
    const { box, bands, labels } = arrangeRows(plot, room, font, isNarrow);
    const pitch = (box.width + 2 * MARGIN) / metrics.length;
    for (const [index, metric] of metrics.entries()) {
      const panel = drawPanel(plot, metric, {
        bands,
        font,
        box: { ...box, x: box.x + index * pitch, width: pitch - 2 * MARGIN },
      });
      shapes.push(...panel.shapes);
      rows.push(...panel.rows);
    }
    const title = fitted(plot.variants[0]?.titles.join(' · ') ?? '', font, isNarrow ? room.width : box.x + pitch - 270);
    shapes.push(...labels, text(title, { x: MARGIN, y: y + 1.8 * lineHeight - font.size }, font, 'muted'));
    y = box.y + box.height + below;
  }
  shapes.push(...paragraph(key, y, 'muted'));
  const words = joined(rows.map((row) => row.words));
  return { width, height: Math.max(size.height, Math.floor(y + keyHeight)), layers: [layer(shapes)], rows, words };
}

/** Variants with the same first value form a group. Each colour is named beside its row. */
function arrangeRows({ variants, spec }: Plot, room: Box, font: Font, isNarrow: boolean) {
  const bold: Font = { ...font, weight: 650 };
  const groups = new Set(Object.values(spec.vary ?? {})[0]).size || 1;
  const colors = variants.length / groups;
  const names = variants.map(rowLabels).map(([first = '', ...others]) => [first, others.join(', ')] as const);
  const widthOf = (part: 0 | 1) => Math.max(...names.map((name) => textWidth(name[part], part === 0 ? bold : font)));
  const isAbove = widthOf(0) > room.width / (isNarrow ? 6 : 4);
  const indent = isAbove ? 0 : widthOf(0) + 10;
  const colorWidth = Math.min(widthOf(1), room.width / 4);
  const gap = (isAbove ? font.size + 4 : 0) + (colors > 1 ? 6 : 0);
  const height = clamp((room.height - gap * groups) / variants.length, isNarrow ? BAND.narrow : BAND.least, BAND.most);
  const labels: Shape[] = [];
  const bands = names.map(([first, others], index): Band => {
    const y = room.y + index * height + gap * (Math.floor(index / colors) + 1);
    const color = COLORS[(index % colors) % COLORS.length] ?? 'ink';
    if (index % colors === 0) {
      const at = { x: room.x, y: isAbove ? y - font.size / 2 - 1 : y + (height * colors) / 2 };
      labels.push(...withBackground(text(fitted(first, bold, room.width), at, bold, 'ink')));
      if (colors > 1 || isAbove) labels.push(rect({ ...room, y: y - gap + 2, height: 1 }, 0, { fill: 'line' }));
    }
    if (others)
      labels.push(text(fitted(others, font, colorWidth), { x: room.x + indent, y: y + height / 2 }, font, color));
    return { y, height, color };
  });
  const left = indent + colorWidth + 14;
  return {
    bands,
    labels,
    box: { x: room.x + left, y: room.y, width: room.width - left, height: height * variants.length + gap * groups },
  };
}

/** Bare numbers side by side need the names of their settings. */
function rowLabels({ labels, settings }: Plot['variants'][number]): readonly string[] {
  const areBare = labels.length > 1 && labels.every((label) => /^\d+$/.test(label));
  return areBare
    ? Object.keys(settings).map((name, index) => `${name.replace('run.', '')} = ${labels[index]}`)
    : labels;
}

function keyOf({ dots, variants, metrics, published }: Plot): string {
  const counts = dots.map(({ length }) => length);
  const all = dots.flat();
  const number = (test: (dot: Dot) => boolean) => all.filter(test).length;
  const moot = number(({ isMoot }) => isMoot);
  const unfinished = number(({ values }) =>
    values.some((value, index) => value && typeof value === 'object' && metrics[index]?.unit !== 'condition'),
  );
  const empty = number(({ values }) => values.includes(null));
  return joined([
    strings.key([...new Set([Math.min(...counts), Math.max(...counts)])].join('–')),
    published?.some((value) => value !== undefined) && strings.publishedKey,
    unfinished > 0 && strings.unfinishedKey(unfinished),
    empty > 0 && strings.noValueKey(empty),
    moot > 0 && strings.mootKey(moot),
    ...new Set(variants.flatMap(({ warnings }) => warnings)),
  ]);
}
