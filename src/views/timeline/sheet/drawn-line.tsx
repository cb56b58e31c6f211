/** The preview of the message or event that the user is dragging. */

import { circle } from '../../../draw/shapes.ts';
import { drawArrows } from '../../../draw/timeline/draw-overlay.ts';
import { type Arrows, addArrow } from '../../../draw/timeline/messages/arrow.ts';
import { ShapeLayer } from '../layers/shape-layer.tsx';
import type { DrawnMessage } from './use-drawing.ts';

export function DrawnLine({ from, to, receiver }: DrawnMessage) {
  const arrows: Arrows = { lines: [], heads: [] };
  if (to !== undefined) addArrow(arrows, from.x, from.y, to.x, to.y, receiver === undefined ? 0 : 9);
  const shapes = [circle(from, to === undefined ? 9 : 5, { fill: 'accent' }), ...drawArrows(arrows)];
  return <ShapeLayer shapes={shapes} opacity={receiver === undefined ? 0.5 : 1} data-drawn={receiver ?? ''} />;
}
