/** A teacher writes a lesson beside the run, tries it, shares it, and a learner takes it on a phone. */
import type { Page } from '@playwright/test';
import { expect, expectClean, test } from './lab.ts';

const editor = (page: Page) => page.getByRole('complementary', { name: 'Write a lesson' });
/** The words of the open step stand beside the figure. */
const form = (page: Page) => page.getByRole('tabpanel', { name: 'Step' });
const card = (page: Page) => page.getByRole('complementary', { name: /^Lesson:/ });

test('a lesson of three steps with a question and a task is written, tried, kept and shared', async ({
  page,
  context,
  browserName,
}) => {
  if (browserName === 'chromium') await context.grantPermissions(['clipboard-read', 'clipboard-write']);
  await page.goto('./#/write');
  const lesson = editor(page);
  await lesson.getByRole('textbox', { name: 'Title of the lesson' }).fill('Two crashes');
  const add = lesson.getByRole('button', { name: 'Add this moment as a step' });
  const step = form(page);
  const text = step.getByRole('textbox', { name: 'Text' });
  await add.click();
  await text.fill('Look at *S1*.\n\n- It waits.');

  await page.locator('[data-key="S2"]').click();
  await page.keyboard.press('Escape');
  await page.keyboard.press('c');
  await expect(page.getByText('S2 crashes').first()).toBeVisible();
  await add.click();
  await text.fill('One process has crashed.');
  await step.getByRole('combobox', { name: 'Kind of question' }).selectOption('Press a process');
  await step.getByRole('textbox', { name: 'Question', exact: true }).fill('Which one?');
  await step.getByRole('textbox', { name: 'Right answer' }).fill('process of first crash');

  await add.click();
  await text.fill('Your turn.');
  await step.getByRole('checkbox', { name: 'The learner changes the run' }).check();
  await step.getByRole('textbox', { name: 'What to do' }).fill('Crash another one.');
  await step.getByRole('combobox', { name: 'Solved when' }).fill('count crush');
  await expect(step).toContainText('not a kind of event');
  await step.getByRole('combobox', { name: 'Solved when' }).fill('crash on S9');
  await expect(step).toContainText('"S9" is not a process');
  await step.getByRole('combobox', { name: 'Solved when' }).fill('count crash >= 2');
  await expect(step).toContainText('Read as: the number of times that a process crashes is at least 2.');

  // Steps move by the keyboard, and each keeps its run.
  const steps = lesson.getByRole('list', { name: 'Steps' }).getByRole('button');
  await steps.nth(2).focus();
  await page.keyboard.press('Alt+ArrowLeft');
  await expect(steps.nth(1)).toContainText('Your turn.');
  await page.keyboard.press('Alt+ArrowRight');
  await expect(steps.nth(2)).toContainText('Your turn.');
  await expectClean(page, 'main, aside');

  await steps.nth(1).click();
  await lesson.getByRole('button', { name: 'Try this step' }).click();
  await expect(card(page)).toContainText('Step 2 of 3');
  await page.locator('[data-key="S3"]').click();
  await card(page).getByRole('button', { name: 'Answer', exact: true }).click();
  await card(page).getByRole('button', { name: 'Show the answer' }).click();
  await expect(card(page)).toContainText('The answer is S2.');
  await page.getByRole('button', { name: 'Leave the lesson' }).click();

  // A reload goes on where one was.
  await page.reload();
  await expect(lesson.getByRole('textbox', { name: 'Title of the lesson' })).toHaveValue('Two crashes');
  if (browserName !== 'chromium') return;
  await lesson.getByRole('button', { name: 'Copy link' }).click();
  await expect(lesson).toContainText('Link copied');
  const link = await page.evaluate(() => navigator.clipboard.readText());

  const phone = await context.newPage();
  await phone.setViewportSize({ width: 390, height: 844 });
  await phone.goto(link);
  await expect(card(phone)).toContainText('It waits.');
  await phone.goto('./#/yours');
  await expect(phone.getByRole('link', { name: 'Two crashes', exact: true })).toBeVisible();
});

test('a lesson of ours opens in the editor as a copy', async ({ page }) => {
  await page.goto('./#/lesson/two-phase-commit/all-or-nothing');
  const [, steps] = /Step 1 of (\d+)/.exec(await card(page).innerText()) ?? [];
  await page.getByRole('button', { name: 'Edit a copy' }).click();
  await page.getByRole('button', { name: 'Show anyway' }).click();
  const lesson = editor(page);
  await expect(lesson.getByRole('list', { name: 'Steps' }).getByRole('button')).toHaveCount(Number(steps));
  await lesson.getByRole('list', { name: 'Steps' }).getByRole('button').nth(5).click();
  await expect(lesson).toContainText('Step 6 plays from 0.060 s, and waits for the answer at 0.105 s.');
  await form(page).getByRole('textbox', { name: 'What to tell a learner who takes choice 1' }).fill('Count again.');
  await expectClean(page, 'main, aside');
  await lesson.getByRole('button', { name: 'Delete step' }).click();
  await lesson.getByRole('button', { name: 'Undo', exact: true }).click();
  await expect(lesson).toContainText('Saved in Your runs');
  await page.getByRole('button', { name: 'Share', exact: true }).click();
  await page.goto(`${await page.getByTestId('link').inputValue()}/6`);
  await page.keyboard.press('Escape');
  await card(page).getByRole('radio').first().check();
  await card(page).getByRole('button', { name: 'Answer', exact: true }).click();
  await expect(card(page)).toContainText('Count again.');
  await expect(page.getByText('What-if, not the real run:')).toBeVisible();
});

test('a saved run opens as itself beside the editor, after a reload', async ({ page }) => {
  const title = page.getByLabel('Title of the scenario');
  await page.goto('./#/two-phase-commit/all-vote-yes~t=0');
  await title.fill('My own run');
  await title.press('Enter');
  await page.goto('./#/write/raft/electing-a-leader');
  await editor(page).getByRole('textbox', { name: 'Title of the lesson' }).fill('My lesson');
  await expect(form(page)).toBeVisible();
  await expect(page).toHaveURL(/write\/yours/);
  await page.goto('./#/yours');
  await page.reload();
  await page.getByRole('link', { name: /My own run/ }).click();
  await expect(editor(page)).toBeVisible();
  await expect(title).toHaveValue('My own run');
});

test('a puzzle can be played while a lesson is being written', async ({ page }) => {
  await page.goto('./#/write');
  await editor(page).getByRole('button', { name: 'Add this moment as a step' }).click();
  await page.goto('./#/puzzle/figure-8');
  await page.getByRole('tab', { name: 'By hand' }).click();
  await expect(page.getByRole('region', { name: 'Puzzle' })).toBeVisible();
  await expect(page.getByRole('tab', { name: 'Step' })).toBeVisible();
});
