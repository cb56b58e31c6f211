import { line, type Shape } from '../../shapes.ts';
import type { Plane } from '../axes/plane.ts';
import { timeAt } from '../axes/scale.ts';

/** A fence is open towards lanes that its partition leaves out, because their messages pass. Other shapes stay. */
export function openedFence({ rows, scale }: Plane, shape: Shape): Shape {
  if (shape.kind !== 'rect' || !shape.dash) return shape;
  const { x, y, width, height } = shape.box;
  const at = timeAt(scale, x + width / 2);
  const divided = rows.walls.filter(({ from, to }) => from <= at && at <= to).flatMap(({ sides }) => sides.flat());
  const [isOpenAbove, isOpenBelow] = [
    rows.ordered.filter((row) => row.y < y),
    rows.ordered.filter((row) => row.y > y + height),
  ].map((beyond) => beyond.length > 0 && beyond.every(({ lane }) => !divided.includes(lane)));
  if (isOpenAbove === isOpenBelow) return shape;
  const edge = isOpenAbove ? y + height : y;
  return line(
    [x, x + width].map((end) => ({ x: end, y: edge })),
    { stroke: shape.stroke, strokeWidth: 2.5, dash: shape.dash },
  );
}
