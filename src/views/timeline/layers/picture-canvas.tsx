/** Draws a picture on a canvas, in the theme's colours. */

import { memo, useLayoutEffect, useMemo, useRef } from 'react';
import { paintShapes } from '../../../draw/painters/canvas.ts';
import type { Theme } from '../../../draw/shapes.ts';
import type { DrawnLanes } from '../../../draw/timeline/lanes/draw-lanes.ts';
import styles from './picture.module.css';

/** A higher pixel ratio is not visibly sharper, and its cost is quadratic. */
const MAX_RATIO = 2;
/** Browsers' limits on a canvas, in its own pixels. Hundreds of lanes are painted at a lower resolution. */
const MAX_SIDE = 16_000;
const MAX_AREA = 24_000_000;

interface PictureCanvasProps {
  readonly picture: DrawnLanes;
  /** Anything that changes when the colours do. */
  readonly theme: string;
}

export const PictureCanvas = memo(function PictureCanvas({ picture, theme }: PictureCanvasProps) {
  const ref = useRef<HTMLCanvasElement>(null);
  // biome-ignore lint/correctness/useExhaustiveDependencies: `theme` stands for the colours that are read
  const colors = useMemo(themeOfPage, [theme]);
  useLayoutEffect(() => {
    const pen = ref.current?.getContext('2d');
    if (pen == null) return;
    const ratio = ratioFor(picture);
    // Setting the size also clears the canvas.
    pen.canvas.width = Math.ceil(picture.width * ratio);
    pen.canvas.height = Math.ceil(picture.height * ratio);
    pen.scale(ratio, ratio);
    paintShapes(pen, picture.shapes, colors);
  }, [picture, colors]);
  const style = { width: Math.ceil(picture.width), height: picture.height };
  return <canvas ref={ref} className={styles.picture} style={style} />;
});

/** Each variable is read once, from the root, because asking the canvas would force a style recalculation. */
function themeOfPage(): Theme {
  const known = new Map<string, string>();
  const read = (name: string): string => {
    const value = known.get(name) ?? getComputedStyle(document.documentElement).getPropertyValue(`--${name}`);
    known.set(name, value);
    return value;
  };
  return { color: read, family: (name) => read(`font-${name}`) };
}

function ratioFor({ width, height }: DrawnLanes): number {
  const limit = Math.min(MAX_SIDE / Math.max(width, height, 1), Math.sqrt(MAX_AREA / Math.max(width * height, 1)));
  return Math.min(window.devicePixelRatio || 1, MAX_RATIO, limit);
}
