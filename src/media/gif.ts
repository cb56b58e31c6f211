/** A looping GIF. Each frame holds only the pixels that changed, which keeps the file small. */
import { GIFEncoder, nearestColorIndex } from 'gifenc';
import { colorsOf, type Shade } from '../draw/palette.ts';
import type { Encoder } from './encode-film.ts';
import { SCREEN } from './film.ts';
import { createCanvas } from './paint.ts';

type Rgb = readonly number[];

/** The last index of the palette is transparent. */
const UNCHANGED = 255;
/** GIF89a §23, disposal method 1: a frame stays under the next one. */
const DO_NOT_DISPOSE = 1;

export function gifEncoder(theme: Shade): Encoder {
  const { width, height } = SCREEN;
  const context = createCanvas(SCREEN);
  const gif = GIFEncoder();
  const palette = paletteOf(theme);
  const nearest = new Map<number | undefined, number>();
  const indices = new Uint8Array(width * height);
  let previous: Int32Array | undefined;
  return {
    context,
    add(delay) {
      const { data } = context.getImageData(0, 0, width, height);
      const pixels = new Int32Array(data.buffer);
      indices.fill(UNCHANGED);
      for (let place = 0; place < pixels.length; place += 1) {
        const pixel = pixels[place];
        if (pixel === previous?.[place]) continue;
        const index = nearest.get(pixel) ?? nearestColorIndex(palette, [...data.subarray(4 * place, 4 * place + 3)]);
        nearest.set(pixel, index);
        indices[place] = index;
      }
      gif.writeFrame(indices, width, height, {
        palette: previous === undefined ? palette : undefined,
        delay,
        transparent: previous !== undefined,
        transparentIndex: UNCHANGED,
        dispose: DO_NOT_DISPOSE,
      });
      previous = pixels;
    },
    finish() {
      gif.finish();
      return new Blob([gif.bytes()], { type: 'image/gif' });
    },
  };
}

/** The theme's exact colours, and for smooth edges the blends of each strong colour with the background. */
function paletteOf(theme: Shade): readonly Rgb[] {
  const colors = colorsOf(theme);
  const exact = [...new Set(Object.values(colors))].map(rgbOf);
  const strong = new Set(
    Object.entries(colors).flatMap(([name, hex]) => (/soft|surface|sunken|changed/.test(name) ? [] : [hex])),
  );
  const background = rgbOf(colors.surface ?? '');
  const steps = Math.floor((UNCHANGED - exact.length) / strong.size);
  const blends = [...strong].flatMap((hex) =>
    Array.from({ length: steps }, (_, step) => blend(rgbOf(hex), background, (step + 1) / (steps + 1))),
  );
  return [...exact, ...blends];
}

function blend(from: Rgb, to: Rgb, share: number): Rgb {
  return from.map((value, channel) => Math.round(value + ((to[channel] ?? 0) - value) * share));
}

function rgbOf(hex: string): Rgb {
  return [1, 3, 5].map((start) => Number.parseInt(hex.slice(start, start + 2), 16));
}
