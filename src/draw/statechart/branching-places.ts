/** Positions the states of a branching statechart: around an ellipse if there are few, otherwise in columns. */

import { sinCos } from '../../core/base/elementary.ts';
import { lengthOf, type Point, type Size } from '../../core/base/geometry.ts';
import { LINE } from './chart-layout.ts';
import type { Places } from './curved-layout.ts';

/** Horizontal and vertical margins around the ellipse, excluding self-loop labels, px. */
const SIDE = 100;
const EDGE = 52;
/** Margins of the column layout: half a box, plus the entry arrow on the left. */
const COLUMN_SIDE = { left: 88, right: 66 };
const COLUMN_EDGE = 28;
const LEAST_PITCH = { x: 134, y: 54 };
/** The floating-point tolerance for lengths, px. */
const ROUNDING = 1e-6;

/** Spaces states by arc length, starting at the left. Equal angles would crowd the ends of a flat ellipse. */
export function aroundEllipse(order: readonly string[]): Places {
  const of = ({ width, height }: Size, loopLines: number) => {
    const ellipse = alongEllipse(width / 2 - SIDE, height / 2 - EDGE - loopLines * LINE);
    return new Map(
      order.map((id, index): [string, Point] => {
        const { x, y } = ellipse(index / order.length);
        return [id, { x: width / 2 + x, y: height / 2 + y }];
      }),
    );
  };
  return { least: { width: 540, height: 300 }, of };
}

/** The number of segments that approximate the ellipse. */
const STEPS = 720;

/** Maps a fraction of the circumference, from the left end, to a point on an ellipse centred at the origin. */
function alongEllipse(a: number, b: number): (share: number) => Point {
  const at = (step: number) => {
    const [sin, cos] = sinCos(0.5 + step / STEPS);
    return { x: cos * a, y: sin * b };
  };
  const lengths = [0];
  for (let step = 1; step <= STEPS; step += 1) {
    const from = at(step - 1);
    const to = at(step);
    lengths.push((lengths[step - 1] ?? 0) + lengthOf(to.x - from.x, to.y - from.y));
  }
  const whole = lengths[STEPS] ?? 0;
  return (share) => at(lengths.findIndex((length) => length >= whole * share - ROUNDING));
}

/** One vertically centred column of states per layer. */
export function inColumns(layers: readonly (readonly string[])[]): Places {
  const most = Math.max(...layers.map((layer) => layer.length));
  const of = ({ width, height }: Size) => {
    const pitch = (width - COLUMN_SIDE.left - COLUMN_SIDE.right) / Math.max(1, layers.length - 1);
    const step = (height - 2 * COLUMN_EDGE) / Math.max(1, most - 1);
    return new Map(
      layers.flatMap((layer, column) =>
        layer.map((id, index): [string, Point] => [
          id,
          { x: COLUMN_SIDE.left + column * pitch, y: height / 2 + (index - (layer.length - 1) / 2) * step },
        ]),
      ),
    );
  };
  const width = COLUMN_SIDE.left + COLUMN_SIDE.right + (layers.length - 1) * LEAST_PITCH.x;
  return { least: { width, height: 2 * COLUMN_EDGE + (most - 1) * LEAST_PITCH.y }, of };
}
