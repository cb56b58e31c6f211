/** What the user orders happens, or the page says so. */

import type { Page } from '@playwright/test';
import { everyOther } from '../support/run-count.ts';
import { expect, expectClean, known, onStage, open, pressLastMoment, showPane, skipToResult, test } from './lab.ts';

const RAFT = ['raft clients=2 seed=42 duration=3s', '@500ms C1 write x=1'];
const button = (page: Page, name: string | RegExp) => page.getByRole('button', { name, exact: true });
const read = (page: Page) => page.locator('[data-request="1"]');
const notice = (page: Page) => page.getByTestId('unsent').filter({ visible: true }).last();

test.use({ viewport: { width: 1366, height: 768 } });
test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

for (const pane of ['Figure', 'Timeline'] as const)
  test(`${pane}: a request is moved and deleted as a fault is`, async ({ page }) => {
    await open(page, [...RAFT, '@1s C2 read x', '@100ms..2s every=500ms C1 read y'], 1000);
    await showPane(page, pane);
    await expect(read(page)).toHaveAccessibleName('C2: read x, at 1.000 s');
    await expect(page.locator('[data-request="2"]')).toHaveCount(0);
    await read(page).press('ArrowRight');
    await expect(read(page)).toHaveAccessibleName(/1\.010 s/);
    await known(page);
    await read(page).hover();
    const { x, y } = await read(page).boundingBox();
    await page.mouse.down();
    await page.mouse.move(x - 60, y + 5, { steps: 4 });
    await page.mouse.up();
    await expect(read(page)).not.toHaveAccessibleName(/1\.010 s/);
    await page.keyboard.press('ControlOrMeta+z');
    await expect(read(page)).toHaveAccessibleName(/1\.010 s/);
    await read(page).press('Enter');
    await expectClean(page, '[role="dialog"]');
    await button(page, 'Delete').click();
    await expect(page).not.toHaveURL(/C2_read/);
  });

for (const width of everyOther([1366, 390], false))
  test(`${width} px: the page says that a read was not sent, and sends it`, async ({ page }) => {
    await page.setViewportSize({ width, height: 844 });
    await open(page, [...RAFT, 'when "step role role=leader on S3" C2 read x'], 1000);
    await expect(notice(page)).toContainText('“C2: read x” was not sent.');
    await expect(notice(page)).toBeInViewport();
    await expect(page.getByTestId('claims-summary')).toHaveAttribute('data-result', 'open');
    await expectClean(page);
    await notice(page).getByRole('button', { name: 'Send it now' }).click();
    await expect(read(page)).toHaveAccessibleName(/^C2: read x, at 1\.00/);
    await skipToResult(page);
    await expect(page.getByTestId('claims-summary')).toHaveAttribute('data-result', 'fine');
  });

test('a request whose event an edit takes away is offered at its former time', async ({ page }) => {
  await open(page, [...RAFT, 'when "step role role=leader on S4" C2 read x'], 10);
  const before = await read(page).getAttribute('aria-label');
  await onStage(page, 'S4').click();
  await button(page, 'Crash').click();
  await skipToResult(page);
  await button(page, /^Send it at /).click();
  await expect(read(page)).toHaveAccessibleName(before);
});

test('a write goes past a leader that is cut off, and a read there is stale', async ({ page }) => {
  await open(page, ['raft seed=42 duration=3s', 'set reads=leader-local', '@500ms C1 write x=1'], 1000);
  const actions = page.getByRole('group', { name: 'Actions', exact: true });
  await onStage(page, 'S4').click();
  await button(page, 'Isolate').click();
  await skipToResult(page);
  await expect(page.getByTestId('effect').filter({ visible: true })).toBeVisible();
  await pressLastMoment(page);
  await expect(onStage(page, 'S3')).toHaveAccessibleName(/, leader/);
  await actions.getByRole('button', { name: 'Write' }).click();
  await expect(page.locator('[data-request]')).toHaveCount(2);
  await skipToResult(page);
  await expect(page.getByTestId('effect').filter({ visible: true })).toBeVisible();
  await pressLastMoment(page);
  await onStage(page, 'S4').click();
  await actions.getByRole('button', { name: 'Read' }).click();
  await skipToResult(page);
  await expect(page.getByRole('main')).toContainText('read an outdated value of x');
});

test('six faults keep their words, on the page and in a presentation', async ({ page }) => {
  const faults = [
    '@1s crash S1',
    '@1s crash S2',
    '@1.2s pause S3',
    '@1.5s isolate S4',
    '@1.6s cut S3-S5',
    '@2s pause S5',
  ];
  await open(page, [...RAFT, ...faults], 2500);
  const clashes = () =>
    page.locator('[data-fault] > span', { hasText: /\w/ }).evaluateAll((labels) => {
      const boxes = labels.map((label) => label.getBoundingClientRect());
      const meets = (a: DOMRect, b: DOMRect) =>
        a !== b && a.left < b.right && b.left < a.right && a.top < b.bottom && b.top < a.bottom;
      return boxes.map((box) => box.right > innerWidth || boxes.some((other) => meets(box, other)));
    });
  await expect.poll(clashes).toEqual(faults.map(() => false));
  await page.keyboard.press('l');
  await page.locator('[data-slide="true"]').waitFor();
  await page.keyboard.press('5');
  await expect.poll(clashes).toEqual(faults.map(() => false));
});

for (const viewport of everyOther([
  { width: 1280, height: 720 },
  { width: 390, height: 844 },
]))
  test(`fourteen faults can be pressed below both views, ${viewport.width} px wide`, async ({ page }) => {
    const faults = Array.from(
      { length: 14 },
      (_, n) => `@${500 + 100 * n}ms..${1000 + 100 * n}ms pause S${1 + (n % 5)}`,
    );
    await page.setViewportSize(viewport);
    await open(page, [...RAFT, ...faults], 2500);
    const strip = page.getByRole('region', { name: 'Playback' });
    const clips = strip.locator('[data-fault]');
    const picture = await page.locator('[data-figure]').boundingBox();
    await expect(strip.getByTestId('leader').first()).toHaveAttribute('title', /^term 1: S\d is leader$/);
    await expect(strip.getByTestId('window')).toHaveCount(0);
    await page.getByRole('radio', { name: 'Timeline' }).click();
    await expect(strip.getByTestId('window')).toBeVisible();
    await expect(page.getByRole('button', { name: 'True time' })).toBeInViewport({ ratio: 1 });
    expect(await page.locator('[data-figure]').boundingBox()).toEqual(picture);
    await expect(clips).toHaveCount(14);
    for (const clip of await clips.all()) expect((await clip.boundingBox())?.height).toBeGreaterThanOrEqual(17);
    await expect(clips.nth(4)).not.toBeInViewport({ ratio: 0.5 });
    await expect(async () => {
      await strip.getByRole('button', { name: /^Show \d+ more$/ }).click();
      await expect(clips.nth(4)).toBeInViewport({ ratio: 0.9, timeout: 1000 });
    }).toPass();
  });
