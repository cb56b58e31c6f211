/** An algorithm written in the page, while it plays. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { eventCount, expect, expectClean, hash, known, onStage, openSettings, test, time, tool } from './lab.ts';
import { pageElsewhere } from './screen.ts';

/** Editor and interpreter are a megabyte that is fetched and compiled when first asked for, and a busy machine takes long. */
const FETCHED = { timeout: 30_000 };
/** Checking an exercise runs it twenty times. */
const CHECKED = { timeout: 30_000 };

test.beforeEach(async ({ page }) => {
  await page.goto('./#/workbench');
  await tool(page, 'New algorithm');
  await expect(editor(page)).toBeVisible(FETCHED);
  await known(page);
});

function editor(page: Page) {
  return page.getByRole('textbox', { name: 'Code' });
}

function says(page: Page) {
  return page.locator('#code-says');
}

/** To the end of a line of the code, from 1. */
async function toLine(page: Page, line: number): Promise<void> {
  await page.keyboard.press('Control+Home');
  for (let at = 1; at < line; at += 1) await page.keyboard.press('ArrowDown');
  await page.keyboard.press('End');
}

/** Types the beginning of a word and takes the first that is offered. */
async function complete(page: Page, typed: string, offered: RegExp): Promise<void> {
  await page.keyboard.type(typed);
  await expect(page.getByRole('listbox').getByRole('option', { selected: true })).toHaveText(offered);
  // The editor takes no key for a list that has only just opened: it may have been meant for the text.
  await page.waitForTimeout(150);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('listbox')).toHaveCount(0);
}

test('the editor is accessible and completes; Format is one step, and undo does not lead into another scenario', async ({
  page,
}) => {
  await expectClean(page);
  await editor(page).focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.type('export default {\n');
  await complete(page, 'tim', /^timers/);
  await page.keyboard.type('pass');
  await page.keyboard.press('Tab');
  await complete(page, 'node.sen', /^send/);
  await page.keyboard.type("node.peers, { type: 'Token' })");
  await expect(editor(page)).toContainText(
    /timers: \{\s*pass\(state, node, data\) \{\s*node\.send\(node\.peers, \{ type: 'Token' \}\)\s*\},\s*\},\s*\}$/,
  );

  await page.getByRole('button', { name: 'Templates' }).click();
  await page.getByRole('menuitem', { name: /Token ring/ }).click();
  await expect(editor(page)).toContainText('One token goes round');
  await editor(page).focus();
  await toLine(page, 2);
  await page.keyboard.press('Enter');
  await page.keyboard.type('durable:  [],');
  await page.getByRole('button', { name: 'Format' }).click();
  // `toContainText` takes two spaces for one.
  const code = () => editor(page).evaluate(({ textContent }) => textContent);
  await expect.poll(code, FETCHED).toContain('durable: [],');
  await page.keyboard.press('Control+z');
  await expect.poll(code).toContain('durable:  [],');
  for (let times = 0; times < 4; times += 1) await page.keyboard.press('Control+z');
  await expect(editor(page)).toContainText('One token goes round');
});

/** As a hand writes: the editor opens and indents, and closing brackets that stand there already are passed by. */
async function write(page: Page, lines: readonly string[]): Promise<void> {
  for (const [index, line] of lines.entries()) {
    const [closing = ''] = /^[}\])]*/.exec(line) ?? [];
    if (closing !== '') {
      await page.keyboard.press('ArrowDown');
      await page.keyboard.press('End');
    } else if (index > 0) await page.keyboard.press('Enter');
    await page.keyboard.type(line.slice(closing.length));
  }
}

const RING = [
  'export default {',
  "state: { role: 'idle', turns: 0 },",
  'start(state, node) {',
  "if (node.id === 'S1') node.after(9, 'pass')",
  '},',
  'timers: {',
  'pass(state, node) {',
  "state.role = 'idle'",
  'const next = node.all.indexOf(node.id) + 1',
  "node.send(node.all[next % 3], { type: 'Token' })",
  '},',
  '},',
  'on: {',
  'Token(state, node) {',
  "state.role = 'holder'",
  'state.turns += 1',
  "node.after(9, 'pass')",
  '},',
  '},',
  'atEnd: {',
  "'The token goes round': (nodes) => nodes.S1.turns > 5,",
  '},',
];

