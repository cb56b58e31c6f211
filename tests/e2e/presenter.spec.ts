/** A run on the wall: large words, a clicker, a dark screen, a QR code, notes in a second window, and hands that still hit. */

import type { Locator, Page } from '@playwright/test';
import decodeQR from 'qr/decode.js';
import { everyOther } from '../support/run-count.ts';
import { expect, expectClean, known, onStage, open, test, time, tool } from './lab.ts';

test.use({ viewport: { width: 1024, height: 768 } });

/** In px on the screen. The first is 20, less rounding. */
const WALL_TEXT = 19.9;
const CONTROL_TEXT = 14;

function smallerThan(least: number, part: Locator): Promise<string[]> {
  return part.evaluate((root, floor) => {
    const found: string[] = [];
    const texts = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
      const { parentElement, textContent } = texts.currentNode;
      if (parentElement === null || textContent?.trim() === '') continue;
      // A list shows its chosen option.
      if (!(parentElement.closest('select') ?? parentElement).checkVisibility()) continue;
      const { width } = (parentElement.closest('select') ?? parentElement).getBoundingClientRect();
      const drawn = parentElement instanceof SVGGraphicsElement ? parentElement.getScreenCTM() : null;
      let outer = 1;
      for (const one of document.querySelectorAll('[data-enlarged]'))
        if (one.contains(parentElement)) outer *= Number(getComputedStyle(one).scale);
      const scale = drawn === null ? outer : Math.hypot(drawn.a, drawn.b);
      const size = Number.parseFloat(getComputedStyle(parentElement).fontSize) * scale;
      // Words for screen readers alone take no room, or have no size.
      if (width > 2 && size > 0 && size < floor) found.push(`${textContent?.slice(0, 30)}: ${size.toFixed(1)} px`);
    }
    return found;
  }, least);
}

/** Reads a QR code from its pixels on the screen, as a phone does. */
async function scan(code: Locator): Promise<string> {
  await expect(code.locator('path')).toHaveAttribute('d', /^M/);
  const png = (await code.screenshot({ scale: 'css' })).toString('base64');
  const { width, height, pixels } = await code.evaluate(async (_, file) => {
    const image = await createImageBitmap(new Blob([Uint8Array.from(atob(file), (byte) => byte.charCodeAt(0))]));
    const context = new OffscreenCanvas(image.width, image.height).getContext('2d');
    context.drawImage(image, 0, 0);
    const { data } = context.getImageData(0, 0, image.width, image.height);
    return { width: image.width, height: image.height, pixels: new Uint8Array(data) };
  }, png);
  return decodeQR({ width, height, data: pixels });
}

test('a window of notes steers only its own presentation', async ({ page, context }) => {
  const other = await context.newPage();
  for (const tab of [other, page]) {
    await tab.goto('./#/raft/leader-crashes~t=0');
    await known(tab);
    await tab.keyboard.press('l');
    await expect(tab.getByRole('main', { name: 'Presentation' })).toBeVisible();
  }
  const [notes] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('n')]);
  await notes.locator('section p').first().waitFor();
  await notes.getByRole('button', { name: 'Step on' }).click();
  await expect.poll(() => time(page)).toBeGreaterThan(0.1);
  expect(await time(other)).toBe(0);
  await Promise.all([other.close(), notes.close()]);
});

test('a clicker steps through a lesson, and the notes say what comes next', async ({ page, context }) => {
  await page.goto('./#/lesson/two-phase-commit/all-or-nothing/5');
  await expect(page.getByRole('complementary', { name: /^Lesson/ })).toBeVisible();
  await page.keyboard.press('l');
  const wall = page.getByRole('main', { name: 'Presentation' });
  await expect(wall).toContainText('Phase two');
  await expect(wall.getByRole('radio', { name: 'Figure' })).toBeChecked();
  expect(await smallerThan(WALL_TEXT, page.getByTestId('moment'))).toEqual([]);
  await page.keyboard.press('PageDown');
  await expect(wall).toContainText('What do they do in the end?');
  await expect(wall).not.toContainText('needs every vote');
  // The class is asked as well: what comes is not on the wall before the answer is.
  await page.keyboard.press('2');
  const veil = wall.getByText('What happens now is shown with the answer.');
  await expect(veil).toBeVisible();
  await wall.getByRole('button', { name: /^A They commit/ }).click();
  await expect(wall).toContainText('What-if, not the real run');
  await page.keyboard.press('PageDown');
  await expect(wall).toContainText('needs every vote');
  await expect(veil).toHaveCount(0);
  expect(await smallerThan(WALL_TEXT, wall.getByRole('region', { name: /^Lesson/ }))).toEqual([]);

  const [notes] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('n')]);
  await expect(notes.getByRole('heading', { name: 'Step 6 of 11' })).toBeVisible();
  await expect(notes.getByText('Now you see only what', { exact: false })).toBeVisible();
  await notes.getByRole('button', { name: 'Step on' }).click();
  await expect(wall).toContainText('Now you see only what');
  await notes.getByRole('button', { name: 'Dark screen' }).click();
  await expect(page.getByRole('button', { name: 'Show the run again' })).toBeVisible();
  await expectClean(notes, 'html');
  await page.keyboard.press('b');
  await expect(page.getByRole('button', { name: 'Show the run again' })).toHaveCount(0);
  await page.keyboard.press('q');
  await expect(page.getByRole('dialog', { name: 'QR code of the link' })).toBeVisible();
  await page.keyboard.press('q');
  await page.keyboard.press('Escape');
  await expect(wall).toHaveCount(0);
});

