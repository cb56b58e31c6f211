/** Axe, put into a page once: `AxeBuilder` sends its megabyte twice for each look, which takes as long as the look. */
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import type { Page } from '@playwright/test';
import type * as Axe from 'axe-core';

const SOURCE = readFileSync(createRequire(import.meta.url).resolve('axe-core/axe.min.js'), 'utf8');

/** In the page. */
declare const axe: typeof Axe;

interface Look {
  /** A selector; left out: the whole page. */
  readonly within?: string | undefined;
  /** Left out: all usual ones. */
  readonly rule?: string;
}

/** What is wrong, and only that: to describe all else as well takes a third of the time. Frames are not looked into. */
export async function objections(page: Page, look: Look): Promise<readonly string[]> {
  if (!(await page.evaluate(() => 'axe' in window))) await page.evaluate(SOURCE);
  return page.evaluate(async ({ within, rule }) => {
    const only = rule === undefined ? {} : { runOnly: [rule] };
    const options = { resultTypes: ['violations' as const], selectors: false, preload: false, iframes: false, ...only };
    const { violations } = await axe.run(within ?? document, options);
    return violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 160)).join(' | ')}`);
  }, look);
}
