/** A diagram is placed with time along x, and then turned if time runs down or up. */

import type { Box, Point, Size } from '../../../core/base/geometry.ts';

export interface Direction {
  readonly isDown?: boolean;
  readonly isUp?: boolean;
}

export interface Turning {
  /** The lanes stand side by side. */
  readonly isUpright: boolean;
  /** From time along x to the page. */
  turned(point: Point): Point;
  unturned(point: Point): Point;
  turnedBox(box: Box): Box;
  /** Either way. */
  turnedSize(size: Size): Size;
}

export function turningOf({ isDown = false, isUp = false }: Direction): Turning {
  const isUpright = isDown || isUp;
  const sign = isUp ? -1 : 1;
  const turned = ({ x, y }: Point): Point => (isUpright ? { x: y, y: sign * x } : { x, y });
  const turnedSize = ({ width, height }: Size): Size =>
    isUpright ? { width: height, height: width } : { width, height };
  return {
    isUpright,
    turned,
    turnedSize,
    unturned: ({ x, y }) => (isUpright ? { x: sign * y, y: x } : { x, y }),
    turnedBox: (box) => ({ ...turned({ x: box.x + (isUp ? box.width : 0), y: box.y }), ...turnedSize(box) }),
  };
}
