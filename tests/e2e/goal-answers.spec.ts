/** An answer says first what it rests on, and a doubtful goal or rule gets its message where it is typed. */
import type { Page } from '@playwright/test';
import { expect, expectClean, inspect, open, test } from './lab.ts';

async function ask(page: Page, lines: readonly string[]) {
  await open(page, lines, 0);
  await page.getByRole('button', { name: /^Search for a run|^Change the goal/ }).click();
  const panel = page.getByRole('region', { name: 'Find a failure' });
  const status = panel.getByRole('region', { name: 'Answer' }).getByRole('status');
  return { panel, status, search: () => panel.getByRole('button', { name: 'Search', exact: true }).click() };
}

test('a link with a mistaken goal opens, and a no says that the time ran out', async ({ page }) => {
  const { panel, status, search } = await ask(page, ['raft processes=3 clients=0', 'goal "S1.term > commitIndex"']);
  await search();
  await expect(panel.getByRole('alert')).toContainText('Write S1.commitIndex');
  const goal = panel.getByRole('textbox', { name: 'Goal', exact: true });
  await goal.fill('S1.votedFor = self');
  await expect(goal).toHaveAccessibleDescription(/"self" is not a known value/);
  await expectClean(page, '[aria-label="Find a failure"]');
  await goal.fill('count(role = leader and term = 1) = 2');
  await expect(goal).toHaveAccessibleDescription(/^Read as: the number of processes p/);
  await panel.getByText('Search settings').click();
  await panel.getByLabel('Time limit').fill('5');
  await search();
  await expect(status.locator('strong')).toHaveText(/^Not reached with at most \d timeout.*The time ran out/);
  await expectClean(page, '[aria-label="Find a failure"]');
});

test('a yes outside the timing model says so first', async ({ page }) => {
  const start = ['three-phase-commit processes=3', 'model timing=synchronous process=crash-stop', 'set maxTries=1'];
  const goal = 'goal "S1.decision = commit and S2.decision = abort"';
  const { status, search } = await ask(page, [...start, '@10ms C1 write x=1', goal]);
  await search();
  await expect(status).toContainText(/^Outside this scenario’s timing model/);
  await expectClean(page, '[aria-label="Find a failure"]');
});

test('the own run answers, although the search takes only two of its operations', async ({ page }) => {
  const lines = ['raft processes=3 duration=2s', '@500ms..1.5s every=100ms C1 write x'];
  const { status, search } = await ask(page, [...lines, 'goal "respond write value = 9"']);
  await search();
  await expect(status).toContainText(/^Yes, this can happen/);
});

test('a majority that needs rounding gets a hint at its rule', async ({ page }) => {
  await open(page, ['raft processes=3 duration=1s', 'rule enough-votes "votes >= servers/2+1"'], 0);
  await inspect(page, 'Rules');
  await expect(page.locator('[data-rule="enough-votes"]')).toContainText('floor(n / 2) + 1');
  await expectClean(page, '[aria-label="Inspector"]');
});
