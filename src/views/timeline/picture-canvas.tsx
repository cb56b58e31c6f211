/** Draws a picture on a canvas, in the theme's colours. */

import { memo, useLayoutEffect, useRef } from 'react';
import { atOnce } from '../../base/at-once.ts';
import { effortOf, type Palette, paint, paletteNow } from './paint.ts';
import styles from './picture.module.css';
import type { Picture, PictureInput } from './picture.ts';

/** Sharper than this cannot be seen and costs time by the square. */
const MOST_RATIO = 2;
/** What browsers still paint: side and area of a canvas in its own pixels. Hundreds of lanes are painted coarser. */
const MOST_SIDE = 16_000;
const MOST_AREA = 24_000_000;

/** A picture of more effort is painted out of sight, for so many real ms at a time. */
const MANY = 2000;
const PIECE_MS = 8;

interface PictureCanvasProps {
  readonly picture: Picture;
  readonly frame: Pick<PictureInput, 'window' | 'rate'>;
  /** Anything that changes when the colours do. */
  readonly theme: string;
}

export const PictureCanvas = memo(function PictureCanvas({ picture, frame, theme }: PictureCanvasProps) {
  const ref = useRef<HTMLCanvasElement>(null);
  const painter = useRef<(wanted: PictureCanvasProps) => void>(null);
  useLayoutEffect(() => {
    if (ref.current === null) return;
    painter.current ??= painterOf(ref.current);
    painter.current({ picture, frame, theme });
  }, [picture, frame, theme]);
  return <canvas ref={ref} className={styles.picture} data-losses={picture.losses.length / 2} />;
});

/** Pictures may come faster than they are painted: what is begun is finished, then comes the latest. */
function painterOf(canvas: HTMLCanvasElement) {
  let colours: { readonly theme: string; readonly palette: Palette } | undefined;
  let latest: PictureCanvasProps;
  let shown: PictureCanvasProps | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;
  return function show(wanted: PictureCanvasProps): void {
    const { picture, frame, theme } = wanted;
    const isCrowded = effortOf(picture) > MANY;
    latest = wanted;
    // Meanwhile the picture before stands where its moments now are.
    const { window, rate } = shown?.frame ?? frame;
    canvas.style.transform = `translateX(${(window.from - frame.window.from) * frame.rate}px) scaleX(${frame.rate / rate})`;
    if (isCrowded && timer !== undefined) return;
    clearTimeout(timer);
    timer = undefined;
    if (colours?.theme !== theme) colours = { theme, palette: paletteNow() };
    const sheet = isCrowded ? document.createElement('canvas') : canvas;
    const pen = blank(sheet, picture);
    if (pen === null) return;
    const pieces = paint(pen, picture, colours.palette, ratioFor(picture.width, picture.height));
    if (!isCrowded) {
      shown = wanted;
      atOnce(pieces);
      return;
    }
    timer = setTimeout(function goOn() {
      timer = undefined;
      if (!canvas.isConnected) return;
      const end = performance.now() + PIECE_MS;
      while (!pieces.next().done) {
        pen.getImageData(0, 0, 1, 1); // or the browser would put off all strokes until the last
        if (performance.now() < end) continue;
        timer = setTimeout(goOn);
        return;
      }
      blank(canvas, picture)?.drawImage(sheet, 0, 0);
      shown = wanted;
      if (latest !== wanted) show(latest);
    });
  };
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
