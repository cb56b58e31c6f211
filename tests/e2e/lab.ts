/** What every journey needs: a page that complains about its console, and ways to reach parts of the lab. */
import { expect, type Locator, type Page } from '@playwright/test';
import { IS_SAMPLE } from '../support/run-count.ts';
import { objections } from './axe.ts';
import { linkOf } from './links.ts';
import { test as base } from './warm-tab.ts';

/** What the test runner itself writes: only the journeys offline keep a copy of the lab. */
const BLOCKED = 'Service Worker registration blocked by Playwright';

interface Fixtures {
  readonly quiet: undefined;
}

/** A test fails where the page writes a warning or an error to its console, or throws. */
export const test = base.extend<Fixtures>({
  quiet: [
    async ({ page }, use) => {
      const complaints: string[] = [];
      page.on('console', (message) => {
        const serious = message.type() === 'error' || message.type() === 'warning';
        // The browser asks for icons of its own accord, and late. It blocks one if the journey has left for a blank page.
        const said = `${message.location().url} ${message.text()}`;
        const isIcon = said.includes('/favicon.ico') || (said.includes('/favicon.svg') && !said.includes('404'));
        if (serious && !isIcon && message.text() !== BLOCKED) complaints.push(message.text());
      });
      page.on('pageerror', (error) => complaints.push(error.message));
      await use(undefined);
      page.removeAllListeners('console').removeAllListeners('pageerror');
      expect(complaints).toEqual([]);
    },
    { auto: true },
  ],
});

export { CLUSTER, linkOf } from './links.ts';
export { expect };

/** Opens a scenario, waits until its whole run is known, and pauses there as its user. */
export async function open(page: Page, lines: readonly string[], at = 2000): Promise<void> {
  await page.goto(linkOf(lines, at));
  await expect(page.getByTestId('time')).toHaveText(`${(at / 1000).toFixed(3)} s`);
  await known(page);
  await pauseHere(page);
}

/** Opens the front page, and waits until the lab has taken it over from `index.html`. */
export async function openFront(page: Page): Promise<void> {
  await page.goto('./');
  await page.locator('#static-page').waitFor({ state: 'detached' });
}

/** After a link's pause a press plays on. Play and Pause within one frame make the pause the user's. */
export async function pauseHere(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (const key of ['k', 'k']) document.body.dispatchEvent(new KeyboardEvent('keydown', { key, bubbles: true }));
  });
}

/** Opens a scenario at a moment and lets it play on: most hands reach for things that move. */
export async function openAndPlay(page: Page, lines: readonly string[], at = 2000): Promise<void> {
  await page.goto(linkOf(lines, at));
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
}

/** At an eighth of the usual speed, so that the run does not end before a slow machine has acted on it. */
export async function openAndPlaySlowly(page: Page, lines: readonly string[], at = 2000): Promise<void> {
  await open(page, lines, at);
  for (let press = 0; press < 3; press += 1) await page.keyboard.press('-');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
}

/** A fourth of the speed of this machine: a laptop that students have. */
const SLOWDOWN = 4;

/** What a newcomer meets, on a slow laptop: the first run of the gallery, playing. */
export async function openPlaying(page: Page, address = './#/workbench'): Promise<void> {
  const browser = await page.context().newCDPSession(page);
  await browser.send('Emulation.setCPUThrottlingRate', { rate: SLOWDOWN });
  await page.goto(address);
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
}

/** Waits until the whole run and its moments are computed. Only the journey's deadline limits how long that may take. */
export async function known(page: Page): Promise<void> {
  // The strip learns of a press after its paint.
  await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => setTimeout(done))));
  await page.locator('section[data-events]').waitFor();
}

/** After an edit the strip keeps the old moments until the new ones are known. */
export async function pressLastMoment(page: Page): Promise<void> {
  await known(page);
  await page.locator('[data-moment]').last().click();
}

/** A press hides its result. A run that plays may get there first. */
export async function skipToResult(page: Page): Promise<void> {
  await known(page);
  const skip = page.getByRole('button', { name: 'Skip to the result' });
  await expect(async () => {
    if ((await skip.count()) > 0) await skip.first().click({ timeout: 2000 });
    await expect(skip).toHaveCount(0, { timeout: 2000 });
  }).toPass();
}

export async function eventCount(page: Page): Promise<number> {
  return Number(await page.locator('section[data-events]').getAttribute('data-events'));
}

/** Leaves the focus on the page, so that keys go to the run. */
export async function showPane(page: Page, name: 'Figure' | 'Timeline' | 'Both'): Promise<void> {
  const choice = page.getByRole('radio', { name, exact: true });
  await choice.click();
  await choice.blur();
}

