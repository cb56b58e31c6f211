// Benchmarks of the built page. Each gets the browser and the page's address.
import { execFileSync } from 'node:child_process';
import { median, newPage, slowDown, untilPainted } from './browser.mjs';

/** `large` has about ten times the events of the gallery's largest run. Each has a fault in view. */
const RUNS = {
  small: '#v1/raft_duration=10s;@100ms..10s_every=100ms_C1_write_x;@5s..5.3s_partition_S1,S2/S3,S4,S5~t=5100',
  large: '#v1/raft_duration=300s;@100ms..300s_every=100ms_C1_write_x;@100s..100.3s_partition_S1,S2/S3,S4,S5~t=100100',
  cards: '#/fencing/figure-8-5~moment=4',
};
/** Each zooms the timeline, and counts as answered when the timeline has changed. */
const KEYS = [...'wswswswswsw'];
/** Somebody looks at a run before asking for its map. */
const READING_MS = 5500;

const EXAM_TOPICS =
  'raft consensus two-phase-commit quorum chain lamport vector broadcast snapshot chord isolation'.split(' ');

/** The large run is still being computed meanwhile. */
export const playing = forEachRun(async (page) => {
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await page.waitForTimeout(1500);
  const frames = await page.evaluate(framesPerSecond);
  const times = [];
  for (const key of KEYS) {
    const label = await page.getByRole('application').getAttribute('aria-label');
    const changed = `[role="application"]:not([aria-label=${JSON.stringify(label)}])`;
    times.push(await untilPainted(page, 'keydown', changed, () => page.keyboard.press(key)));
    await page.waitForTimeout(200);
  }
  const { x, y } = await page.getByRole('button', { name: 'Share' }).boundingBox();
  const share = await untilPainted(page, 'pointerup', '[data-testid="link"]', () => page.mouse.click(x + 9, y + 9));
  return { 'frames a second while playing': frames, 'a key while playing, ms': median(times), 'Share, ms': share };
});

/** The student reads the explanation for a second, in which the next question is drawn. Only in the current checkout. */
export async function practice({ browser, address, isCurrent }) {
  if (!isCurrent) return {};
  const times = [];
  for (const topic of EXAM_TOPICS) {
    const page = await newPage(browser);
    await page.goto(`${address}#/practice/${topic}`);
    await slowDown(page);
    for (let question = 0; question < 8; question += 1) {
      await page.getByRole('button', { name: 'Show the answer' }).click();
      await page.waitForTimeout(1000);
      const next = () => page.keyboard.press('Enter');
      times.push(await untilPainted(page, 'keydown', 'main section [role="status"]', next));
    }
    await page.close();
  }
  return { 'Another one, median, ms': median(times), 'Another one, slowest, ms': Math.max(...times) };
}

/** At the CPU's full speed, because Chromium cannot slow a worker down. Only in the current checkout. */
export async function map({ browser, address, isCurrent }) {
  if (!isCurrent) return {};
  const coarse = [];
  const whole = [];
  for (const path of firstRuns()) {
    const page = await newPage(browser);
    await page.goto(`${address}#/${path}~t=0`);
    await page.locator('section[data-events]').waitFor();
    await page.waitForTimeout(READING_MS);
    const choice = await manyRuns(page);
    await page.evaluate(() => addEventListener('pointerdown', ({ timeStamp }) => (window.pressedAt = timeStamp)));
    coarse.push(
      await untilPainted(page, 'pointerdown', '[data-map="coarse"], [data-map="whole"]', () => choice.click()),
    );
    const done = () => document.querySelector('[data-map="whole"]') && performance.now() - window.pressedAt;
    whole.push(await (await page.waitForFunction(done, undefined, { polling: 20, timeout: 120_000 })).jsonValue());
    await page.close();
  }
  return {
    'median first run: a coarse map, ms': median(coarse),
    'median first run: the whole map, ms': median(whole),
    'slowest first run: the whole map, ms': Math.max(...whole),
    ...(await playingBesideMap(browser, address)),
  };
}

/** At full speed. "Many runs" opens the fault map, which is still being computed when "Plot" is pressed. */
export async function firstDots({ browser, address }, path) {
  const page = await newPage(browser);
  const press = () => page.getByRole('radio', { name: 'Plot', exact: true }).click();
  await page.goto(`${address}#/${path}~t=0`);
  await page.locator('section[data-events]').waitFor();
  await page.waitForTimeout(READING_MS);
  await (await manyRuns(page)).click();
  const ms = await untilPainted(page, 'pointerdown', '[data-plot="begun"], [data-plot="whole"]', press);
  await page.close();
  return ms;
}

