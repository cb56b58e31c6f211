import { expect, expectClean, more, onStage, open, showPane, test, tool } from './lab.ts';

test('a run without clients gets one, and a write, by pointer', async ({ page }) => {
  await page.goto('./#v1/raft_seed=42_clients=0_duration=1s');
  await tool(page, 'Add or remove processes');
  await expect(page.getByRole('menu')).toHaveCount(0);
  await expect(page.getByRole('dialog').getByRole('button', { name: /^Add/ }).first()).toBeFocused();
  await page.getByRole('button', { name: 'Add client C1' }).click();
  await page.getByRole('button', { name: 'write x=1' }).click();
  await onStage(page, 'C1').press('Enter');
  await more(page);
  await expect(page.getByRole('button', { name: 'write x=2' })).toBeEnabled();
});

test('a crash is dragged in the figure, and a fault is added by pointer', async ({ page }) => {
  await open(page, ['two-phase-commit duration=1s', '@100ms C1 write x', '@200ms crash T1'], 250);
  await showPane(page, 'Figure');
  const clips = page.getByRole('group', { name: 'Fault track' }).locator('[data-fault]');
  const { x, y } = await page.locator('[data-main-stage] text', { hasText: 'crashed' }).last().boundingBox();
  await page.mouse.move(x + 10, y + 5);
  await page.mouse.down();
  await page.mouse.move(x - 350, y + 30, { steps: 4 });
  await page.mouse.up();
  await expect(clips).toHaveAccessibleName(/^Coordinator is down, from 0\.1/);

  await page.getByRole('button', { name: 'Other faults' }).click();
  await page.getByRole('radio', { name: 'Partition' }).click();
  await page.getByRole('checkbox', { name: 'Database 1' }).uncheck();
  await expectClean(page, '[role="dialog"]');
  await page.getByRole('button', { name: /^Coordinator \|/ }).click();
  await expect(clips.last()).toHaveAccessibleName(/^Partition: Coordinator \| Database 1/);
});
