/** Shows the stroke that the user is drawing, and the partition that it would create. */
import { curveCatmullRom, line } from 'd3';
import * as strings from '#strings/faults.ts';
import type { Point, Size } from '../../core/base/geometry.ts';
import type { ProcessId } from '../../core/model/scenario.ts';
import { Badge, badgeWidth } from './badge.tsx';
import styles from './scene.module.css';

export interface StrokeLayerProps {
  readonly stroke: readonly Point[];
  readonly groups: readonly (readonly ProcessId[])[];
  readonly size: Size;
}

const draw = line<Point>(
  (point) => point.x,
  (point) => point.y,
).curve(curveCatmullRom);

export function StrokeLayer({ stroke, groups, size }: StrokeLayerProps) {
  const parts = groups.length > 1;
  const text = parts ? `partition ${groups.map((group) => group.join(' ')).join(' / ')}` : strings.drawOn;
  const half = badgeWidth(text) / 2 + 14;
  return (
    <g className={styles.stroke}>
      <path d={draw(stroke) ?? ''} className={parts ? styles.wall : styles.weakWall} />
      <Badge x={size.width - half} y={size.height - 20} text={text} look={parts ? 'fault' : 'note'} />
    </g>
  );
}
