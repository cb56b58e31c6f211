/** Links that were damaged on their way, and text as it is typed. */
import { objections } from './axe.ts';
import { expect, inspect, open, test } from './lab.ts';

const LINES = ['raft processes=3 duration=2s', '@500ms C1 write x=1', '@1.2s crash S2'];

test('a shared link opens with a notice after a full stop, and says so where it was cut', async ({ page }) => {
  await open(page, LINES, 1300);
  await page.getByRole('button', { name: 'Share' }).click();
  const link = await page.getByTestId('link').inputValue();
  const note = page.getByRole('complementary', { name: 'About what was opened' });

  await page.goto('about:blank');
  await page.goto(`${link}.`);
  await expect(note).toContainText('has been repaired');
  await expect(page.getByTestId('time')).toHaveText('1.300 s');
  expect(await objections(page, {})).toEqual([]);

  await page.goto(link.slice(0, link.lastIndexOf(';')));
  await expect(page.getByTestId('problems')).toContainText('the link was cut short');
  await expect(note).toHaveCount(0);

  await page.goto('./#/raft/leader-crashes.');
  await expect(note).toContainText('has been repaired');
  await expect(page).toHaveURL(/#\/raft\/leader-crashes$/);
  await note.getByRole('button').click();
  await expect(note).toHaveCount(0);
});

test('typed text becomes the canonical text, with a warning where it looks like a slip', async ({ page }) => {
  await open(page, LINES, 0);
  await inspect(page, 'Scenario');
  const field = page.getByRole('textbox', { name: 'Scenario as text' });
  await field.fill('Raft duration = 2 s\n@0.5s C1 write x=1,y=2');
  await page.getByRole('button', { name: 'Apply' }).click();
  await expect(field).toHaveValue('raft duration=2s\n@500ms C1 write x="1,y=2"');
  await expect(page.getByText('Warning: line 2: the value is "1,y=2"')).toBeVisible();
});
