/** The guide beside the figure. */
import { expect, expectClean, hurried, showTries, test } from './lab.ts';

test('a try edits the run and plays it, and one undo takes it back', async ({ page }) => {
  await page.goto('./#/consensus/two-proposers');
  const guide = page.locator('[data-answer-room]');
  const ignore = guide.getByRole('button', { name: 'Let Proposer 2 ignore what was accepted' });
  await showTries(page);
  await ignore.press('Enter');
  await expect(ignore).toHaveAttribute('aria-pressed', 'true');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(page.getByTestId('claims-summary')).toContainText('so far');
  await guide.getByRole('button', { name: 'Show the result' }).click();
  await expect(page.getByTestId('claims-summary')).toContainText('2 claims broken');
  // The band below the picture quotes the rule, so the result does not.
  await expect(page.getByTestId('outcome')).toContainText('The cause is the rule that is left out.');
  await page.keyboard.press('Control+z');
  await expect(ignore).toHaveAttribute('aria-pressed', 'false');
  await expect(page.getByTestId('claims-summary')).toContainText('hold');
  await page.getByRole('button', { name: /claims hold/ }).press('Enter');
  await expect(page.getByRole('tab', { name: 'Claims' })).toHaveAttribute('aria-selected', 'true');
});

test('a guess plays the try up to the moment that decides it, and only then shows its result', async ({ page }) => {
  await page.goto('./#/topic/quorum');
  const card = page.getByRole('listitem').filter({ hasText: 'Read from one replica only' });
  await card.getByRole('button', { name: 'Guess first' }).click();
  await expect(card).not.toContainText('gets the old value');
  await expectClean(page);
  await card.getByRole('group').getByRole('button', { name: 'Yes' }).press('Enter');
  await expect(card.locator('[aria-live]')).toBeFocused();
  await expect(card).not.toContainText(/gets the old value|The answer is/);
  await hurried(page, () => expect(card).toContainText('You said yes. The answer is no.', { timeout: 60_000 }));
  await expect(page.getByTestId('time')).toHaveText('0.440 s');
  await expect(page.getByTestId('moment')).toContainText('Bob reads x=old');
  await page.locator('[data-moment]').first().click();
  await expect(card).toContainText('gets the old value');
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
  await expect(page.getByTestId('claims-summary')).toContainText('No claim forbids this');
  const cure = page.getByRole('button', { name: 'Make the database serializable', exact: true });
  await showTries(page);
  await cure.scrollIntoViewIfNeeded();
  await cure.click();
  await expect(cure).not.toBeInViewport();
  await expect(page.locator('[data-figure]')).toBeInViewport({ ratio: 0.99 });
  await page.setViewportSize({ width: 356, height: 538 });
  await page.goto('./?embed=figure#/quorum/overlap');
  await page.getByRole('button', { name: 'Guide' }).click();
  await expect(page.getByRole('button', { name: 'Read from one replica only' })).toBeInViewport();
});
