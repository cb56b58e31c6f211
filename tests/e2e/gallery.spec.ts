/** The first run of every protocol: the same run as in Node, pictures that can be read, and axe finds nothing. */

import type { Page } from '@playwright/test';
import { everyOther } from '../support/run-count.ts';
import { protocols } from './catalog.ts';
import { eventCount, expect, expectClean, figureList, known, showFigure, showPane, test } from './lab.ts';
import { flawsOfPictures } from './pictures.ts';

test.use({ deviceScaleFactor: 1 });

/** The scene law checks every layout at these sizes. Here a fourth of the protocols checks the page around it. */
const SIZES = [
  { width: 1024, height: 768 },
  { width: 390, height: 844 },
];

/** Opened one after the other on one page, as somebody does who looks around. */
const SHARES = [0, 1, 2, 3].map((share) => protocols.filter((_, index) => index % 4 === share));

for (const [share, some] of SHARES.entries()) {
  test(`each of the figures can be read, ${share + 1} of ${SHARES.length}`, async ({ page }) => {
    test.setTimeout(180_000);
    for (const protocol of some) await test.step(protocol.id, () => look(page, protocol));
  });
}

async function look(page: Page, { id, runs, first }: (typeof protocols)[number]): Promise<void> {
  await page.setViewportSize({ width: 1440, height: 900 });
  const place = protocols.findIndex((one) => one.id === id);
  // Figures share their marks and colours: each theme is looked at with half of them.
  await page.emulateMedia({
    reducedMotion: 'reduce',
    colorScheme: place % 2 === 0 ? 'light' : 'dark',
  });
  await page.goto(`./#/${id}/${runs[0]}`);
  await expect(page.getByText(first.title).first()).toBeVisible();
  await known(page);
  await expect.poll(() => eventCount(page)).toBe(first.events);
  await expect(page.getByTestId('claims-summary')).toContainText(first.broken ? '✗' : /[✓…–]/);
  await showPane(page, 'Figure');
  // A single figure has no list.
  const titles = await figureList(page).getByRole('option').allTextContents();
  let words = 0;
  for (const title of titles.length > 0 ? titles : ['']) {
    if (title !== '') await showFigure(page, title);
    await expect(page.getByText('Loading…')).toBeHidden();
    const { looked, flaws } = await flawsOfPictures(page);
    expect.soft(flaws, `${id}: ${title}`).toEqual([]);
    words += looked;
  }
  expect.soft(words, `the words that were looked at in the figures of ${id}`).toBeGreaterThan(0);
  await expectClean(page, '[aria-label="Figure"]');
  for (const { width, height } of place % 4 === 0 ? everyOther(SIZES, place % 8 === 0) : []) {
    await page.setViewportSize({ width, height });
    expect.soft((await flawsOfPictures(page)).flaws, `${id}, ${width} × ${height}`).toEqual([]);
    const sideways = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
    expect.soft(sideways).toBeLessThanOrEqual(0);
  }
}
