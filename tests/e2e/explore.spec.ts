/** Find a failure or a goal from the page: searched on all cores, made small, opened with its story; or stopped. */
import type { Locator } from '@playwright/test';
import { expect, expectClean, inspect, known, linkOf, open, test } from './lab.ts';

const BROKEN = ['raft seed=42 duration=4s', '@1s..3.5s every=200ms C1 write x', 'break commit-without-majority'];
const PANEL = '[aria-label="Find a failure"]';

async function chooseExactBudget(panel: Locator) {
  await panel.getByText('Search settings').click();
  await panel.getByLabel('Only try every order').check();
}

test('a lost write is found, made small, opened, and saved beside the run of the user', async ({ page }) => {
  test.setTimeout(120_000);
  await open(page, BROKEN, 1000);
  const title = page.getByLabel('Title of the scenario');
  await title.fill('My own run');
  await title.blur();
  await inspect(page, 'Claims');
  await page.getByRole('tabpanel').getByText('Find a failure').click();
  const panel = page.getByRole('region', { name: 'Find a failure' });
  await panel.getByRole('combobox', { name: 'Look for' }).selectOption({ value: 'acknowledged-survives' });
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(panel.getByRole('status')).toHaveText('A claim is violated.', { timeout: 100_000 });
  // Either search may be the first.
  await expect(panel).toContainText(/No smaller run was found|This is the shortest/, { timeout: 100_000 });
  await expectClean(page, 'body');
  await expect(panel.getByRole('region', { name: 'What was found' })).toContainText('break commit-without-majority');
  await panel.getByRole('button', { name: 'Open it' }).click();
  await expect(page.getByTestId('claims-summary')).toContainText('✗');
  // Its story is still there.
  await expect(panel.getByRole('region', { name: 'What was found' })).toBeVisible();

  await title.fill('The found run');
  await title.blur();
  await page.evaluate(() => location.assign('#/yours'));
  await expect(page.locator('a[href^="#/yours/"]')).toHaveText([/The found run/, /My own run/]);
});

test('a search can be stopped', async ({ page }) => {
  await page.goto(linkOf(['raft seed=42', '@1s..9s every=100ms C1 write x'], 500));
  await known(page);
  await page.keyboard.press('Control+Shift+F');
  const panel = page.getByRole('region', { name: 'Find a failure' });
  // Correct Raft breaks nothing: the search goes on until it is stopped.
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(panel).toContainText(/Random runs: [1-9]/);
  await panel.getByRole('button', { name: 'Stop' }).click();
  await expect(panel.getByRole('status')).toContainText(/Not found|No violation with/);
  await expect(panel).toContainText(/Stopped after|No violation with/);
});

test('every order is tried, and the states stand on a map: each of them can be opened', async ({ page }) => {
  test.setTimeout(120_000);
  await open(page, ['raft processes=3 clients=1', '@0s C1 write x=a', 'break commit-without-majority'], 0);
  await page.keyboard.press('Control+Shift+F');
  const panel = page.getByRole('region', { name: 'Find a failure' });
  await chooseExactBudget(panel);
  await panel.getByRole('textbox', { name: 'Timeouts' }).fill('1');
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(panel.getByRole('status')).toContainText('A claim is violated', { timeout: 60_000 });
  await panel.getByText('How it was searched').click();
  const states = panel.getByRole('listbox', { name: 'States' });
  await expect(states.getByRole('option', { selected: true })).toHaveAccessibleName(/^Step 5: .*violated/);
  await expectClean(page, PANEL);
  await states.focus();
  await page.keyboard.press('ArrowLeft');
  await expect(states.getByRole('option', { selected: true })).toHaveAccessibleName(/^Step 4: /);
  await page.keyboard.press('Enter');
  // The run stands where the state is: four moves, 1 ms apart.
  await expect(page.getByTestId('time')).toHaveText('0.004 s');
  // The map is still there, under the budget that it was made with.
  await expect(panel.getByRole('textbox', { name: 'Timeouts' })).toHaveValue('1');
  await states
    .getByRole('option', { name: /^Step 2: / })
    .first()
    .click();
  await expect(page.getByTestId('time')).toHaveText('0.002 s');
  // Under another budget the answer is withdrawn; a new search is of the run that the state came from.
  await panel.getByRole('textbox', { name: 'Duplicates' }).fill('1');
  await panel.getByRole('textbox', { name: 'Duplicates' }).press('Enter');
  await expect(panel.locator('[inert]')).toContainText('A claim is violated');
  await expect(panel.getByText('This answer is for the earlier question.')).toBeVisible();
  await panel.getByRole('button', { name: 'Search' }).click();
  await panel.getByRole('button', { name: 'Open it' }).click();
  await expect(page.getByTestId('claims-summary')).toContainText('✗');
  // It says nothing about another run, whose few operations are all tried.
  await open(page, ['raft processes=2 clients=1', '@0s C1 write x=a', '@0s C1 read x'], 0);
  await page.keyboard.press('Control+Shift+F');
  await expect(panel.getByRole('textbox', { name: 'Operations' })).toHaveValue('2');
  await expect(panel.getByRole('status')).toHaveCount(0);
});

