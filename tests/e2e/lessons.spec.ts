/** A lesson as a story: questions with their reasons and runs, the inspector and back, a task, the end. */
import { deflateRawSync } from 'node:zlib';
import type { Page } from '@playwright/test';
import { expect, expectClean, test, time } from './lab.ts';

const STORY = './#/lesson/two-phase-commit/all-or-nothing';
const text = (page: Page) => page.getByRole('complementary', { name: /^Lesson/ });
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

test('a wrong link gets its own reason', async ({ page }) => {
  await page.goto('./#/lesson/chain/a-chain-that-mends/4');
  await expect(button(page, 'Answer')).toBeVisible();
  await page.locator('[data-key="S3-C1"]').focus();
  await page.keyboard.press('Enter');
  await button(page, 'Answer').click();
  await expect(text(page)).toContainText('That is the design of the original paper');
});

test('a lesson builds its picture up, hides the answer, plays a wrong one, and remembers the first', {
  tag: '@main',
}, async ({ page }) => {
  await page.goto('./#/topic/two-phase-commit');
  await page
    .getByRole('link', { name: /All commit or none does/ })
    .first()
    .click();
  await expect(text(page)).toContainText('This is a database.');
  await expect(page.locator('[data-process]')).toHaveCount(1);
  await button(page, 'Next').click();
  await expect(page.locator('[data-process]')).toHaveCount(3);
  await page.keyboard.press('ArrowRight');
  await expect(text(page).locator('mark')).toHaveText('coordinator');

  await button(page, 'Step 6 of 11').click();
  await expect(button(page, 'Answer')).toBeDisabled();
  await page.keyboard.press('End');
  await expect.poll(() => time(page)).toBe(0.105);
  await expect(page.getByRole('main')).not.toContainText('commits only if all say yes');
  await expect(page.getByTestId('moment')).toHaveCount(0);
  await expect(page.locator('[data-moment][title]')).toHaveCount(0);
  await page.getByRole('radio', { name: /^They commit/ }).check();
  await page.keyboard.press('Enter');
  await expect(text(page)).toContainText('Not quite. Watch Database 3');
  await expect(page.getByText('What-if, not the real run:')).toBeVisible();
  await expect(page.getByRole('main')).toContainText('aborted, but');
  await expect(text(page)).not.toContainText('needs every vote');
  await expect(page.getByTestId('flaw')).toHaveCount(0);
  await expectClean(page);

  await button(page, 'Try again').click();
  await expect(page.getByText('What-if, not the real run:')).toHaveCount(0);
  await page.getByRole('radio', { name: 'They abort' }).check();
  await button(page, 'Answer').click();
  await expect(text(page)).toContainText('Right. Two-phase commit needs every vote');
  await expect.poll(() => time(page)).toBe(0.16);

  // Free play with the inspector, and back.
  await button(page, 'Inspect').click();
  await expect(page.getByTestId('moment')).toBeVisible();
  await expect(button(page, 'Back to the lesson')).toBeFocused();
  await page.locator('[data-key="S1"]').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Crash', exact: true }).click();
  await expectClean(page);
  await button(page, 'Back to the lesson').click();
  await expect(page.locator('[data-step-text]')).toBeFocused();
  await button(page, 'Undo my changes').click();
  await expect(button(page, 'Undo my changes')).toHaveCount(0);

  await page.reload();
  await expect(page.getByRole('radio', { name: /^They commit/ })).toBeChecked();
  await expect(text(page)).toContainText('This is the answer.');
  await expect(text(page)).not.toContainText('Watch Database 3');
  await button(page, 'Share').click();
  await expect(page.getByTestId('link')).toHaveValue(/#\/lesson\/two-phase-commit\/all-or-nothing$/);
  await expectClean(page, '[role="dialog"]');
});

test('on a phone a question is whole, a task has its controls, and the end leads on', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ colorScheme: 'dark' });
  // These have the longest choices, and the most cards with values.
  for (const step of ['kafka/in-sync-replicas/7', 'quorum/two-sets-that-overlap/6']) {
    await page.goto(`./#/lesson/${step}`);
    await expect(text(page)).toContainText(`Step ${step.at(-1)} of`);
    await expect(text(page).getByRole('radio').last()).toBeInViewport({ ratio: 1 });
  }
  await expect(page.locator('[data-figure]').getByText('old v1')).toHaveCount(3);
  await page.goto(`${STORY}/10`);
  for (const part of [page.locator('[data-process="S3"]'), page.getByRole('radio').last(), button(page, 'Answer')])
    await expect(part).toBeInViewport({ ratio: 1 });
  await page.getByRole('radio', { name: 'Timeline' }).click();
  await expect(page.getByText('What happens now is shown with the answer.')).toBeVisible();
  await button(page, 'Skip').click();

  await expect(text(page).getByRole('status').first()).toHaveText('Not yet.');
  await text(page).getByText('Options', { exact: true }).first().click();
  await text(page).getByRole('combobox', { name: 'Termination protocol' }).selectOption('coordinator');
  await expect(text(page).getByRole('status').first()).toHaveText('✓ This run solves it.');
  await expectClean(page);
  await button(page, 'Finish').click();
  await expect(text(page)).toContainText('One no aborts the write everywhere.');
  await expect(text(page)).toContainText('Right at the first try: 1 of 4');
  await expectClean(page);
  await button(page, 'Start again').click();
  await expectClean(page, '[role="dialog"]');
  await page.getByRole('dialog').getByRole('button', { name: 'Start again' }).click();
  await expect(text(page)).toContainText('Step 1 of');
  await button(page, 'Start the lesson again').click();
  await button(page, 'Open attempt 1 (1 of 4 right)').click();
  await button(page, 'Skip').click();
  await page.getByRole('link', { name: /^Next:/ }).click();
  await expect(text(page)).toContainText('Step 1 of');
});

