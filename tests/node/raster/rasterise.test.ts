import { expect, it } from 'vitest';
import { layer } from '../../../src/draw/drawing.ts';
import { printSvg } from '../../../src/draw/painters/svg.ts';
import { fileTheme } from '../../../src/draw/palette.ts';
import { text } from '../../../src/draw/shapes.ts';
import { FONTS, type Font } from '../../../src/draw/text.ts';
import { rasterise } from '../../../src/node/raster/rasterise.ts';

function draw(words: string, font: Font = FONTS.label) {
  const shape = { ...text(words, { x: 0, y: 10 }, font, 'ink'), box: { x: 0, y: 3, width: 60, height: 14 } };
  return rasterise(printSvg({ width: 60, height: 20, layers: [layer([shape])] }, fileTheme('light'), '题'));
}

it('draws each family and weight in its own font', async () => {
  const fonts = [FONTS.label, FONTS.strong, FONTS.value, FONTS.subscript];
  const all = await Promise.all([draw(''), ...fonts.map((font) => draw('term 2', font))]);
  expect(new Set(all.map(({ png }) => png.join())).size).toBe(5);
});

it('names the drawn characters that no font has', async () => {
  expect((await draw('<φ ≥ ε> → ✓ ✕ ∥ ∅ µs & 中中 🙂')).missing).toEqual(['中', '🙂']);
});
