/** The actions and settings beside a topic's figure. */
import { expect, expectClean, known, pressLastMoment, test } from './lab.ts';

const button = (page, name) => page.getByRole('button', { name, exact: true });

test('R decides whether a read is stale, and no control moves while the answer changes', { tag: '@main' }, async ({
  page,
}) => {
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#/topic/quorum');
  await known(page);
  const size = page.getByRole('slider', { name: 'Read quorum R' });
  const parts = [button(page, 'Write'), size, button(page, 'Inspect'), page.locator('[data-figure]')];
  const places = () => Promise.all(parts.map((part) => part.boundingBox()));
  const before = await places();
  await size.press('ArrowLeft');
  await pressLastMoment(page);
  await expect(page.getByTestId('moment')).toHaveAttribute('data-result', 'allowed');
  await expect(page.locator('[data-answer-room]').getByTestId('effect')).toContainText('Read quorum R: 1');
  await size.press('ArrowRight');
  await pressLastMoment(page);
  await expect(page.getByTestId('moment')).toHaveAttribute('data-result', 'fine');
  expect(await places()).toEqual(before);
  await expectClean(page);
});

test('a double click is one press, which waits for a leader in view and can be taken back', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/raft/one-write~t=50');
  await known(page);
  const actions = page.locator('[data-tool-bar]');
  await button(page, 'Write').dblclick();
  await button(page, 'Crash the leader').click();
  await expect(actions.getByRole('status')).toHaveText('Waiting for a leader');
  await expect(page).toHaveURL(/crash_leader.*t=5\d$/);
  expect(page.url().match(/_write_x/g)).toHaveLength(2);
  await expectClean(page);
  await page.setViewportSize({ width: 390, height: 844 });
  await button(actions, 'Cancel').click();
  await expect(actions.getByRole('status')).toHaveCount(0);
  await expect(page).not.toHaveURL(/crash_leader/);
});

test('the actions follow the example, and the inspector gives the focus back', async ({ page }) => {
  await page.goto('./#/topic/crdt');
  await expect(button(page, 'Increment')).toBeVisible();
  await page.getByRole('combobox', { name: 'Example' }).selectOption({ label: 'Set' });
  await button(page, 'Add').click();
  await expect(page).toHaveURL(/element=tea/);
  await button(page, 'Inspect').press('Enter');
  await expect(page.getByRole('tab', { name: 'State' })).toBeFocused();
  await button(page, 'Close the inspector').press('Enter');
  await expect(button(page, 'Inspect')).toBeFocused();
});

test('in a low window, the try is whole, and the settings’ rows have one height', async ({ page }) => {
  await page.setViewportSize({ width: 1280, height: 720 });
  await page.goto('./#/topic/chain');
  await known(page);
  await expect(page.locator('[data-answer-room] ul > li').last()).toBeInViewport({ ratio: 0.99 });
  const rows = page.getByRole('group', { name: 'Settings', exact: true }).locator('[data-kind]');
  expect(new Set(await rows.evaluateAll((all) => all.map((row) => row.clientHeight))).size).toBe(1);
});

test('on a phone, the actions and the history’s latest row are in view with the figure', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/topic/raft');
  await button(page, 'Crash the leader').click();
  const row = page.locator('[data-answer]').getByRole('listitem').last();
  for (const part of [page.locator('[data-figure]'), button(page, 'Write'), row])
    await expect(part).toBeInViewport({ ratio: 0.99 });
});
