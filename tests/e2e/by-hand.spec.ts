import { expect, expectClean, known, open, test, tool } from './lab.ts';

test('a run is taken over, played by pointer and keys, branched, shared and handed back', async ({ page }) => {
  await open(page, ['raft processes=3 clients=0', 'break forget-vote'], 0);
  const press = (name: string | RegExp) => page.getByRole('button', { name }).first().click();
  const moves = page.getByRole('region', { name: 'Your moves' });
  await tool(page, 'Play by hand');
  await expect(page.getByTestId('moment')).toContainText('You are the network');
  expect(await page.getByRole('complementary', { name: 'Last change' }).count()).toBe(0);
  await press('Let election timeout of S1 run out');
  await expect(page.getByRole('listitem').filter({ hasText: 'Suggested' })).toContainText('S1 → S2');
  await press(/^Deliver: S1 → S2/);
  await moves.getByRole('button', { name: /S1: election timeout runs out/ }).click();
  await page
    .locator('[data-main-stage]')
    .getByRole('button', { name: /from S1 to S3/ })
    .last()
    .click({ force: true });
  await expect(moves).toContainText('S3 gets “vote? (term 1)” from S1');
  await expect(moves).toContainText('You also tried: S2 gets “vote? (term 1)” from S1');
  await expectClean(page);

  await page.getByRole('button', { name: /^Deliver: S3 → S1/ }).press('Enter');
  await expect(page.getByRole('region', { name: 'What can happen next' }).locator(':focus')).toHaveCount(1);
  for (const move of [/^Time out: S2/, 'Crash S3', 'Restart S3', /^Deliver: S2 → S3/, /^Deliver: S3 → S2/])
    await press(move);
  const broken = page.getByText(/^Broken: /);
  await expect(broken).toHaveCount(2);

  await press(/You also tried: S2 gets/);
  await expect(broken).toHaveCount(0);
  await press(/You also tried: S3 gets/);
  await moves.getByRole('button', { name: /S2 gets .* from S3/ }).click();
  await expect(page).toHaveURL(/deliver_S3-S2\.1.*~t=9/);
  await page.reload();
  await known(page);
  await expect(broken).toHaveCount(2);
  await press('Let it run');
  await expect(page.getByRole('button', { name: 'Let it run' })).toHaveCount(0);
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
});

test('on a phone, a card of an algorithm of one’s own names the handler that ran', async ({ page }) => {
  const code = [
    'export default { state: { pings: 0 },',
    "start(state, node) { if (node.id === 'S1') node.after(500, 'go') },",
    "timers: { go(state, node) { node.broadcast({ type: 'Ping' }) } },",
    'on: { Ping(state) { state.pings += 1 } } }',
  ];
  await open(page, ['custom processes=3', '---', ...code], 0);
  await page.setViewportSize({ width: 390, height: 844 });
  const scene = page.locator('[data-main-stage]');
  await tool(page, 'Play by hand');
  await scene.getByRole('button', { name: 'Let go of S1 run out' }).click();
  await expect(scene).toContainText('timers.go');
  await scene.getByRole('button', { name: /Ping.*from S1 to S2/ }).click({ force: true });
  await expect(scene).toContainText('on.Ping');
});

test('a move sets off a fault with a condition, which stays as it is written', async ({ page }) => {
  await open(page, ['raft processes=3 clients=0', 'when "receive RequestVote" crash it'], 0);
  await tool(page, 'Play by hand');
  for (const name of ['Let election timeout of S1 run out', /^Deliver: S1 → S2/, 'Restart S2'])
    await page.getByRole('button', { name }).first().click();
  await expect(page).toHaveURL(/when.*crash_it.*restart_S2/);
});
