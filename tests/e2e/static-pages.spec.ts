/** Static pages as `lightcone serve` makes them, and the lab's takeover. */

import { expect, type Locator, type Page, test } from '@playwright/test';
import { everyOther } from '../support/run-count.ts';
import { objections } from './axe.ts';
import { chunks } from './chunks.ts';

const RUN = './raft/leader-crashes/';
const TOPIC = './raft';
const FAILURE = './failure/etcd-stale-reads/';
const LESSON = './lesson/raft/electing-a-leader/';
const staticPage = (page: Page) => page.locator('#static-page');

/** Opens a page while the lab is held back. The returned function lets it come. */
async function openStatic(page: Page, address: string): Promise<() => Promise<void>> {
  let release = () => {};
  const held = new Promise<void>((resolve) => {
    release = resolve;
  });
  await page.route(/\/lab-[\w-]{8}\.js/, (route) => held.then(() => route.continue()));
  await page.goto(address, { waitUntil: 'domcontentloaded' });
  await page.evaluate(() => document.fonts.load('1em "Inter Variable"'));
  return async () => {
    release();
    await staticPage(page).waitFor({ state: 'detached' });
  };
}

async function expectSamePlaces(before: Locator[], takeOver: () => Promise<void>, after: Locator[]): Promise<void> {
  const boxesOf = (parts: Locator[]) => Promise.all(parts.map((part) => part.boundingBox()));
  const boxes = await boxesOf(before);
  await takeOver();
  expect(await boxesOf(after)).toMatchObject(
    boxes.map((box) => ({ x: expect.closeTo(box?.x ?? -1, -1), y: expect.closeTo(box?.y ?? -1, -1) })),
  );
}

/** The last entry is a text of the column, which must keep its place too. */
for (const [address, width, height, words] of everyOther([
  [RUN, 1366, 768, /^At 3 s the leader dies/],
  [RUN, 1920, 1080, /^Raft$/],
  [RUN, 390, 844],
  ['./raft/figure-8/', 1366, 768],
  [TOPIC, 1366, 768, /^Raft$/],
  [TOPIC, 390, 844],
  [FAILURE, 1366, 768, /^An early version/],
  [FAILURE, 390, 844, /^An early version/],
  [LESSON, 1366, 768, /./],
  [LESSON, 1920, 1080],
  [LESSON, 390, 844, /./],
] as const))
  test(`the lab takes over ${address} in place, ${width} px wide`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const takeOver = await openStatic(page, address);
    expect(await objections(page, {})).toEqual([]);
    const partsIn = (figure: string, column: string) => [
      page.locator(`${figure} text:visible`).filter({ hasText: /^S\d$/ }).last(),
      ...(words ? [page.locator(`${column} :is(h1, h2, p):visible`).filter({ hasText: words }).first()] : []),
    ];
    await expectSamePlaces(
      partsIn('[data-first-picture]', '.lead'),
      takeOver,
      partsIn('[data-main-stage]', '[data-aside]'),
    );
  });

test('an early press opens its menu, and the title leaves with the page', async ({ page }) => {
  const takeOver = await openStatic(page, RUN);
  await page.locator('[data-process="S2"]:visible').click();
  await takeOver();
  await expect(page.getByRole('dialog', { name: 'Controls of S2' })).toBeVisible();
  await expect(page).toHaveTitle(/The leader crashes/);
  await page.evaluate(() => location.assign('#/raft/start-up'));
  await expect(page).toHaveTitle('Lightcone');
});

