/**
 * The overlay on one run of a pair: the change's light cone, the events unique to this run, and the divergence
 * point.
 */

import { memo } from 'react';
import { path } from '../../../draw/shapes.ts';
import type { Plane } from '../../../draw/timeline/axes/plane.ts';
import { type TimeScale, xOf } from '../../../draw/timeline/axes/scale.ts';
import { type Change, type ChangeShapes, changeShapes, conePolygon } from '../../../draw/timeline/causality/change.ts';
import { drawArrows, drawRegion } from '../../../draw/timeline/draw-overlay.ts';
import type { Excerpt } from '../../../draw/timeline/excerpt/excerpt.ts';
import { crossPath, stampPath } from '../../../draw/timeline/messages/arrow.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { drawn } from '../../shapes.tsx';
import frame from '../timeline.module.css';
import styles from './change.module.css';
import { ShapeLayer } from './shape-layer.tsx';

interface ChangeLayerProps extends Plane {
  readonly change: Change;
  readonly excerpt: Excerpt | undefined;
}

const NO_MARKS: ChangeShapes = { lines: [], heads: [], dots: [], losses: [] };

export const ChangeLayer = memo(function ChangeLayer({
  trace,
  rows,
  scale,
  reached,
  change,
  excerpt,
}: ChangeLayerProps) {
  const plane = { trace, rows, scale, reached };
  const { last } = useTask([rows, scale, trace, reached, change, excerpt], () => changeShapes(plane, change, excerpt));
  const [lastRows, lastScale = scale] = last?.inputs ?? [];
  // While new shapes are computed, show the previous ones translated, unless the zoom or the rows changed.
  const fits =
    last !== undefined && lastScale.rate === scale.rate && lastScale.spacing === scale.spacing && lastRows === rows;
  const [shape, shift] = fits ? [last.value, scale.origin - lastScale.origin] : [NO_MARKS, 0];
  const color = `run-${change.side}` as const;
  const isOld = change.side === 'old';
  const shapes = [
    ...drawArrows(shape, color, { strokeWidth: 1.7, dash: isOld ? '2.5 4.5' : undefined }),
    // Round caps make dots of lines without length, which is much faster than circles.
    path(stampPath(shape.dots, 'h0'), { stroke: color, strokeWidth: isOld ? 5 : 6 }),
    path(crossPath(shape.losses, 4), { stroke: 'fault', strokeWidth: 2 }),
  ];
  return (
    <ShapeLayer
      shapes={drawRegion(conePolygon(plane, change), color)}
      data-change={change.side}
      data-differing={shape.dots.length / 2}
    >
      <g transform={`translate(${shift})`}>{drawn(shapes)}</g>
    </ShapeLayer>
  );
});

interface DivergenceMarkerProps {
  readonly change: Change;
  readonly scale: TimeScale;
}

/** Marks the time at which the runs diverge. */
export function DivergenceMarker({ change, scale }: DivergenceMarkerProps) {
  const x = xOf(scale, change.at);
  if (x < -1 || x > scale.width + 1) return null;
  return (
    <div
      className={frame.moment}
      style={{ transform: `translateX(${x.toFixed(2)}px)` }}
      data-parting={change.at}
      aria-hidden="true"
    >
      <div className={styles.partingLine} />
    </div>
  );
}
