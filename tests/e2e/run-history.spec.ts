/** The history in the column, and the result that a press keeps hidden. */
import { expect, expectClean, known, onStage, skipToResult, test, time } from './lab.ts';

test.use({ viewport: { width: 1280, height: 720 } });

test('a press shows no future, also after a reload, and the history leads back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/raft/start-up~t=400');
  await known(page);
  const rows = page.getByRole('log').getByRole('listitem');
  const crash = page.getByRole('button', { name: 'Crash the leader' });
  const place = await crash.boundingBox();
  await crash.click();
  const expectSecret = async () => {
    await known(page);
    await expect(rows.last()).toContainText('S4 crashes');
    await expect(page.getByRole('button', { name: 'Skip to the result' })).toBeVisible();
    await expect(page.getByTestId('claims-summary')).toContainText('so far');
    await expect(page.locator('[data-moment][data-passed="false"]:not([aria-current])')).toHaveCount(1);
  };
  await expectSecret();
  expect(await crash.boundingBox()).toEqual(place);
  const told = await rows.allTextContents();
  await page.reload();
  await expectSecret();
  await expect(rows).toHaveText(told);
  await expectClean(page);

  await skipToResult(page);
  await expect(page.getByTestId('claims-summary')).toContainText('in the whole run');
  await expect(page.getByTestId('result')).toBeInViewport({ ratio: 0.99 });
  await expect(rows.last()).toBeInViewport({ ratio: 0.9 });
  const all = await rows.count();
  await onStage(page, 'S4').click();
  await expect(page.getByRole('log', { name: 'History of S4' })).toBeVisible();
  await expect.poll(() => rows.count()).toBeLessThan(all);
  await rows.first().click();
  await expect.poll(() => time(page)).toBeLessThan(0.4);

  // A low window keeps three rows beside the result.
  await page.setViewportSize({ width: 1280, height: 600 });
  await page.getByRole('button', { name: 'Show all' }).click();
  await page.keyboard.press('End');
  await expect(rows).toHaveCount(all);
  await expect(rows.nth(all - 3)).toBeInViewport({ ratio: 0.9 });

  // On a phone, a fault that waits covers neither the latest row nor the way to the result.
  await page.setViewportSize({ width: 390, height: 844 });
  await crash.click();
  await crash.click();
  await expect(page.locator('[data-waiting]')).toBeInViewport({ ratio: 1 });
  const latest = page.locator('[data-answer]');
  for (const part of [
    latest.getByRole('listitem').last(),
    latest.getByRole('button', { name: 'Skip to the result' }),
  ]) {
    await expect(part).toBeInViewport({ ratio: 0.9 });
    await part.click({ trial: true });
  }
});
