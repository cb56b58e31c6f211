/** What hands did to a run is the same run after a reload. */
import { eventCount, expect, known, onStage, open, test } from './lab.ts';

test('fractions typed into controls and a title that ends in an emoji survive a reload', async ({ page }) => {
  await open(page, ['raft seed=42 duration=5s'], 1000);
  const title = page.getByRole('textbox', { name: 'Title of the scenario' });
  await title.fill(`${'x'.repeat(199)}😀`);
  await title.press('Enter');
  await onStage(page, 'S1').click();
  await page.getByRole('button', { name: 'Clock', exact: true }).click();
  const drift = page.getByRole('textbox', { name: 'Drift of S1 in ppm' });
  await drift.fill('12.5');
  await drift.press('Enter');
  await expect(drift).toHaveValue('13');
  const skew = page.getByRole('textbox', { name: 'Skew of S1 in ms' });
  await skew.fill('100.0005');
  await skew.press('Enter');
  await expect(page).toHaveURL(/skew_S\d_by=100(\.001)?ms/);
  const { hash } = new URL(page.url());
  await known(page);
  const events = await eventCount(page);
  await page.reload();
  await known(page);
  await expect.poll(() => eventCount(page)).toBe(events);
  await expect(title).toHaveValue(`${'x'.repeat(199)}😀`);
  expect(new URL(page.url()).hash).toBe(hash);
});
