/** While a fault's symbol is dragged: the places where it can go, and the time at which it would begin. */
import { clamp, type Size } from '../../core/base/geometry.ts';
import { timeText } from '../../core/base/words.ts';
import { drawCross } from '../../draw/scene/elements/arrow.ts';
import { circle } from '../../draw/shapes.ts';
import { drawn } from '../shapes.tsx';
import { Badge, badgeWidth } from './badge.tsx';
import styles from './scene.module.css';
import type { FaultDrag } from './use-stage-pointer.ts';

export function FaultDragLayer({ stops, stop, y, size }: FaultDrag & { readonly size: Size }) {
  const text = timeText(stop.at);
  const half = badgeWidth(text) / 2;
  return (
    <g className={styles.stroke}>
      {drawn([...stops.map(({ x }) => circle({ x, y }, 4, { fill: 'fault' })), drawCross({ x: stop.x, y }, 12)])}
      <Badge x={clamp(stop.x, half, size.width - half)} y={y - 40} text={text} look="fault" />
    </g>
  );
}
