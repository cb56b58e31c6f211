import { expect, expectClean, known, test } from './lab.ts';

const QUESTION = 'Who leads <b>next</b> ~ S1 & S3_, or 领导者?';

test('a shared link has a title, asks its question, and hides the rest until it is asked for', async ({ page }) => {
  const button = (name) => page.getByRole('button', { name, exact: true });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#v1/raft_seed=42_clients=0_duration=2s;@1s_crash_S4~t=1000');
  await known(page);
  await button('Share').click();
  const dialog = page.getByRole('dialog');
  await expect(dialog.getByLabel('Title')).toHaveValue('Raft: S4 crashes');
  await dialog.getByLabel('Title').fill('Week 3');
  await dialog.getByLabel('Question for this moment').fill(QUESTION);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('link')).toHaveValue(/title_%22Week_3%22.*~t=1000&.*ask=%22Who/);
  await expectClean(page, '[role="dialog"]');
  const link = await page.getByTestId('link').inputValue();

  await page.goto('about:blank');
  await page.goto(link);
  await known(page);
  await page.setViewportSize({ width: 390, height: 800 });
  await page.reload();
  await known(page);
  const question = page.getByTestId('link-question');
  await expect(question).toContainText(QUESTION);
  await expect(button('Play')).toBeVisible();
  await expect(page.locator('body')).not.toContainText('leader of term 2');
  await expectClean(page);
  await question.getByRole('button', { name: 'Show the result' }).click();
  await expect(page.getByTestId('moment')).toContainText('leader of term 2');
  await expect(question).toContainText(QUESTION);
  await question.getByRole('button').click();
  await expect(question).toHaveCount(0);
});

test('the question stays through an edit, and comes back in a link that hides nothing', async ({ page }) => {
  const question = page.getByTestId('link-question');
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/raft/start-up~t=400&ask=%22Stop_the_cluster%22');
  await known(page);
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(page).toHaveURL(/asked=/);
  await page.reload();
  await expect(question).toHaveText('Stop the cluster');
  await expect(page.getByRole('button', { name: 'Skip to the result' })).toBeVisible();

  await page.getByRole('button', { name: 'Share', exact: true }).click();
  const link = await page.getByTestId('link').inputValue();
  await page.getByLabel('Question for this moment').fill('Why');
  await page.getByRole('tab', { name: 'Embed' }).click();
  await expect(page.getByLabel('HTML code')).toHaveValue(/ask=%22Why%22/);
  await page.getByRole('tab', { name: 'Link' }).click();
  await expect(page.getByLabel('Question for this moment')).toHaveValue('Why');

  await page.goto('about:blank');
  await page.goto(link);
  await known(page);
  await expect(question).toHaveText('Stop the cluster');
  await expect(page.getByRole('button', { name: /(Skip to|Show) the result/ })).toHaveCount(0);
});

test('playing lifts the question of a gallery link', async ({ page }) => {
  await page.goto('./#/raft/leader-crashes~t=3000&ask=%22Who_is_next%3F%22');
  await known(page);
  const result = page.getByTestId('link-question').getByRole('button', { name: 'Show the result' });
  await expect(result).toBeVisible();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(result).toHaveCount(0);
  await expect(page.getByTestId('link-question')).toHaveText('Who is next?');
});
