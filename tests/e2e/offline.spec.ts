/** The lab inside another page, without a network, and on paper. */

import AxeBuilder from '@axe-core/playwright';
import { CLUSTER, expect, known, linkOf, test, time } from './lab.ts';
import { expectLicenses } from './licenses.ts';

test('in a frame there is the picture, one button that plays, and the way into the lab', async ({
  page,
  context,
  baseURL,
}) => {
  // Before the first moments, at each of which playing waits. Later on, the run could end before it is paused.
  const link = linkOf(CLUSTER, 100).slice(2);
  await page.goto('./before-paint.js');
  await page.evaluate(() => localStorage.setItem('lightcone.draft', 'untouched'));
  const lecture = `<!doctype html><html lang="en"><link rel="icon" href="data:,"><title>A lecture</title><main><h1>A lecture</h1><iframe title="A run" width="960" height="600" src="${baseURL}?embed${link}"></iframe></main></html>`;
  await context.route('**/lecture', (route) => route.fulfill({ contentType: 'text/html', body: lecture }));
  await page.goto('./lecture');
  const frame = page.frameLocator('iframe');
  await expect(frame.getByTestId('time')).toHaveText('0.100 s');
  await frame.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(frame.getByTestId('time')).not.toHaveText('0.100 s');
  await frame.getByRole('button', { name: 'Pause', exact: true }).click();
  await expect(frame.getByRole('banner')).toHaveCount(0);
  const href = await frame.getByRole('link', { name: 'Open in the workbench' }).getAttribute('href');
  const [address, pausedAt] = href.split('~t=');
  expect(address).toBe(`${baseURL}${link.split('~')[0]}`);
  expect(Number(pausedAt) / 1000).toBeCloseTo(Number.parseFloat(await frame.getByTestId('time').textContent()), 2);
  const { violations } = await new AxeBuilder({ page }).analyze();
  expect(violations.map(({ id, nodes }) => `${id}: ${nodes[0]?.html}`)).toEqual([]);
  // Work that an earlier version kept is taken over by the lab itself, not by a frame.
  expect(await page.evaluate(() => localStorage.getItem('lightcone.draft'))).toBe('untouched');
  expect(await page.evaluate(() => indexedDB.databases())).toEqual([]);
});

test.describe('kept for offline use', () => {
  test.use({ serviceWorkers: 'allow', isFirstVisit: true });

  test('after the first visit the lab opens without a network', async ({ page, context }) => {
    // Nothing plays here while the lab is kept.
    await page.goto('./#/history');
    await page.evaluate(async () => {
      await navigator.serviceWorker.ready;
    });
    // What is kept is asked for only from then on.
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    await context.setOffline(true);
    await page.goto(linkOf(CLUSTER, 1500));
    await page.reload();
    await known(page);
    await expect.poll(() => time(page)).toBe(1.5);
    // A protocol and a page that were never opened are there too.
    await page.goto('./#/gallery');
    await expect(page.getByRole('link', { name: /Electing a leader/ })).toBeVisible();
    await page.goto('./#/manual/code');
    await expect(page.getByRole('heading', { name: 'Code API' })).toBeVisible();
    await expectLicenses(page);
    // In a tab of its own, because the browser logs the failed download.
    const tab = await context.newPage();
    await tab.goto('./#/history');
    await tab.getByRole('button', { name: 'Menu' }).click();
    await tab.getByRole('menuitemradio', { name: 'Español' }).click();
    await expect(tab.getByRole('complementary').filter({ hasText: 'could not be downloaded' })).toBeVisible();
    await context.setOffline(false);
  });
});

test('the manifest makes it installable', async ({ request }) => {
  const [, href] = /<link rel="manifest" href="(.*?)"/.exec(await (await request.get('./')).text());
  const manifest = (await (await request.get(`./${href}`)).json()) as { icons: { src: string }[]; start_url: string };
  expect(manifest.start_url).toBe('./');
  for (const { src } of manifest.icons) expect((await request.get(src)).status()).toBe(200);
});

test('on paper there is the workbench without its handles', async ({ page }) => {
  await page.goto(linkOf(CLUSTER, 2000));
  await expect(page.getByRole('button', { name: 'Inspect', exact: true })).toBeVisible();
  await page.emulateMedia({ media: 'print' });
  await expect(page.getByRole('button', { name: 'Share' })).toBeHidden();
  await expect(page.getByTestId('time')).toBeHidden();
  await expect(page.locator('[data-aside] button:visible, [data-figure] ~ * button:visible')).toHaveCount(0);
  await expect(page.locator('[data-key="S1"]')).toBeVisible();
});