test('no word of sentence or picture is smaller than 20 px, and a hand still hits what it points at', async ({
  page,
}) => {
  // Otherwise the axis may still glide when the playhead is measured.
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, ['raft seed=7', '@3s..6s crash S4'], 2900);
  await page.keyboard.press('l');
  await expect(page.getByRole('main', { name: 'Presentation' })).toBeVisible();
  for (const view of ['1', '2', '3']) {
    await page.keyboard.press(view);
    const shown = { 1: '[data-key="S4"]', 2: '[data-picture]', 3: '[data-column="details"] [data-tab]:visible' }[view];
    await expect(page.locator(shown)).toBeVisible();
    await expect(async () => {
      expect(await smallerThan(WALL_TEXT, page.getByTestId('moment')), view).toEqual([]);
      // The inspector takes half of the picture's room.
      expect(await smallerThan(view === '3' ? CONTROL_TEXT : WALL_TEXT, page.getByRole('main')), view).toEqual([]);
    }).toPass({ timeout: 15_000 });
  }
  await expectClean(page, 'html');

  await page.keyboard.press('5');
  await page.keyboard.press('u');
  await expect(page.locator('[data-column="details"] [data-tab]:visible')).toHaveCount(0);
  const flag = page.getByRole('slider', { name: 'Playhead' });
  await flag.hover();
  const grip = await flag.boundingBox();
  const clip = await page.locator('[data-fault="0"]').boundingBox();
  if (grip === null || clip === null) throw new Error('nothing to drag');
  const start = await time(page);
  await page.mouse.down();
  await page.mouse.move(grip.x + grip.width / 2 - 40, grip.y + grip.height / 2, { steps: 4 });
  await expect.poll(async () => (await flag.boundingBox())?.x).toBeCloseTo(grip.x - 40, -1);
  await page.mouse.up();
  await page.mouse.move(clip.x - 60, clip.y - 15);
  await page.mouse.down();
  await page.mouse.move(clip.x, clip.y - 15, { steps: 4 });
  await page.mouse.up();
  // The clip begins at 3 s: a playhead dragged along the rail to its edge stands there.
  expect(start).toBeCloseTo(2.9, 2);
  await expect.poll(() => time(page)).toBeGreaterThan(2.97);
  await expect.poll(() => time(page)).toBeLessThan(3.03);
});

test('a crowded figure keeps its words at 20 px', async ({ page }) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/raft/old-leader-comes-back');
  await known(page);
  await page.keyboard.press('l');
  const picture = page.getByRole('main', { name: 'Presentation' }).locator('[data-figure]');
  await expect(picture).toContainText('leader');
  await expect.poll(() => smallerThan(WALL_TEXT, picture)).toEqual([]);
});

test('Escape closes the QR code and not the presentation; leaving full screen leaves the presentation', async ({
  page,
}) => {
  await page.goto('./#/workbench');
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  await page.keyboard.press('l');
  const wall = page.getByRole('main', { name: 'Presentation' });
  await expect(wall).toBeVisible();
  await expect.poll(() => page.evaluate(() => document.fullscreenElement !== null)).toBe(true);
  await page.keyboard.press('q');
  const code = page.getByRole('dialog', { name: 'QR code of the link' });
  const close = code.getByRole('button', { name: 'Close the QR code' });
  await expect(close).toBeFocused();
  const [outer, sign] = [await close.boundingBox(), await close.locator('svg').boundingBox()];
  expect(sign?.width).toBeLessThan(outer?.width ?? 0);
  await page.keyboard.press('Escape');
  await expect(code).toHaveCount(0);
  await expect(wall).toBeVisible();
  // What a browser does with the first Escape in a window of its own.
  await page.evaluate(() => document.exitFullscreen());
  await expect(wall).toHaveCount(0);
});