test('the answer of every order says what was checked, and claims about the end are checked on request', async ({
  page,
}) => {
  const code = [
    'export default {',
    'state: { done: false },',
    'timers: { go: (state) => ({ ...state, done: true }) },',
    "atEnd: { 'All are done': (nodes) => nodes.S1.done } }",
  ];
  await open(page, ['custom processes=2 duration=1s', '@5ms trigger S1 timer=go', '---', ...code], 0);
  await expect(page.locator('[data-answer-room]')).toContainText('line 6: what a handler returns is ignored');
  await page.keyboard.press('Control+Shift+F');
  const panel = page.getByRole('region', { name: 'Find a failure' });
  await chooseExactBudget(panel);
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(panel.getByRole('status')).toContainText('not every claim was checked');
  await expect(panel).toContainText('No claim of the scenario was checked.');
  await expect(panel).toContainText('Warning: line');
  await expectClean(page, PANEL);
  await panel.getByLabel('Also check claims about the end').check();
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(panel.getByRole('status')).toContainText('A claim is violated');
});

test('a goal gets a yes with its run, and the question is still there afterwards', async ({ page }) => {
  const title = 'Can two servers lead at once?';
  await open(
    page,
    ['raft processes=3 clients=0 duration=2s', `title "${title}"`, 'goal "count(role = leader) >= 2"'],
    0,
  );
  await page.getByRole('button', { name: 'Search for a run…' }).click();
  const panel = page.getByRole('region', { name: 'Find a failure' });
  await panel.getByText('Search settings').click();
  await panel.getByLabel('Time limit').fill('90');
  await panel.getByRole('button', { name: 'Search' }).press('Enter');
  await expect(panel.getByRole('region', { name: 'Answer' }).getByRole('status')).toHaveText(/^Yes, this can happen./, {
    timeout: 100_000,
  });
  await expect(panel).toContainText(/No smaller run|This is the shortest/, { timeout: 100_000 });
  await panel.getByText('How it happens').click();
  const found = panel.getByRole('region', { name: 'What was found' });
  await expect(found).toContainText(/^The goal is reached at .* are both leader\./);
  await expect(
    found.getByRole('listitem').filter({ hasText: /It is the leader of term|wins term \d and believes that it leads/ }),
  ).toHaveCount(2);
  await expectClean(page, PANEL);
  await panel.getByRole('button', { name: 'Open it' }).click();
  await expect(page.getByLabel('Title of the scenario')).toHaveValue(title);
  await expect(page.getByRole('region', { name: 'Can this happen?' })).toContainText('This run reaches the goal');
  await page.goBack();
  await page.getByRole('button', { name: 'Search for a run…' }).click();
  await expect(panel.getByLabel('Time limit')).toHaveValue('90');
  await expect(panel.getByRole('region', { name: 'Answer' }).getByRole('status')).toContainText(
    'Yes, this can happen.',
  );
  await panel.getByRole('button', { name: 'Try it by hand' }).click();
  await expect(page.getByRole('button', { name: 'Hint' })).toBeVisible();
  await expect(page.getByRole('region', { name: 'Can this happen?' })).toHaveCount(0);
});

test('a goal gets a never only from a complete search, and else is not found', async ({ page }) => {
  await open(page, ['raft processes=3 clients=0'], 0);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('reachable');
  await page
    .getByRole('option', { name: /^Can this happen\?/ })
    .first()
    .click();
  const panel = page.getByRole('region', { name: 'Find a failure' });
  const status = panel.getByRole('region', { name: 'Answer' }).getByRole('status');
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(panel.getByRole('alert')).toHaveText('State a valid goal first.');
  // Half a goal survives another tab.
  const goal = panel.getByRole('textbox', { name: 'Goal', exact: true });
  await goal.fill('some(p, q: p.role = ');
  await inspect(page, 'Events');
  await inspect(page, 'Claims');
  await expect(goal).toHaveValue('some(p, q: p.role = ');
  await goal.fill('some(p, q: p.role = leader and q.role = leader and p.term = q.term)');
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(status).toContainText(/So far: it never happens with at most \d timeouts/);
  await panel.getByRole('button', { name: 'Stop' }).click();
  await expect(status).toContainText(/^Not reached with (no|at most \d) timeout.*With more, it may happen/);
  await panel.getByText('How it was searched').click();
  await expect(panel.getByText(/3 processes and 0 operations/)).toBeVisible();
  await panel.getByText('Not checked or not tried').click();
  await expect(panel.getByText(/^Not tried: more than \d timeouts/)).toBeVisible();
  await expectClean(page, PANEL);
  // One timeout among nine servers is too much for a second, and without a timeout nothing happens.
  await panel.getByText('Search settings').click();
  await panel.getByLabel('Processes', { exact: true }).fill('9');
  await panel.getByRole('textbox', { name: 'Operations' }).fill('2');
  await panel.getByLabel('Time limit').fill('1');
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(status).toContainText(/^Not found. That proves nothing.*choose fewer processes/i);
  await expectClean(page, PANEL);
});