const PRESSES = `lesson: Presses
---
run: raft/leader-crashes
at: 3s
question: Who has crashed?
press: process
answer: S4
---
question: Which link?
press: link
answer: S1-S2
---
question: Which event?
press: event
answer: first crash
---
task: Crash S1.
solved when: crash on S1
solution:
  + @1s crash S1
`;

test('questions are answered by pressing a process, a link, an event; a shown solution earns nothing', async ({
  page,
}) => {
  await page.goto(`./#/lesson/v1/${deflateRawSync(PRESSES).toString('base64url')}`);
  const given = text(page).locator('output');
  await expect(given).toContainText('Press a process');
  await page.locator('[data-key="S5"]').click();
  await expect(given).toHaveText('S5');
  await expect(page.getByRole('dialog')).toHaveCount(0);
  // By the keyboard as well, and the last press counts.
  await page.locator('[data-key="S2"]').focus();
  await page.keyboard.press('Enter');
  await expect(given).toHaveText('S2');
  await button(page, 'Answer').click();
  await expect(text(page)).toContainText('Not quite.');
  await button(page, 'Show the answer').click();
  await expect(text(page)).toContainText('The answer is S4.');
  await expect(given).toHaveText('S2');
  await button(page, 'Next').click();

  await expect(given).toContainText('Press a link');
  await page.locator('[data-key="S1-S2"]').focus();
  await page.keyboard.press('Enter');
  await button(page, 'Answer').click();
  await expect(text(page)).toContainText('Right.');
  await button(page, 'Next').click();

  await expect(given).toContainText('Press an event');
  await page.getByRole('listbox').focus();
  await page.keyboard.press('ArrowDown');
  await expect(given).not.toContainText('Press an event');
  await expectClean(page);
  await button(page, 'Skip').click();

  await button(page, 'Show a solution').click();
  await expect(text(page).getByRole('status').first()).toHaveText('✓ This run solves it.');
  await expect(
    text(page)
      .getByRole('listitem')
      .filter({ hasText: /^Added: / })
      .first(),
  ).toBeVisible();
  await button(page, 'Undo my changes').click();
  await expect(text(page).getByRole('status').first()).toHaveText('Not yet.');
  await expect(text(page)).toContainText('You looked at a solution, so the task earns no points.');
});

test('a picture shows what the step speaks of, and not the answer', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  const picture = page.locator('[data-figure]');
  await page.goto('./#/lesson/lamport/one-counter');
  await button(page, 'Step 3 of 11').click();
  await expect(picture).toContainText('carries 2');
  await expect(picture).not.toContainText('shown with the answer');
  for (const { lesson, step, seen, hint, choice } of [
    { lesson: 'lamport/one-counter', step: '8 of 11', seen: '123', hint: 'concurrent', choice: /are concurrent/ },
    { lesson: 'kafka/in-sync-replicas', step: '4 of 9', seen: 'link cut', hint: 'hidden from', choice: /Only a/ },
  ]) {
    await page.goto(`./#/lesson/${lesson}`);
    await button(page, `Step ${step}`).click();
    await button(page, 'Show anyway').click();
    await page.getByRole('radio', { name: choice }).check();
    await expect(picture).toContainText(seen);
    await expect(picture).not.toContainText(hint);
    await button(page, 'Answer').click();
    await expect(picture).toContainText(hint);
  }
});

test('a solved task goes to the moment that decides it, and a lesson of no such name says so', async ({ page }) => {
  await page.goto('./#/lesson/raft/electing-a-leader/12');
  await page.getByRole('button', { name: 'Show a solution' }).click();
  await expect(page.getByRole('button', { name: /^S\d, leader,/ })).toHaveCount(2);

  await page.goto('./#/lesson/raft/no-such-lesson');
  await expect(page.getByTestId('problems')).toContainText('there is no lesson called');
});

const ONLY_FAULTS = `lesson: Only faults
---
run: raft/start-up
at: 1s
task: Crash a server.
may change: faults
solved when: crash
`;

test('a lesson has the column of every run, with the controls that a task allows and all at its end', async ({
  page,
}) => {
  const column = page.locator('[data-aside]');
  await page.goto('./#/raft/start-up');
  await expect(button(page, 'Write')).toBeVisible();
  const usual = await column.boundingBox();
  await page.goto(`./#/lesson/v1/${deflateRawSync(ONLY_FAULTS).toString('base64url')}`);
  await expect(page.getByRole('group', { name: 'Actions' }).getByRole('button')).toHaveText(['Crash the leader']);
  expect(await column.boundingBox()).toEqual(usual);
  await expect(page.getByRole('slider', { name: 'Servers' })).toHaveCount(0);
  await button(page, 'Crash the leader').click();
  await expect(text(page).getByRole('status').first()).toHaveText('✓ This run solves it.');

  await button(page, 'Finish').click();
  await expect(button(page, 'Write')).toBeVisible();
  await expect(page.getByRole('slider', { name: 'Servers' })).toBeVisible();
  await page.getByTestId('claims-summary').click();
  await expect(page.getByRole('tab', { name: 'Claims' })).toHaveAttribute('aria-selected', 'true');
  await button(page, 'Back to the lesson').click();
  await expect(text(page)).toContainText('You have finished this lesson.');
});
