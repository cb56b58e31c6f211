/** A plot to point at and to press. Each row is one control, and the arrow keys go from run to run. */

import { least } from 'd3';
import { type MouseEvent, memo, type ReactNode, useMemo, useRef, useState } from 'react';
import * as strings from '#strings/plot.ts';
import { clamp } from '../../core/base/geometry.ts';
import { drawPlot } from '../../draw/plot/draw-plot.ts';
import type { DrawnDot } from '../../draw/plot/plot-dots.ts';
import type { PlotRow } from '../../draw/plot/plot-panel.ts';
import type { Dot } from '../../story/plot/measure-run.ts';
import type { Metric } from '../../story/plot/metric.ts';
import { isComplete, type Plot } from '../../story/plot/plot-data.ts';
import { tellPremise } from '../../story/plot/premise.ts';
import { tellDot } from '../../story/plot/tell-plot.ts';
import type { Variant } from '../../story/plot/variants.ts';
import frame from '../map/map.module.css';
import { drawnLayer } from '../shapes.tsx';
import { pointIn } from '../ui/on-screen.ts';
import { rowKeys } from '../ui/row-keys.ts';
import { useSize } from '../ui/use-size.ts';
import styles from './plot.module.css';

export interface PlotViewProps {
  readonly plot: Plot;
  /** Buttons below it. */
  readonly children?: ReactNode;
  readonly onOpen: (variant: Variant, dot: Dot, metrics: readonly Metric[]) => void;
}

/** By its seed, since dots move while the plot fills in. */
interface Pointed {
  readonly row: number;
  readonly seed: number | undefined;
}

export const PlotView = memo(function PlotView({ plot, onOpen, children }: PlotViewProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  const picture = useMemo(() => (size?.width ? drawPlot(plot, size) : undefined), [plot, size]);
  const layers = useMemo(() => picture?.layers.map(drawnLayer), [picture]);
  const [pointed, setPointed] = useState<Pointed>();
  const row = pointed && picture?.rows[pointed.row];
  const drawnDot = row?.drawnDots.find(({ dot }) => dot.seed === pointed?.seed);
  return (
    // biome-ignore lint/a11y/useSemanticElements: a drawing with controls in it is a group, not a fieldset
    <div
      className={frame.map}
      role="group"
      aria-label={strings.plot}
      aria-description={tellPremise(plot)}
      data-plot={picture && progressOf(plot)}
    >
      <div ref={box} className={frame.rows}>
        <svg width={picture?.width} height={picture?.height} aria-hidden="true">
          {layers}
          {drawnDot && <circle className={styles.ring} cx={drawnDot.x} cy={drawnDot.y} r={7} />}
        </svg>
        {picture && <Rows {...{ plot, pointed, onOpen }} rows={picture.rows} onPoint={setPointed} />}
      </div>
      <div className={styles.foot}>
        <p className={styles.said} data-testid="plot-dot">
          {row && drawnDot ? (
            <>
              <strong>{tellDot(drawnDot.dot, plot.metrics)}</strong>{' '}
              <button type="button" onClick={() => onOpen(row.variant, drawnDot.dot, plot.metrics)}>
                {strings.openThisRun}
              </button>{' '}
              {strings.itsRow(row.summary)}
            </>
          ) : (
            strings.howToUse
          )}
        </p>
        {children}
      </div>
    </div>
  );
});

function progressOf(plot: Plot): string {
  return isComplete(plot) ? 'whole' : plot.dots.some(({ length }) => length > 0) ? 'begun' : 'empty';
}

interface RowsProps extends PlotViewProps {
  readonly rows: readonly PlotRow[];
  readonly pointed: Pointed | undefined;
  readonly onPoint: (pointed: Pointed) => void;
}

function Rows({ plot, rows, pointed, onPoint, onOpen }: RowsProps) {
  const elements = useRef<(HTMLElement | null)[]>([]);
  // A finger covers many dots, so it only chooses one, and a button opens that.
  const isTouch = useRef(false);
  return [...rows.entries()].map(([row, { box, drawnDots, variant, words }]) => {
    const found = drawnDots.findIndex(({ dot }) => row === pointed?.row && dot.seed === pointed.seed);
    const place = found < 0 ? drawnDots.length >> 1 : found;
    const current = drawnDots[place];
    const point = (drawnDot: DrawnDot | undefined) => onPoint({ row, seed: drawnDot?.dot.seed });
    const open = (drawnDot: DrawnDot | undefined) => drawnDot && onOpen(variant, drawnDot.dot, plot.metrics);
    const under = (event: MouseEvent) => {
      const { x, y } = pointIn(event.currentTarget, event);
      return least(drawnDots, (drawnDot) => Math.hypot(drawnDot.x - box.x - x, drawnDot.y - box.y - y));
    };
    return (
      <div
        key={row}
        ref={(element) => void elements.current.splice(row, 1, element)}
        className={frame.row}
        style={{ left: box.x, top: box.y, width: box.width, height: box.height }}
        role="slider"
        tabIndex={row === clamp(pointed?.row ?? 0, 0, rows.length - 1) ? 0 : -1}
        aria-label={words}
        aria-description={strings.keys}
        aria-valuemin={1}
        aria-valuemax={drawnDots.length}
        aria-valuenow={place + 1}
        aria-valuetext={current && tellDot(current.dot, plot.metrics)}
        onPointerDown={({ pointerType }) => {
          isTouch.current = pointerType === 'touch';
        }}
        onPointerMove={(event) => point(under(event))}
        // A screen reader's click has no place.
        onClick={(event) => (event.detail === 0 ? open(current) : (isTouch.current ? point : open)(under(event)))}
        onFocus={() => point(current)}
        onKeyDown={rowKeys({
          press: () => open(current),
          down: (by) => elements.current[row + by]?.focus(),
          right: (by) => point(drawnDots[clamp(place + by, 0, drawnDots.length - 1)]),
        })}
      />
    );
  });
}
