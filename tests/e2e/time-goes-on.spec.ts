import { expect, expectClean, known, linkOf, onStage, open, pressLastMoment, test, time } from './lab.ts';

const RAFT = ['raft seed=42 clients=0 duration=1s'];

test('Play goes on past the end, and only a press there changes the scenario', async ({ page }) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  await open(page, RAFT, 1000);
  const outcome = page.locator('[data-moment]').last();
  const planned = await outcome.boundingBox();
  await button('Play').click();
  await expect(page.getByTestId('moment')).toHaveText(/^S4 is the leader\. All processes are up\./);
  await expect.poll(() => time(page)).toBeGreaterThan(1.02);
  await button('Pause').click();
  expect((await outcome.boundingBox())?.x).toBeLessThan((planned?.x ?? 0) - 50);
  await expect(button('Undo')).toHaveCount(0);
  await expect(page).toHaveURL(/duration=1s/);

  const pressedAt = await time(page);
  await button('Crash the leader').click();
  await expect(page).toHaveURL(/duration=1\.\ds;@1\.\d+s_crash_leader/);
  await button('Play').click();
  await expect.poll(() => time(page)).toBeGreaterThan(pressedAt);
  await button('Pause').click();
  const pausedAt = await time(page);
  await page.reload();
  await known(page);
  expect(await time(page)).toBe(pausedAt);

  await button('Start again').click();
  await expect.poll(() => time(page)).toBeLessThan(0.3);
  await expect(page.locator('[data-fault]')).toHaveCount(1);
});

test('a system without timers rests at its closing slide, and says that it waits', async ({ page }) => {
  await page.goto(linkOf(['quorum duration=1s', '@10ms C1 write x=1'], 1000));
  const slide = page.getByRole('region', { name: 'Summary of the run' });
  await expect(slide.getByRole('img')).toHaveAccessibleName(/^Key moment, at .* In the end: The write was answered/);
  await expect(onStage(page, 'S1')).toBeHidden();
  await expectClean(page);
  await slide.getByRole('button', { name: 'Show figure' }).press('Enter');
  await expect(page.locator('[data-main-stage] :focus')).toBeVisible();
  await expect(page.getByTestId('moment').locator('[data-date]')).toHaveAttribute('data-date', /waits for you/);
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await page.getByRole('button', { name: 'Next moment', exact: true }).click();
  await slide.getByRole('button', { name: 'Go there' }).click();
  await expect(onStage(page, 'S1')).toBeVisible();
  await expect.poll(() => time(page)).toBeLessThan(0.5);
  await pressLastMoment(page);
  await expect(slide).toBeVisible();
  await page.getByRole('button', { name: 'Read', exact: true }).click();
  await expect(slide).toHaveCount(0);
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect(page.getByTestId('moment')).toContainText('reads x=1');
});
