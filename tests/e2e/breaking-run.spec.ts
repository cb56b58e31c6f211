/** A changed rule starts a search, and the run that it finds opens as one edit. */
import { CLUSTER, expect, expectClean, inspect, open, test, time } from './lab.ts';

test('a changed rule gets a run that breaks, and a harmless one a search that can be stopped', async ({ page }) => {
  const box = page.getByRole('region', { name: 'What the change breaks' });
  const status = box.getByRole('status');
  const claims = page.getByTestId('claims-summary');
  await open(page, [...CLUSTER, 'rule keeps-vote "false"']);
  await page.getByLabel('Title of the scenario').fill('My own run');
  await inspect(page, 'Rules');
  await expect(status).toContainText('this change breaks a claim:', { timeout: 60_000 });
  await expectClean(page, '[aria-label="Inspector"]');
  await page.setViewportSize({ width: 390, height: 844 });
  await inspect(page, 'Rules');
  await box.getByRole('button', { name: 'Show this run' }).click();
  await expect(page.getByTestId('moment')).toBeInViewport();
  await page.setViewportSize({ width: 1440, height: 900 });
  await expect(claims).toContainText('✗');
  await expect(page.locator('[data-rule="keeps-vote"]')).toHaveAttribute('data-open', 'true');
  await expect(status).toContainText('The open run breaks a claim. That does not happen');
  await expect.poll(() => time(page)).toBeLessThan(1);
  await expect(page).toHaveURL(/^(?=.*keeps-vote)(?=.*crash)/);
  await page.goto('./#/yours');
  await expect(page.locator('a[href^="#/yours/"]')).toHaveText([/./, /My own run/]);
  await page.goBack();
  await expect(claims).toContainText('✗');
  await page.keyboard.press('Control+Z');
  await expect(claims).not.toContainText('✗');
  await expect(status).not.toContainText('The open run');

  await open(page, [...CLUSTER, 'rule one-vote "votedFor = none"']);
  await inspect(page, 'Rules');
  await box.getByRole('button', { name: 'Stop' }).click();
  await inspect(page, 'Claims');
  await inspect(page, 'Rules');
  await expect(status).toContainText('Stopped after');
  await box.getByRole('button', { name: 'Search longer' }).click();
  await expect(status).toContainText('Searching');
  await page.keyboard.press('Control+Shift+F');
  await expect(page.getByRole('region', { name: 'Find a failure' })).toContainText('one-vote → votedFor = none');
});
