/** A control stays where it first appears, because a press that is on its way would hit its neighbour. */
import type { Page } from '@playwright/test';
import { expect, known, onStage, open, test } from './lab.ts';

test.use({ viewport: { width: 1280, height: 800 }, isFirstVisit: true });

/** Notes the element's top in each frame. The returned function gives the different values. */
async function watchTop(page: Page, selector: string): Promise<() => Promise<number[]>> {
  const tops = await page.evaluateHandle((wanted) => {
    const seen = new Set<number>();
    const note = () => {
      const top = document.querySelector(wanted)?.getBoundingClientRect().top ?? -1;
      // A popover is measured above the window.
      if (top >= 0) seen.add(Math.round(top));
      requestAnimationFrame(note);
    };
    note();
    return seen;
  }, selector);
  return () =>
    tops.evaluate(async (seen) => {
      for (let frame = 0; frame < 10; frame += 1) await new Promise(requestAnimationFrame);
      return [...seen];
    });
}

test('the buttons above a process do not move', async ({ page }) => {
  await page.goto('./#/raft/start-up~t=10000');
  await known(page);
  const tops = await watchTop(page, '[role="dialog"] button');
  await onStage(page, 'S4').press('Enter');
  await expect(page.getByRole('dialog').getByRole('button', { name: /initial state/ })).toBeVisible();
  expect(await tops()).toHaveLength(1);
});

test('the lanes of a presentation do not move', async ({ page }) => {
  await open(page, ['vector processes=3 duration=1s', 'set chatter=false'], 0);
  await expect(page.getByRole('button', { name: /^Process A/ })).toBeVisible();
  const lane = '[data-enlarged] button[aria-label^="Process A"]';
  const tops = await watchTop(page, lane);
  await page.keyboard.press('l');
  await expect(page.locator(lane)).toBeVisible();
  expect(await tops()).toHaveLength(1);
});