test('the options and the faults of the form bind both searches', async ({ page }) => {
  const goal = 'goal "S1.decision = abort"';
  await open(page, ['two-phase-commit processes=3 duration=2s', '@100ms C1 write x=a', goal], 0);
  await page.getByRole('button', { name: 'Search for a run…' }).click();
  const panel = page.getByRole('region', { name: 'Find a failure' });
  const status = panel.getByRole('region', { name: 'Answer' }).getByRole('status');
  await panel.getByText('Search settings').click();
  await panel.getByRole('combobox', { name: 'Faults' }).selectOption('none');
  await panel.getByLabel('Time limit').fill('4');
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(status).toContainText(/^Not found.*even when nobody has failed/, { timeout: 20_000 });
  await panel.getByText('Options of the protocol').click();
  await panel.getByRole('combobox', { name: 'Process', exact: true }).selectOption('S2');
  await panel.getByRole('combobox', { name: /^Vote/ }).selectOption('no');
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(status).toContainText(/^Yes, this can happen.*Options: S2 vote=no/, { timeout: 20_000 });
  await expectClean(page, PANEL);
});

test('a yes that rests on a replaced log says so, and can be searched without it', async ({ page }) => {
  const logs = ['initial S1 term=8 log=5,7', 'initial S2 term=8 log=5,8'];
  await open(page, ['raft processes=2 clients=0 duration=2s', ...logs, 'goal "S1.role = leader"'], 0);
  await page.getByRole('button', { name: 'Search for a run…' }).click();
  const panel = page.getByRole('region', { name: 'Find a failure' });
  const status = panel.getByRole('region', { name: 'Answer' }).getByRole('status');
  const shown = await panel.evaluateHandle((element) => {
    const texts: string[] = [];
    const observer = new MutationObserver(() => texts.push(element.textContent));
    observer.observe(element, { subtree: true, childList: true, characterData: true });
    return texts;
  });
  await panel.getByRole('button', { name: 'Search' }).click();
  await expect(status).toContainText(/^Yes, but perhaps not as you meant it/, { timeout: 30_000 });
  await expect(panel).toContainText(/shortest such run|No smaller run/);
  expect((await shown.jsonValue()).join()).not.toContain('Yes, this can happen');
  await expect(panel).toContainText('On the way, S1.log changes from [5,7] to [5,8].');
  await expectClean(page, PANEL);
  await panel.getByRole('button', { name: 'Search without that' }).click();
  await expect(status).toContainText('So far: it never happens', { timeout: 30_000 });
  await panel.getByRole('button', { name: 'Stop' }).click();
  await expect(status).toContainText(/^Not reached with (no|at most \d) timeout/);
});

test('the question opens from a slide, another page, a lesson, and the place that a release stored', async ({
  page,
}) => {
  const panel = page.getByRole('region', { name: 'Find a failure' });
  const ask = async (from: Locator) => {
    await expect(from).toBeVisible();
    await page.keyboard.press('Control+Shift+F');
    await expect(panel.getByRole('button', { name: 'Search' })).toBeFocused();
  };
  await open(page, BROKEN, 0);
  await page.keyboard.press('l');
  await ask(page.getByRole('main', { name: 'Presentation' }));
  await page.evaluate(() => location.assign('#/yours'));
  await ask(page.getByRole('heading', { name: 'Your runs' }));
  await page.evaluate(() => {
    const place = { cursor: 0, playing: false, ui: { dialog: 'goal', tab: 'guide' }, presenting: { on: false } };
    localStorage.setItem('lightcone.place', JSON.stringify(place));
  });
  await page.reload();
  await expect(panel.getByRole('radio', { name: 'Can this happen?' })).toBeChecked();
  await page.goto('./#/lesson/raft/electing-a-leader');
  await ask(page.getByRole('complementary', { name: /^Lesson/ }));
  // The way back to the lesson leaves the focus to the search.
  await expect(page.getByRole('button', { name: 'Back to the lesson' })).toBeVisible();
  await expect(panel.getByRole('button', { name: 'Search' })).toBeFocused();
});
