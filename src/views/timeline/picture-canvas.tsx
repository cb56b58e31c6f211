/** Draws a picture on a canvas, in the theme's colours. */

import { memo, useLayoutEffect, useRef } from 'react';
import { atOnce } from '../../base/at-once.ts';
import { type Palette, paint, paletteOf } from './paint.ts';
import styles from './picture.module.css';
import type { Picture, PictureInput } from './picture.ts';

/** Sharper than this cannot be seen and costs time by the square. */
const MOST_RATIO = 2;
/** What browsers still paint: side and area of a canvas in its own pixels. Hundreds of lanes are painted coarser. */
const MOST_SIDE = 16_000;
const MOST_AREA = 24_000_000;

/** A picture of more marks is painted out of sight, for so many real ms at a time. */
const MANY = 2500;
const PIECE_MS = 8;

interface PictureCanvasProps {
  readonly picture: Picture;
  readonly frame: Pick<PictureInput, 'window' | 'rate'>;
  /** Anything that changes when the colours do. */
  readonly theme: string;
}

export const PictureCanvas = memo(function PictureCanvas({ picture, frame, theme }: PictureCanvasProps) {
  const ref = useRef<HTMLCanvasElement>(null);
  const colours = useRef<{ readonly theme: string; readonly palette: Palette }>(null);
  const shown = useRef(frame);
  useLayoutEffect(() => {
    const canvas = ref.current;
    if (canvas === null) return;
    // To ask for them makes the browser style the whole page anew.
    if (colours.current?.theme !== theme) colours.current = { theme, palette: paletteOf(canvas) };
    const sheet = marksIn(picture) > MANY ? document.createElement('canvas') : canvas;
    const pen = blank(sheet, picture);
    if (pen === null) return;
    const pieces = paint(pen, picture, colours.current.palette, ratioFor(picture.width, picture.height));
    if (sheet === canvas) {
      shown.current = frame;
      return atOnce(pieces);
    }
    // Meanwhile the picture before stands where its moments now are.
    const { window, rate } = shown.current;
    canvas.style.transform = `translateX(${(window.from - frame.window.from) * frame.rate}px) scaleX(${frame.rate / rate})`;
    let timer = setTimeout(function goOn() {
      const end = performance.now() + PIECE_MS;
      while (!pieces.next().done) {
        pen.getImageData(0, 0, 1, 1); // or the browser would put off all strokes until the last
        if (performance.now() < end) continue;
        timer = setTimeout(goOn);
        return;
      }
      blank(canvas, picture)?.drawImage(sheet, 0, 0);
      shown.current = frame;
    });
    return () => clearTimeout(timer);
  }, [picture, frame, theme]);
  return <canvas ref={ref} className={styles.picture} data-losses={picture.losses.length / 2} />;
});

function marksIn({ bands, columns, batches, losses }: Picture): number {
  return batches.reduce(
    (sum, { lines }) => sum + lines.length / 4,
    2 * bands.length + columns.length / 3 + losses.length,
  );
}

/** Empties the canvas and gives it the picture's size. */
function blank(canvas: HTMLCanvasElement, { width, height }: Picture): CanvasRenderingContext2D | null {
  const ratio = ratioFor(width, height);
  canvas.width = Math.ceil(width * ratio);
  canvas.height = Math.ceil(height * ratio);
  Object.assign(canvas.style, {
    width: `${Math.ceil(width)}px`,
    height: `${height}px`,
    transform: '',
    transformOrigin: '0 0',
  });
  return canvas.getContext('2d', { willReadFrequently: !canvas.isConnected });
}

function ratioFor(width: number, height: number): number {
  const room = Math.min(MOST_SIDE / Math.max(width, height, 1), Math.sqrt(MOST_AREA / Math.max(width * height, 1)));
  return Math.min(window.devicePixelRatio || 1, MOST_RATIO, room);
}
