import { expect, expectClean, test, tool } from './lab.ts';

test('a puzzle is chosen, played into a dead end, solved with hints, and shown with its rule', async ({ page }) => {
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  const puzzle = page.getByRole('region', { name: 'Puzzle' });
  await page.goto('./#/puzzles');
  await page.getByRole('link', { name: /Two leaders in one term/ }).click();
  await expect(puzzle).toContainText('The shortest solution has 8 moves');

  await press('Crash S1');
  await expect(puzzle).toContainText('0 crashes left');
  await expect(page.getByRole('button', { name: 'Crash S2' })).toHaveCount(0);
  await expect(puzzle).toContainText('No solution is left from here');
  await expectClean(page);

  await press('Go back to before move 1');
  for (let move = 1; move <= 8; move += 1) {
    await press('Hint');
    await press('Make this move');
    if (move !== 3) continue;
    await press(/^Undo/);
    await expect(page.getByRole('region', { name: 'What can happen next' })).toBeVisible();
    await expect(puzzle).toContainText('Move 2');
    await press(/^Redo/);
    await expect(puzzle).toContainText('Move 3');
    await press('Let it run');
    await tool(page, 'Play by hand');
  }
  await expect(puzzle).toContainText('Solved in 8 moves. No solution is shorter.');
  await expect(page.getByTestId('claims-summary')).toHaveText('✓ Goal reached');
  await expect(page.getByText(/^Broken: /)).toHaveCount(0);
  await press('Put the rule back');
  await expect(puzzle).toContainText('The same moves no longer reach the goal. Things first go differently at move');
  await press('Leave the rule out again');
  await expect(puzzle).toContainText('Solved in 8 moves.');
  await page.goto('./#/puzzles');
  await expect(page.getByRole('link', { name: /Two leaders in one term/ })).toContainText('solved in 8');
});
