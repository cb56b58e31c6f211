import { expect, expectClean, inspect, open, test } from './lab.ts';

for (const [editor, requests] of [
  ['short', 1],
  ['long', 210],
] as const)
  test(`the ${editor} editor completes a fault with a condition`, async ({ page }) => {
    await open(
      page,
      ['raft duration=3s', ...Array.from({ length: requests }, (_, at) => `@${at + 500}ms C1 read x`)],
      0,
    );
    await inspect(page, 'Scenario');
    const field = page.getByRole('textbox', { name: 'Scenario as text' });
    const word = (name: string) => page.getByRole('toolbar').getByRole('button', { name, exact: true });
    await field.press('Control+End');
    await field.press('Enter');
    for (const name of ['when "', 'send', 'AppendEntries', '"', 'crash']) await word(name).click();
    await page.keyboard.type('lead');
    await expect(word('follower')).toBeHidden();
    await page.keyboard.press('Tab');
    await expect(word('for=')).toBeVisible();
    await expectClean(page, '[aria-label="Inspector"]');
    await page.getByRole('button', { name: 'Apply', exact: true }).click();
    await expect(page).toHaveURL(/when_%22send_AppendEntries%22_crash_leader/);
  });

test('the editor says its line back, and why a mark is left out', async ({ page }) => {
  await open(page, ['raft duration=1s', 'mark stop at="first step comit"', 'mark stop at="2nd send from leader"'], 0);
  await inspect(page, 'Scenario');
  await page.getByRole('textbox', { name: 'Scenario as text' }).press('Control+End');
  await expect(page.getByText('Read as: the 2nd time that any leader sends a message.')).toBeVisible();
  await expect(page.getByText(/is left out: .*did you mean "commit"/)).toBeVisible();
  await expectClean(page, '[aria-label="Inspector"]');
});