test('a token ring, written by keyboard while the run plays, breaks in a crash and is the same run elsewhere', async ({
  page,
  browser,
}) => {
  test.slow(); // every key is pressed
  await page.getByRole('button', { name: 'Templates' }).press('Enter');
  await page.getByRole('menuitem', { name: /^Empty/ }).press('Enter');
  await expect(editor(page)).toContainText('Every process runs this code');
  // Slow enough to write along.
  await openSettings(page);
  await page.getByRole('slider', { name: 'Speed' }).press('Home');
  await page.keyboard.press('Escape');
  const began = await time(page);
  await editor(page).focus();
  await page.keyboard.press('Control+a');
  await write(page, RING);
  await expect(says(page)).toContainText('No errors');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect.poll(() => time(page)).toBeGreaterThan(began);
  const claims = page.getByTestId('claims-summary');
  await expect(claims).toContainText('hold');

  await page.keyboard.press('Escape');
  await onStage(page, 'S2').press('Enter');
  await page.getByRole('dialog').getByRole('button', { name: 'Crash' }).press('Enter');
  await expect(claims).toContainText('broken');

  await page.getByRole('button', { name: 'Share' }).press('Enter');
  const link = await page.getByTestId('link').inputValue();
  await page.keyboard.press('Escape');
  const here = await hash(page);
  const friend = await pageElsewhere(browser);
  await friend.goto(link);
  await expect(friend.getByTestId('claims-summary')).toContainText('broken', FETCHED);
  expect(await hash(friend)).toBe(here);
  await friend.close();
});

const MISTAKES = [
  ['an endless loop', 'while (true) {', 'does not end'],
  ['an error in a handler', 'state.lgo = 1', 'has no field'],
  ['half a line', 'node.', 'Line'],
] as const;

test('a mistake leaves the page alive and the old run in view; three new lines, written by keyboard, change it while it plays', async ({
  page,
}) => {
  // A slow, constant speed: the run must outlast the typing.
  await openSettings(page);
  await page.getByRole('slider', { name: 'Speed' }).press('Home');
  await page.getByRole('button', { name: 'Follows events' }).click();
  await page.keyboard.press('Escape');
  const lines = () => editor(page).locator('.cm-line').allTextContents();
  const before = await eventCount(page);
  for (const [name, typed, said] of MISTAKES)
    await test.step(name, async () => {
      await editor(page).focus();
      await toLine(page, 6);
      const code = (await lines()).slice(0, 8).join();
      await page.keyboard.press('Enter');
      await page.keyboard.type(typed);
      await expect(says(page)).toContainText(said);
      await expect(says(page)).toContainText('from before this change');
      await expect.poll(() => eventCount(page)).toBe(before);
      const then = await time(page);
      await expect.poll(() => time(page)).not.toBe(then);
      await page.keyboard.press('Escape');
      for (let times = 0; times < typed.length + 2; times += 1) {
        if ((await lines()).slice(0, 8).join() === code) break;
        await editor(page).focus();
        await page.keyboard.press('Control+z');
      }
      await expect(says(page)).toContainText('No errors');
    });

  await editor(page).focus();
  await toLine(page, 6);
  await page.keyboard.press('Enter');
  await page.keyboard.type("if (node.id === 'S2') {");
  await page.keyboard.press('Enter');
  await page.keyboard.type("node.step('ready')");
  await expect.poll(() => eventCount(page)).toBe(before + 1);
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  // Escape leads out of the editor, and Tab goes on from there.
  await page.keyboard.press('Escape');
  await expect(says(page)).toBeFocused();
  await page.keyboard.press('Control+z');
  await expect.poll(() => eventCount(page)).toBe(before);
  await expect(editor(page)).not.toContainText('ready');
});

test('an exercise is checked, handed in as a file, and graded', { tag: '@main' }, async ({ page }) => {
  await page.getByRole('button', { name: 'Exercises' }).click();
  await page.getByRole('menuitem', { name: 'A broadcast that loses messages' }).click();
  const task = page.getByRole('region', { name: 'Task' });
  await expect(task).toBeVisible(FETCHED);
  await task.getByRole('button', { name: 'Check' }).click();
  await expect(task.getByRole('status')).toContainText('The claims hold in 0 of 20 runs', CHECKED);
  await task.getByRole('button', { name: 'Hand in' }).click();
  const saved = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: 'Save a file' }).click();
  const answer = await (await saved).path();
  await page.goto('./#/grade');
  await page.getByRole('button', { name: 'A broadcast that loses messages' }).click();
  await page.getByLabel('Open files…').setInputFiles(answer);
  const marks = page.getByRole('region', { name: 'Marks' });
  await expect(marks.getByRole('status')).toHaveText('0 of 1 solved', CHECKED);
  await expect(marks).toContainText('No server has news twice');
  await expectClean(page);
});

