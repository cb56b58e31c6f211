/** Chooses the arrow labels of a statechart that fit without overlap, in order of priority. */
import { FONTS, textWidth } from '../../scene/text.ts';
import { CHARACTER, type ChartLayout, LINE, type PlacedArrow } from './chart-layout.ts';

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
}

/** The keys of the arrows whose labels are in bounds and overlap nothing. A lower `rank` has priority. */
export function readableWords(layout: ChartLayout, rank: (placed: PlacedArrow) => number): ReadonlySet<string> {
  const taken: Box[] = layout.boxes.map(({ x, y, width, height }) => ({
    left: x - width / 2,
    right: x + width / 2,
    top: y - height / 2,
    bottom: y + height / 2,
  }));
  const kept = new Set<string>();
  for (const placed of [...layout.arrows].sort((a, b) => rank(a) - rank(b))) {
    const box = boxOf(placed);
    const inside = box.left >= 0 && box.top >= 0 && box.right <= layout.width && box.bottom <= layout.height;
    if (!inside || taken.some((other) => overlap(box, other))) continue;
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
  const width = Math.max(0, ...lines.map((line) => line.length)) * CHARACTER;
  const left = label.anchor === 'start' ? label.x : label.anchor === 'end' ? label.x - width : label.x - width / 2;
  const top = label.y - LINE / 2;
  return { left, right: left + width, top, bottom: top + lines.length * LINE };
}

function overlap(a: Box, b: Box): boolean {
  return a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
}
