/** The preview of the message that the user is dragging. */

import { circle } from '../../../draw/shapes.ts';
import { drawArrows } from '../../../draw/timeline/draw-overlay.ts';
import { type Arrows, addArrow } from '../../../draw/timeline/messages/arrow.ts';
import type { DrawnMessage } from '../gestures/use-drawing.ts';
import { ShapeLayer } from './shape-layer.tsx';

export function DrawnLine({ from, to, receiver }: DrawnMessage) {
  const arrows: Arrows = { lines: [], heads: [] };
  addArrow(arrows, from.x, from.y, to.x, to.y, receiver === undefined ? 0 : 9);
  const shapes = [circle(from, 5, { fill: 'accent' }), ...drawArrows(arrows)];
  return <ShapeLayer shapes={shapes} opacity={receiver === undefined ? 0.5 : 1} data-drawn={receiver ?? ''} />;
}
