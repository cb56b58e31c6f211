/** The journeys' own ground: a tab that is handed on keeps nothing of the journey before. */
import { expect, type Page } from '@playwright/test';
import { test } from './warm-tab.ts';

test.describe.configure({ mode: 'serial' });

let first: { readonly page: Page; readonly state: unknown };

async function stateOf(page: Page) {
  await page.goto('./before-paint.js');
  return page.evaluate(async () => ({
    stored: [localStorage.length, sessionStorage.length, await indexedDB.databases(), await caches.keys()],
    screen: [innerWidth, matchMedia('(prefers-color-scheme: dark), (prefers-reduced-motion)').matches],
    history: history.length,
  }));
}

test('a journey leaves things behind', async ({ page, context }) => {
  first = { page, state: await stateOf(page) };
  await page.evaluate(async () => {
    for (const storage of [localStorage, sessionStorage]) storage.setItem('left', 'behind');
    history.pushState(null, '', '#left');
    await caches.open('left');
    await new Promise((done) => indexedDB.open('left').addEventListener('success', done));
  });
  await page.setViewportSize({ width: 300, height: 300 });
  await page.emulateMedia({ colorScheme: 'dark', reducedMotion: 'reduce' });
  await context.newPage();
});

test('the next finds none of them in the same tab', async ({ page, context }) => {
  expect(context.pages().map((one) => one === first.page)).toEqual([true]);
  expect(await stateOf(page)).toEqual(first.state);
  await page.addInitScript(() => {});
});

test('a tab with a script of a journey is not handed on', () => {
  expect(first.page.isClosed()).toBe(true);
});
