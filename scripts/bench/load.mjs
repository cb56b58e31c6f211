// Benchmarks of a first visit: how soon the figure comes, when the page takes a press, and how still the picture stays.
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { median, newPage, slowDown, untilDrawn } from './browser.mjs';

const RUN = 'raft/leader-crashes';
/** A process in the lab's figure, and the figure in the HTML of a real page. */
const PROCESS = 'svg [data-key][data-process]';
const FIGURE = `${PROCESS}, :root:not([data-skips-page]) [data-first-picture]`;
const SAMPLE_SIZE = 20;
/** A shorter move is not seen, px. */
const LEAST_MOVE = 2;

/** The other checkout opens the link in place of the real page. */
export async function load({ browser, address, outDir, isCurrent }) {
  const link = `${address}#/${RUN}`;
  const page = isCurrent ? `${address}${RUN}/` : link;
  if (isCurrent) ofSource('page', RUN, outDir);
  const visits = [
    ['front page', address],
    ['topic', `${address}#/topic/quorum`],
    ['page', page],
    ['link', link],
    ['link with cards', `${address}#/fencing/figure-8-5`],
    ['own link', `${address}#v1/raft_duration=4s;@1s_C1_write_x=1;@2s..3s_crash_S1`],
    ['page on a slow network', page, true],
    ['link on a slow network', link, true],
  ];
  const figures = {};
  for (const [name, url, hasSlowNetwork] of visits)
    for (const [what, value] of Object.entries(await firstVisit(browser, url, hasSlowNetwork)))
      figures[`${name}: ${what}`] = value;
  return figures;
}

/** A process is pressed as soon as the lab has drawn one. */
async function firstVisit(browser, address, hasSlowNetwork) {
  const page = await newPage(browser);
  await slowDown(page, { hasSlowNetwork });
  const scripts = [];
  page.on('response', (response) => response.url().endsWith('.js') && scripts.push(response));
  const drawn = await untilDrawn(page, address, FIGURE);
  const fetched = [...scripts];
  const pressed = await page.evaluate(async (selector) => {
    while (!document.querySelector(selector)) await new Promise(requestAnimationFrame);
    document.querySelector(selector).dispatchEvent(new MouseEvent('click', { bubbles: true }));
    while (!document.querySelector('[role="dialog"]')) await new Promise(requestAnimationFrame);
    return performance.now();
  }, PROCESS);
  const bodies = await Promise.all(fetched.map((response) => response.body()));
  await page.close();
  const kB = bodies.reduce((sum, body) => sum + gzipSync(body).length, 0) / 1000;
  return {
    'until the figure is drawn, ms': drawn,
    'until a press has its menu, ms': pressed,
    ...(!hasSlowNetwork && { 'JavaScript, kB gzip': kB }),
  };
}

let sample;

/** Random gallery runs, drawn anew for each turn. They are paused at their start, at the CPU's full speed. */
export async function links({ browser, address, isCurrent }) {
  if (isCurrent) sample = JSON.parse(ofSource('sample', SAMPLE_SIZE));
  const visits = [];
  for (const path of sample) visits.push(await pausedVisit(browser, `${address}#/${path}~t=0`));
  const moves = visits.map(({ move }) => move);
  return {
    'random links: until the figure is drawn, median, ms': median(visits.map(({ ms }) => ms)),
    'random links: pictures that move afterwards, %':
      (100 * moves.filter((px) => px >= LEAST_MOVE).length) / SAMPLE_SIZE,
    'random links: the farthest move of a process, px': Math.max(...moves),
    'random links: heap, median, MB': median(visits.map(({ heap }) => heap)),
  };
}

async function pausedVisit(browser, address) {
  const page = await newPage(browser);
  await page.addInitScript(watchMoves, PROCESS);
  const ms = await untilDrawn(page, address, PROCESS);
  await page.locator('section[data-events]').waitFor();
  await page.waitForTimeout(1000);
  const move = await page.evaluate(() => window.farthestMove);
  const session = await page.context().newCDPSession(page);
  await session.send('HeapProfiler.collectGarbage');
  const { usedSize } = await session.send('Runtime.getHeapUsage');
  await page.close();
  return { ms, move, heap: usedSize / 1e6 };
}

/** Runs in the page, and compares each frame with the first. */
async function watchMoves(selector) {
  const first = new Map();
  window.farthestMove = 0;
  for (;;) {
    await new Promise(requestAnimationFrame);
    for (const one of document.querySelectorAll(selector)) {
      const { x, y } = one.getBoundingClientRect();
      const start = first.get(one.dataset.key) ?? { x, y };
      first.set(one.dataset.key, start);
      window.farthestMove = Math.max(window.farthestMove, Math.hypot(x - start.x, y - start.y));
    }
  }
}

/** Nothing is built yet, as in a fresh clone. */
export async function start({ folder }) {
  for (const built of ['dist', 'node_modules/.cache/lightcone/bundles'])
    rmSync(join(folder, built), { recursive: true, force: true });
  const begun = performance.now();
  const server = spawn('node', ['scripts/serve.mjs', '--port=0'], { cwd: folder });
  await once(server.stdout, 'data');
  server.kill();
  return { 'npm start, s': (performance.now() - begun) / 1000 };
}

function ofSource(...args) {
  return execFileSync('node', ['scripts/run.mjs', 'scripts/bench/links.ts', ...args], { encoding: 'utf8' });
}
