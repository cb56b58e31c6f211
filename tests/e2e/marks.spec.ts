import { expect, expectClean, more, onStage, test, tool } from './lab.ts';

const sentence = (page) => page.getByTestId('moment');
const marks = (page) => page.locator('[data-marks]');

test.beforeEach(async ({ page }) => {
  await page.goto('./#/raft/leader-crashes~moment=4');
  await expect(sentence(page)).toContainText('S4 crashes');
  await sentence(page).getByRole('button').click();
  await page.getByLabel('Your sentence').fill('Who notices <b>first</b>?');
  await page.keyboard.press('Enter');
  await expect(sentence(page)).toHaveText('Who notices <b>first</b>?');
});

test('own words are undone and reloaded, and outlive a try and their event', async ({ page }) => {
  await onStage(page, 'S3').click();
  await more(page);
  await page.getByRole('button', { name: 'Pin a note' }).click();
  await page.keyboard.type('Watch');
  await page.keyboard.press('Enter');
  await expect(marks(page)).toHaveText('Watch');
  await page.keyboard.press('Control+z');
  await expect(marks(page)).toHaveText('');
  await page.keyboard.press('Control+y');
  await page.getByRole('button', { name: /^Restart S4 after/ }).click();
  await expect(page).toHaveURL(/3\.1s_crash.*Watch/);
  await page.reload();
  await page.locator('[data-moment="4"]').click();
  await expect(marks(page)).toHaveText('Watch');

  await page.getByRole('button', { name: /from 3\.000/ }).press('Delete');
  await page.getByRole('button', { name: '2 marks have lost their events' }).click();
  await page.getByText('Hide or show parts').click();
  await page.getByText('Skip or add moments').click();
  await expectClean(page, '[role="dialog"]');
  await page.getByRole('button', { name: 'Move here' }).first().click();
  await expect(sentence(page)).toContainText('Who notices');
});

test('a stroke stays with its moment, and Next works while the pen is on', async ({ page }) => {
  await tool(page, 'Present');
  await expect(page.getByRole('main', { name: 'Presentation' }).locator('[data-key="S1"]')).toBeVisible();
  await page.keyboard.press('p');
  await expect(page.getByRole('button', { name: 'Erase' })).toBeVisible();
  await page.mouse.move(400, 300);
  await page.mouse.down();
  await page.mouse.move(600, 400, { steps: 4 });
  await page.mouse.up();
  const stroke = marks(page).locator('path');
  const { x, y, width, height } = await stroke.boundingBox();
  expect(Math.hypot(x + width / 2 - 500, y + height / 2 - 350)).toBeLessThan(3);
  await page.getByRole('button', { name: 'Next moment', exact: true }).click();
  await expect(page.getByTestId('time')).toHaveText('3.100 s');
  await expect(stroke).toHaveCount(0);
  await page.keyboard.press('ArrowLeft');
  await expect(stroke).toHaveCount(1);
  await page.getByRole('button', { name: 'Erase' }).click();
  await expect(stroke).toHaveCount(0);
});

test('the marked moments become a lesson, which takes more marks and is presented', async ({ page }) => {
  await page.keyboard.press('m');
  await page.getByText('Skip or add moments').click();
  await page.getByRole('checkbox', { name: 'Keep only the moments' }).click();
  await expect(page.locator('[data-moment]')).toHaveCount(2);
  await page.getByRole('link', { name: 'Continue as a lesson' }).click();
  await expect(sentence(page)).toContainText('S4 crashes');
  await sentence(page).getByRole('button').click();
  await page.getByLabel('Note', { exact: true }).fill('Gone');
  await page.getByRole('button', { name: 'Done', exact: true }).click();
  await tool(page, 'Present');
  const wall = page.getByRole('main', { name: 'Presentation' });
  await expect(wall).toContainText('1 / 2');
  await expect(wall).toContainText('Who notices <b>first</b>?');
  await expect(marks(page)).toHaveText('Gone');
});
