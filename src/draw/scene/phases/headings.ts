/** The bands and their headings. */

import { range } from 'd3';
import * as strings from '#strings/scene.ts';
import { type Box, boundsOf, centreOf } from '../../../core/base/geometry.ts';
import { own } from '../../../core/base/own.ts';
import { type Color, hueNamedIn } from '../../colors.ts';
import { circle, line, rect, type Shape, text } from '../../shapes.ts';
import { balanced, fitted, textWidth } from '../../text.ts';
import { horizontal } from '../../track.ts';
import { drawArrow } from '../elements/arrow.ts';
import type { Band } from './bands.ts';
import { bold, type Column, type Grid, plain } from './layout.ts';
import { mayShowBand, type Story, titleOf } from './story.ts';

export function drawBands(story: Story, { columns }: Grid): readonly Shape[] {
  const { current, bands } = story;
  return columns
    .filter((column) => shownBand(story, column))
    .map(({ index, box }) =>
      rect(box, 10, { fill: index === current ? 'accent-soft' : 'sunken', opacity: index < bands.length ? 0.8 : 0.35 }),
    );
}

export function drawHeadings(story: Story, grid: Grid): readonly Shape[] {
  const { em, left, columns } = grid;
  const y = 1.3 * em;
  const time = text(strings.time, { x: 4, y }, plain(em), 'muted');
  return [
    time,
    ...drawArrow(horizontal(y, time.box.width + 10, left - 6), 'muted', { strokeWidth: 1 }),
    ...drawParts(story, grid),
    ...columns.filter((column, place) => hasGap(column, columns[place - 1], grid)).map(drawGap),
    ...columns.flatMap((column) => [
      ...drawTitle(story, column, grid),
      ...drawQuotes(story, column, em),
      ...drawPurpose(story, column, em),
    ]),
  ];
}

function shownBand(story: Story, { index }: Column): Band | undefined {
  const band = story.whole[index];
  return band && mayShowBand(story, band) ? band : undefined;
}

/** Bands that are folded into a later one leave no gap. */
function hasGap({ index }: Column, before: Column | undefined, { columns }: Grid): boolean {
  const between = range((before?.index ?? -1) + 1, index);
  return between.some((one) => !columns.some(({ folded }) => folded.includes(one)));
}

/** A torn edge, where bands are left out. */
function drawGap({ box }: Column): Shape {
  const points = Array.from({ length: Math.floor(box.height / 8) }, (_, step) => ({
    x: box.x - 5 + 6 * (step % 2),
    y: box.y + 8 * step,
  }));
  return line(points, { stroke: 'muted', strokeWidth: 1.2 });
}

function drawParts(story: Story, { columns, em }: Grid): readonly Shape[] {
  const given = columns.map((column) => shownBand(story, column)?.arrows[0]?.part);
  // A band without a part, such as a timeout, does not interrupt one.
  const parts = given.map((_, place) => {
    const before = given.slice(0, place + 1).findLast(Boolean);
    return before === given.slice(place).find(Boolean) ? before : undefined;
  });
  return parts.flatMap((part, first) => {
    if (part === undefined || parts[first - 1] === part) return [];
    const end = parts.findIndex((other, place) => place > first && other !== part);
    const members = columns.slice(first, end < 0 ? undefined : end);
    const box = { ...boundsOf(members.map((column) => column.box)), y: 1, height: 1.7 * em };
    const whole = story.say(part);
    const [short = ''] = whole.split(':');
    const words = [whole, short, short.split(' ').at(-1)].find(
      (one = '') => one.length > 1 && textWidth(one, bold(em)) < box.width - 4,
    );
    if (words === undefined) return [];
    const isCurrent = members.some(({ index }) => index === story.current);
    return [
      rect(box, 6, { fill: isCurrent ? 'accent-soft' : 'sunken' }),
      text(words, centreOf(box), bold(em), isCurrent ? 'accent' : 'muted', 'middle'),
    ];
  });
}

function drawTitle(story: Story, { index, box, folded }: Column, { em, columns }: Grid): readonly Shape[] {
  const band = story.whole[index];
  const isAhead = index >= story.bands.length;
  if (band === undefined || !mayShowBand(story, band)) return [];
  const disc =
    !story.hasParts && band.arrows.length > 0 && story.first === 0 && columns[index]?.index === index ? 1.9 * em : 0;
  const font = bold(1.1 * em);
  const name = titleOf(story, story.bands[index] ?? { ...band, arrows: [] });
  const title = fitted(folded.length > 0 ? strings.repeated(name, folded.length + 1) : name, font, box.width - disc);
  const x = centreOf(box).x - (textWidth(title, font) + disc) / 2;
  const at = { x: x + 0.75 * em, y: box.y + 1.3 * em };
  const color: Color = index === story.current ? 'accent' : 'muted';
  const words = text(title, { ...at, x: x + disc }, font, isAhead || index === story.current ? color : 'ink');
  if (disc === 0) return [words];
  return [
    circle(at, 0.78 * em, isAhead ? { stroke: color, strokeWidth: 1 } : { fill: color }),
    text(String(band.number), at, bold(em), isAhead ? color : 'surface', 'middle'),
    words,
  ];
}

/** Quotes the band's messages under its title, in at most two lines. Refusals come last, in the fault colour. */
function drawQuotes({ bands, current, say }: Story, { index, box }: Column, em: number): readonly Shape[] {
  const arrows = (bands[index]?.arrows ?? []).filter(({ says }) => says !== '');
  const quotes = [
    ...new Map(arrows.map(({ says }) => [says, arrows.every((one) => one.says !== says || one.isBad)])),
  ].sort((a, b) => Number(a[1]) - Number(b[1]));
  const lines = quotes.flatMap(([says, isBad]) => {
    const color: Color = hueNamedIn(says) ?? (isBad ? 'fault' : index === current ? 'ink' : 'muted');
    return balanced(`“${say(says)}”`, plain(em), box.width - 3).map((words) => ({ words, color }));
  });
  const rest =
    quotes.length > 1
      ? strings.laterCells(quotes.length - 1)
      : lines
          .slice(1)
          .map(({ words }) => words)
          .join(' ');
  return lines
    .slice(0, 2)
    .map(({ words, color }, row) => drawSubtitle(row === 1 && lines.length > 2 ? rest : words, row, box, em, color));
}

function drawPurpose(story: Story, column: Column, em: number): readonly Shape[] {
  const { index, box } = column;
  const band = index < story.bands.length ? undefined : shownBand(story, column);
  const purpose = band && own(story.reader.purposes ?? {}, band.title);
  const lines = purpose ? balanced(purpose, plain(em), box.width - 3) : [];
  return lines.length > 2 ? [] : lines.map((words, row) => drawSubtitle(words, row, box, em, 'muted'));
}

function drawSubtitle(words: string, row: number, box: Box, em: number, color: Color): Shape {
  const at = { x: centreOf(box).x, y: box.y + (2.9 + 1.2 * row) * em };
  return text(fitted(words, plain(em), box.width - 3), at, plain(em), color, 'middle');
}
