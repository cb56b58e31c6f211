/** The row of actions and its panels, their places, renaming, and the clock's advice. */

import type { Locator, Page } from '@playwright/test';
import { overlaps } from '../../src/core/base/geometry.ts';
import { everyOther } from '../support/run-count.ts';
import { CLUSTER, expect, expectClean, inspect, known, more, onStage, open, test, time } from './lab.ts';

const button = (page: Page, name: string | RegExp) => page.getByRole('dialog').getByRole('button', { name });

for (const viewport of everyOther(
  [
    { width: 1366, height: 768 },
    { width: 390, height: 844 },
  ],
  false,
))
  test(`a row leaves its target and the sentence's process free at ${viewport.width} px`, async ({ page }) => {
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
      await expect(menu.getByRole('term').first()).toBeVisible();
      await button(page, 'Wipe disk').click({ trial: true });
      await expect.poll(() => covers(id)).toBe(false);
      await page.keyboard.press('Escape');
    }
    await page.locator('[data-key^="S4-S1."]').first().press('Enter');
    await expect(menu.getByRole('button')).toHaveText(['Drop', 'Delay', 'Duplicate', 'Cut', 'More…']);
    await more(page);
    await expect(menu.getByRole('row', { name: 'term 1', exact: true })).toBeVisible();
  });

for (const [locale, width, height] of [
  ['en', 1366, 768],
  ['es', 390, 844],
] as const)
  test.describe(`at ${width} px in ${locale}`, () => {
    test.use({ locale, viewport: { width, height }, reducedMotion: 'reduce' });

    for (const topic of everyOther(['raft', 'quorum', 'fencing', 'two-phase-commit'], locale === 'en'))
      test(`in ${topic} a row is one line with fixed places, and no panel covers the picture`, async ({ page }) => {
        await page.goto(`./#/topic/${topic}`);
        await known(page);
        const dialog = page.getByRole('dialog');
        const actions = dialog.getByRole('button');
        const rowAt = async (target: Locator) => {
          await target.press('Enter');
          await expect(dialog).toBeInViewport({ ratio: 0.99 });
          const row = await dialog.boundingBox();
          expect(row.height).toBeLessThan(44);
          const boxes = await Promise.all((await actions.all()).map((one) => one.boundingBox()));
          return { row, places: boxes.map(({ x }) => Math.round(x - row.x)) };
        };
        const expectPanelOf = async (action: Locator) => {
          await action.click();
          await expect(dialog.getByRole('heading').first()).toBeInViewport();
          const picture = page.locator('[data-figure]');
          expect(overlaps(await dialog.boundingBox(), await picture.boundingBox())).toBe(false);
          await actions.last().click();
          await expect(dialog).toHaveCount(0);
        };
        const processes = page.locator('[data-figure] [data-process]');
        const { places } = await rowAt(processes.last());
        expect(places.length).toBeGreaterThanOrEqual(5);
        await expectPanelOf(actions.nth(-2));
        const server = await rowAt(processes.first());
        await actions.first().click();
        await known(page);
        const crashed = await rowAt(processes.first());
        expect(crashed.places).toEqual(server.places);
        expect(crashed.places.slice(0, 4)).toEqual(places.slice(0, 4));
        expect(overlaps(crashed.row, await processes.first().boundingBox())).toBe(false);
        await expectPanelOf(actions.last());
        await rowAt(page.locator('[data-fault]').last());
        await expectPanelOf(actions.last());
      });
  });

