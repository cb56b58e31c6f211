/** The guide beside the figure. */
import { expect, expectClean, pressLastMoment, test } from './lab.ts';

test('a try edits the run and plays it, and one undo takes it back', async ({ page }) => {
  await page.goto('./#/consensus/two-proposers');
  const guide = page.locator('[data-answer-room]');
  const ignore = guide.getByRole('button', { name: 'Let Proposer 2 ignore what was accepted' });
  await ignore.press('Enter');
  await expect(ignore).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(page.getByTestId('claims-summary')).toContainText('so far');
  await guide.getByRole('button', { name: 'Show the result' }).click();
  await expect(page.getByTestId('claims-summary')).toContainText('2 claims broken');
  await page.keyboard.press('Control+z');
  await expect(ignore).toHaveAttribute('aria-pressed', 'false');
  await expect(page.getByTestId('claims-summary')).toContainText('hold');
  await page.getByRole('button', { name: /claims hold/ }).press('Enter');
  await expect(page.getByRole('tab', { name: 'Claims' })).toHaveAttribute('aria-selected', 'true');
});

test('a try tells its result and marks a guess only when the run gets there', async ({ page }) => {
  await page.goto('./#/consensus/half-way');
  const card = page.getByRole('listitem').filter({ hasText: 'Crash Acceptor 1 too' });
  await card.getByRole('button', { name: 'Guess first' }).click();
  await expectClean(page);
  await card.getByRole('button', { name: 'A claim breaks' }).press('Enter');
  await expect(card.getByText('Your guess')).toBeFocused();
  await expect(card).not.toContainText(/blue is chosen|The result:/);
  await pressLastMoment(page);
  await expect(card).toContainText('The result:');
  await page.locator('[data-moment]').first().click();
  await expect(card).toContainText('blue is chosen');
});

test('a link opens the tab that it names', async ({ page }) => {
  await page.goto('./#v1/links;network_loss=30%25~view=claims');
  await expect(page.getByRole('tabpanel', { name: 'Claims' })).toContainText(
    'Does not apply: these links are fair-loss',
  );
});

test('on a phone, search results and the guide come into view, also in a frame', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/topics');
  await page.getByRole('searchbox').fill('write skew');
  const result = page.getByRole('link', { name: /Write skew: both doctors/ });
  await expect(result).toBeInViewport({ ratio: 0.9 });
  await result.click();
  await expect(page.getByTestId('claims-summary')).toContainText('No claim forbids');
  const cure = page.getByRole('button', { name: 'Make the database serializable', exact: true });
  await page.getByRole('button', { name: 'Things to try' }).click();
  await expect(cure).toBeInViewport();
  await cure.click();
  await expect(cure).not.toBeInViewport();
  await expect(page.locator('[data-figure]')).toBeInViewport({ ratio: 0.99 });
  await page.setViewportSize({ width: 356, height: 538 });
  await page.goto('./?embed=figure#/quorum/overlap');
  await page.getByRole('button', { name: 'Guide' }).click();
  await expect(page.getByRole('button', { name: 'Read from one replica only' })).toBeInViewport();
});
