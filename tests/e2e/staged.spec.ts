/** Faults that are made by pointer are stored by role and event. */
import type { Page } from '@playwright/test';
import { expect, expectClean, known, leader, more, onStage, open, test } from './lab.ts';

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
  await expectClean(page);
  await more(page);
  await press(page, 'Crash the sender right after this');
  await expect(clip(page)).toHaveAccessibleName(/^Coordinator is down, after it sends “commit”/);
  await expectLine(page, 'when "send Decision on T1 to S1" crash T1');
  await expectClean(page);
  await press(page, /^Always at/);
  await expectLine(page, /^@130.001ms crash T1 afterEvent=\d+$/);
});

test('a crash keeps the role, and a drag ties it to a moment', async ({ page }) => {
  await open(page, ['raft seed=42 clients=0 duration=1.5s'], 700);
  const first = await leader(page);
  await onStage(page, first).click();
  await press(page, 'Crash');
  await expectLine(page, '@700ms crash leader');
  await page.keyboard.press('Escape');
  const from = await clip(page).boundingBox();
  const moment = await page.getByRole('button', { name: /S4 is leader/ }).boundingBox();
  await page.mouse.move(from.x + 40, from.y + 8);
  await page.mouse.down();
  await page.mouse.move(moment.x + moment.width / 2 + 42, from.y + 8, { steps: 4 });
  await page.mouse.up();
  await expectLine(page, /^when "step role role=leader" crash leader/);
  await press(page, `Always ${first}`);
  await expectLine(page, /^when "step role role=leader" crash S4/);
});
