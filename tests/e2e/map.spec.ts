import { expect, expectClean, known, open, test, tool } from './lab.ts';

const ONE = ['two-phase-commit seed=1 duration=600ms', 'network delay=10..40ms', '@50ms C1 write x'];
const choice = (page) => page.getByRole('radio', { name: 'Many runs' });
const finished = (page, count = 1) =>
  expect(page.locator('[data-map="whole"]')).toHaveCount(count, { timeout: 60_000 });

test('a map is read and pressed by keyboard, and then shows a second fault', async ({ page }) => {
  await open(page, ONE, 0);
  await tool(page, 'Many runs');
  await finished(page);
  await expect(page.getByTestId('map-sentence')).toContainText('between “Call for votes” and “Decision: commit”');
  await page.getByRole('slider', { name: 'Database 1' }).focus();
  await page.keyboard.press('ArrowUp');
  await page.keyboard.press('ArrowRight');
  await expect(page.getByTestId('map-place')).toContainText(/If Coordinator crashes at.*locked in 3/);
  await expectClean(page);
  await page.keyboard.press('Enter');
  await expect(page.getByTestId('outcome')).toContainText('locked in 3');
  await expect(page.locator('[data-main-stage]')).toBeVisible();
  await expect(page.getByTestId('map-sentence')).toContainText('in addition');
  await page.keyboard.press('Control+z');
  await expect(page.locator('[data-main-stage]')).toHaveCount(0);
  await page.getByLabel('The fault to try').selectOption('cut');
  await expect(page.getByRole('slider', { name: 'Coordinator ↔ Database 2' })).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await expect(page.getByTestId('link')).toHaveValue(/view=map-cut/);
});

test('a worker answers in the page’s language', async ({ page }) => {
  await page.goto('./?lang=es#/lww/last-write-lost~view=map');
  await finished(page);
  expect(page.workers()).not.toEqual([]);
  await expect(page.getByTestId('map-sentence')).toContainText('respuesta');
});

test('without workers, a phone still gets its map and plays a place', async ({ page }) => {
  await page.setViewportSize({ width: 375, height: 760 });
  await page.addInitScript(() => Reflect.deleteProperty(window, 'Worker'));
  await open(page, ONE, 0);
  await tool(page, 'Many runs');
  await finished(page);
  await page.getByRole('slider', { name: 'Coordinator' }).click();
  await expect(page.locator('[data-main-stage]')).toBeVisible();
  await expect(choice(page)).toHaveCount(0);
  await page.getByRole('button', { name: 'Map of one more fault' }).click();
  await expect(page.getByTestId('map-sentence')).toContainText('in addition');
});

test('a dragged fault and a slider show what they would do', async ({ page }) => {
  await open(page, [...ONE, '@55ms crash S1'], 0);
  const clip = await page.locator('[data-fault="0"]').boundingBox();
  await page.mouse.move(clip.x + 20, clip.y + 8);
  await page.mouse.down();
  await page.mouse.move(clip.x + 30, clip.y + 8);
  const outcome = page.getByTestId('outcome-ahead').filter({ visible: true });
  await expect(page.locator('[data-severity="harm"]')).toHaveText('does harm');
  await expect(outcome).toContainText('aborted');
  // The stretches of the track are replaced while their runs come in.
  await expect(async () => {
    const fine = await page.locator('[data-severity="fine"]').last().boundingBox();
    await page.mouse.move(fine.x + fine.width / 2, clip.y + 8);
  }).toPass();
  await expect(outcome).toContainText('1 transaction committed');
  await page.mouse.up();
  await expect(page.getByTestId('outcome')).toContainText('1 transaction committed');
  await page.goto('./#/quorum/overlap');
  await known(page);
  await expect(page.getByTestId('dial-ahead')).toHaveCount(0);
  for (const name of ['Write quorum W', 'Read quorum R']) await page.getByRole('slider', { name }).focus();
  await expect(
    page
      .getByTestId('dial-ahead')
      .filter({ hasText: /does harm/ })
      .first(),
  ).toBeVisible();
  // Only the dragged slider's colours stay true.
  const words = page.getByTestId('dial-ahead');
  await expect(words.nth(1)).toBeVisible();
  await words
    .first()
    .locator('..')
    .getByRole('slider')
    .hover({ position: { x: 4, y: 8 } });
  await page.mouse.down();
  await expect(words).toHaveCount(1);
});

test('Compare shows two maps, and Back returns to them after a press', async ({ page }) => {
  await page.goto('./#/compare/kafka%2Fack-before-copy/kafka%2Fack-after-copy');
  await page.getByRole('radio', { name: 'Fault maps' }).click();
  await finished(page, 2);
  await expect(page.getByTestId('map-sentence')).toContainText(['is lost', 'only costs time']);
  await expectClean(page);
  await page.getByRole('slider', { name: 'Broker 1' }).first().click();
  await expect(page.locator('[data-map]')).toHaveCount(0);
  await page.goBack();
  await expect(page.locator('[data-map]')).toHaveCount(2);
});

test('a question and a run by hand offer no map', async ({ page }) => {
  await page.goto('./#/lesson/two-phase-commit/where-does-it-break/2');
  await known(page);
  await tool(page, 'Many runs');
  await expect(page.getByRole('complementary', { name: 'Last change' })).toContainText('during a question');
  await expect(choice(page)).toHaveCount(0);
  await page.getByRole('radio', { name: /while it waits for the votes/ }).click();
  await page.getByRole('button', { name: 'Answer', exact: true }).click();
  await tool(page, 'Many runs');
  await expect(choice(page)).toBeChecked();
  await page.goto('./#v1/raft_duration=1s;@100ms_hold~view=map');
  await expect(page.locator('[data-key="S5"]')).toBeVisible();
  await expect(choice(page)).toHaveCount(0);
});