test.describe('the front page in index.html', () => {
  const button = (page: Page, within: string, name: string) => page.locator(within).getByRole('button', { name });

  for (const [width, height] of everyOther([
    [1366, 768],
    [390, 844],
  ] as const))
    test(`has its parts where the lab has them, ${width} px wide`, async ({ page }) => {
      await page.setViewportSize({ width, height });
      const takeOver = await openStatic(page, './');
      expect(await objections(page, {})).toEqual([]);
      const partsIn = (root: string, figure: string) => [
        page.locator(`${figure} text:visible`).filter({ hasText: /^S3$/ }).first(),
        page.locator(root).getByRole('link', { name: 'Take the first lesson' }),
        button(page, root, 'Crash the leader'),
        button(page, root, 'Heal all'),
      ];
      await expectSamePlaces(
        partsIn('#static-page', '[data-first-picture]'),
        takeOver,
        partsIn('#root', '[data-main-stage]'),
      );
    });

  test('keeps early presses, in their order', async ({ page }) => {
    const takeOver = await openStatic(page, './');
    await button(page, '#static-page', 'Crash the leader').dblclick();
    await button(page, '#static-page', 'Pause a process').press('Enter');
    await page.locator('[data-process="S2"]:visible').click();
    await takeOver();
    const server = (id: string) => page.locator(`[data-main-stage] [data-process="${id}"]`).first();
    await expect(server('S5')).toHaveAccessibleName(/crashed/);
    await expect(server('S2')).toHaveAccessibleName(/paused/);
    await expect(page.locator('[data-fault]')).toHaveCount(2);
  });

  test('leaves at once for an early press on a link', async ({ page }) => {
    const takeOver = await openStatic(page, './');
    await page.getByRole('link', { name: 'Puzzles' }).click();
    await expect(staticPage(page)).toBeHidden();
    await takeOver();
    await expect(page.getByRole('heading', { name: 'Puzzles', exact: true })).toBeVisible();
  });

  test('is never painted for another page, and is not part of one', async ({ page }) => {
    await page.route(/assets\/.*\.js/, (route) => route.abort());
    for (const ending of ['#/topics', '?embed', '?lang=es']) {
      await page.goto('about:blank');
      await page.goto(`./${ending}`);
      await expect(staticPage(page)).toBeHidden();
    }
    await page.goto(RUN);
    await expect(staticPage(page)).toHaveAttribute('data-kind', 'run');
  });

  test('gives way to the lab’s message if its run cannot be loaded', async ({ page }) => {
    await page.route(chunks('raft'), (route) => route.abort());
    await page.goto('./');
    await expect(page.getByRole('alert').first()).toBeVisible();
  });
});

test('a reader of the manual keeps their place', async ({ page }) => {
  const takeOver = await openStatic(page, './manual/faults/');
  expect(await objections(page, {})).toEqual([]);
  const heading = page.getByRole('heading', { name: 'Timers' });
  await heading.evaluate((element) => element.scrollIntoView());
  await expectSamePlaces([heading], takeOver, [heading]);
});

test('a page is hidden if the lab will show something else', async ({ page }) => {
  await page.route(/assets\/.*\.js/, (route) => route.abort());
  for (const ending of ['#~t=3000', '?embed', '?lang=es', '?lang=fr']) {
    await page.goto(RUN + ending);
    await expect(staticPage(page)).toBeVisible({ visible: ending === '?lang=fr' });
  }
});

test('a page stays if the lab cannot be loaded', async ({ page }) => {
  await page.route(chunks('raft'), (route) => route.abort());
  await page.goto(RUN);
  await expect(staticPage(page).getByRole('status')).toContainText(/reload/i);
  await expect(page.getByRole('img', { name: 'The leader crashes' })).toBeVisible();
});

test.describe('without script', () => {
  test.use({ javaScriptEnabled: false, colorScheme: 'dark' });

  test('pages are followed, read and printed', async ({ page }) => {
    await page.goto('./manual/tutorial/');
    expect(
      await page
        .locator('img')
        .first()
        .evaluate((image: HTMLImageElement) => image.naturalWidth),
    ).toBeGreaterThan(0);
    for (const name of ['Topics', 'Raft', 'The leader crashes'])
      await page.getByRole('link', { name, exact: true }).first().click();
    for (const media of [{ media: 'print' }, { media: 'screen' }] as const) {
      await page.emulateMedia(media);
      await expect(page.locator('html')).toHaveCSS('color-scheme', 'light');
      await expect(page.getByRole('img', { name: 'The leader crashes' })).toBeInViewport();
    }
  });
});
