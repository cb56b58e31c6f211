import type { Locator, Page } from '@playwright/test';
import { expect, expectClean, figureList, onStage, openPlaying, openSettings, showFigure, test } from './lab.ts';

/** What opens while the run plays: what is pressed, and what then stands on the page. */
const PARTS: readonly (readonly [
  name: string,
  press: (page: Page) => Promise<void>,
  shown: (page: Page) => Locator,
])[] = [
  ['the link', (page) => button(page, 'Share'), (page) => page.getByTestId('link')],
  ['the search', (page) => page.keyboard.press('Control+k'), (page) => page.getByRole('option', { name: /^Present/ })],
  ['the keys', (page) => page.keyboard.press('?'), (page) => page.getByRole('dialog', { name: 'Keys' })],
  [
    'the exports',
    async (page) => {
      await button(page, 'Share');
      await page.getByRole('tab', { name: 'More' }).click();
    },
    (page) => page.getByRole('dialog').getByText('Scenario as text'),
  ],
  [
    'the panel of a process',
    (page) => onStage(page, 'S1').click(),
    (page) => page.getByRole('dialog', { name: 'Controls of S1' }),
  ],
  ['the settings', openSettings, (page) => page.getByRole('button', { name: /^System model/ })],
  ['the tools', (page) => button(page, 'Tools'), (page) => page.getByRole('menuitem', { name: 'Compare' })],
  ['the presenter', (page) => page.keyboard.press('l'), (page) => page.getByRole('main', { name: 'Presentation' })],
];

function button(page: Page, name: string | RegExp): Promise<void> {
  return page.getByRole('button', { name }).click();
}

test.describe.configure({ timeout: 240_000 });

// What paints as often as it can is what leaves the least time to everything else.
test.use({ paintsSeldom: false });

/** Whether it opens at all: how soon is measured by the bench. */
const PATIENT = { timeout: 20_000 };

test('everything opens, and every tab, while the run plays on a slow laptop', { tag: '@alone' }, async ({ page }) => {
  await openPlaying(page);
  // Slow enough to last through the journey.
  for (let press = 0; press < 4; press += 1) await page.keyboard.press('-');
  await page.keyboard.press('Control+Shift+f');
  await expect(page.getByRole('region', { name: 'Find a failure' })).toBeVisible(PATIENT);
  for (const [name, press, shown] of PARTS)
    await test.step(name, async () => {
      await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
      await press(page);
      await expect(shown(page)).toBeVisible(PATIENT);
      if (await page.getByRole('dialog').count())
        await expect(page.locator('[role="dialog"]:focus-within')).toHaveCount(1, PATIENT);
      await page.keyboard.press('Escape');
      await expect(shown(page)).toBeHidden(PATIENT);
    });
  // Present has made the run wait.
  await button(page, /^Play$/);
  for (const tab of await page.getByRole('tab').all()) {
    await tab.click();
    await expect(page.getByText('Loading…')).toHaveCount(0, PATIENT);
  }
  for (const title of await figureList(page).getByRole('option').allTextContents()) {
    await showFigure(page, title);
    await expect(page.getByText('Loading…')).toHaveCount(0, PATIENT);
  }
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});

test('a long run shows how much of it is computed, and that can be stopped and continued', async ({ page }) => {
  await page.goto('./#v1/raft_processes=16_duration=600s;@100ms..600s_every=100ms_C1_write_x');
  const progress = page.getByRole('complementary', { name: 'Computing the run' });
  const percent = async () => Number(await progress.getByRole('progressbar').getAttribute('value'));
  await button(page, 'Stop computing');
  await expect(progress.getByRole('button')).toHaveText('Continue computing');
  await expectClean(page, '[aria-label="Computing the run"]');
  const stoppedAt = await percent();
  await button(page, 'Continue computing');
  await expect.poll(percent).toBeGreaterThan(stoppedAt);
});