test('an answer that fails in one order is shown that order, and a right one leads to the next exercise', async ({
  page,
}) => {
  await page.getByRole('button', { name: 'Exercises' }).click();
  await page.getByRole('menuitem', { name: '1. Echo' }).click();
  const task = page.getByRole('region', { name: 'Task' });
  await expect(task).toBeVisible(FETCHED);
  const write = async (text: string) => {
    await editor(page).focus();
    await page.keyboard.press('Control+a');
    await page.keyboard.insertText(`export default { operations: ['echo'], state: { text: '' },
      on: { echo(state, node, request) { state.text = request.text; node.after(0, 'answer', request) } },
      timers: { answer(state, node, request) { node.reply(request, { text: ${text} }) } } }`);
  };
  await write('state.text');
  await expect.poll(() => page.evaluate(() => history.state?.run), FETCHED).toMatch(/\w/);
  await task.getByRole('button', { name: 'Check' }).click();
  await expect(task.getByRole('status')).toContainText('one order of events breaks', CHECKED);
  await expect(page.getByRole('tab', { name: 'By hand' })).toBeVisible();
  await write('request.text');
  await expect(task.getByRole('status')).toContainText('You have changed the run');
  await task.getByRole('button', { name: 'Check' }).click();
  await expect(task.getByRole('status')).toContainText('Solved. All claims hold in 5 of 5 runs. No order', CHECKED);
  await expect(page.getByRole('tab', { name: 'By hand' })).toBeHidden();
  await task.getByRole('button', { name: 'Next: 2. Each request counts once' }).click();
  await expect(task).toContainText('hands out the tickets', FETCHED);
});

test('an exercise is still there after a reload and in another tab, whatever was deleted or half written', async ({
  page,
  context,
}) => {
  await page.getByRole('button', { name: 'Exercises' }).click();
  await page.getByRole('menuitem', { name: 'A broadcast that loses messages' }).click();
  const task = page.getByRole('region', { name: 'Task' });
  await expect(task).toBeVisible(FETCHED);
  await editor(page).focus();
  await page.keyboard.press('Control+a');
  await page.keyboard.insertText('export default { state: { news: [] }, on: { write() {} } }');
  await expect(says(page)).toContainText('No errors');
  await expect.poll(() => page.evaluate(() => history.state?.run)).toMatch(/\w/);
  const run = await page.evaluate(() => history.state.run);
  const again = await context.newPage();
  await again.goto(`./#/yours/${run}`);
  await expect(again.getByRole('tab', { name: 'Code' })).toHaveAttribute('aria-selected', 'true', FETCHED);
  await expect(again.getByRole('region', { name: 'Task' })).toContainText('Some servers never hear some news', FETCHED);
  await again.close();
  await page.reload();
  await expect(task).toContainText('Some servers never hear some news', FETCHED);
  await expect(editor(page)).toHaveText('export default { state: { news: [] }, on: { write() {} } }');
  await editor(page).focus();
  await page.keyboard.press('Control+Home');
  await page.keyboard.type('const half = ');
  await expect(says(page)).toContainText('Line');
  await page.reload();
  await expect(editor(page)).toContainText('const half = export', FETCHED);
  await expect(says(page)).toContainText('from before this change');
  await task.getByRole('button', { name: 'Check' }).click();
  await expect(task.getByRole('status')).toContainText('The claims hold in 0 of 20 runs', CHECKED);
});

test('code that no link can hold is saved as a file, and is there after a reload', async ({ page }) => {
  let number = 7;
  const noise = () => {
    number = (number * 48271) % 2147483647;
    return number.toString(36);
  };
  const notes = Array.from({ length: 4000 }, noise).join(' ');
  await editor(page).focus();
  await page.keyboard.press('Control+Home');
  await page.keyboard.insertText(`// ${notes}\n`);
  await expect(says(page)).toContainText('No errors');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Share' }).click();
  const dialog = page.getByRole('dialog', { name: 'Share this run' });
  await expect(dialog).toContainText(/takes \d\d,\d{3} characters\. Links can have 16,384/);
  const saved = page.waitForEvent('download');
  await dialog.getByRole('button', { name: 'Save scenario file' }).click();
  expect(readFileSync(await (await saved).path(), 'utf8')).toContain(notes);
  await page.keyboard.press('Escape');
  await expect.poll(() => page.evaluate(() => location.hash)).toMatch(/^#\/yours\/\w+$/);
  await page.reload();
  await expect(editor(page)).toContainText(notes.slice(0, 50), FETCHED);

  // Inspect opens in a run that has no Code tab.
  await page.evaluate(() => location.assign('#/raft/leader-crashes'));
  await page.getByRole('button', { name: 'Inspect' }).click();
  await expect(page.getByRole('tab', { name: 'State' })).toHaveAttribute('aria-selected', 'true');
});

test('the failing run of a check gets no answer as if it were the learner’s edit', async ({ page }) => {
  await page.goto('./#/manual/exercises');
  await page.getByRole('button', { name: /^Open/ }).first().click();
  const task = page.getByRole('region', { name: 'Task' });
  await task.getByRole('button', { name: 'Check' }).click(FETCHED);
  await expect(task.getByRole('status')).toContainText('The claims hold in 3 of 20 runs', CHECKED);
  await known(page);
  await expect(page.locator('[data-answer]')).toHaveCount(0);
});
