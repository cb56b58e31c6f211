/** The figures of the systems at scale, as a student uses them. */
import { expect, expectClean, known, onStage, test } from './lab.ts';

test('a message in a plot is dropped by keyboard, and the old value is never cached', async ({ page }) => {
  await page.goto('./#/cache/no-lease~t=240');
  await known(page);
  await expect(page.getByText(/claims? broken/).first()).toBeVisible();
  await onStage(page, 'K1').waitFor();
  await expectClean(page, '[data-figure]');
  await page
    .locator('[data-main-stage]')
    .getByRole('button', { name: /set \$10/ })
    .press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Drop', exact: true }).click();
  await expect(page).toHaveURL(/@100ms_drop_C1-K1\.2/);
  await known(page);
  await expect(page.getByText(/claims? broken/)).toHaveCount(0);
});

test('a topic with a block tree says how it differs, and its miners can be pressed', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/topic/nakamoto');
  await known(page);
  await expect(page.getByRole('heading', { name: 'How this model differs from the real system' })).toBeVisible();
  await expect(page.locator('[data-main-stage]')).toContainText('longest');
  await page
    .locator('[data-main-stage]')
    .getByRole('button', { name: /^Alice/ })
    .first()
    .click();
  await expect(page.getByRole('dialog', { name: /^Controls of/ })).toBeVisible();
});