export function figureList(page: Page): Locator {
  return page.getByRole('combobox', { name: 'Figures' });
}

export async function showFigure(page: Page, label: string): Promise<void> {
  await figureList(page).selectOption({ label });
}

export async function openSettings(page: Page): Promise<void> {
  await page.getByRole('button', { name: /^Speed and model/ }).click();
}

export async function time(page: Page): Promise<number> {
  return Number.parseFloat((await page.getByTestId('time').textContent()) ?? '');
}

/** A process (`S1`), link (`S1-S2`) or message (`S1-S2.17#1`) on the stage. */
export function onStage(page: Page, key: string): Locator {
  return page.locator(`[data-key="${key}"]`);
}

/** Those on the stage that lead at the playhead. */
export function leaders(page: Page): Locator {
  return page.locator('[data-key][aria-label*=", leader"]');
}

/** The process that leads at the playhead. */
export async function leader(page: Page): Promise<string> {
  const name = await page
    .getByRole('button', { name: /^S\d, leader/ })
    .first()
    .getAttribute('aria-label');
  return name?.slice(0, 2) ?? '';
}

/** The hash of the trace, as the share dialog shows it. */
export async function hash(page: Page): Promise<string> {
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'More' }).click();
  await expect(page.getByTestId('hash')).toHaveText(/^[0-9a-f]{16}$/);
  const digest = await page.getByTestId('hash').textContent();
  await page.keyboard.press('Escape');
  return digest ?? '';
}

/**
 * Axe finds nothing to object to, in both themes. CI's sample has the dark theme only in the main journeys.
 * `within`: only there and in one theme, where the page around it was looked at before.
 */
export async function expectClean(page: Page, within?: string): Promise<void> {
  expect(await objections(page, { within })).toEqual([]);
  if (within !== undefined || (IS_SAMPLE && !test.info().tags.includes('@main'))) return;
  // Another theme changes colours and nothing else.
  await showTheme(page, 'dark');
  expect(await objections(page, { rule: 'color-contrast' })).toEqual([]);
  await showTheme(page, 'light');
}

/** The page learns of the system's theme with its next frame. A scan must not start before that. */
export async function showTheme(page: Page, colorScheme: 'light' | 'dark'): Promise<void> {
  await page.emulateMedia({ colorScheme });
  await expect(page.locator('html')).toHaveAttribute('data-theme', colorScheme);
}

/** The cards of the gallery are made alike, and axe takes long to look at each: those of one search stand for all. */
export async function searchGallery(page: Page): Promise<void> {
  await page.getByRole('searchbox').fill('lease');
  await expect(page.getByRole('link', { name: /lease/i }).first()).toBeVisible();
}

/** An item of the site's menu. */
export async function siteMenu(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Menu', exact: true }).click();
  await page.getByRole('menuitem', { name }).click();
}

/** One of the tools, chosen in their menu. */
export async function tool(page: Page, name: string): Promise<void> {
  await page.getByRole('button', { name: 'Tools' }).click();
  await page.getByRole('menuitem', { name: new RegExp(`^${name}`) }).click();
}

/** Opens the panel of the open row of actions, and unfolds its rare ones. */
export async function more(page: Page): Promise<void> {
  const dialog = page.getByRole('dialog');
  await dialog.getByRole('button', { name: 'More…' }).click();
  await dialog.getByRole('button', { name: 'Close', exact: true }).waitFor();
  const rare = dialog.getByText('Other actions');
  if (await rare.isVisible()) await rare.click();
}

/** Shows the things to try besides the first. */
export async function showTries(page: Page): Promise<void> {
  await page.getByRole('tab', { name: 'Things to try' }).click();
}

/** Plays four times as fast until `wait` is over, for a journey that is not about the pace. */
export async function hurried(page: Page, wait: () => Promise<void>): Promise<void> {
  for (const key of '++') await page.keyboard.press(key);
  await wait();
  for (const key of '--') await page.keyboard.press(key);
}

/** Opens a tab of the inspector, and first the inspector if the column shows the topic's controls. */
export async function inspect(page: Page, name: string): Promise<void> {
  const entrance = page.getByRole('button', { name: 'Inspect', exact: true });
  const tab = page.getByRole('tab', { name, exact: true });
  await entrance.or(tab).waitFor();
  if (await entrance.isVisible()) await entrance.click();
  await tab.click();
}

/** Returns from the inspector to the topic's controls, the answer and the things to try. */
export async function closeInspector(page: Page): Promise<void> {
  await page.getByRole('button', { name: 'Close the inspector' }).click();
}
