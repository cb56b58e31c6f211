/** Static pages as `lightcone serve` makes them, and the lab's takeover. */
import { expect, type Locator, type Page, test } from '@playwright/test';
import { objections } from './axe.ts';

const RUN = './raft/leader-crashes/';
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

async function expectSamePlace(before: Locator, takeOver: () => Promise<void>, after: Locator): Promise<void> {
  const { x = -1, y = -1 } = (await before.boundingBox()) ?? {};
  await takeOver();
  expect(await after.boundingBox()).toMatchObject({ x: expect.closeTo(x, -1), y: expect.closeTo(y, -1) });
}

for (const [address, width, height] of [
  [RUN, 1366, 768],
  [RUN, 1920, 1080],
  [RUN, 390, 844],
  ['./raft', 1366, 768],
  ['./lesson/raft/electing-a-leader/', 1366, 768],
] as const)
  test(`the lab takes over ${address} in place, ${width} px wide`, async ({ page }) => {
    await page.setViewportSize({ width, height });
    const takeOver = await openStatic(page, address);
    expect(await objections(page, {})).toEqual([]);
    const nameIn = (figure: string) => page.locator(`${figure} text:visible`).filter({ hasText: /^S\d$/ }).last();
    await expectSamePlace(nameIn('[data-first-picture]'), takeOver, nameIn('[data-main-stage]'));
  });

test('an early press opens its menu, and the title leaves with the page', async ({ page }) => {
  const takeOver = await openStatic(page, RUN);
  await page.locator('[data-process="S2"]:visible').click();
  await takeOver();
  await expect(page.getByRole('dialog')).toContainText('S2');
  await expect(page).toHaveTitle(/The leader crashes/);
  await page.evaluate(() => location.assign('#/raft/start-up'));
  await expect(page).toHaveTitle('Lightcone');
});

test('a reader of the manual keeps their place', async ({ page }) => {
  const takeOver = await openStatic(page, './manual/faults/');
  expect(await objections(page, {})).toEqual([]);
  const heading = page.getByRole('heading', { name: 'Timers' });
  await heading.evaluate((element) => element.scrollIntoView());
  await expectSamePlace(heading, takeOver, heading);
});

test('a page is hidden if the lab will show something else', async ({ page }) => {
  await page.route(/assets\/.*\.js/, (route) => route.abort());
  for (const ending of ['#~t=3000', '?embed', '?lang=es', '?lang=fr']) {
    await page.goto(RUN + ending);
    await expect(staticPage(page)).toBeVisible({ visible: ending === '?lang=fr' });
  }
});

test('a page stays if the lab cannot be loaded', async ({ page }) => {
  await page.route(/assets\/player-.*\.js/, (route) => route.abort());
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
