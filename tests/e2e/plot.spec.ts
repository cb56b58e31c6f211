import { readFileSync } from 'node:fs';
import { expect, expectClean, test, tool } from './lab.ts';

const LINK = '#v1/raft_duration=3s;@1s_crash_leader;plot_seeds=8;vary_processes_2_5~view=plot';
const sentence = (page) => page.getByTestId('plot-sentence').first();
const rows = (page) => page.locator('[data-plot]').getByRole('slider');
const button = (page, name) => page.getByRole('button', { name, exact: true });
const finished = (page) => expect(page.locator('[data-plot="whole"]').first()).toBeVisible({ timeout: 60_000 });

test('the choice of views does not cover a plot’s sentence', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto(`./${LINK}`);
  await finished(page);
  const words = await sentence(page).boundingBox();
  const choice = await page.getByRole('radio', { name: 'Figure', exact: true }).boundingBox();
  expect(words.x + words.width).toBeLessThanOrEqual(choice.x);
});

test('a plot is changed, read by keyboard, saved as CSV, and kept over a reload', async ({ page }) => {
  await page.goto('./#/raft/leader-crashes');
  await tool(page, 'Many runs');
  await page.getByRole('radio', { name: 'Plot' }).click();
  await page.getByLabel('Values').fill('150-155');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('alert')).toContainText('needs a unit');
  await page.getByLabel('Values').fill('150-155 ms, 150-300 ms');
  await page.getByLabel('or how often it is above').fill('300 ms');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toContainText(/new leader is above 300 ms: in .* of the runs with election timeout/);
  const told = await sentence(page).textContent();
  await rows(page).first().focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
  await expect(page.getByTestId('plot-dot')).toContainText('Seed 40: no.');
  await expectClean(page);
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/seed=40/);
  await expect(page.getByRole('button', { name: 'Back to the plot' })).toBeFocused();
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/vary_electionTimeout.*view=plot/);
  await finished(page);
  await rows(page).first().click();
  await expect(page.getByRole('button', { name: 'Back to the plot' })).toBeVisible();
  await expect(page).not.toHaveURL(/view=plot/);
  await page.goBack();
  await expect(sentence(page)).toHaveText(told);
  await page.goForward();
  await expect(page.locator('[data-key="S5"]')).toBeVisible();
  await page.goBack();
  await expect(sentence(page)).toHaveText(told);
  await page.reload();
  await finished(page);
  await expect(sentence(page)).toHaveText(told);
  await button(page, 'More choices').click();
  const [file] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as CSV').click()]);
  expect(
    readFileSync(await file.path(), 'utf8')
      .trim()
      .split('\n'),
  ).toHaveLength(81);
  await button(page, 'Share').click();
  await expect(page.getByTestId('link')).toHaveValue(/view=plot/);
});

test('a plot can be stopped and continued', async ({ page }) => {
  await page.goto('./#v1/raft_duration=20s;plot_measure=messages_seeds=2000~view=plot');
  await expect(page.locator('[data-plot="begun"]')).toBeVisible();
  await button(page, 'Stop').click();
  await expect(sentence(page)).toContainText('The number of messages');
  const runs = await rows(page).getAttribute('aria-valuemax');
  await button(page, 'Continue').click();
  await expect.poll(async () => Number(await rows(page).getAttribute('aria-valuemax'))).toBeGreaterThan(Number(runs));
});

test('a slider and Compare lead to a plot', async ({ page }) => {
  await page.goto('./#/quorum/overlap');
  await button(page, 'All settings').click();
  await page
    .getByRole('button', { name: /^Plot many runs by/ })
    .last()
    .click();
  await finished(page);
  await expect(page).toHaveURL(/vary_/);
  await page.goto('./#/compare/kafka%2Fack-before-copy/kafka%2Fack-after-copy');
  await button(page, 'Plot many runs of both').click();
  await finished(page);
  await expect(sentence(page)).toContainText('with this scenario');
});

test('a topic has a ready plot, with its published values', async ({ page }) => {
  await page.goto('./#/topic/raft');
  await page
    .getByRole('link', { name: /How much randomness/ })
    .last()
    .scrollIntoViewIfNeeded();
  await expect(page.getByText(/Diamonds are published/).first()).toBeVisible();
  await finished(page);
  await expectClean(page);
  await rows(page).nth(1).click();
  await page.getByRole('button', { name: 'Back to the plot' }).click();
  await expect(page.getByText(/Diamonds are published/)).toBeVisible();
});

test.describe('on a phone', () => {
  test.use({ hasTouch: true, viewport: { width: 375, height: 760 } });

  test('a frame without workers has its plot, and a dot opens', async ({ page }) => {
    await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
    await page.goto(`./?embed${LINK}`);
    await expect(sentence(page)).toContainText('the median is over 2 s');
    await rows(page).last().tap();
    await button(page, 'Open this run').tap();
    await expect(page.locator('[data-key="S5"]')).toBeVisible();
    await page.getByRole('button', { name: 'Back to the plot' }).tap();
    await finished(page);
  });
});

test('a lesson’s step has its plot, and a dot leads back to it', async ({ page }) => {
  const lesson =
    'lesson: Plots\n---\nrun:\n  raft duration=1s\n  plot seeds=8\n  vary processes 3 5\nview: plot\n\nLook.\n';
  await page.goto('./#/raft/start-up');
  await expect(page.locator('[data-key="S5"]')).toBeVisible();
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], 'plots.lesson'));
    document.body.dispatchEvent(new DragEvent('drop', { dataTransfer, bubbles: true, cancelable: true }));
  }, lesson);
  await finished(page);
  await rows(page).first().click();
  await page.getByRole('button', { name: 'Back to the plot' }).click();
  await expect(rows(page)).toHaveCount(2);
  await expect(page.getByText('Look.')).toBeVisible();
});

test('an own query is said back in words, or gets a warning in place of the sentence', async ({ page }) => {
  await page.goto('./#v1/raft_duration=2s;@1s_crash_leader;plot_measure=%22count_crash_Leader%22_seeds=6~view=plot');
  await expect(sentence(page)).toHaveText('The number of times that any leader crashes: 1 in each of 6 runs.');
  await page.getByRole('textbox', { name: 'Query' }).fill('count step role trem=2');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toHaveText(/^Check .*did you mean "term"\?$/);
  await expectClean(page);
});
