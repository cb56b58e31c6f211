import { readFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import type { Page, Route } from '@playwright/test';
import { parse } from 'acorn';
import { chunks } from './chunks.ts';
import { expect, known, test } from './lab.ts';

test.use({ isFirstVisit: true });

/** All scripts that the page fetches on a first visit, in bytes of gzip. It only catches accidents, such as a static import of the editor (docs/dev/adr/responsiveness.md). */
const BUDGET = 650_000;
/** More for a reader of another language: its texts, and the library that formats them. */
const LANGUAGE_BUDGET = 125_000;

/** Whether there is an `await` outside all functions. With one, WebKit can hand out later modules before they have run. */
const awaits = (node) =>
  node instanceof Object &&
  !/Function/.test(node.type) &&
  (node.type === 'AwaitExpression' || Object.values(node).some(awaits));

/** Each kind of first visit, with the last script that the page fetches unasked, and the forms that it needs. */
const VISITS = {
  '#/': ['column', []],
  '#/raft/leader-crashes': ['run-popover', []],
  '#v1/fencing_seed=3;@1s..2s_crash_S1': ['run-popover', ['cards']],
};
/** The files of the forms of scene, but for the crowd, which is in the first load. */
const FORMS = ['cards', 'chart', 'logs', 'phases', 'routing', 'tree'];

/** The addresses of all scripts that the page has fetched. A worker fetches its own. */
function scriptsOf(page: Page): Promise<string[]> {
  return page.evaluate(() => [
    ...new Set(performance.getEntriesByType('resource').flatMap(({ name }) => (name.endsWith('.js') ? name : []))),
  ]);
}

function bodyOf(url: string): Buffer {
  return readFileSync(`dist${new URL(url).pathname}`);
}

function gzipped(scripts: readonly string[]): number {
  return scripts.reduce((sum, url) => sum + gzipSync(bodyOf(url)).length, 0);
}

test("a topic's figure comes first, within the budget, and stays still when the rest comes", async ({ page }) => {
  const held: Route[] = [];
  await page.route(chunks('topic-below'), (route) => void held.push(route));
  await page.addInitScript(() =>
    new MutationObserver((_, observer) => {
      if (!document.querySelector('[data-main-stage] [data-process]')) return;
      observer.disconnect();
      Object.assign(window, { cameAfterColumn: document.querySelector('[data-answer-room]') !== null });
    }).observe(document, { childList: true, subtree: true }),
  );
  await page.goto('./#/topic/chain');
  await known(page);
  await expect(page.getByRole('button', { name: /^Write$/ })).toBeVisible();
  await expect.poll(() => held.length).toBe(1);
  expect(await page.evaluate(() => window.cameAfterColumn)).toBe(false);
  expect(gzipped(await scriptsOf(page))).toBeLessThanOrEqual(BUDGET);
  const before = await page.locator('[data-figure]').boundingBox();
  await held[0]?.continue();
  await expect(page.locator('[data-after] h2').first()).toBeAttached();
  expect(await page.locator('[data-figure]').boundingBox()).toEqual(before);
});

for (const locale of ['en-GB', 'es-MX', 'zh-CN'])
  test.describe(`for a browser that prefers ${locale}`, () => {
    test.use({ locale });
    const isEnglish = locale === 'en-GB';

    // A language is the same file on each kind of visit.
    for (const [address, [last, forms]] of Object.entries(VISITS).slice(0, isEnglish ? undefined : 1))
      test(`a first visit to ${address} brings no more JavaScript than it may`, async ({ page }) => {
        await page.addInitScript(() => performance.setResourceTimingBufferSize(10_000));
        await page.goto(`./${address}`);
        await known(page);
        await expect(page.locator('[data-key="S1"]')).toBeVisible();
        await expect.poll(() => scriptsOf(page), { timeout: 0 }).toContainEqual(expect.stringMatching(chunks(last)));
        // An import ends when all that it imports has arrived.
        await page.evaluate(
          (url) => import(url).then(() => {}),
          (await scriptsOf(page)).find((url) => chunks(last).test(url)),
        );
        const scripts = await scriptsOf(page);
        const bodies = scripts.map(bodyOf);
        expect(
          bodies.filter((body) => awaits(parse(String(body), { ecmaVersion: 'latest', sourceType: 'module' }))),
        ).toHaveLength(0);
        expect(FORMS.filter((form) => scripts.some((url) => chunks(`${form}-form`).test(url)))).toEqual(forms);
        const languages = scripts.flatMap((url) => /language\.(\w+)\.texts/.exec(url)?.[1] ?? []);
        expect(languages).toEqual(isEnglish ? [] : [locale.slice(0, 2)]);
        expect(gzipped(scripts)).toBeLessThanOrEqual(BUDGET + (isEnglish ? 0 : LANGUAGE_BUDGET));
      });
  });

for (const [address, ...files] of [
  ['#v1/fencing', 'lease', 'cards-form', 'around-picture', 'read-link'],
  ['#/topic/quorum', 'quorum', 'cards-form', 'around-picture', 'topic-page'],
  ['#/failure/etcd-stale-reads', 'cards-form', 'logs-form', 'around-picture', 'failure-page'],
])
  test(`${address} asks for its files while the first load is still on its way`, async ({ page }) => {
    const asked: string[] = [];
    page.on('request', (request) => asked.push(/([a-z-]+)-[\w-]{8}\.js$/.exec(request.url())?.[1] ?? ''));
    await page.route(chunks('lab'), async (route) => {
      await expect.poll(() => asked).toEqual(expect.arrayContaining(files));
      await route.continue();
    });
    await page.goto(`./${address}`);
    await expect(page.locator('[data-main-stage] [data-key]').first()).toBeVisible();
  });

for (const [address, late, width, height] of [
  ['#/', ['around-picture', 'column'], 1366, 768],
  ['#/', ['around-picture', 'column'], 390, 844],
  ['#/raft/leader-crashes', ['column'], 390, 844],
] as const)
  test(`${address} has its figure before its controls, and nothing jumps, ${width} px wide`, async ({ page }) => {
    const held: Route[] = [];
    await page.setViewportSize({ width, height });
    await page.route(chunks(...late), (route) => void held.push(route));
    await page.goto(`./${address}`);
    await known(page);
    await expect(page.locator('[data-key="S1"]')).toBeVisible();
    await expect.poll(() => held.length).toBe(late.length);
    const shown = await page
      .locator(':is([data-figure], [data-strip], [data-play], main h1, main h2):visible')
      .elementHandles();
    const boxes = () => Promise.all(shown.map((one) => one.boundingBox()));
    const before = await boxes();
    await Promise.all(held.map((route) => route.continue()));
    for (const name of [/^Write$/, /^Cut link/]) await expect(page.getByRole('button', { name })).toBeVisible();
    expect(await boxes()).toEqual(before);
  });

test('a gallery run waits for no other protocol or tab, nor for the repairs of links', async ({ page }) => {
  await page.route(chunks('raft', 'claims-panel', 'read-link'), () => {});
  await page.goto('./#/fencing/figure-8-5');
  await expect(page.locator('[data-main-stage] [data-key]').first()).toBeVisible();
});

for (const address of ['#/raft/leader-crashes', '#/fencing/figure-8-5', '#v1/raft_duration=4s;@2s..3s_crash_S1'])
  test(`the figure of ${address} comes before the column's controls, and then stays where it is`, async ({ page }) => {
    await page.addInitScript(() => {
      const frames = new Set();
      const watch = () => {
        const places = [...document.querySelectorAll('[data-main-stage] [data-process]')]
          .map((one) => one.getBoundingClientRect())
          .map(({ x, y }) => [x, y].map(Math.round));
        if (places.length > 0) frames.add(`${document.querySelector('[data-answer-room]') !== null} ${places}`);
        requestAnimationFrame(watch);
      };
      watch();
      Object.assign(window, { seen: frames });
    });
    await page.goto(`./${address}~t=0`);
    await expect(page.locator('section[data-events]')).toBeVisible();
    await expect(page.locator('[data-answer-room]')).toBeVisible();
    const [first] = await page.evaluate(() => [...window.seen]);
    await expect.poll(() => page.evaluate(() => [...window.seen])).toEqual([first, first.replace('false', 'true')]);
  });
