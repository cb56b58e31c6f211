/** A newcomer makes several edits at one instant. */
import type { Locator } from '@playwright/test';
import { expect, known, more, onStage, pauseHere, test, time } from './lab.ts';

test.use({ viewport: { width: 375, height: 667 } });

test('the leader crashes, and its entry reaches only one follower', async ({ page }) => {
  await page.goto('./#/raft/start-up~moment=6');
  await expect(page.getByTestId('moment')).toContainText('S4 appends');
  await pauseHere(page);
  const at = await time(page);
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  // The figure picks the nearest line itself, whichever element is on top.
  const pressArrowTo = (follower: string) =>
    page.locator(`[data-key^="S4-${follower}."][aria-label*="append"]`).click({ force: true });
  const expectPlayBelow = async (cover: Locator) => {
    const { y, height } = await cover.boundingBox();
    await expect(button('Play')).toBeInViewport({ ratio: 1 });
    expect((await button('Play').boundingBox()).y).toBeGreaterThan(y + height);
  };
  const edit = async (name: string) => {
    await expectPlayBelow(page.getByRole('dialog'));
    await button(name).click();
    await expect(page.getByRole('dialog')).toHaveCount(0);
    await known(page);
    expect(await time(page)).toBe(at);
  };

  await pressArrowTo('S1');
  await expectPlayBelow(page.getByRole('dialog'));
  await more(page);
  await button('More faults on this link…').click();
  await expect(button('Cut')).toBeVisible();
  await button('Close').click();

  for (const follower of ['S2', 'S3']) {
    await pressArrowTo(follower);
    await edit('Drop');
  }
  await onStage(page, 'S4').click();
  await edit('Crash');
  await pressArrowTo('S5');
  await edit('Drop');
  await pressArrowTo('S5');
  await expect(button('Drop')).toBeDisabled();
  await page.keyboard.press('Escape');

  await page.keyboard.press('Shift+ArrowRight');
  await expect(onStage(page, 'S1')).toHaveAccessibleName(/log x=1/);
  for (const id of ['S2', 'S3', 'S5']) await expect(onStage(page, id)).not.toHaveAccessibleName(/log x=1/);
  await button('Play').click();
  await expect.poll(() => time(page)).toBeGreaterThan(at + 0.11);
});
