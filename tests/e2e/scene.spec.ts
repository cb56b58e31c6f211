/** A scene on the page: everything in it can be pressed, by pointer and by keyboard. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, expectClean, figureList, known, linkOf, more, onStage, open, showPane, test } from './lab.ts';

const COMMIT = ['two-phase-commit duration=1s', 'network delay=20ms', 'name S3 "Ledger"', '@50ms C1 write x=1'];

async function centreOf(page: Page, key: string) {
  const box = await onStage(page, key).boundingBox();
  if (box === null) throw new Error(`${key} is not drawn`);
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

test('a card, a message and a link open their controls, and processes have their names', async ({ page }) => {
  await open(page, COMMIT, 80);
  await figureList(page).selectOption('scene');
  await expect(page.getByRole('button', { name: /^Ledger, S3/ })).toHaveAttribute('data-process', 'S3');
  await showPane(page, 'Both');
  await expect(page.getByRole('region', { name: 'Timeline' }).getByText('Ledger', { exact: true })).toBeVisible();
  await expect(page.getByTestId('moment')).toContainText('Coordinator');
  await expectClean(page);

  await onStage(page, 'T1-S1.1#1').click();
  await expect(page.getByRole('dialog', { name: /T1-S1\.1/ })).toBeVisible();
  await page.keyboard.press('Escape');

  await onStage(page, 'S3').focus();
  await page.keyboard.press('ArrowDown');
  await page.keyboard.press('Enter');
  await more(page);
  await expect(page.getByRole('dialog', { name: /link/ })).toContainText('Ledger');
  await page.keyboard.press('Escape');
  await expect(page.getByRole('button', { name: /^link between.*Ledger/ })).toBeFocused();

  await onStage(page, 'T1').click();
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Crash/ })
    .first()
    .click();
  await expect(onStage(page, 'T1')).toHaveAttribute('aria-label', /^Coordinator, T1, crashed/);
});

test('a stroke across the scene partitions the network of a paused run', async ({ page }) => {
  await open(page, COMMIT, 10);
  await figureList(page).selectOption('scene');
  const [left, right] = [await centreOf(page, 'S2'), await centreOf(page, 'S3')];
  const x = (left.x + right.x) / 2;
  await page.mouse.move(x, right.y + 30);
  await page.mouse.down();
  await page.mouse.move(x + 20, right.y - 60, { steps: 8 });
  await page.mouse.up();
  await expect(page.locator('[data-main-stage]').getByText('side B', { exact: true }).first()).toBeVisible();
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  // Faster, because the player rests at each moment.
  for (let press = 0; press < 3; press += 1) await page.keyboard.press('+');
  const cut = page
    .getByRole('log')
    .getByRole('listitem')
    .filter({ hasText: /Ledger.* cut off from .*Database 2/ });
  await expect(cut).toContainText(/messages? (is|are) lost/);
});

test('the address of a figure that is gone opens the scene, and Export saves it', async ({ page }) => {
  await page.goto(`${linkOf(COMMIT, 500)}&view=transactions`);
  await known(page);
  await expect(figureList(page)).toHaveValue('scene');
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'Picture' }).click();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: 'SVG' }).click();
  const svg = readFileSync(await (await download).path(), 'utf8');
  expect(svg).toMatch(/>Ledger<.*>commit</s);
});

test('a flawed run names its missing rule, and shows where it would have acted', async ({ page }) => {
  await page.goto('./#/raft/forget-vote~t=400');
  const sign = page.locator('[data-main-stage]').getByText('!', { exact: true });
  await expect(page.getByTestId('flaw')).toContainText(/Rule left out: .*vote/);
  await expect(page.getByRole('button', { name: 'Show where' })).toBeEnabled();
  await expect(sign).toHaveCount(0);
  await page.getByRole('button', { name: 'Show where' }).click();
  await expect(sign).toBeVisible();
  await expectClean(page);
  await page.getByRole('button', { name: 'Restore the rule' }).click();
  await expect(page.getByTestId('flaw')).toHaveCount(0);
  await expect(sign).toHaveCount(0);
});

test('at a bad outcome Show figure shows the end, and a press acts there', async ({ page }) => {
  const lines = [
    ...['mutex duration=340ms', 'network delay=20ms', 'set algorithm=lamport entries=0 hold=80ms', 'break no-fifo'],
    ...['@10ms trigger S1 timer=ask', '@15ms trigger S2 timer=ask', '@10ms delay S1-S2.1 by=60ms'],
  ];
  await open(page, lines, 340);
  await page.getByRole('button', { name: 'Show figure' }).click();
  const stage = page.locator('[data-main-stage]');
  await expect(stage.getByText('inside', { exact: true })).toHaveCount(0);
  await expectClean(page, '[data-figure]');

  await onStage(page, 'S2').click();
  await expect(page.getByTestId('time')).toHaveText('0.340 s');
  await page
    .getByRole('dialog')
    .getByRole('button', { name: /^Crash/ })
    .first()
    .click();
  await expect(page).toHaveURL(/@340ms_crash_S2/);
});

test('a link that is hidden beside arrows comes back under the pointer, and can be pressed', async ({ page }) => {
  await open(page, ['raft clients=0 duration=2s', '@100ms trigger S1 timer=electionTimeout'], 100);
  const link = page.getByRole('button', { name: /^link between S2 and S3/ });
  await expect(link.locator('[data-hidden]')).toHaveCount(1);
  const box = await link.boundingBox();
  await page.mouse.move(box.x + box.width / 2, box.y + box.height / 2);
  await expect(link.locator('[data-hidden]')).toHaveCount(0);
  await page.mouse.down();
  await page.mouse.up();
  await expect(page.getByRole('dialog', { name: /link.*S2.*S3/ })).toBeVisible();
});
