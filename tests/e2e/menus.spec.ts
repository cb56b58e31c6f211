/** The two levels of a menu, its place, renaming, and the clock's advice. */
import type { Page } from '@playwright/test';
import { overlaps } from '../../src/app/player/popover/place-menu.ts';
import { CLUSTER, expect, expectClean, inspect, known, more, onStage, open, test, time } from './lab.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('dialog').getByRole('button', { name });

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
])
  test(`a menu leaves its target and the sentence's process free at ${viewport.width} px`, async ({ page }) => {
    await page.setViewportSize(viewport);
    await page.goto('./#/raft/start-up~moment=6');
    await expect(page.getByTestId('moment')).toContainText('S4 appends');
    const menu = page.getByRole('dialog');
    const covers = async (id: string) => overlaps(await menu.boundingBox(), await onStage(page, id).boundingBox());
    for (const id of ['S1', 'S3', 'S5']) {
      await onStage(page, id).click();
      await expect(menu).toBeInViewport({ ratio: 0.99 });
      expect([await covers(id), await covers('S4')]).toEqual([false, false]);
      await more(page);
      await expect(button(page, 'Wipe disk')).toBeInViewport();
      await expect.poll(() => covers(id)).toBe(false);
      await page.keyboard.press('Escape');
    }
    await page.locator('[data-key^="S4-S1."]').first().press('Enter');
    await expect(menu.getByRole('row', { name: 'term 1', exact: true })).toBeVisible();
    await expect(menu.getByRole('button')).toHaveText(['Drop', 'Delay', 'Duplicate', /^Cut the link/, 'More…']);
  });

test('a name is typed over, cancelled, reloaded, emptied and undone', async ({ page }) => {
  await open(page, CLUSTER);
  const name = '<b>"Ann" #1;~';
  const type = async (text: string, key: string) => {
    await button(page, /^Rename/).click();
    await page.getByRole('textbox', { name: 'Name of S1' }).fill(text);
    await page.keyboard.press(key);
  };
  await onStage(page, 'S1').click();
  await type(name, 'Enter');
  await type('Bob', 'Escape');
  await expect(button(page, `Rename ${name}`)).toBeFocused();
  expect(await time(page)).toBe(2);
  await expect(page).toHaveURL(/Ann/);
  await page.reload();
  await expect(onStage(page, 'S1')).toHaveAccessibleName(new RegExp(name));
  await onStage(page, 'S1').click();
  await type('', 'Enter');
  await expect(onStage(page, 'S1')).toHaveAccessibleName(/^S1/);
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await expect(onStage(page, 'S1')).toHaveAccessibleName(new RegExp(name));
});

test('three presses lose a write to a skewed clock', async ({ page }) => {
  await page.goto('./#/lww/last-write-lost');
  await known(page);
  await onStage(page, 'S3').click();
  await button(page, 'Clock').click();
  await expect(page.getByRole('dialog')).toContainText('only for timers');
  await expectClean(page, '[role="dialog"]');
  await button(page, /^Use the time of day/).click();
  await expect(page).toHaveURL(/skew.*wall-clock-stamps/);
  await inspect(page, 'Scenario');
  await expect(page.locator('option:checked[value="lamport"]')).toContainText('time of day');
});

test('time waits for an open menu, and goes on when it closes', async ({ page }) => {
  await open(page, CLUSTER);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => time(page)).toBeGreaterThan(2);
  await onStage(page, 'S1').click();
  await more(page);
  const at = await time(page);
  // Longer than any rest at a moment.
  await page.waitForTimeout(3600);
  expect(await time(page)).toBe(at);
  await page.keyboard.press('Escape');
  await expect.poll(() => time(page)).toBeGreaterThan(at);
});

test('the words of a skew open a menu that changes its size and its time', async ({ page }) => {
  await open(page, ['raft duration=3s', '@100ms skew S1 by=200ms']);
  await page.locator('[data-fault="0"] span').first().click();
  await page.getByRole('dialog').getByRole('slider').press('ArrowRight');
  await expect(page).toHaveURL(/skew_S1_.*210ms/);
  await button(page, '1 ms earlier').click();
  await expect(page.locator('[data-fault]')).toHaveAccessibleName(/0\.099/);
});

test('the slider of a skewed clock changes that skew', async ({ page }) => {
  await open(page, ['raft duration=3s', '@100ms skew S1 by=200ms']);
  await onStage(page, 'S1').click();
  await button(page, 'Clock').click();
  await page.getByRole('slider', { name: 'Clock skew of S1' }).press('ArrowRight');
  await expect(page).toHaveURL(/@100ms_skew_S1_by=210ms/);
  await expect(page.locator('[data-fault]')).toHaveCount(1);
});

test('the slider of a skew ends where the timing model does', async ({ page }) => {
  await open(page, [
    'raft duration=3s',
    'model timing=synchronous',
    'network delay=5ms..20ms',
    '@100ms skew S1 by=2ms',
  ]);
  await page.locator('[data-fault="0"]').press('Enter');
  await page.getByRole('dialog').getByRole('slider').press('End');
  await expect(page).toHaveURL(/skew_S1_by=20ms/);
});
