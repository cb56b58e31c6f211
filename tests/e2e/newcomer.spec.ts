/** What a newcomer presses first, while the first run plays. */
import { expect, hurried, inspect, known, leader, onStage, test, tool } from './lab.ts';

test('a crash has happened when its button is let go, and one undo brings the leader back', async ({ page }) => {
  await page.goto('./#/workbench');
  await known(page);
  await hurried(page, () => expect(page.getByRole('button', { name: /^S\d, leader/ }).first()).toBeVisible());
  const first = await leader(page);
  await onStage(page, first).click();
  await page.getByRole('dialog').getByRole('button', { name: 'Crash', exact: true }).click();
  // That it begins no later than the playhead stands is tested beside the store: here a frame may pass.
  await expect(onStage(page, first)).toHaveAccessibleName(/crashed/);
  await page.getByRole('button', { name: 'Undo', exact: true }).first().click();
  await expect(page.locator('[data-fault]')).toHaveCount(0);
  // A notice goes by itself, and stays behind on its page.
  const notice = page.getByRole('complementary', { name: 'Last change' });
  await page.clock.install();
  await page.keyboard.press('Control+y');
  await expect(notice).toContainText('Done again');
  await page.clock.fastForward(7000);
  expect(await notice.count()).toBe(0);
  await page.keyboard.press('Control+z');
  await expect(notice).toBeVisible();
  await page.evaluate(() => location.assign('#/yours'));
  await expect(page.getByRole('heading', { name: 'Your runs' })).toBeVisible();
  expect(await notice.count()).toBe(0);
});

test('a search for a failure finds one without a rule, and opens it under its own words', { tag: '@main' }, async ({
  page,
}) => {
  await page.goto('./#/workbench');
  await tool(page, 'Find a failure');
  const panel = page.getByRole('region', { name: 'Find a failure' });
  await expect(panel.getByRole('button', { name: 'Search' })).toBeFocused();
  await panel.getByRole('button', { name: 'Change a rule' }).click();
  await page.getByText('Break a rule', { exact: true }).click();
  await page.getByRole('switch', { name: 'Commit alone' }).click();
  await inspect(page, 'Claims');
  await panel.getByRole('button', { name: 'Search' }).click();
  await panel.getByRole('button', { name: 'Open it' }).click();
  await expect(page.getByRole('region', { name: 'Inspector' })).toBeVisible();
  await expect(page.getByLabel('Title of the scenario')).toHaveValue(/commits entry/);
  await expect(page.getByTestId('claims-summary')).toContainText('broken');
});
