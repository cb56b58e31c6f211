/** Explains dashed arrows, in a free corner at the bottom of a figure. */
import * as strings from '#strings/scene.ts';
import { type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { drawArrow } from './arrow.ts';
import type { DrawnFocus } from './focus.ts';
import { isFree, type Occupied } from './labels.ts';

const ARROW = 32;

/** The font size of a key, which grows less than the figure does. */
export function keySize(scale: number): number {
  return FONTS.label.size / Math.sqrt(Math.max(1, scale));
}

/** Left out while the run plays, when it would flicker. */
export function drawDashKey(
  input: SceneInput,
  arrows: readonly DrawnFocus[],
  occupied: Occupied,
  size: number = FONTS.label.size,
): readonly Shape[] {
  if (input.upcoming !== undefined || !arrows.some(({ fate }) => fate === 'under way')) return [];
  const font = { ...FONTS.label, size };
  const width = ARROW + textWidth(strings.stillUnderWay, font);
  const height = size + 4;
  const box = [occupied.frame.width - width - 10, 6]
    .map((x) => ({ x: occupied.frame.x + x, y: occupied.frame.y + occupied.frame.height - height - 2, width, height }))
    .find((corner) => isFree(corner, occupied));
  if (box === undefined) return [];
  occupied.labels.push(box);
  const y = box.y + height / 2;
  const points = [box.x, box.x + ARROW - 3].map((x) => ({ x, y }));
  return [
    ...drawArrow(points, 'muted', { strokeWidth: 1.4, dash: '5 4' }),
    text(strings.stillUnderWay, { x: box.x + ARROW, y }, font, 'muted'),
  ];
}
