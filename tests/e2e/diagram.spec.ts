/** The plain diagram: choosing what it shows, and drawing on it. */

import { centre, drag, label, names, onLane, parts, press } from './diagram.ts';
import { expect, expectClean, test, tool } from './lab.ts';

test('a figure is drawn and labelled by pointer, and its link keeps it', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet');
  const [dots, arrows] = ['dot', 'arrow'].map((of) => parts(page, of).locator('path'));
  const start = await onLane(page, 0, 90);
  await drag(page, start, await onLane(page, 1, 200));
  await expect(arrows).toHaveCount(1);
  expect(Math.abs((await centre(dots.first()))[0] - start[0])).toBeLessThan(7);
  await label(page, arrows.first(), '$m_1$');
  await drag(page, await centre(dots.first()), await onLane(page, 2, 480));
  await expect(arrows).toHaveCount(2);
  await drag(page, await centre(dots.first()), [start[0] + 40, start[1] - 40], await onLane(page, 0, 260));
  await expect(arrows).toHaveCount(3);
  await page.mouse.click(...(await onLane(page, 2, 50)));
  await expect(dots).toHaveCount(5);
  await label(page, dots.first(), 'e');
  await drag(page, await centre(dots.first()), await onLane(page, 2, 150));
  for (const [lane, name] of ['A', 'B', 'C'].entries())
    await label(page, parts(page, 'lane').nth(lane).locator('rect'), name);
  await page.mouse.click(...(await centre(arrows.last())));
  await page.getByRole('checkbox', { name: /TeX/ }).check();
  await expectClean(page, '[role="dialog"]');
  await press(page, 'Lost');
  await press(page, 'Down', 'radio');
  await expect(page).toHaveURL(/down/);
  await page.reload();
  await expect.poll(async () => (await names(page, 'arrow')).sort()).toEqual(['A → A', 'A → B, m₁', 'A → C, Lost']);
  expect((await names(page, 'dot')).slice(0, 2)).toEqual(['Event 1 of A, [1 0 0]', 'Event 1 of C, e, [0 0 1]']);
});

test('a half-typed label or sentence survives a reload', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet~view=diagram');
  await drag(page, await onLane(page, 0, 120), await onLane(page, 1, 200));
  await page.mouse.click(...(await centre(parts(page, 'arrow').locator('path'))));
  await page.getByRole('textbox', { name: 'Label' }).fill(String.raw`open \\files\sh`);
  await page.reload();
  await expect.poll(() => names(page, 'arrow')).toEqual([String.raw`Process A → Process B, open \\files\sh`]);
  await page.goto('./#/raft/leader-crashes');
  await page.getByTestId('moment').getByRole('button').click();
  await page.getByRole('textbox', { name: 'Your sentence' }).fill('Who notices fir');
  await page.reload();
  await expect(page.getByTestId('moment')).toContainText('Who notices fir');
});

test('a reply shares the dot of its request, a bar is dragged, and a title names the file', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet~view=diagram');
  await press(page, 'No stamps', 'radio');
  const dots = parts(page, 'dot').locator('path');
  await drag(page, await onLane(page, 0, 120), await onLane(page, 1, 200));
  await expect(dots).toHaveCount(2);
  await drag(page, await centre(dots.last()), await onLane(page, 0, 400));
  await expect(parts(page, 'arrow')).toHaveCount(2);
  const target = await onLane(page, 1, 300);
  await drag(page, await centre(dots.nth(1)), target);
  await expect.poll(async () => Math.abs((await centre(dots.nth(1)))[0] - target[0])).toBeLessThan(7);
  await expect(dots).toHaveCount(3);
  await drag(page, await onLane(page, 0, 70), await onLane(page, 0, 470));
  await expect.poll(async () => (await dots.first().boundingBox()).width).toBeGreaterThan(380);
  await label(page, dots.first(), 'read');
  await expect(parts(page, 'dot').first()).toHaveAccessibleName(/read/);
  await press(page, 'Share');
  await page.getByRole('dialog').getByRole('textbox', { name: 'Title' }).fill('One read');
  await page.keyboard.press('Enter');
  await expect(page).toHaveURL(/One.read/);
  const download = page.waitForEvent('download');
  await press(page, 'TikZ');
  expect((await download).suggestedFilename()).toBe('one-read-diagram.tex');
});

test('typing labels what was just drawn, and a label stays where it is dragged', async ({ page }) => {
  await page.goto('./#/vector/blank-sheet~view=diagram', { waitUntil: 'networkidle' });
  await drag(page, await onLane(page, 0, 120), await onLane(page, 1, 300));
  const arrow = parts(page, 'arrow');
  await expect(arrow).toBeFocused();
  await page.keyboard.type('hello');
  await page.keyboard.press('Shift+Enter');
  await page.keyboard.type('there');
  await page.getByRole('checkbox', { name: 'Red' }).check();
  await page.keyboard.press('Enter');
  await expect(page.getByRole('dialog')).toBeHidden();
  await expect(arrow).toHaveAccessibleName(/, hello there$/);
  const [x, y] = await centre(arrow.locator('rect'));
  await drag(page, [x, y], [x + 160, y - 20]);
  await expect(page).toHaveURL(/shift/);
  await page.reload();
  await expect.poll(async () => Math.abs((await centre(arrow.locator('rect')))[0] - x - 160)).toBeLessThan(3);
  const dots = parts(page, 'dot').locator('path');
  await page.mouse.click(...(await onLane(page, 0, 500)));
  await expect(dots).toHaveCount(3);
  await drag(page, await centre(dots.first()), await centre(dots.last()));
  await expect(page).toHaveURL(/mark_bar/);
  await expect(dots).toHaveCount(3);
});

