/** From a question to a lesson's step, and from a page without a run to Share. */
import { chunks } from './chunks.ts';
import { expect, expectClean, known, test } from './lab.ts';

test('a search leads to the step that answers it, and to actions from a page without a run', async ({ page }) => {
  await page.goto('./#/topics');
  await page.getByRole('searchbox').fill('What is write skew?');
  await expect(page.getByRole('link', { name: /Lesson step.*Two doctors/ })).toBeVisible();
  await expectClean(page, 'form');
  for (const key of ['ArrowDown', 'ArrowDown', 'Enter']) await page.keyboard.press(key);
  await expect(page).toHaveURL(/two-doctors\/7$/);
  await expect(page.getByRole('searchbox')).toBeHidden();
  await page.goBack();
  await page.getByRole('searchbox').fill('embed quorums');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog').getByRole('tab', { name: 'Embed', selected: true })).toBeVisible();
  await expect(page).toHaveURL(/quorum\/overlap$/);
  await page.keyboard.press('Escape');
  await page.goBack();
  await expect(page.getByRole('searchbox')).toBeVisible();
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('model checking');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('region', { name: 'Find a failure' })).toBeVisible();
});

test.describe('on a first visit', () => {
  test.use({ isFirstVisit: true });

  test('the search keeps what is typed while its code loads, and finds a run by what people call it', async ({
    page,
  }) => {
    await page.goto('./#/fencing/figure-8-5~t=0');
    await known(page);
    let release = () => {};
    const typed = new Promise((done) => (release = done));
    await page.route(chunks('palette'), (route) => typed.then(() => route.continue()));
    await page.keyboard.press('Control+k');
    await page.keyboard.type('split br');
    release();
    const field = page.getByRole('dialog').getByRole('combobox');
    await expect(field).toBeFocused();
    await page.keyboard.type('ain');
    await expect(field).toHaveValue('split brain');
    await page.keyboard.press('Escape');
    await page.keyboard.press('Control+k');
    await expect(field).toHaveValue('');
    await field.fill('split brain');
    await expect(page.getByRole('option').nth(1)).toContainText('Split brain: two primaries take writes');
    await page.keyboard.press('ArrowDown');
    await page.keyboard.press('Enter');
    await expect(page.getByLabel('Title of the scenario')).toHaveValue('Split brain: two primaries take writes');
  });
});

test('a search leads to a rule on its topic page, whose deck ends with the rules', async ({ page }) => {
  await page.goto('./#/topics');
  await page.getByRole('searchbox').fill('raft follower-commit');
  await page
    .getByRole('link', { name: /^Rule.*commit index/ })
    .first()
    .click();
  const rule = page.locator('p[aria-current="true"]');
  await expect(rule).toContainText('min(leaderCommit, lastNewIndex)');
  await expect(rule).toBeInViewport();
  await expectClean(page);
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'Slides' }).click();
  await expect(page.getByText(/Slide 1 of/)).toBeVisible();
  await page.getByRole('button', { name: 'Previous slide' }).click();
  await expect(page.getByRole('dialog').getByText(/Raft: the rules/)).toBeVisible();
});
