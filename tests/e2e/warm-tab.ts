/**
 * A new tab spends over a second on starting and on compiling the lab. So a journey hands its tab on to the next one,
 * with storage and history emptied. A second try, which runs in a new worker, always has a new tab.
 */
import { type Browser, type BrowserContextOptions, test as base, type Page } from '@playwright/test';
import { pageElsewhere } from './screen.ts';

interface Tab {
  readonly page: Page;
  /** The options of its context, as JSON. */
  readonly options: string;
  isSpoiled: boolean;
}

interface Options {
  /** Off where the page is to paint as often as it can. */
  readonly paintsSeldom: boolean;
  /** On where a journey is about what the browser fetches: its tab has nothing cached. */
  readonly isFirstVisit: boolean;
}

/** Two, so that the usual tab outlasts a file with options of its own. */
const MAX_IDLE = 2;
const idle: Tab[] = [];

/** Methods of a page, its context or its clock whose effect outlasts a journey. Their use spoils the tab. */
const LASTING =
  /^(add(InitScript|LocatorHandler)|expose|route|grant|newCDPSession|install|pauseAt|fastForward|runFor|set(?!Viewport|Content))/;

/** The `test` of Playwright, where what stands in the console is no failure. */
export const test = base.extend<Options>({
  paintsSeldom: [true, { option: true }],
  isFirstVisit: [false, { option: true }],
  // `_combinedContextOptions` is private to Playwright, but a list of our own could miss an option.
  page: async ({ browser, _combinedContextOptions: given, paintsSeldom, isFirstVisit }, use) => {
    const options = JSON.stringify([given, paintsSeldom, isFirstVisit]);
    const place = idle.findIndex((tab) => tab.options === options);
    const tab = place < 0 ? await newTab(browser, options, paintsSeldom) : idle.splice(place, 1)[0];
    await use(tab.page);
    if (!isFirstVisit && !tab.isSpoiled && !tab.page.isClosed() && test.info().status === 'passed') {
      await empty(tab.page, given);
      tab.isSpoiled = false; // `empty` has closed its own CDP session
      idle.unshift(tab);
      idle.splice(MAX_IDLE);
    }
    // Also the contexts that the journey opened itself, where a run may still be playing.
    for (const context of browser.contexts())
      if (!idle.some(({ page }) => page.context() === context)) await context.close();
  },
  context: ({ page }, use) => use(page.context()),
});

async function newTab(browser: Browser, options: string, paintsSeldom: boolean): Promise<Tab> {
  const page = await pageElsewhere(browser, paintsSeldom);
  const tab = { page, options, isSpoiled: false };
  for (const owner of [page, page.context(), page.clock]) {
    const methods = Object.getPrototypeOf(owner);
    for (const name of Object.getOwnPropertyNames(methods).filter((one) => LASTING.test(one)))
      owner[name] = (...given: unknown[]) => {
        tab.isSpoiled = true;
        return methods[name].apply(owner, given);
      };
  }
  return tab;
}

async function empty(page: Page, { baseURL, viewport, colorScheme }: BrowserContextOptions): Promise<void> {
  for (const other of page.context().pages()) if (other !== page) await other.close();
  // The lab saves as it is left, so storage is emptied from another file of its origin.
  await page.goto('./before-paint.js');
  await page.evaluate(() => sessionStorage.clear());
  await page.goto('about:blank');
  const browser = await page.context().newCDPSession(page);
  await browser.send('Storage.clearDataForOrigin', { origin: new URL(baseURL).origin, storageTypes: 'all' });
  await browser.send('Page.resetNavigationHistory');
  await browser.detach();
  await page.setViewportSize(viewport);
  await page.emulateMedia({ colorScheme, media: null, reducedMotion: null, forcedColors: null, contrast: null });
  await page.mouse.up();
  await page.mouse.move(-1, -1);
}
