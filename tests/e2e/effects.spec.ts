import {
  expect,
  expectClean,
  hurried,
  known,
  leaders,
  more,
  onStage,
  open,
  openFront,
  pressLastMoment,
  skipToResult,
  test,
  time,
} from './lab.ts';

test('a crash at the end makes the run go on, is answered, and is one step of Undo', async ({ page }) => {
  const button = (name) => page.getByRole('button', { name, exact: true });
  await page.goto('./#/raft/start-up~t=10000');
  await known(page);
  await button('Show figure').click();
  await onStage(page, 'S4').click();
  await button('Crash').click();
  await expect(page.getByLabel('Title of the scenario')).toHaveValue(/^Edited from: /);
  await hurried(page, () =>
    expect(leaders(page).and(page.locator(':not([data-key="S4"])'))).toHaveCount(1, { timeout: 40_000 }),
  );
  await pressLastMoment(page);
  await expect(page.locator('[data-whole-answer]')).toContainText(
    /S4.*slower.*leader of term 2.*Before this edit: .*ms\. Now: /,
  );
  await expect(page.locator('[data-fault="0"]')).toContainText('slower');
  expect(await time(page)).toBeGreaterThan(10);
  await page.locator('[data-fault="0"]').click();
  await more(page);
  await expect(page.getByRole('dialog').getByTestId('effect-row').first()).toContainText('Now:');
  await expectClean(page, '[role="dialog"]');
  await page.keyboard.press('Escape');
  await page.keyboard.press('Control+z');
  await expect(page.locator('[data-fault]')).toHaveCount(0);
  // Undo returns to the time of the press.
  await expect.poll(() => time(page)).toBe(10);
  await button('Play').click();
  await expect.poll(() => time(page)).toBeGreaterThan(10);
});

test('on a phone the front page answers a press, and a server says what it waits for', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 800 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await openFront(page);
  await page.locator('[data-moment]').nth(1).click();
  await onStage(page, 'S5').click();
  await more(page);
  await expect(page.getByRole('dialog').getByTestId('waits')).toContainText('votes');
  await page.keyboard.press('Escape');
  await pressLastMoment(page);
  await onStage(page, 'S5').click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  await skipToResult(page);
  const result = page.getByTestId('result');
  await expect(result).toContainText(/In the end.*Before this edit: S5.*Now: S[1-4]/);
  await expectClean(page);
  await result.getByRole('button', { name: 'Show why' }).click();
  await result.getByRole('button', { name: 'Show the path' }).click();
  await expect(page.getByRole('application')).toBeInViewport();
  await page.getByRole('button', { name: 'Close', exact: true }).click();
  await expect(onStage(page, 'S5')).toBeVisible();
});

test('a link has no comparison, but a fault shows its path, and the outcome stands once', async ({ page }) => {
  await open(page, ['chain clients=2 duration=3s', '@300ms..2.7s every=300ms C1 write x', '@341ms cut S2-S3'], 100);
  const path = page.getByRole('region', { name: 'Path of the effect' });
  await page.locator('[data-fault="0"]').click();
  await more(page);
  await page.getByRole('dialog').getByRole('button', { name: 'Show the path' }).press('Enter');
  await expect(path).toBeFocused();
  await expect(path.locator('svg').getByText('1', { exact: true })).toBeVisible();
  await expectClean(page);
  await page.keyboard.press('Escape');
  await expect(page.getByTestId('time')).toHaveText('0.100 s');
  await expect(page.getByTestId('outcome')).toBeVisible();
  await expect(page.getByTestId('effect')).toHaveCount(0);
  await page.keyboard.press('End');
  await expect(page.getByTestId('moment')).toHaveAttribute('data-result', 'allowed');
  await expect(page.getByTestId('outcome')).toHaveCount(0);
});

test('only the last of three faults is judged, also after Undo and a reload', async ({ page }) => {
  await open(page, ['raft seed=42 duration=4s', '@1s..3.5s every=400ms C1 write x']);
  const effect = page.getByTestId('effect').filter({ visible: true });
  for (const server of ['S1', 'S2', 'S3']) {
    await onStage(page, server).click();
    await page.getByRole('button', { name: 'Crash', exact: true }).click();
  }
  await skipToResult(page);
  await expect(effect).toContainText(/S3.*work not done\./);
  await expect(effect).not.toContainText('S1');
  await page.getByRole('button', { name: 'Show why' }).press('Enter');
  await expect(page.getByRole('button', { name: 'Show the path' })).toBeVisible();

  await page.keyboard.press('Control+z');
  await skipToResult(page);
  await expect(effect).toContainText(/S2.*no harm\. ./);
  await expect(page).toHaveURL(/write_x;@2s_crash_S1;@2s_crash_S2~/);
  await page.reload();
  await skipToResult(page);
  await expect(effect).toContainText(/S2.*no harm\. ./);
});

test('the result of a setting fits its card, and Show why goes to the deciding moment', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/topic/quorum');
  await known(page);
  await page.getByRole('slider', { name: 'Read quorum R' }).press('ArrowLeft');
  const result = page.getByTestId('result');
  await expect(result).toContainText('Read quorum R: 1');
  await expect(result).toBeInViewport({ ratio: 1 });
  await result.getByRole('button', { name: 'Show why' }).click();
  await expect(page.getByTestId('moment')).toContainText('Bob');
});

test('a lucky run is not green, and one press finds an unlucky one', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/topic/quorum');
  await known(page);
  await page.getByRole('slider', { name: 'Write quorum W' }).press('ArrowLeft');
  await expect(page.getByTestId('outcome')).toContainText('This run was lucky.');
  await expect(page.locator('[data-result="fine"]')).toHaveCount(0);
  await expect(page.getByTestId('dial-ahead').last()).toContainText('only lucky');
  await expectClean(page);
  await page.getByRole('button', { name: 'Find an unlucky run' }).click();
  await page.getByRole('button', { name: 'Open it' }).click({ timeout: 40_000 });
  await pressLastMoment(page);
  await expect(page.getByTestId('moment')).toContainText('A read missed a finished write');
});
