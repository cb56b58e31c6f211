import { closeInspector, expect, expectClean, inspect, open, test } from './lab.ts';

test('the controls offer only values that take effect', async ({ page }) => {
  await open(page, ['quorum duration=3s', 'set R=5', '@10ms C1 write x=1']);
  await expect(page.getByText('can be at most 3 in this run, not 5')).toBeVisible();
  const slider = page.getByRole('slider', { name: /Read quorum/ }).first();
  await expect(slider).toHaveAttribute('max', '3');
  await expect(slider).toHaveValue('3');
  await inspect(page, 'Scenario');
  const unused = page.getByText('only with sloppy=true');
  await unused.scrollIntoViewIfNeeded();
  await expectClean(page, '[aria-label="Inspector"]');
  await page.getByRole('checkbox', { name: /Sloppy/ }).check();
  await expect(unused).toBeHidden();
  const processes = page.getByRole('textbox', { name: 'Processes', exact: true });
  await processes.fill('1');
  await processes.press('Enter');
  await closeInspector(page);
  await expect(slider).toHaveAttribute('max', '1');
  await expect(page).toHaveURL(/R=1/);
});
