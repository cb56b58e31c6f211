/** What is typed and not finished outlasts its tab, and files have what the page shows. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, expectClean, inspect, onStage, showTheme, test, tool } from './lab.ts';

const FETCHED = { timeout: 30_000 };
const editor = (page: Page) => page.getByRole('textbox', { name: 'Code' });
const field = (page: Page) => page.getByLabel('Scenario as text');
const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });

async function typeWrongCode(page: Page, text: string): Promise<void> {
  await editor(page).focus(FETCHED);
  await page.keyboard.press('Control+Home');
  await page.keyboard.insertText(text);
  await expect(page.locator('#code-says')).toContainText('from before this change');
}

async function saved(page: Page, name: string): Promise<string> {
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name }).first().click();
  return readFileSync(await (await saving).path(), 'utf8');
}

/** Closes the tab, and opens the address in a new one. */
async function nextVisit(page: Page, address: string): Promise<Page> {
  const context = page.context();
  await page.close();
  const next = await context.newPage();
  await next.goto(address);
  return next;
}

test('code with a mistake is saved, and outlasts a template, a second tab and its own', async ({ context }) => {
  const first = await context.newPage();
  await first.goto('./#/workbench');
  await tool(first, 'New algorithm');
  await typeWrongCode(first, 'const one = ;');
  const file = await saved(first, 'Save file');
  expect(file).toContain('---\nconst one = ;');

  const second = await context.newPage();
  await second.goto('./#/workbench');
  await tool(second, 'New algorithm');
  await expect(editor(second)).toContainText('const one = ;', FETCHED);
  await typeWrongCode(second, 'const two = ;');
  await second.close();

  await button(first, 'Templates').click();
  await first.getByRole('menuitem').nth(1).click();
  await expect(editor(first)).not.toContainText('const one');
  await expect(first.getByRole('link', { name: 'Show that code' })).toBeVisible();
  await expectClean(first);

  const page = await nextVisit(first, './');
  await page.getByRole('link', { name: /^Unfinished: Code/ }).click();
  await expect(editor(page)).toContainText('const two = ;const one = ;', FETCHED);
  await button(page, 'Discard').click();
  await page.getByRole('link', { name: 'Show that code' }).click();
  await expect(editor(page)).toHaveText(/^const one = ;/);
  await button(page, 'Discard').click();
  await expect(page.locator('#code-says')).toContainText('No errors');
  await expect(page.getByRole('link', { name: 'Show that code' })).toHaveCount(0);

  await page
    .getByLabel('Scenario file')
    .setInputFiles({ name: 'a.scenario', mimeType: 'text/plain', buffer: Buffer.from(file) });
  await expect(editor(page)).toHaveText(/^const one = ;/);
  await expect(page.locator('#code-says')).toContainText('Line');
  expect(await saved(page, 'Save file')).toBe(file);
  await page.close();
});

test('a text, a rule, half an answer and a grading table are there on the next visit', async ({ context }) => {
  const first = await context.newPage();
  await first.goto('./#/raft/figure-8');
  await inspect(first, 'Rules');
  const rule = (page: Page) => page.locator('[data-rule="up-to-date"]');
  await rule(first).evaluate((row) => row.closest('details')?.setAttribute('open', ''));
  if ((await rule(first).getAttribute('data-open')) !== 'true') await rule(first).getByRole('button').first().click();
  await rule(first).getByRole('button', { name: 'Change' }).click();
  await rule(first).getByRole('textbox').fill('lastIndex >=');
  await inspect(first, 'Scenario');
  await field(first).fill('raft\n@1s explode');
  await button(first, 'Share').click();
  await first.getByRole('dialog').getByRole('tab').last().click();
  expect(await saved(first, 'Scenario as text: save')).toBe('raft\n@1s explode\n');
  await first.keyboard.press('Escape');
  await first.goto('./#/grade');
  await first.getByRole('region', { name: 'Exercise' }).getByRole('button').last().click();
  await first.getByRole('region', { name: 'Exercise' }).locator('strong').waitFor(FETCHED);
  await first.goto('./#/practice/teach/vector/receive/2/123456');
  await first.goto(await first.getByRole('textbox', { name: 'Link for the students' }).inputValue());
  await first.getByRole('textbox', { name: /Your name/ }).fill('Ann Lee');
  await button(first, 'Start').click();
  await first.getByRole('textbox', { name: 'Your answer' }).fill('1 2');

  const page = await nextVisit(first, './#/yours');
  const drafts = page.getByRole('region', { name: 'Unfinished' }).getByRole('link');
  await expect(drafts).toHaveText([/^Answer/, /^Grading/, /^Scenario text in/, /^Rule in/]);
  await page.getByRole('button', { name: /^Delete Rule/ }).click();
  await button(page, 'Undo').click();
  await page.setViewportSize({ width: 390, height: 800 });
  await showTheme(page, 'dark');
  await expectClean(page);
  await page.setViewportSize({ width: 1280, height: 800 });
  const open = async (name: RegExp) => {
    await page.goto('./#/yours');
    await drafts.filter({ hasText: name }).click();
  };
  await open(/^Answer/);
  await button(page, 'Continue as Ann Lee').click();
  await expect(page.getByRole('textbox', { name: 'Your answer' })).toHaveValue('1 2');
  await open(/^Grading/);
  await expect(page.getByRole('region', { name: 'Exercise' }).locator('strong')).toBeVisible(FETCHED);
  await open(/^Scenario text/);
  await expect(field(page)).toHaveValue('raft\n@1s explode');
  await open(/^Rule/);
  await expect(rule(page).getByRole('textbox')).toHaveValue('lastIndex >=');
  await page.close();
});

test('comments stay through an edit by pointer, Undo, a reload and a file', async ({ page }) => {
  await page.goto('./#/workbench');
  await inspect(page, 'Scenario');
  const text = '# my run\nraft duration=2s\n# late\n@1.9s crash S5 # for good';
  await field(page).fill(text.replace('1.9s', '1900ms'));
  await button(page, 'Apply').click();
  await expect(field(page)).toHaveValue(text);
  await field(page).fill(`${text}\n# only a comment`);
  await button(page, 'Apply').click();
  await expect(button(page, 'Apply')).toBeDisabled();
  await onStage(page, 'S2').press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Crash', exact: true }).click();
  await page.keyboard.press('Escape');
  await expect(field(page)).toHaveValue(
    /^# my run\n(?=(.*crash){2}).*# late\n@1.9s crash S5 # for good.*# only a comment$/s,
  );
  await page.keyboard.press('Control+z');
  await expect(field(page)).toHaveValue(`${text}\n# only a comment`);
  await page.keyboard.press('Control+z');
  await expect(field(page)).toHaveValue(text);
  await page.reload();
  await inspect(page, 'Scenario');
  await expect(field(page)).toHaveValue(text);
  expect(page.url()).not.toContain('late');
  await button(page, 'Share').click();
  await page.getByRole('dialog').getByRole('tab').last().click();
  expect(await saved(page, 'Scenario as text: save')).toBe(`${text}\n`);
  await page.keyboard.press('Escape');
  await field(page).fill('raft duration=2s\n@1.9s crash S5');
  await button(page, 'Apply').click();
  await expect(button(page, 'Apply')).toBeDisabled();
  await expect(field(page)).not.toHaveValue(/#/);
});
