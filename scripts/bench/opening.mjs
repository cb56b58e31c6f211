// The first ten seconds of a first visit: when time first moves, when the moments come, and what that costs.
import { newPage, slowDown, untilDrawn } from './browser.mjs';

const LINKS = {
  'front page': '',
  'long run': '#/raft/leader-crashes',
  topic: '#/topic/chain',
  cards: '#/fencing/figure-8-5',
};
const OPENING_MS = 10_000;
const SETTLED_MS = 5000;

export async function opening({ browser, address }) {
  const figures = {};
  for (const [name, link] of Object.entries(LINKS))
    for (const [what, value] of Object.entries(await visit(browser, address + link)))
      figures[`${name}: ${what}`] = value;
  return figures;
}

async function visit(browser, address) {
  const page = await newPage(browser);
  await slowDown(page);
  await page.addInitScript(watch);
  const before = await processorTimes(browser);
  const figure = await untilDrawn(page, address, 'svg [data-key][data-process]');
  await waitUntil(page, OPENING_MS);
  const after = await processorTimes(browser);
  await waitUntil(page, OPENING_MS + SETTLED_MS);
  const { moments, moved, frames } = await page.evaluate(() => window.seen);
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await page.close();
  return {
    'until the figure is drawn, ms': figure,
    'from the figure until time moves, ms': Math.max(moved - figure, 0),
    'until the moments are on the strip, ms': moments,
    'processor time of the first ten seconds, ms': [...after].reduce(
      (sum, [id, ms]) => sum + ms - (before.get(id) ?? 0),
      0,
    ),
    'frames a second in them': rateOf(frames.filter(({ at }) => at < OPENING_MS)),
    'frames a second afterwards': rateOf(frames.filter(({ at }) => at >= OPENING_MS)),
    'heap, MB': usedSize / 1e6,
  };
}

function waitUntil(page, ms) {
  return page.evaluate((end) => new Promise((done) => setTimeout(done, end - performance.now())), ms);
}

/** Of each process that runs pages, with all its threads and workers, in ms. */
async function processorTimes(browser) {
  const session = await browser.newBrowserCDPSession();
  const { processInfo } = await session.send('SystemInfo.getProcessInfo');
  await session.detach();
  return new Map(processInfo.filter(({ type }) => type === 'renderer').map(({ id, cpuTime }) => [id, cpuTime * 1000]));
}

function rateOf(frames) {
  return (1000 * frames.length) / frames.reduce((sum, { ms }) => sum + ms, 0);
}

/** Runs in the page. It keeps only the frames in which the playhead moves. */
async function watch() {
  const seen = { frames: [] };
  window.seen = seen;
  let [last, place] = [0, undefined];
  for (;;) {
    await new Promise(requestAnimationFrame);
    const at = performance.now();
    if (document.querySelector('[data-moment]')) seen.moments ??= at;
    if (Number.parseFloat(document.querySelector('[data-testid="time"]')?.textContent) > 0) seen.moved ??= at;
    const now = document.querySelector('[data-strip] [style*="translateX"]')?.style.transform;
    if (seen.moved !== undefined && now !== place) seen.frames.push({ at, ms: at - last });
    [last, place] = [at, now];
  }
}
