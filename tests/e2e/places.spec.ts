/** Processes stay where they are, unless they are dragged. */

import { expect, known, more, onStage, open, test } from './lab.ts';

const RAFT = ['raft seed=42 duration=3s', '@1s partition S3,S4/S1,S2,S5,C1'];
test.use({ contextOptions: { reducedMotion: 'reduce' } });

const SERVERS = ['S1', 'S2', 'S3', 'S4', 'S5'];

async function middleOf(page, id) {
  const { x, y, width, height } = await onStage(page, id).locator('rect').first().boundingBox();
  return { x: Math.round(x + width / 2), y: Math.round(y + height / 2) };
}

const placesOf = (page) => Promise.all(SERVERS.map((id) => middleOf(page, id)));

test('a write from a new client moves nobody, and a reload gives the same places', async ({ page }) => {
  await open(page, RAFT);
  const before = await placesOf(page);
  await onStage(page, 'S4').click();
  await more(page);
  await page.getByRole('button', { name: 'Write here' }).click();
  await expect(onStage(page, 'C2')).toBeVisible();
  await known(page);
  expect(await placesOf(page)).toEqual(before);
  await expect(page).toHaveURL(/C2_write/);
  const client = await middleOf(page, 'C2');
  await page.reload();
  await expect.poll(() => middleOf(page, 'C2')).toEqual(client);
  expect(await placesOf(page)).toEqual(before);
});

test('a process is moved by pointer and by keys, and its place is undone and kept', async ({ page }) => {
  await open(page, RAFT);
  const [start, ...rest] = await placesOf(page);
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  await page.mouse.move(start.x + 100, start.y + 130, { steps: 4 });
  await expect.poll(async () => (await middleOf(page, 'S1')).y).toBeCloseTo(start.y + 130, -1);
  await page.mouse.up();
  await expect(page).toHaveURL(/mark_place/);
  await expect(page.getByRole('dialog')).toHaveCount(0);
  const dropped = await middleOf(page, 'S1');
  expect(dropped.x).toBeCloseTo(start.x + 100, -1);
  await page.reload();
  await known(page);
  expect(await placesOf(page)).toEqual([dropped, ...rest]);
  await onStage(page, 'S1').press('Shift+ArrowDown');
  await expect.poll(async () => (await middleOf(page, 'S1')).y).toBeGreaterThan(dropped.y + 10);
  await page.keyboard.press('Control+z');
  await expect.poll(() => middleOf(page, 'S1')).toEqual(dropped);
  await onStage(page, 'S1').click();
  await more(page);
  await page.getByRole('button', { name: 'Reset its place' }).click();
  await expect.poll(() => middleOf(page, 'S1')).toEqual(start);
});

test.describe('on a phone', () => {
  test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

  test('a finger drags a process', async ({ page }) => {
    await open(page, RAFT);
    const { x, y } = await middleOf(page, 'S1');
    const screen = await page.context().newCDPSession(page);
    const touch = (type, ...touchPoints) => screen.send('Input.dispatchTouchEvent', { type, touchPoints });
    await Promise.all([touch('touchStart', { x, y }), touch('touchMove', { x: x + 70, y: y + 80 })]);
    await touch('touchEnd');
    await expect(page).toHaveURL(/mark_place/);
    expect((await middleOf(page, 'S1')).y).toBeCloseTo(y + 80, -1);
  });
});