test('arrow keys move in a row, a disabled action says why, Escape returns the focus, and Restart ends a crash', async ({
  page,
}) => {
  await open(page, ['raft duration=3s', '@100ms crash S1']);
  await onStage(page, 'S1').press('Enter');
  await expect(button(page, 'Restart')).toBeFocused();
  await page.keyboard.press('ArrowRight');
  await expect(button(page, 'Pause')).toBeFocused();
  await expect(button(page, 'Pause')).toBeDisabled();
  await expect(page.getByRole('dialog').getByText('S1 is down.')).toBeVisible();
  await expectClean(page, '[role="dialog"]');
  for (const key of ['Enter', 'ArrowLeft', 'ArrowLeft', 'Enter']) await page.keyboard.press(key);
  await expect(button(page, 'Rename S1')).toBeFocused();
  await page.keyboard.press('Escape');
  await expect(onStage(page, 'S1')).toBeFocused();
  await expect(page.locator('[data-fault]')).toHaveCount(1);
  expect(await time(page)).toBe(2);

  await page.keyboard.press('Enter');
  await button(page, 'Restart').click();
  await expect(page.locator('[data-fault]')).toHaveAccessibleName(/0\.100 s to 2\.00/);
});

test('Write goes to the pressed process, but not after an action on it', async ({ page }) => {
  await open(page, CLUSTER);
  const write = page.getByRole('button', { name: 'Write', exact: true });
  await onStage(page, 'S2').click();
  await write.click();
  await expect(page).toHaveURL(/write_x=\d+_via=S2/);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await onStage(page, 'S3').click();
  await button(page, 'Crash').click();
  await write.click();
  await expect(page).toHaveURL(/write_x=27.*write_x=28/);
  await expect(page).not.toHaveURL(/via=S3/);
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
  await more(page);
  await type(name, 'Enter');
  await type('Bob', 'Escape');
  await expect(button(page, `Rename ${name}`)).toBeFocused();
  expect(await time(page)).toBe(2);
  await expect(page).toHaveURL(/Ann/);
  await page.reload();
  await expect(onStage(page, 'S1')).toHaveAccessibleName(new RegExp(name));
  await onStage(page, 'S1').click();
  await more(page);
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

test('time goes on under a row, and waits for a panel until it is closed or Play is pressed', async ({ page }) => {
  // So long that it does not end before a slow machine has pressed.
  await open(page, ['raft seed=42 duration=30s', '@500ms..29s every=200ms C1 write x']);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => time(page)).toBeGreaterThan(2);
  await onStage(page, 'S1').click();
  await expect(button(page, 'Isolate')).toBeVisible();
  const underRow = await time(page);
  await expect.poll(() => time(page)).toBeGreaterThan(underRow);
  await more(page);
  await expect(page.getByRole('dialog')).toContainText('The run plays on when you close this panel.');
  const at = await time(page);
  // Longer than any rest at a moment.
  await page.waitForTimeout(3600);
  expect(await time(page)).toBe(at);
  await page.keyboard.press('Escape');
  await expect.poll(() => time(page)).toBeGreaterThan(at);

  await onStage(page, 'S2').click();
  await button(page, /^More/).click();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(page.locator('[data-play]')).toHaveAccessibleName('Pause');
});

test('the slider of a skewed clock changes that skew, and the skew’s words open a menu for its size and time', async ({
  page,
}) => {
  await open(page, ['raft duration=3s', '@100ms skew S1 by=200ms']);
  await onStage(page, 'S1').click();
  await button(page, 'Clock').click();
  await page.getByRole('slider', { name: 'Clock skew of S1' }).press('ArrowRight');
  await expect(page).toHaveURL(/@100ms_skew_S1_by=210ms/);
  await expect(page.locator('[data-fault]')).toHaveCount(1);
  await page.keyboard.press('Escape');
  await known(page);

  await page.locator('[data-fault="0"] span').first().click();
  await button(page, '1 ms earlier').click();
  await more(page);
  await page.getByRole('dialog').getByRole('slider').press('ArrowRight');
  await expect(page).toHaveURL(/skew_S1_.*220ms/);
  await expect(page.locator('[data-fault]')).toHaveAccessibleName(/0\.099/);
});

test('the slider of a skew ends where the timing model does', async ({ page }) => {
  await open(page, [
    'raft duration=3s',
    'model timing=synchronous',
    'network delay=5ms..20ms',
    '@100ms skew S1 by=2ms',
  ]);
  await page.locator('[data-fault="0"]').press('Enter');
  await more(page);
  await page.getByRole('dialog').getByRole('slider').press('End');
  await expect(page).toHaveURL(/skew_S1_by=20ms/);
});