test('Raft is improvised on the wall: it waits at each edit, and the lanes get two thirds of the height', async ({
  page,
}) => {
  const button = (name: string) => page.getByRole('button', { name, exact: true });
  const sentence = page.getByTestId('moment');
  const stepTo = async (words: string) => {
    await known(page);
    while (!(await sentence.innerText()).includes(words)) {
      const before = await sentence.innerText();
      await button('Next moment').click();
      await expect(sentence).not.toHaveText(before);
    }
  };
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await open(page, ['raft seed=42 clients=0 duration=4s'], 1000);
  await page.keyboard.press('l');
  await expect(button('Write')).toBeVisible();
  await page.keyboard.press('2');
  const room = page.getByRole('application').locator('..');
  const first = await room.boundingBox();
  for (const name of ['Partition', 'S4', 'S5', 'Split'])
    await wallOf(page).locator('[data-tool-bar]').getByRole('button', { name, exact: true }).click();
  for (const name of ['S4', 'S1']) {
    await page.keyboard.press('1');
    await onStage(page, name).click();
    await page.keyboard.press('Escape');
    await button('Write').click();
  }
  await page.keyboard.press('2');
  await known(page);
  const wall = page.getByRole('main', { name: 'Presentation' });
  expect(await time(page)).toBe(1);
  expect(await wall.innerHTML()).not.toMatch(/term 2|succeeded|data-result/);
  await stepTo('succeeded');
  await button('Heal all').click();
  await expect(sentence).toContainText('connected again');
  await stepTo('replaces its entries');
  await expect(page.locator('[data-state-column]')).toContainText('log');
  await expect(page.getByRole('application')).toBeInViewport({ ratio: 0.99 });
  expect(first?.height).toBeGreaterThanOrEqual((768 * 2) / 3);

  await page.keyboard.press('u');
  await expect(page.locator('[data-moment]').last()).toHaveAttribute('data-result');
  const views = wall.getByRole('radiogroup').locator('..');
  await expect(views).toHaveCSS('opacity', '0');
  await expectClean(page);
  await page.mouse.move(5, 5);
  await expect(views).toHaveCSS('opacity', '1');
  expect(await room.boundingBox()).toEqual(first);
});

const wallOf = (page: Page) => page.getByRole('main', { name: 'Presentation' });
const press = (page: Page, name: string) => wallOf(page).getByRole('button', { name, exact: true }).click();

const SIX_FAULTS = [
  'raft seed=7 duration=6s',
  '@1s..2s crash S4',
  '@1500ms..3s pause S2',
  '@2s..4s partition S1,S2/S3,S4,S5',
  '@2500ms..3500ms cut S3-S4',
  '@4500ms crash S1',
  '@5s..5500ms crash S5',
];

// The sample has the smallest screen.
for (const [width, height] of everyOther(
  [
    [1366, 768],
    [1024, 768],
    [1920, 1080],
  ] as const,
  false,
))
  test(`all text of an edited run has 20 px at ${width} × ${height}, and nothing covers or moves its picture`, async ({
    page,
  }) => {
    await page.setViewportSize({ width, height });
    await page.emulateMedia({ reducedMotion: 'reduce' });
    const wall = wallOf(page);
    const picture = wall.locator('[data-figure]');
    const latestRow = wall.getByRole('log').getByRole('listitem').last();
    const runs = [
      [() => open(page, SIX_FAULTS, 800), 'Crash the leader'],
      [() => page.goto('./#/topic/quorum'), 'Write'],
    ] as const;
    for (const [openRun, action] of runs) {
      await openRun();
      await known(page);
      await page.keyboard.press('l');
      await expect(picture).toBeVisible();
      await page.keyboard.press('5');
      await expect(wall.getByRole('log')).toBeVisible();
      const box = await picture.boundingBox();
      await wall.getByRole('group', { name: 'Settings' }).getByRole('slider').first().press('ArrowUp');
      await known(page);
      await press(page, action);
      await known(page);
      await page.keyboard.press('u');
      await page.keyboard.press('End');
      await expect(wall.getByTestId('result-line')).toBeInViewport({ ratio: 0.99 });
      await expect(latestRow).toBeInViewport({ ratio: 0.9 });
      for (const view of ['2', '1']) {
        await page.keyboard.press(view);
        await expect(wall.getByRole('application')).toHaveCount(view === '2' ? 1 : 0);
        await expect.poll(() => smallerThan(WALL_TEXT, wall)).toEqual([]);
      }
      await expect.poll(() => picture.boundingBox()).toEqual(box);
      const column = await wall.locator('[data-live-controls]').boundingBox();
      expect(column.x + column.width).toBeLessThanOrEqual(box.x + 1);
      await expectClean(page);
      await page.keyboard.press('Escape');
      await expect(wall).toHaveCount(0);
      await page.goto('about:blank');
    }
  });

