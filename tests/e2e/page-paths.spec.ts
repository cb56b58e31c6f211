/** The addresses of a site with pages, under a sub-path. */
import type { Page } from '@playwright/test';
import { expect, known, onStage, test, time } from './lab.ts';
import { expectLicenses } from './licenses.ts';
import { type Site, startSite } from './site-host.ts';

test.describe.configure({ mode: 'default' });
test.use({ isFirstVisit: true });

let site: Site;
let run: string;
test.beforeAll(async () => {
  site = await startSite();
  run = `${site.address}raft/leader-crashes/`;
});
test.afterEach(() => expect(site.missing).toEqual([]));
test.afterAll(() => site.stop());

async function sharedLink(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByTestId('link').inputValue();
  await page.keyboard.press('Escape');
  return link;
}

test('a run keeps its path until it is edited, and is then shared under its topic', async ({ page }) => {
  await page.goto(`${run}#~t=1000`);
  await expect.poll(() => time(page)).toBe(1);
  expect(await sharedLink(page)).toBe(`${run}#~t=1000`);
  await expect(page).toHaveURL(`${run}#~t=1000`);
  await onStage(page, 'S2').press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Crash', exact: true }).click();
  await expect(page).toHaveURL(/lab\/#v1\/raft.*crash/);
  await page.reload();
  await known(page);
  expect(await page.evaluate(() => history.state.run)).toBeDefined();
  const link = await sharedLink(page);
  expect(link).toMatch(/lab\/raft\/#v1\/.*crash.*crash/);
  await page.goto(link);
  await known(page);
  await expect(page).toHaveURL(/lab\/raft\/#v1\/.*crash.*crash/);
});

test('another route leaves the path, and Back finds it even after a reload', async ({ page }) => {
  await page.goto(run);
  await known(page);
  await page.goto(`${run}#/topics`);
  await expect(page).toHaveURL(`${site.address}#/topics`);
  await page.reload();
  await expect(page.getByRole('link', { name: /Electing a leader/ })).toBeVisible();
  await page.goBack();
  await known(page);
  await expect(page).toHaveURL(run);
  const home = page.locator('#root a[href="#/"]').first();
  await home.click({ button: 'right' });
  await expect(home).toHaveJSProperty('href', `${site.address}#/`);
});

test('a change of language and a frame keep the run', async ({ page }) => {
  await page.goto(`${run}index.html?embed#~t=1000`);
  const link = page.getByRole('link', { name: 'Open in the workbench' });
  await expect(link).toHaveAttribute('href', `${site.address}#/raft/leader-crashes~t=1000`);
  await page.goto(run);
  await page.getByRole('button', { name: 'Menu' }).click();
  await page.getByRole('menuitemradio', { name: 'Español' }).click();
  await expect(page.locator('html')).toHaveAttribute('lang', 'es');
  await known(page);
  await expect(page).toHaveURL(run);
});

test('a lesson shares its path, and the manual finds its files', async ({ page }) => {
  await page.goto(`${site.address}lesson/raft/figure-8/`);
  expect(await sharedLink(page)).toBe(`${site.address}lesson/raft/figure-8/`);
  await page.goto(`${site.address}manual/tutorial/`);
  await expect(page.locator('#root img').first()).not.toHaveJSProperty('naturalWidth', 0);
  await expectLicenses(page);
});

test('Compare takes the address of a page', async ({ page }) => {
  await page.goto(`${run}#/compare/raft%2Fstart-up/raft%2Fstart-up`);
  await page.getByTitle('Choose another run').last().click();
  await page.getByRole('searchbox').fill(run);
  await page.getByRole('button', { name: 'The run of this link' }).click();
  await expect(page).toHaveURL(/lab\/#\/compare\/.*leader-crashes/);
});

test('without script, links lead from the front page to a run', async ({ browser }) => {
  const page = await browser.newPage({ javaScriptEnabled: false });
  await page.goto(site.address);
  for (const path of ['raft/', 'leader-crashes/']) await page.locator(`a[href$="/${path}"]`).first().click();
  await expect(page).toHaveURL(run);
  await expect(page.locator('main svg:visible').first()).toContainText('S1');
});

test.describe('after a visit to one page', () => {
  test.use({ serviceWorkers: 'allow' });

  test('another opens offline', async ({ page }) => {
    await page.goto(`${site.address}manual/tutorial/`);
    await page.waitForFunction(() => navigator.serviceWorker.controller !== null);
    site.isDown = true;
    await page.goto(`${run}#~t=1000`);
    await expect.poll(() => time(page)).toBe(1);
    await expect(page).toHaveURL(`${site.address}#/raft/leader-crashes~t=1000`);
  });
});
