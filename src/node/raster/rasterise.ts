/** Turns the lab's SVG into a PNG, with the same bytes on every machine. It is large, so import it on demand. */
import { initWasm, Resvg } from '@resvg/resvg-wasm';
import wasm from '@resvg/resvg-wasm/index_bg.wasm?url&inline';
import { ALL_FONTS, bytesOf, missingGlyphs } from './fonts.ts';

export interface Raster {
  readonly png: Uint8Array;
  /** The characters that the fonts lack. Each is drawn as a box. */
  readonly missing: readonly string[];
}

let started: Promise<void> | undefined;

export async function rasterise(svg: string): Promise<Raster> {
  started ??= initWasm(bytesOf(wasm));
  await started;
  // resvg reads only weights that are whole hundreds, and quotes only around the first family.
  const source = svg.replace(/<text [^>]*/g, (tag) => tag.replace('weight="650"', 'weight="600"').replaceAll("'", ''));
  const renderer = new Resvg(source, { font: { fontBuffers: [...ALL_FONTS], defaultFontFamily: 'Inter' } });
  try {
    const image = renderer.render();
    const png = image.asPng();
    image.free();
    return { png, missing: missingGlyphs(svg.replace(/<title>[^<]*|<[^>]*>/g, '')) };
  } finally {
    renderer.free();
  }
}
