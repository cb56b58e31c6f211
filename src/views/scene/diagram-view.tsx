/** A diagram on the page. It grows with its room, and scrolls where that is too small. */
import { type MouseEvent, useRef } from 'react';
import * as strings from '#strings/workbench.ts';
import { clamp } from '../../core/base/geometry.ts';
import { type Diagram, diagramDrawer } from '../../draw/diagram/diagram.ts';
import { useTask } from '../../scheduling/use-task.ts';
import type { Target } from '../../story/view/selection.ts';
import type { FigureProps } from '../figure.ts';
import { drawnLayer } from '../shapes.tsx';
import controls from '../ui/controls.module.css';
import { useSize } from '../ui/use-size.ts';
import styles from './diagram-view.module.css';

/** Room beyond this enlarges the diagram, px. */
const ENOUGH = { width: 780, height: 370 };
const MAX_SCALE = 1.8;
/** On a phone the words are smaller, so that more columns fit. */
const NARROW = { width: 480, scale: 0.92 };

export function DiagramView({ diagram, ...props }: FigureProps & { readonly diagram: Diagram }) {
  const { protocol, scenario, onSelect, onOpen } = props;
  const box = useRef<HTMLDivElement>(null);
  const { width = 0, height = 0 } = useSize(box) ?? {};
  const draw = useTask([diagram, protocol, scenario], () => diagramDrawer(diagram, { protocol, scenario })).value;
  const scale =
    width < NARROW.width ? NARROW.scale : clamp(Math.min(width / ENOUGH.width, height / ENOUGH.height), 1, MAX_SCALE);
  const view = { ...props, width: Math.floor(width / scale), height: Math.floor(height / scale), isLive: true };
  const picture = width > 0 ? draw?.(view) : undefined;
  const press = (target: Target, { currentTarget }: MouseEvent) => {
    onSelect(target);
    if (target.kind === 'process') onOpen(target, currentTarget.getBoundingClientRect());
  };
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <div ref={box} className={styles.room} tabIndex={0}>
      {picture === undefined ? (
        <p className={controls.nothing}>{strings.loading}</p>
      ) : (
        <div className={styles.diagram}>
          {/* biome-ignore lint/a11y/useKeyWithClickEvents: the column has a button that deselects */}
          <svg
            width={picture.width * scale}
            height={picture.height * scale}
            viewBox={`0 0 ${picture.width} ${picture.height}`}
            role="img"
            aria-label={picture.words}
            onClick={() => onSelect(undefined)}
          >
            {picture.layers.map(drawnLayer)}
          </svg>
          {picture.buttons.map(({ box: { x, y, ...size }, name, selects, isPressed }) => (
            <button
              key={`${x} ${y}`}
              type="button"
              style={{ left: x * scale, top: y * scale, width: size.width * scale, height: size.height * scale }}
              aria-label={name}
              aria-pressed={isPressed}
              data-process={selects.kind === 'process' ? selects.process : undefined}
              onClick={(event) => press(selects, event)}
            />
          ))}
        </div>
      )}
    </div>
  );
}
