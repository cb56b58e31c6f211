/** Illustrations as pixels. An SVG image would not do, because it cannot use the page's fonts. */
import { present } from '../core/base/assert.ts';
import type { Size } from '../core/base/geometry.ts';
import { paintShapes } from '../draw/painters/canvas.ts';
import { FAMILIES, fileTheme } from '../draw/palette.ts';
import type { Illustration } from './illustrator.ts';

/** Pixels of a PNG for each pixel of the picture: enough to be sharp on a projector. */
const PNG_DENSITY = 2;

export function createCanvas({ width, height }: Size): CanvasRenderingContext2D {
  const canvas = Object.assign(document.createElement('canvas'), {
    width: Math.ceil(width),
    height: Math.ceil(height),
  });
  return present(canvas.getContext('2d', { willReadFrequently: true }) ?? undefined, 'a canvas');
}

/** A new canvas with `density` pixels for each pixel of the picture. */
export async function rasterize(picture: Illustration, density: number): Promise<HTMLCanvasElement> {
  const context = createCanvas({ width: picture.width * density, height: picture.height * density });
  await paintIllustration(context, picture);
  return context.canvas;
}

export async function pngOf(picture: Illustration): Promise<Blob> {
  const canvas = await rasterize(picture, PNG_DENSITY);
  return new Promise((done, fail) =>
    canvas.toBlob((blob) => (blob === null ? fail(new Error('the picture is too large')) : done(blob)), 'image/png'),
  );
}

/** Scales the picture to the width of the canvas. */
export async function paintIllustration(
  context: CanvasRenderingContext2D,
  { layers, width, theme }: Illustration,
): Promise<void> {
  const words = layers.flatMap(({ shapes }) => shapes.map((shape) => (shape.kind === 'text' ? shape.text : '')));
  // A font that cannot be fetched is replaced by the next one of its family, as on the page.
  await Promise.allSettled(
    Object.values(FAMILIES).map((family) => document.fonts.load(`16px ${family}`, words.join(''))),
  );
  const density = context.canvas.width / width;
  for (const { x, y, scale, clip, shapes } of layers) {
    context.save();
    context.setTransform(density * scale, 0, 0, density * scale, density * x, density * y);
    if (clip !== undefined) {
      context.beginPath();
      context.rect(clip.x, clip.y, clip.width, clip.height);
      context.clip();
    }
    paintShapes(context, shapes, fileTheme(theme));
    context.restore();
  }
}
