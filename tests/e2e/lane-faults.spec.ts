/** Faults are pressed and dragged where the timeline's lanes draw them. */
import type { Locator, Page } from '@playwright/test';
import { expect, expectClean, known, test } from './lab.ts';

async function openTimeline(page: Page, fault: string, view = 'window=500-2500'): Promise<void> {
  await page.goto(`./#v1/raft_seed=42_clients=0_duration=9s;${fault}~t=2400&view=timeline&${view}`);
  await known(page);
}

const clip = (page: Page) => page.locator('[data-fault="0"]');
const handle = (page: Page, which: string) => page.locator(`[data-lane-fault="0"] > [${which}]`).first();

async function timesOf(page: Page): Promise<number[]> {
  return (await clip(page).getAttribute('aria-label')).match(/\d\.\d{3}/g).map(Number);
}

async function middleOf(thing: Locator) {
  await thing.hover();
  const { x, y, width, height } = await thing.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
}

async function drag(page: Page, { x, y }: { x: number; y: number }, by: number): Promise<void> {
  await page.mouse.move(x, y);
  await page.mouse.down();
  await page.mouse.move(x + by, y, { steps: 3 });
  await page.mouse.up();
  await known(page);
}

for (const fault of ['crash_S4', 'partition_S1,S2/S3,S4,S5'])
  test(`${fault} opens by its label, and is dragged whole or by either end`, async ({ page }) => {
    // A drag would otherwise play the run, and the window would follow.
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await openTimeline(page, `@1s..2s_${fault}`);
    await expect(page.getByRole('region', { name: 'Timeline' }).locator('[data-fault]')).toHaveCount(0);
    for (const [which, by, moved] of [
      ['data-label', -25, [true, true]],
      ['data-part="from"', 90, [true, false]],
      ['data-part="to"', -25, [false, true]],
    ] as const) {
      await drag(page, await middleOf(handle(page, which)), by);
      await expect.poll(async () => (await timesOf(page)).map((at, end) => at !== end + 1)).toEqual(moved);
      await page.keyboard.press('ControlOrMeta+z');
      await expect.poll(() => timesOf(page)).toEqual([1, 2]);
      await known(page);
    }
    await handle(page, 'data-label').click();
    await expect(page.getByRole('dialog', { name: /fault/ })).toBeVisible();
    await expect(clip(page)).toHaveAttribute('aria-pressed', 'true');
  });

test('the inside of a partition pans, and an event under a handle can be pressed', async ({ page }) => {
  await openTimeline(page, '@1s..2s_partition_S1,S2/S3,S4,S5;@1.5s_crash_S4');
  await expectClean(page);
  await page.locator('[data-lane-fault="1"] > [data-part="from"]').click();
  await expect(page.getByRole('dialog', { name: /fault/ })).toHaveCount(0);
  await expect(page).toHaveURL(/[~&]event/);
  await page.keyboard.press('Escape');
  const edge = await middleOf(handle(page, 'data-part="from"'));
  await drag(page, { ...edge, x: edge.x + 60 }, -40);
  await expect(page).not.toHaveURL(/window=500-2500/);
  expect(await timesOf(page)).toEqual([1, 2]);
});

test('a fault that rests at the edge keeps panning the view, and Escape puts it back', async ({ page }) => {
  await openTimeline(page, '@1s..1.3s_crash_S4', 'window=800-1800');
  const { y } = await middleOf(handle(page, 'data-label'));
  const { x, width } = await page.getByRole('application').boundingBox();
  await page.mouse.down();
  await page.mouse.move(x + width - 1, y);
  await expect(clip(page)).toHaveAccessibleName(/from [2-8]\./);
  await page.keyboard.press('Escape');
  await expect(clip(page)).toHaveAccessibleName(/from 1\.000/);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

  test('a finger drags a fault that began left of the window', async ({ page }) => {
    await openTimeline(page, '@1s..3s_pause_S5', 'window=1500-2500');
    const { x, y } = await middleOf(handle(page, 'data-label'));
    const hand = await page.context().newCDPSession(page);
    await hand.send('Input.dispatchTouchEvent', { type: 'touchStart', touchPoints: [{ x, y }] });
    for (const by of [15, 30, 45])
      await hand.send('Input.dispatchTouchEvent', { type: 'touchMove', touchPoints: [{ x: x + by, y }] });
    await expect(page.locator('[data-lane-fault] [data-held]')).toBeVisible();
    await hand.send('Input.dispatchTouchEvent', { type: 'touchEnd', touchPoints: [] });
    await expect(clip(page)).toHaveAccessibleName(/from 1\.(?!000)\d+ s to 3\./);
  });
});
