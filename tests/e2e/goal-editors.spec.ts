import { expect, expectClean, more, onStage, open, test } from './lab.ts';

/** Figure 7 of the Raft paper. */
const LOGS = [
  '1 1 1 4 4 5 5 6 6 6',
  '1 1 1 4 4 5 5 6 6',
  '1,1,1,4',
  '1 1 1 4 4 5 5 6 6 6 6',
  '1 1 1 4 4 5 5 6 6 6 7 7',
  '1 1 1 4 4 4 4',
  '1 1 1 2 2 2 3 3 3 3 3',
];
const button = (within, name) => within.getByRole('button', { name, exact: true });
const field = (within, name) => within.getByRole('textbox', { name, exact: true });

test('the initial state and a goal are set on cards, and by typing', async ({ page }) => {
  await open(page, ['raft processes=3 duration=1s'], 0);
  await onStage(page, 'S1').click();
  await more(page);
  await button(page, 'Set the initial state').click();
  const dialog = page.getByRole('dialog');
  await field(dialog, 'Processes').fill('7');
  await page.keyboard.press('Enter');
  await field(dialog, 'log of S1').click();
  await page.keyboard.type(LOGS.join('\n'));
  const third = dialog.getByRole('group', { name: 'S3', exact: true });
  await third.getByRole('radio', { name: 'Entry 1: 1' }).click();
  await button(third, 'Raise the entry').click();
  await button(dialog, 'Apply').click();
  await expect(third.getByRole('alert')).toContainText('never fall');
  await expect(third.getByRole('alert')).toBeFocused();
  await expectClean(page, '[role="dialog"]');
  await button(third, 'Lower the entry').click();
  await button(dialog, 'Apply').click();
  await expect(page).toHaveURL(/initial_S3_log=1,1,1,4;.*initial_S7_log=1,1,1,2,2,2,3,3,3,3,3/);
  await button(page, 'Undo').first().click();
  await expect(page).not.toHaveURL(/initial/);

  await page.keyboard.press('Control+Shift+F');
  const panel = page.getByRole('region', { name: 'Find a failure' });
  await panel.getByRole('radio', { name: 'Can this happen?' }).click();
  await panel.getByText('Set the goal on cards').click();
  const card = panel.getByRole('group', { name: 'S3', exact: true });
  const goal = field(panel, 'Goal');
  await goal.click();
  await page.keyboard.type('ste\ncomm\n');
  await expect(panel.getByRole('option', { name: /^index \d/ })).toBeVisible();
  await page.keyboard.type('and s1.r\n= lea\n');
  await expect(panel.getByRole('combobox', { name: 'role of S1' })).toHaveValue('leader');
  await field(panel, 'term of S2').pressSequentially('> 1');
  for (const name of ['Add an entry', 'Add an entry', 'Raise the entry']) await button(card, name).click();
  await button(panel, 'Clear S1').click();
  await expect(goal).toHaveValue('step commit and S2.term > 1 and S3.log = [1,2]');
  await panel.getByText('Examples of goals').click();
  await expectClean(page, '[aria-label="Find a failure"]');
  await goal.fill('S1.role = boss');
  await expect(goal).toHaveAccessibleDescription(/"boss" is not a role/);
});
