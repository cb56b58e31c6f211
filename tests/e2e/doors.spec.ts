/** Each page, tool and setting is offered in one place. */
import { expect, expectClean, inspect, known, open, siteMenu, test } from './lab.ts';

test('the menus of a run have its tools, and lead to the other pages', async ({ page }) => {
  await page.goto('./#/raft/start-up~t=10000');
  await known(page);
  const buttons = page.getByRole('banner').getByRole('button');
  await expect(buttons).toHaveText(['Tools', 'Present', 'Share', 'Search', '']);
  await buttons.first().press('Enter');
  await expect(page.getByRole('menuitem')).toHaveText([
    /^Play by hand/,
    /^Add or remove processes/,
    /^Diagram/,
    /^Many runs/,
    /^Compare/,
    /^Find a failure/,
    /^Present/,
    /^New algorithm/,
    /^Write a lesson/,
  ]);
  await page.keyboard.press('Escape');
  await expect(buttons.first()).toBeFocused();
  await buttons.last().press('Enter');
  await expect(page.getByRole('menuitem', { name: 'Your runs' })).toBeVisible();
  await expectClean(page);
  await page.keyboard.press('Escape');
  await siteMenu(page, 'Practice');
  await expect(page.getByRole('heading', { name: 'Practice' })).toBeVisible();
});

test('a flaw of own code is switched in Rules, and the seed stands beside the delay', async ({ page }) => {
  await open(
    page,
    ['custom duration=1s', '---', "export default { flaws: { once: 'Say hello once.' }, start() {} }"],
    0,
  );
  await inspect(page, 'Rules');
  await page.getByRole('switch', { name: 'once' }).click();
  await expect(page.getByTestId('flaw')).toContainText('Say hello once');
  await expectClean(page, '[role="tabpanel"]');
  await inspect(page, 'Scenario');
  await page.getByRole('button', { name: 'Another seed' }).click();
  await expect(page.getByLabel('Scenario as text')).toHaveValue(/seed=/);
  await expect(page.getByLabel('Delay', { exact: true })).toBeInViewport();
  await expect(page.getByRole('switch')).toHaveCount(0);
});
