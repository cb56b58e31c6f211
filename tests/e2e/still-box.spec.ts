/** The box in which the figure is drawn keeps its place and size through edits and a reload. */

import type { Page } from '@playwright/test';
import { everyOther, IS_SAMPLE } from '../support/run-count.ts';
import { expect, expectClean, known, showPane, skipToResult, test } from './lab.ts';

const PAGES = {
  'a run': '#/raft/start-up',
  'a topic': '#/topic/gossip',
  'the front page': '#/',
  'a failure': '#/failure/etcd-stale-reads',
  'a lesson': '#/lesson/raft/electing-a-leader/3',
  'a task': '#/lesson/raft/electing-a-leader/5',
  'a frame': '?embed#/raft/start-up',
  'a presentation': '#/raft/start-up~moment=4',
};

test.beforeEach(({ page }) => page.emulateMedia({ reducedMotion: 'reduce' }));

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const processes = (page: Page) => page.locator('[data-figure] [data-key]:not([data-key*="-"])');

/** Wherever the page is scrolled to. */
async function boxOf(page: Page): Promise<number[]> {
  await known(page);
  await processes(page).first().waitFor();
  return page.locator('[data-figure]').evaluate(async (figure) => {
    await document.fonts.ready;
    let { x, y, width, height } = figure.getBoundingClientRect();
    for (let around = figure.parentElement; around; around = around.parentElement) y += around.scrollTop;
    return [x, y, width, height].map(Math.round);
  });
}

async function crash(page: Page, index: number): Promise<void> {
  await processes(page).nth(index).press('Enter');
  await button(page, 'Crash').click();
}

for (const viewport of [
  { width: 1366, height: 768 },
  { width: 390, height: 844 },
])
  test.describe(`${viewport.width} px wide`, () => {
    test.use({ viewport, hasTouch: viewport.width < 500 });

    for (const [name, address] of everyOther(Object.entries(PAGES), viewport.width > 500))
      test(`the figure of ${name} holds still`, async ({ page }) => {
        await page.goto(`./${address}`);
        const isPresented = name === 'a presentation';
        if (isPresented) {
          await known(page);
          await page.keyboard.press('l');
          await page.locator('[data-slide="true"]').waitFor();
        }
        const box = await boxOf(page);
        for (const index of [0, 1, 2]) {
          await crash(page, index);
          expect(await boxOf(page)).toEqual(box);
        }
        for (const notice of await page.getByRole('complementary', { name: 'Last change' }).all())
          expect(await notice.evaluate((one) => one.getBoundingClientRect().bottom)).toBeLessThan(box[1]);
        await page.locator('[data-moment]').last().click();
        expect(await boxOf(page)).toEqual(box);
        if (isPresented) return;
        await page.reload();
        expect(await boxOf(page)).toEqual(box);
      });

    if (!IS_SAMPLE || viewport.width < 500)
      test('the figure of a puzzle holds still', async ({ page }) => {
        await page.goto('./#/puzzle/two-leaders');
        const box = await boxOf(page);
        for (const move of [/Time out/, /Crash S2/, /Let it run/]) {
          await page.getByRole('button').filter({ hasText: move }).first().click();
          expect(await boxOf(page)).toEqual(box);
        }
      });
  });

test('undoing all changes is not answered as an edit', async ({ page }) => {
  await page.goto('./#/topic/gossip');
  await known(page);
  await crash(page, 0);
  await skipToResult(page);
  await expect(page.getByTestId('effect').filter({ visible: true })).toBeVisible();
  await button(page, 'Undo my changes').click();
  await known(page);
  await expect(page.getByTestId('effect')).toHaveCount(0);
});

test('a topic and a ready run open with their own picture', async ({ page }) => {
  await page.goto('./#/raft/start-up');
  for (const address of ['topic/gossip', 'raft/leader-crashes']) {
    await showPane(page, 'Timeline');
    await page.goto(`./#/${address}`);
    await expect(page.getByRole('radio', { name: 'Figure', exact: true })).toBeChecked();
  }
});

test('moments are dots that can be pressed, with one tab stop', async ({ page }) => {
  await page.setViewportSize({ width: 290, height: 844 });
  await page.goto('./#/raft/leader-crashes~moment=1');
  const third = page.locator('[data-moment="3"]');
  await expect(third).toHaveAttribute('data-dot', 'true');
  await third.click();
  await expect(third).toHaveAttribute('data-dot', 'false');
  await expect(page.locator('[data-moment]:not([tabindex="-1"])')).toHaveCount(1);
  await expectClean(page, '[data-strip]');
});
