/** A press is stored as it was made. A fault follows a role or an event on request, and no edit changes it silently. */
import type { Page } from '@playwright/test';
import { expect, expectClean, known, leader, more, onStage, open, skipToResult, test, tool } from './lab.ts';

const clip = (page: Page) => page.locator('[data-fault="0"]').first();
const press = (page: Page, name: string | RegExp) =>
  page.getByRole('dialog').getByRole('button', { name, exact: true }).click();

async function expectLine(page: Page, line: string | RegExp): Promise<void> {
  await known(page);
  await clip(page).press('Enter');
  await more(page);
  await expect(page.getByRole('dialog').getByRole('textbox')).toHaveValue(line);
}

test('the coordinator tells one database, and crashes', async ({ page }) => {
  await open(page, ['two-phase-commit duration=1s', 'network delay=10ms', '@100ms C1 write x=1'], 0);
  await page.getByRole('button', { name: /Decision: commit/ }).click();
  await expect(page.getByTestId('time')).toHaveText('0.130 s');
  await page.locator('[data-key^="T1-S1.2"]').press('Enter');
  await expectClean(page, '[role="dialog"]');
  await more(page);
  await press(page, 'Crash the sender right after this');
  await expectLine(page, /^@130.001ms crash T1 afterEvent=\d+$/);
  await press(page, /^Follow the event: Coordinator sends “commit”/);
  await expect(clip(page)).toHaveAccessibleName(/^Coordinator is down, after it sends “commit”/);
  await expectLine(page, 'when "send Decision on T1 to S1" crash T1');
  await expectClean(page, '[role="dialog"]');
  await press(page, /^Always at/);
  await expectLine(page, /^@130.001ms crash T1 afterEvent=\d+$/);
});

test('a crash names its server, follows the role on request, and keeps its server in a drag', async ({ page }) => {
  await open(page, ['raft seed=42 clients=0 duration=1.5s'], 700);
  await onStage(page, await leader(page)).click();
  await press(page, 'Crash');
  await expectLine(page, '@700ms crash S4');
  await press(page, 'Follow the role: leader');
  await expectLine(page, '@700ms crash leader');
  await page.keyboard.press('Escape');
  const from = await clip(page).boundingBox();
  await page.mouse.move(from.x + 40, from.y + 8);
  await page.mouse.down();
  await page.mouse.move(from.x - 100, from.y + 8, { steps: 4 });
  await page.mouse.up();
  await expectLine(page, /^@[1-6][\d.]+ms crash S4$/);
});

test('a plot gives pressed faults roles, and an edit that then changes their target says so', async ({ page }) => {
  await open(page, ['raft seed=42 clients=0 duration=1.5s'], 700);
  await onStage(page, 'S4').click();
  await press(page, 'Crash');
  await tool(page, 'Many runs');
  await page.getByRole('radio', { name: 'Plot' }).click();
  await expect(page.getByRole('complementary', { name: 'Last change' })).toContainText('now follow roles');
  await expect(page).toHaveURL(/@700ms_crash_leader/);
  await page.getByRole('radio', { name: 'Figure' }).click();
  await page.locator('[data-moment="1"]').click();
  await onStage(page, 'S4').click();
  await press(page, 'Isolate');
  const notice = page.getByRole('complementary', { name: 'Also changed by your edit' });
  // It would give away who leads at 0.7 s.
  await known(page);
  await expect(notice).toBeHidden();
  await skipToResult(page);
  await expect(notice).toContainText(/“S4 is down” is now “S[1235] is down”, at 0\.700 s/);
  await expectClean(page, '[aria-label="Also changed by your edit"]');
  await notice.getByRole('button', { name: 'Undo' }).press('Enter');
  await expect(notice).toBeHidden();
  await expect(page).not.toHaveURL(/isolate/);
});
