// `npm run readme-gif`: records the README's film, in which the mouse drags a fault on the real page.
// Each frame waits for the page, so the film's pace does not depend on the machine.
import { writeFileSync } from 'node:fs';
import gifenc from 'gifenc';
import { showPointer, withPage } from './drive-page.mjs';

const RUN = '#/lease/pause-outlives-lease~view=timeline';
const FILE = 'docs/drag-a-fault.gif';
const SIZE = { width: 1100, height: 720 };
/** How far the end of the pause goes left, to a time at which the lease still lasts. */
const DRAG_PX = 282;
const FRAME_MS = 90;
/** The last index of the palette is transparent. */
const UNCHANGED = 255;

await withPage(RUN, { viewport: SIZE }, async (page) => writeFileSync(FILE, encode(await record(page))));

/** Fails unless the verdict turns from broken to lucky, which counts as open, and back. */
async function record(page) {
  const frames = [];
  const shoot = async (delay) => frames.push({ pixels: await pixelsOf(page), delay });
  const outcome = (condition) => page.locator(`[data-testid="outcome-ahead"]${condition}`).first().waitFor();
  const clip = page.locator('[data-fault="0"]');
  await clip.waitFor();
  await page.keyboard.press('End');
  await page.locator('[data-testid="moment"][data-result="broken"]').waitFor();
  await page.getByTestId('dial-ahead').first().waitFor();
  await page.evaluate(showPointer);
  const box = await clip.boundingBox();
  const x = box.x + box.width - 3;
  const y = box.y + box.height / 2;
  for (let distance = 60; distance >= 0; distance -= 12) {
    await page.mouse.move(x + distance, y - distance);
    await shoot(distance === 60 ? 1800 : FRAME_MS);
  }
  const drag = async (from, to, result) => {
    const steps = 20;
    for (let step = 1; step <= steps; step += 1) {
      await page.mouse.move(from + ((to - from) * step) / steps, y);
      await outcome('[aria-busy="false"]');
      await shoot(FRAME_MS);
    }
    await outcome(`[data-result="${result}"]`);
    await shoot(result === 'open' ? 2000 : 600);
  };
  await page.mouse.down();
  await drag(x, x - DRAG_PX, 'open');
  await drag(x - DRAG_PX, x, 'broken');
  return frames;
}

/** RGBA. The browser decodes its own screenshot, because Node reads no PNG. */
async function pixelsOf(page) {
  const decode = async (png) => {
    const image = await createImageBitmap(new Blob([Uint8Array.fromBase64(png)]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    context.drawImage(image, 0, 0);
    return new Uint8Array(context.getImageData(0, 0, image.width, image.height).data).toBase64();
  };
  // Longer than the longest interval between two of React's snapshots.
  await page.waitForTimeout(400);
  const png = await page.screenshot();
  return Buffer.from(await page.evaluate(decode, png.toString('base64')), 'base64');
}

/** Each frame holds only the pixels that changed, which keeps the file small. */
function encode(frames) {
  const rests = frames.filter(({ delay }) => delay > FRAME_MS).map(({ pixels }) => pixels);
  const palette = paletteOf(Buffer.concat(rests));
  const nearest = new Map();
  const all = new Uint32Array(Buffer.concat(frames.map(({ pixels }) => pixels)).buffer).map((pixel) => {
    if (!nearest.has(pixel)) nearest.set(pixel, gifenc.nearestColorIndex(palette, rgbOf(pixel)));
    return nearest.get(pixel);
  });
  const area = SIZE.width * SIZE.height;
  const gif = gifenc.GIFEncoder();
  for (const [index, { delay }] of frames.entries()) {
    const start = index * area;
    const changes = all
      .subarray(start, start + area)
      .map((color, place) => (color === all[start - area + place] ? UNCHANGED : color));
    const layer = index === 0 ? { palette } : { transparent: true, transparentIndex: UNCHANGED };
    gif.writeFrame(changes, SIZE.width, SIZE.height, { ...layer, delay, dispose: 1 });
  }
  gif.finish();
  return gif.bytes();
}

/** The commonest colours stay exact, because gifenc merges the page's pale ones. */
function paletteOf(pixels) {
  const counts = new Map();
  for (const pixel of new Uint32Array(pixels.buffer)) counts.set(pixel, (counts.get(pixel) ?? 0) + 1);
  const exact = [...counts.keys()].sort((a, b) => counts.get(b) - counts.get(a)).slice(0, 64);
  return [...exact.map(rgbOf), ...gifenc.quantize(pixels, UNCHANGED - exact.length)];
}

function rgbOf(pixel) {
  return [0, 8, 16].map((shift) => (pixel >> shift) & 255);
}
