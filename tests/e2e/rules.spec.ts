import { expect, expectClean, inspect, open, showFigure, test, tool } from './lab.ts';

const VOTE = [
  'raft processes=3 duration=100ms',
  'network delay=10ms',
  '@1ms trigger S1 timer=electionTimeout',
  'initial S1 term=2 log=1,1,1,1',
  'initial S2 log=1,2',
  'initial S3 log=1,2',
];
const button = (within, name) => within.getByRole('button', { name, exact: true }).first();

test('a rule shows its values, and is changed by typing, shared and undone', { tag: '@main' }, async ({ page }) => {
  await open(page, VOTE, 11);
  await inspect(page, 'Rules');
  const rule = page.locator('[data-rule="up-to-date"]');
  await expect(rule).toContainText(/lastTerm.1 > myLastTerm.2[\s\S]*: no/);
  await rule.getByRole('button', { expanded: true }).click();
  await rule.getByRole('button', { expanded: false }).click();
  await button(rule, 'Change').press('Enter');
  await page.keyboard.type('lastIndex >= myLastIndx\n');
  await expect(rule.getByRole('alert')).toContainText('did you mean "myLastIndex"');
  await expectClean(page);
  await page.reload();
  await inspect(page, 'Rules');
  await expect(rule.getByRole('textbox')).toHaveValue('lastIndex >= myLastIndx');
  await rule.getByRole('textbox').fill('lastIndex ≥ myLastIndex');
  await page.keyboard.press('Enter');
  await expect(rule).toContainText(/lastIndex.4 ≥ myLastIndex.2[\s\S]*: yes/);
  await expect(rule.getByRole('button').first()).toBeFocused();
  await expect(page).toHaveURL(/rule_up-to-date/);
  const link = page.url();
  await button(page, 'Undo').click();
  await expect(rule).toContainText(': no');
  await expect(page).not.toHaveURL(/rule_up-to-date/);
  await page.goto('about:blank');
  await page.goto(link);
  await inspect(page, 'Rules');
  await expect(rule).toContainText('changed');
});

test('a rule is changed for one process, shared and restored', async ({ page }) => {
  await open(page, VOTE, 11);
  await inspect(page, 'Rules');
  const rule = page.locator('[data-rule="up-to-date"]');
  await button(rule, 'Change').click();
  await rule.getByLabel('For').selectOption('S3');
  await rule.getByRole('textbox').fill('true');
  await button(rule, 'Apply').click();
  await expect(page).toHaveURL(/rule_S3_up-to-date/);
  await expect(page.getByText(/For S3, “.*” is no longer checked/).first()).toBeVisible();
  await expectClean(page, '[aria-label="Inspector"]');
  const link = page.url();
  await page.goto('about:blank');
  await page.goto(link);
  await inspect(page, 'Rules');
  await expect(rule).toContainText('For S3 alone:');
  await expect(rule.locator('s')).toHaveCount(0);
  await button(rule, 'Restore for S3').click();
  await expect(page).not.toHaveURL(/up-to-date/);
});

test('a guard leads to its rule, and the map and Compare follow a change', async ({ page }) => {
  await page.emulateMedia({ colorScheme: 'dark' });
  await open(page, ['raft processes=3 duration=600ms', '@400ms C1 write x=1'], 0);
  await showFigure(page, 'Statechart');
  await button(page, '[makesMajority]').click();
  const rule = page.locator('[data-rule="enough-votes"]');
  await button(rule, 'Next use').click();
  await expect(rule).toContainText(/votes.2 > servers.3/);
  await button(rule, 'Change').click();
  await rule.getByRole('button', { name: /Wait for all servers/ }).click();
  await expect(rule).toContainText(': no');
  await expectClean(page);
  await tool(page, 'Many runs');
  await expect(page.locator('[data-map="whole"]')).toContainText('votes = servers', { timeout: 60_000 });
  await tool(page, 'Compare');
  await button(page, 'Show details').click();
  await expect(page.locator('[data-differs="true"]').last()).toContainText('rule enough-votes');
  await page.getByRole('radio', { name: 'Runs' }).click();
  await expect(page.getByTestId('parting')).toContainText(/differ from \d/);
});

test('the lesson’s task is solved by pressing the words of a rule', async ({ page }) => {
  await page.goto('./#/lesson/raft/why-this-rule/3');
  const rule = page.locator('[data-rule="up-to-date"]');
  await expect(button(rule, 'Change')).toBeInViewport();
  for (const name of ['Change', 'lastIndex', '>=', 'myLastIndex', 'Apply']) await button(rule, name).click();
  await expect(page.locator('[data-solved="true"]')).toBeVisible();
  await page.getByTestId('result-line').click();
  await expect(page.getByTestId('effect').first()).toContainText('Rule up-to-date changed');
});

test('an optional part’s rules show while it is on, or while one of them is changed', async ({ page }) => {
  const rule = page.locator('[data-rule="grants-pre-vote"]');
  const openRules = async (...lines) => {
    await page.goto('about:blank');
    await open(page, [...VOTE, ...lines], 11);
    await inspect(page, 'Rules');
  };
  await openRules();
  await expect(page.getByText(/more rules: Reads, PreVote/)).toBeVisible();
  await expect(rule).toHaveCount(0);
  await openRules('set S1 preVote=true');
  await page.getByText('When a server is asked for a pre-vote').click();
  await expect(rule).toBeVisible();
  await openRules('rule grants-pre-vote "true"');
  await expect(rule).toContainText('changed');
  await expect(page.getByText('Only with preVote=true', { exact: true })).toBeVisible();
  await expectClean(page, '[aria-label="Inspector"]');
});