test('an action waits for the clicker, which still turns the slides after a slider or a list was used', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/topic/raft');
  await known(page);
  await tool(page, 'Present');
  await press(page, 'History (5)');
  const sentence = page.getByTestId('moment');
  const slider = wallOf(page).getByRole('slider', { name: 'Servers' });
  const stepTo = async (words: RegExp) => {
    await known(page);
    while (!words.test(await sentence.innerText())) {
      const before = await time(page);
      await page.keyboard.press('PageDown');
      await expect.poll(() => time(page)).toBeGreaterThan(before);
    }
  };
  await page.keyboard.press('Home');
  await expect.poll(() => time(page)).toBe(0);
  await slider.press('ArrowDown');
  await stepTo(/is the leader/);
  await expect(slider).toHaveValue('4');
  await press(page, 'Write');
  await expect(sentence).toContainText('sends the request');
  await expect(wallOf(page).getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await stepTo(/succeeded/);
  await press(page, 'Crash the leader');
  await expect(sentence).toContainText('crashes');
  await stepTo(/is the leader of term 2/);

  const list = wallOf(page).getByRole('combobox', { name: 'Reads' });
  await list.selectOption('1');
  await known(page);
  for (const control of [list, slider, wallOf(page).getByRole('radio', { name: 'Figure' })]) {
    const before = await time(page);
    await control.press('ArrowRight');
    await expect.poll(() => time(page)).toBeGreaterThan(before);
  }
  await expect(list).toHaveValue('1');
  await expect(slider).toHaveValue('4');
  await expect(wallOf(page).getByRole('radio', { name: 'Figure' })).toBeChecked();
  await list.press('Escape');
  await expect(wallOf(page)).toHaveCount(0);
});

for (const address of ['./', './#/topic/quorum', './#/failure/etcd-read-index'])
  test(`${address} is presented with keys, notes and a QR code, and keeps the edits`, async ({ page, context }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(address);
    await known(page);
    const heading = await page.getByRole('heading', { level: 1 }).innerText();
    await tool(page, 'Present');
    await expect(wallOf(page)).toBeVisible();
    await page.keyboard.press('5');
    await page.keyboard.press('Home');
    await expect.poll(() => time(page)).toBe(0);
    await wallOf(page).getByRole('group', { name: 'Settings' }).getByRole('slider').first().press('ArrowUp');
    const slider = page.getByRole('group', { name: 'Settings' }).getByRole('slider').first();
    const value = await slider.inputValue();
    await known(page);
    await page.keyboard.press('PageDown');
    await expect.poll(() => time(page)).toBeGreaterThan(0);
    const first = await time(page);
    const [notes] = await Promise.all([context.waitForEvent('page'), page.keyboard.press('n')]);
    await expect(notes.getByRole('heading', { level: 1 })).toHaveText(await wallOf(page).locator('h1').innerText());
    const sentence = page.getByTestId('moment');
    const noted = notes.locator('section p');
    await expect(noted).toHaveCount(2);
    await expect(noted.first()).toHaveText(await sentence.textContent());
    const next = await noted.last().textContent();
    await notes.getByRole('button', { name: 'Step on' }).click();
    await expect.poll(() => time(page)).toBeGreaterThan(first);
    await expect(sentence).toHaveText(next);
    await expect(noted.first()).toHaveText(next);
    await page.keyboard.press('q');
    const link = await scan(page.getByRole('img', { name: 'QR code of the link' }));
    await notes.goto(link);
    await known(notes);
    await expect(notes.getByTestId('moment')).toHaveText(next);
    expect(await time(notes)).toBe(await time(page));
    await page.keyboard.press('Escape');
    await page.keyboard.press('Escape');
    await expect(page.getByRole('heading', { level: 1 })).toHaveText(heading);
    await expect(page.locator('[data-kind="slider"] input').first()).toHaveValue(value);
  });