/** Opens Tools, and returns its entry. */
async function manyRuns(page) {
  await page.getByRole('button', { name: 'Tools' }).click();
  const entry = page.getByRole('menuitem', { name: /^Many runs/ });
  await entry.waitFor();
  return entry;
}

function firstRuns() {
  const command = ['scripts/run.mjs', 'scripts/bench/maps.ts', 'names'];
  return JSON.parse(execFileSync('node', command, { encoding: 'utf8' }));
}

/** The same stretch of a run plays above its map twice: while the map is computed, and afterwards. */
async function playingBesideMap(browser, address) {
  const page = await newPage(browser);
  const finished = () => page.locator('[data-map="whole"]').waitFor({ timeout: 120_000 });
  const playFromStart = async () => {
    await page.locator('[data-moment="2"]').click();
    await page.getByRole('button', { name: 'Play', exact: true }).click();
    return page.evaluate(framesPerSecond);
  };
  await page.goto(`${address}#/raft/start-up~view=map`);
  await finished();
  await page.getByRole('slider', { name: 'S2' }).click();
  await page.locator('[data-map="begun"], [data-map="coarse"]').waitFor();
  const during = await playFromStart();
  await finished();
  const after = await playFromStart();
  await page.close();
  return { 'frames a second while a map is computed': during, 'frames a second afterwards': after };
}

/** Opens each run, and slows the CPU down once the run is computed up to the playhead. */
export function forEachRun(measure, view = 'Both', names = Object.keys(RUNS)) {
  return async ({ browser, address }) => {
    const figures = {};
    for (const size of names) {
      const page = await newPage(browser);
      await page.goto(address + RUNS[size]);
      await page.getByTestId('moment').getByRole('button').waitFor({ timeout: 120_000 });
      await page.getByRole('radio', { name: view }).click();
      await page.locator('[data-fault="0"]').waitFor();
      await slowDown(page);
      for (const [name, value] of Object.entries(await measure(page))) figures[`${size} run: ${name}`] = value;
      await page.close();
    }
    return figures;
  };
}

/** Runs in the page. Only frames that change it count: while playing rests at a moment, frames cost nothing. */
async function framesPerSecond() {
  let changes = 0;
  const observer = new MutationObserver(() => (changes += 1));
  observer.observe(document.body, { subtree: true, attributes: true, childList: true });
  const deadline = performance.now() + 10_000;
  let [frames, ms] = [0, 0];
  while (ms < 3000 && performance.now() < deadline) {
    const [start, changesBefore] = [performance.now(), changes];
    await new Promise(requestAnimationFrame);
    if (changes > changesBefore) [frames, ms] = [frames + 1, ms + performance.now() - start];
  }
  observer.disconnect();
  return (frames * 1000) / ms;
}

/** A usual mistake in each topic's first run. At the CPU's full speed, like the map. Only in the current checkout. */
export async function mistake({ browser, address, isCurrent }) {
  if (!isCurrent) return {};
  const times = [];
  for (const path of firstRuns().filter((one) => !one.startsWith('links/'))) {
    const page = await newPage(browser);
    await page.goto(`${address}#/${path}~t=0`);
    await page.getByRole('button', { name: 'Inspect', exact: true }).click();
    await page.getByRole('tab', { name: 'Rules', exact: true }).click();
    const button = await firstMistake(page);
    await page.waitForTimeout(1000);
    times.push(await untilPainted(page, 'pointerup', '[data-found="true"]', () => button.click()));
    await page.close();
  }
  return {
    'from a mistake to its run, median, ms': median(times),
    'from a mistake to its run, slowest, ms': Math.max(...times),
  };
}

async function firstMistake(page) {
  const rules = page.locator('[data-rule]');
  await rules.first().waitFor({ state: 'attached' });
  for (const rule of await rules.all()) {
    await rule.evaluate((row) => row.closest('details').setAttribute('open', ''));
    if (await rule.locator('s').count()) continue;
    if ((await rule.getAttribute('data-open')) === 'false') await rule.getByRole('button').first().click();
    const leaveOut = rule.getByRole('button', { name: 'Leave out' });
    if (await leaveOut.count()) return leaveOut;
    await rule.getByRole('button', { name: 'Change', exact: true }).click();
    const usual = rule.locator('button:has(code)');
    if (await usual.count()) return usual.first();
  }
  throw new Error(`${page.url()} offers no mistake`);
}
