/** Chooses the arrow labels of a statechart that fit without overlap, in order of priority. */
import { type Box, boxAt, contains, overlaps } from '../../core/base/geometry.ts';
import { FONTS, textWidth } from '../text.ts';
import { type ChartLayout, LINE, labelSize, type PlacedArrow } from './chart-layout.ts';

/** The keys of the arrows whose labels are in bounds and overlap nothing. A lower `rank` has priority. */
export function readableWords(layout: ChartLayout, rank: (placed: PlacedArrow) => number): ReadonlySet<string> {
  const taken = layout.boxes.map((box) => boxAt(box, box));
  const frame = { x: 0, y: 0, width: layout.width, height: layout.height };
  const kept = new Set<string>();
  for (const placed of [...layout.arrows].sort((a, b) => rank(a) - rank(b))) {
    const box = boxOf(placed);
    if (!contains(frame, box) || taken.some((other) => overlaps(box, other))) continue;
    taken.push(box);
    kept.add(placed.arrow.key);
  }
  return kept;
}

/** Shortens a dotted state name to fit, dropping the outermost parent states first. */
export function nameWithin(name: string, width: number): string {
  const parts = name.split('.');
  const shorter = parts.map((_, index) => parts.slice(index).join('.'));
  return shorter.find((text) => textWidth(text, NAME_FONT) <= width - 10) ?? parts.at(-1) ?? name;
}

export const NAME_FONT = { ...FONTS.strong, size: 13 };

function boxOf({ lines, label }: PlacedArrow): Box {
  const size = labelSize(lines);
  return { x: label.x - size.width / 2, y: label.y - LINE / 2, ...size };
}
