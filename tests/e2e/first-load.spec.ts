import { gzipSync } from 'node:zlib';
import type { Route } from '@playwright/test';
import { parse } from 'acorn';
import { expect, test } from './lab.ts';

test.use({ isFirstVisit: true });

/** The JavaScript with which the front page plays its run, bytes of gzip. It catches accidents, such as a static import of the editor (docs/dev/adr/responsiveness.md). */
const BUDGET = 400_000;
/** More for a reader of another language: its texts, and the library that formats them. */
const LANGUAGE_BUDGET = 125_000;

/** Whether there is an `await` outside all functions. With one, WebKit can hand out later modules before they have run. */
const awaits = (node) =>
  node instanceof Object &&
  !/Function/.test(node.type) &&
  (node.type === 'AwaitExpression' || Object.values(node).some(awaits));

for (const [locale, pause] of [
  ['en-GB', 'Pause'],
  ['es-MX', 'Pausar'],
  ['zh-CN', '暂停'],
] as const)
  test.describe(`for a browser that prefers ${locale}`, () => {
    test.use({ locale });

    test('the first load brings no more JavaScript than it may', async ({ page }) => {
      const scripts: Promise<Buffer>[] = [];
      const languages: string[] = [];
      const files: string[] = [];
      page.on('response', (response) => {
        if (new URL(response.url()).pathname.endsWith('.js')) scripts.push(response.body());
        files.push(response.url());
        languages.push(...(/language\.(\w+)\.texts/.exec(response.url())?.slice(1) ?? []));
      });
      // The small timeline follows the figure.
      const timeline = new Promise<Route>((done) => void page.route(/assets\/front-timeline-/, done));
      await page.goto('./');
      await expect(page.getByRole('button', { name: pause, exact: true })).toBeVisible();
      await expect(page.locator('[data-key="S1"]')).toBeVisible();
      const waiting = await timeline;
      const firstLoad = await Promise.all(scripts);
      await waiting.continue();
      await expect(page.locator('[role="img"] svg svg')).toBeVisible();
      await page.waitForLoadState('networkidle');
      const bodies = await Promise.all(scripts);
      expect(bodies.length).toBeGreaterThan(1);
      expect(
        bodies.filter((body) => awaits(parse(String(body), { ecmaVersion: 'latest', sourceType: 'module' }))),
      ).toHaveLength(0);
      expect(files.filter((url) => url.includes('assets/player-'))).toEqual([]);
      const isEnglish = locale === 'en-GB';
      expect(languages).toEqual(isEnglish ? [] : [locale.slice(0, 2)]);
      const bytes = firstLoad.reduce((sum, body) => sum + gzipSync(body).length, 0);
      expect(bytes).toBeLessThanOrEqual(BUDGET + (isEnglish ? 0 : LANGUAGE_BUDGET));
    });
  });

test('a link asks for its protocol, forms, player and workbench while the first load is still on its way', async ({
  page,
}) => {
  const asked: string[] = [];
  page.on('request', (request) => asked.push(/([a-z-]+)-[\w-]{8}\.js$/.exec(request.url())?.[1] ?? ''));
  await page.route(/assets\/lab-[\w-]{8}\.js/, async (route) => {
    await expect
      .poll(() => asked)
      .toEqual(expect.arrayContaining(['lease', 'forms', 'player', 'workbench', 'read-link']));
    await route.continue();
  });
  await page.goto('./#v1/fencing');
  await expect(page.locator('[data-main-stage] [data-key]').first()).toBeVisible();
});

test('a gallery run waits for no other protocol or tab, nor for the repairs of links', async ({ page }) => {
  await page.route(/assets\/(?:raft|claims-panel|read-link)-[\w-]{8}\.js/, () => {});
  await page.goto('./#/fencing/figure-8-5');
  await expect(page.locator('[data-main-stage] [data-key]').first()).toBeVisible();
});

for (const address of ['#/raft/leader-crashes', '#/fencing/figure-8-5', '#v1/raft_duration=4s;@2s..3s_crash_S1'])
  test(`the figure of ${address} comes before the panels, and then stays where it is`, async ({ page }) => {
    await page.addInitScript(() => {
      const frames = new Set();
      const watch = () => {
        const places = [...document.querySelectorAll('[data-main-stage] [data-process]')]
          .map((one) => one.getBoundingClientRect())
          .map(({ x, y }) => [x, y].map(Math.round));
        if (places.length > 0) frames.add(`${document.querySelector('[role="tablist"]') !== null} ${places}`);
        requestAnimationFrame(watch);
      };
      watch();
      Object.assign(window, { seen: frames });
    });
    await page.goto(`./${address}~t=0`);
    await expect(page.locator('section[data-events]')).toBeVisible();
    await expect(page.getByRole('tablist')).toBeVisible();
    const [first] = await page.evaluate(() => [...window.seen]);
    await expect.poll(() => page.evaluate(() => [...window.seen])).toEqual([first, first.replace('false', 'true')]);
  });
