/** A drawing as large as its room allows. Where its words would get too small, it scrolls. */

import { type ComponentProps, useEffect, useMemo, useRef, useState } from 'react';
import { clamp, type Point } from '../../core/base/geometry.ts';
import type { Drawing } from '../../draw/drawing.ts';
import { drawnLayer } from '../shapes.tsx';
import { useSize } from '../ui/use-size.ts';
import styles from './diagram.module.css';

interface FittedProps extends ComponentProps<'svg'> {
  readonly drawing: Drawing;
  /** It stays at the top once the drawing's own top has scrolled away. */
  readonly head?: Pick<Drawing, 'height' | 'layers'> | undefined;
  /** It is scrolled into view, in the coordinates of the drawing. */
  readonly follows?: Point | undefined;
}

/** A drawing that must scroll down anyway may be as large as `scrolling`. */
const SCALE = { least: 0.72, scrolling: 0.9, most: 1.6 };
/** Room for a scroll bar, px. */
const SPARE = 16;

export function FittedDrawing({ drawing, head, follows, children, ...svg }: FittedProps) {
  const room = useRef<HTMLDivElement>(null);
  const { width = 0, height = 0 } = useSize(room) ?? {};
  const byHeight = (height - SPARE) / drawing.height;
  const scale = clamp(
    Math.min((width - SPARE) / drawing.width, byHeight < SCALE.least ? SCALE.scrolling : byHeight),
    SCALE.least,
    SCALE.most,
  );
  // The SVG fills the room, so that a drag can begin beside the drawing.
  const spare = (size: number, drawn: number) => Math.max(0, (size - SPARE) / scale - drawn);
  const extra = { x: spare(width, drawing.width), y: spare(height, drawing.height) };
  const filled = { width: drawing.width + extra.x, height: drawing.height + extra.y };
  const [isScrolled, setScrolled] = useState(false);
  const layers = useMemo(() => drawing.layers.map(drawnLayer), [drawing]);
  const { x, y } = follows ?? {};
  useEffect(() => {
    const box = room.current;
    if (box === null || x === undefined || y === undefined) return;
    const scrolled = (place: number, from: number, size: number) =>
      place < from || place > from + size - SPARE ? place - size / 2 : from;
    box.scrollTo(
      scrolled(x * scale, box.scrollLeft, box.clientWidth),
      scrolled(y * scale, box.scrollTop, box.clientHeight),
    );
  }, [x, y, scale]);
  return (
    <div
      ref={room}
      className={styles.room}
      tabIndex={svg.role === undefined ? 0 : undefined}
      onScroll={({ currentTarget }) => setScrolled(currentTarget.scrollTop > SPARE)}
    >
      <svg
        role="img"
        aria-label={drawing.words}
        width={filled.width * scale}
        height={filled.height * scale}
        viewBox={`${-extra.x / 2} ${-extra.y / 2} ${filled.width} ${filled.height}`}
        {...svg}
      >
        {layers}
        {children}
      </svg>
      {head && isScrolled && (
        <svg
          className={styles.head}
          aria-hidden="true"
          width={drawing.width * scale}
          height={head.height * scale}
          viewBox={`0 0 ${drawing.width} ${head.height}`}
        >
          {head.layers.map(drawnLayer)}
        </svg>
      )}
    </div>
  );
}
