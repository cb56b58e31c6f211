/** A question in class: phones open it from the wall, learners hand in what they answered, and a table says who solved what. */
import { expect, expectClean, test } from './lab.ts';

test.use({ viewport: { width: 1024, height: 768 }, permissions: ['clipboard-read', 'clipboard-write'] });

const copied = 'navigator.clipboard.readText()';

test('the wall has a pen, the question as text, and a code that opens this very step', async ({ page }) => {
  await page.goto('./#/lesson/two-phase-commit/all-or-nothing/10');
  await expect(page.getByRole('complementary', { name: /^Lesson/ })).toBeVisible();
  await page.keyboard.press('l');
  const wall = page.getByRole('main', { name: 'Presentation' });
  await expect(wall).toContainText('It restarts at');
  await page.keyboard.press('c');
  await expect.poll(() => page.evaluate(copied)).toMatch(/^It restarts at.*\nA\) .*\nB\) /s);
  await page.keyboard.press('p');
  const drawn = page.getByRole('img', { name: 'What was drawn' });
  const area = await drawn.boundingBox();
  if (area === null) throw new Error('there is nothing to draw on');
  await page.mouse.move(area.x + 200, area.y + 100);
  await page.mouse.down();
  await page.mouse.move(area.x + 400, area.y + 180, { steps: 8 });
  await page.mouse.up();
  const stroke = await drawn.locator('path').boundingBox();
  expect(stroke.x + stroke.width / 2 - area.x).toBeCloseTo(300, 0);
  expect(stroke.y + stroke.height / 2 - area.y).toBeCloseTo(140, 0);
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog', { name: 'QR code of the link' })).toContainText(
    '#/lesson/two-phase-commit/all-or-nothing/10',
  );
  // Escape closes one thing at a time.
  await page.keyboard.press('Escape');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await expect(drawn).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: 'Erase' })).toHaveCount(0);
  await page.keyboard.press('PageUp');
  await expect(drawn).toHaveCount(0);
  await page.keyboard.press('PageDown');
  await expect(drawn.locator('path')).toHaveCount(1);
  await expect(wall).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(wall).toHaveCount(0);
});

test('answers that are handed in as links make a table of the class', async ({ page: learner, context }) => {
  await learner.goto('./#/lesson/two-phase-commit/all-or-nothing/10');
  const lesson = learner.getByRole('complementary', { name: /^Lesson/ });
  await lesson.getByRole('radio').first().check();
  await lesson.getByRole('button', { name: 'Answer', exact: true }).click();
  await lesson.getByRole('button', { name: 'Try again' }).click();
  await lesson.getByRole('radio').last().check();
  for (const name of ['Answer', 'Next', 'Skip']) await lesson.getByRole('button', { name, exact: true }).click();
  await lesson.getByRole('button', { name: 'Hand in' }).click();
  await lesson.getByLabel('Your name').fill('Ann Lee');
  await lesson.getByRole('button', { name: 'Copy my answers' }).click();
  await expect(lesson.getByText('Link copied')).toBeVisible();
  const link = String(await learner.evaluate(copied));
  // The teacher opens it in a tab of its own.
  const page = await context.newPage();
  await page.goto(link);
  const answers = page.getByRole('region', { name: 'Answers to lessons' });
  await expect(answers.getByRole('row', { name: /Ann Lee/ })).toContainText('Before 1.5 s');
  await expect(answers.getByRole('cell', { name: 'skipped', exact: true })).toHaveCount(2);
  await answers.getByLabel('Links of answers to lessons').fill(link.replace(/answers\/.*/, 'answers/damaged'));
  await answers.getByRole('button', { name: 'Add these answers' }).click();
  await expect(answers.getByText('Damaged links: 1 of 1')).toBeVisible();
  await expectClean(page, 'html');
});

test('a learner is asked before looking ahead, and then earns no point', async ({ page }) => {
  const press = (name: string) => page.getByRole('button', { name, exact: true }).click();
  await page.goto('./#/lesson/two-phase-commit/all-or-nothing/6');
  await press('Edit a copy');
  await expectClean(page, 'html');
  await press('Back to the lesson');
  await press('Share');
  for (const name of ['GIF and video', 'Handout', 'Slides']) {
    await page.getByRole('tab', { name }).click();
    await expect(page.getByRole('tabpanel', { name })).toContainText('This can show answers');
  }
  await expect(page.getByText('If you skip it')).toBeAttached();
  await press('Show anyway');
  await expect(page.getByRole('button', { name: 'Next slide' })).toBeVisible();
  await page.reload();
  await expect(page.getByText('You looked ahead, so this question earns no points.')).toBeVisible();
});
