import { closeInspector, expect, expectClean, inspect, onStage, openFront, test } from './lab.ts';

test('the front page tells what follows a crash, and has the whole workbench', { tag: '@main' }, async ({ page }) => {
  await openFront(page);
  const crash = page.getByRole('button', { name: 'Crash the leader' });
  // Words that a newcomer types are no commands.
  await crash.waitFor();
  await page.keyboard.type('help');
  await expect(page.getByText(/^This is Raft/)).toBeVisible();
  await expect(page.getByTestId('claims-summary')).toHaveCount(0);
  await expect(page.getByText('PreVote')).toBeHidden();
  await crash.click();
  await expect(onStage(page, 'S5')).toHaveAccessibleName(/crashed/);
  await expect(page.getByTestId('moment')).toContainText('the leader of term 2', { timeout: 30_000 });
  await crash.click();
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  for (const size of [
    { width: 390, height: 844 },
    { width: 1366, height: 768 },
  ]) {
    await page.setViewportSize(size);
    for (const part of [crash, page.locator('[data-figure]')]) await expect(part).toBeInViewport({ ratio: 0.99 });
  }
  await expectClean(page);
  await expect(page.locator('[data-fault]')).toHaveCount(2);
  await inspect(page, 'Scenario');
  await expect(page.getByLabel('Scenario as text')).toHaveValue(/crash.*crash/s);
  await closeInspector(page);

  await page.getByRole('link', { name: 'Take the first lesson' }).click();
  await page.getByRole('button', { name: /^Step 2 of/ }).click();
  await page.getByRole('link', { name: 'Lightcone' }).click();
  await page.getByRole('link', { name: 'Continue the lesson: Electing a leader' }).click();
  await expect(page.getByRole('banner')).toContainText('2 of');
  await page.getByRole('link', { name: 'Lightcone' }).click();
  await page.getByRole('button', { name: /^Your own code/ }).click();
  await expect(page.locator('.cm-editor')).toBeVisible();
});
