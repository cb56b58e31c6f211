/** Chromium as the other journeys have it. */
import { existsSync, readFileSync } from 'node:fs';
import { chromium } from '@playwright/test';
import { type Engine, SIZE } from './engine.ts';

const FOUND = 'node_modules/.cache/lightcone/browser.json';

export async function startChromium(): Promise<Engine> {
  if (!existsSync(FOUND)) throw new Error('Chromium is missing: node scripts/find-browser.mjs finds or fetches one.');
  const browser = await chromium.launch(JSON.parse(readFileSync(FOUND, 'utf8')));
  // A browser lets a page copy during a press, but the headless shell must be told to.
  const page = await browser.newPage({ viewport: SIZE, permissions: ['clipboard-write'] });
  return {
    open: async (url) => void (await page.goto(url)),
    evaluate: (expression) => page.evaluate(expression),
    pointer: async (type, x, y) => {
      if (type === 'move') await page.mouse.move(x, y);
      else await page.mouse[type]();
    },
    key: (type, key) => page.keyboard[type](key),
    close: () => browser.close(),
  };
}
