/** The lab in a hand: a phone's width, fingers, no mouse. */
import type { CDPSession, Locator, Page } from '@playwright/test';
import { objections } from './axe.ts';
import { CLUSTER, expect, inspect, known, linkOf, onStage, searchGallery, test, tool } from './lab.ts';

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true, isMobile: true });

const RUN = [...CLUSTER, '@1.9s..2.1s pause S5'];

interface Point {
  readonly x: number;
  readonly y: number;
}

async function start(page: Page, pane?: 'Timeline'): Promise<CDPSession> {
  await page.goto(linkOf(RUN, 2000));
  await expect(page.getByTestId('time')).toHaveText('2.000 s');
  if (pane !== undefined) await page.getByRole('radio', { name: pane }).tap();
  return page.context().newCDPSession(page);
}

async function touch(hand: CDPSession, type: 'touchStart' | 'touchMove' | 'touchEnd', ...points: Point[]) {
  await hand.send('Input.dispatchTouchEvent', { type, touchPoints: points.map((point, id) => ({ ...point, id })) });
}

async function middleOf(thing: Locator): Promise<Point> {
  const box = await thing.boundingBox();
  if (box === null) throw new Error('nothing to put a finger on');
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** A finger that rests on a place until the panel is there, and only then leaves. */
async function rest(hand: CDPSession, at: Point, panel: Locator): Promise<void> {
  await touch(hand, 'touchStart', at);
  await expect(panel).toBeVisible();
  await touch(hand, 'touchEnd');
  await expect(panel).toBeVisible();
  await expectInside(panel);
}

async function expectInside(thing: Locator): Promise<void> {
  const box = await thing.boundingBox();
  expect(box?.x).toBeGreaterThanOrEqual(0);
  expect(box?.y).toBeGreaterThanOrEqual(0);
  expect((box?.x ?? 0) + (box?.width ?? 0)).toBeLessThanOrEqual(390);
  expect((box?.y ?? 0) + (box?.height ?? 0)).toBeLessThanOrEqual(844);
}

test('a long press on a process or a link opens its panel while the finger rests, and a tap selects', async ({
  page,
}) => {
  const hand = await start(page);
  await rest(hand, await middleOf(onStage(page, 'S3')), page.getByRole('dialog', { name: 'Controls of S3' }));
  await page.keyboard.press('Escape');
  // A short link bends, so its middle is not between its ends.
  const between = await onStage(page, 'S1-S2').evaluate((link) => {
    const path = link.querySelector('path') ?? (link as SVGPathElement);
    const { x, y } = path.getPointAtLength(path.getTotalLength() / 2).matrixTransform(path.getScreenCTM());
    return { x, y };
  });
  await rest(hand, between, page.getByRole('dialog', { name: 'Controls of the link S1–S2' }));

  await page.keyboard.press('Escape');
  await onStage(page, 'S2').tap();
  const panel = page.getByRole('dialog', { name: 'Controls of S2' });
  await expect(panel).toBeVisible();
  await expectInside(panel);
  await panel.getByRole('button', { name: 'Crash' }).tap();
  await page.getByRole('radio', { name: 'Timeline' }).tap();
  await expect(page.locator('[data-fault="1"]')).toBeVisible();
});

test('a long press on the timeline opens a process, a fault, a message or an event', async ({ page }) => {
  const hand = await start(page, 'Timeline');
  const timeline = page.getByLabel('Timeline', { exact: true });
  const name = timeline.getByRole('button', { name: /^S2/ });
  await expect(name.getByText('S2')).toHaveText('S2');
  await rest(hand, await middleOf(name), page.getByRole('dialog', { name: 'Controls of S2' }));
  await page.keyboard.press('Escape');
  const clip = await page.locator('[data-fault="0"]').boundingBox();
  if (clip === null) throw new Error('the clip has no place');
  await rest(hand, { x: clip.x + 20, y: clip.y + clip.height / 2 }, page.getByRole('dialog', { name: /fault/ }));
  await page.keyboard.press('Escape');
  const plot = await page.getByRole('application').boundingBox();
  if (plot === null) throw new Error('the lanes have no place');
  const any = page.getByRole('dialog', { name: /message|event/ });
  await rest(hand, { x: plot.x + plot.width / 2, y: plot.y + plot.height / 2 }, any);
});

test('two fingers zoom the timeline, one drags a clip along', async ({ page }) => {
  const hand = await start(page, 'Timeline');
  const plot = page.getByRole('application');
  const clip = page.locator('[data-fault="0"]');
  const seconds = async () => {
    const [from, to] = (await plot.getAttribute('aria-label')).match(/\d\.\d+/g).map(Number);
    return to - from;
  };
  const before = await seconds();
  const { x, y } = await middleOf(plot);
  await touch(hand, 'touchStart', { x: x - 30, y }, { x: x + 30, y });
  for (let step = 1; step <= 8; step += 1)
    await touch(hand, 'touchMove', { x: x - 30 - step * 6, y }, { x: x + 30 + step * 6, y });
  await touch(hand, 'touchEnd');
  await expect.poll(seconds).toBeLessThan(before / 1.3);

  await page.goto(linkOf(RUN, 2000));
  await page.reload();
  await page.getByRole('radio', { name: 'Timeline' }).tap();
  const label = await clip.getAttribute('aria-label');
  const from = await clip.boundingBox();
  if (from === null) throw new Error('the clip has no place');
  const grip = { x: from.x + 40, y: from.y + from.height / 2 };
  await touch(hand, 'touchStart', grip);
  for (let step = 1; step <= 6; step += 1) await touch(hand, 'touchMove', { ...grip, x: grip.x - step * 10 });
  // Once the finger lifts, the run plays from the fault and the view follows.
  await expect.poll(async () => (await clip.boundingBox())?.x).toBeLessThan(from.x - 30);
  await touch(hand, 'touchEnd');
  await expect(clip).not.toHaveAttribute('aria-label', label ?? '');
  await expect(page.getByRole('dialog')).toHaveCount(0);
});

/** Where one gets to on one page, one after the other. */
const PLACES: readonly (readonly [name: string, go: (page: Page) => Promise<void>])[] = [
  ['the stage', (page) => expect(page.getByTestId('time')).toBeVisible()],
  ['the timeline', (page) => page.getByRole('radio', { name: 'Timeline' }).tap()],
  ['the inspector', (page) => inspect(page, 'Claims')],
  ['what is found by itself', explore],
  ['what can be taken away', (page) => choose(page, 'Export', 'Share this run')],
  ['the import of a log', (page) => choose(page, 'Import a log')],
  ['the presentation', present],
  ['a lesson', lesson],
  ['the gallery', gallery],
  ['the runs that are kept', yours],
];

/** An action, by its name in the palette. */
async function choose(page: Page, action: string, dialog = action): Promise<void> {
  await page.getByRole('button', { name: 'Search scenarios and actions' }).tap();
  await page.getByRole('dialog').getByRole('combobox').fill(action);
  await page.getByRole('option', { name: action }).first().tap();
  await expect(page.getByRole('dialog', { name: dialog })).toBeVisible();
}

async function present(page: Page): Promise<void> {
  await page.keyboard.press('l');
  await expect(page.getByRole('main', { name: 'Presentation' })).toBeVisible();
}

async function explore(page: Page): Promise<void> {
  await page.keyboard.press('Control+Shift+f');
  await expect(page.getByRole('region', { name: 'Find a failure' })).toBeVisible();
}

async function lesson(page: Page): Promise<void> {
  await page.goto('./#/lesson/raft/electing-a-leader');
  await expect(page.getByRole('complementary', { name: /^Lesson/ })).toBeVisible();
}

async function gallery(page: Page): Promise<void> {
  await page.goto('./#/gallery');
  await searchGallery(page);
}

async function yours(page: Page): Promise<void> {
  await page.goto('./#/yours');
  const heading = await page.getByRole('heading', { name: 'Your runs' }).boundingBox();
  expect(heading?.height, 'in one line').toBeLessThan(30);
}

test('everything fits a phone, and a finger hits what it means', async ({ page }) => {
  await page.goto(linkOf(RUN, 2000));
  for (const [name, go] of PLACES)
    await test.step(name, async () => {
      await go(page);
      await expect(page.getByText('Loading…')).toBeHidden();
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(390);
      const dialog = page.getByRole('dialog');
      if ((await dialog.count()) > 0) await expectInside(dialog);
      expect(await objections(page, { rule: 'target-size' })).toEqual([]);
      expect(await smallButtons(page)).toEqual([]);
      expect(await smallFields(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(dialog.or(page.getByRole('main', { name: 'Presentation' }))).toHaveCount(0);
    });
  await page.goto(linkOf(RUN, 2000));
  await tool(page, 'New algorithm');
  await expect(page.locator('[contenteditable="true"]')).toBeAttached();
  expect(await smallFields(page)).toEqual([]);
});

/** Fields whose words are below 16 px: an iPhone enlarges the page around them. */
function smallFields(page: Page): Promise<string[]> {
  return page
    .locator('input, select, textarea, [contenteditable="true"]')
    .evaluateAll((fields) =>
      fields
        .filter((field) => Number.parseFloat(getComputedStyle(field).fontSize) < 16)
        .map((field) => field.getAttribute('aria-label') ?? field.tagName),
    );
}

/** Buttons that can be pressed and are narrower or lower than 24 px; what lies on the axis of time has its own neighbourhood. */
function smallButtons(page: Page): Promise<string[]> {
  return page.locator('button:visible').evaluateAll((buttons) =>
    buttons
      .filter(
        (button) =>
          button.isConnected && button.closest('[aria-label="Timeline"], [aria-label="Fault track"], [inert]') === null,
      )
      .map((button) => ({ button, box: button.getBoundingClientRect() }))
      .filter(({ box }) => box.width < 24 || box.height < 24)
      .map(
        ({ button, box }) => `${button.getAttribute('aria-label') ?? button.textContent} ${box.width}×${box.height}`,
      ),
  );
}

test('playing announces nothing again and again', async ({ page }) => {
  await start(page);
  await known(page);
  await page.evaluate(() => {
    const told: string[] = [];
    const rows: string[] = [];
    Object.assign(window, { told, rows });
    for (const live of document.querySelectorAll('[aria-live], [role="status"], [role="alert"]'))
      new MutationObserver((changes) => {
        if (live.getAttribute('aria-live') === 'off') return;
        // Of the history, only what is added is read aloud.
        const added = changes.flatMap(({ addedNodes }) => [...addedNodes].filter(({ nodeName }) => nodeName === 'LI'));
        if (live.role === 'log') rows.push(...added.map(({ textContent }) => textContent ?? ''));
        else told.push(live.textContent ?? '');
      }).observe(live, { childList: true, characterData: true, subtree: true });
  });
  await page.getByRole('button', { name: 'Play', exact: true }).tap();
  // Several sentences must pass on the screen meanwhile.
  const shown = new Set<string>();
  await expect
    .poll(async () => shown.add((await page.getByTestId('moment').innerText()).slice(0, 20)).size, {
      intervals: [100],
      timeout: 60_000,
    })
    .toBeGreaterThan(2);
  // The sentence at which the run began to play may still be heard.
  const told = await page.evaluate(() => (window as unknown as { told: string[] }).told);
  expect(told.length, told.join('; ')).toBeLessThanOrEqual(1);
  const rows = await page.evaluate(() => window.rows);
  expect(rows).toEqual([...new Set(rows)]);
});