test('a figure is drawn by keyboard', async ({ page }) => {
  await page.goto('./#/lamport/blank-sheet~view=diagram');
  await parts(page, 'lane').first().press('Enter');
  await page.getByRole('button', { name: 'Add event' }).press('Enter');
  await expect(parts(page, 'dot')).toHaveCount(1);
  await expect(parts(page, 'lane').first()).toBeFocused();
  for (const key of ['End', 'Enter']) await page.keyboard.press(key);
  await page
    .getByRole('button', { name: /^Send to/ })
    .last()
    .press('Enter');
  await expect(parts(page, 'arrow')).toHaveCount(1);
  const receipt = parts(page, 'dot').last();
  const [before] = await centre(receipt);
  await receipt.press('Shift+ArrowRight');
  await expect.poll(async () => (await centre(receipt))[0]).toBeGreaterThan(before + 8);
  await expect(receipt).toBeFocused();
});

test('a long run opens around its fault, its span is dragged, and one that is too long is refused', async ({
  page,
}) => {
  await page.goto('./#/raft/leader-crashes~t=0');
  await tool(page, 'Diagram');
  await expect.poll(async () => (await names(page, 'dot')).join()).toMatch(/crash.*leader/);
  const count = () => parts(page, 'arrow').count();
  const first = await count();
  const [x, y] = await centre(page.getByRole('slider', { name: 'End of the diagram' }));
  await drag(page, [x, y], [x + 120, y]);
  await expect.poll(count).toBeGreaterThan(first);
  const dragged = await count();
  const start = page.getByRole('slider', { name: 'Start of the diagram' });
  await start.press('PageUp');
  await expect.poll(count).toBeLessThan(dragged);
  await expect(start).toBeFocused();
  await expectClean(page);
  await page.keyboard.press('Control+z');
  await expect.poll(count).toBe(dragged);
  await page.reload();
  await expect.poll(count).toBe(dragged);

  await press(page, 'Options');
  await press(page, 'Whole run');
  await page.getByRole('checkbox', { name: 'Routine ones too' }).check();
  await page.keyboard.press('Escape');
  await expect(page.getByRole('img', { name: /Choose a shorter span/ })).toBeVisible();
  await press(page, '16 messages from the playhead');
  await expect(page.getByText(/^\d\d of \d+ messages/)).toBeVisible();
  await expectClean(page, '[data-figure]');
  await press(page, 'Figure', 'radio');
  await expect(page.locator('[data-key="S1"]')).toBeVisible();
});

test('a run that plays towards its span shows the whole of it meanwhile', async ({ page }) => {
  await page.goto('./#/raft/leader-crashes~view=diagram');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(parts(page, 'arrow').first()).toBeAttached();
});

test('a frame and an arrow that is not a message are dragged, labelled and deleted', async ({ page }) => {
  await page.goto('./#/dns/walk~t=0&view=diagram', { waitUntil: 'networkidle' });
  const dot = (index) => centre(parts(page, 'dot').nth(index).locator('path'));
  const [[from, top], [to]] = [await dot(0), await dot(3)];
  await drag(page, [from - 15, top - 20], [to + 10, top - 20]);
  await expect(parts(page, 'frame')).toBeFocused();
  await page.keyboard.type('first try\n');
  await drag(page, await dot(0), await dot(4));
  await expect(parts(page, 'pointer')).toBeFocused();
  await page.keyboard.type('causes\n');
  await page.reload();
  await expect(parts(page, 'frame')).toHaveAccessibleName(/first try/);
  await expect(parts(page, 'pointer')).toHaveAccessibleName(/causes/);
  await parts(page, 'pointer').press('Delete');
  await expect(parts(page, 'pointer')).toHaveCount(0);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a finger draws a message, and a tap opens its menu', async ({ page }) => {
    await page.goto('./#/vector/blank-sheet~view=diagram');
    const [[x, top], [, bottom]] = [await onLane(page, 0, 40), await onLane(page, 1, 40)];
    const screen = await page.context().newCDPSession(page);
    for (const share of [0, 0.3, 0.6, 1]) {
      const touchPoints = [{ x: x + 150 * share, y: top + (bottom - top) * share }];
      await screen.send('Input.dispatchTouchEvent', { type: share === 0 ? 'touchStart' : 'touchMove', touchPoints });
    }
    await screen.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await page.touchscreen.tap(...(await centre(parts(page, 'arrow'))));
    await expect(page.getByRole('textbox', { name: 'Label' })).toBeVisible();
    await expectClean(page);
  });
});
