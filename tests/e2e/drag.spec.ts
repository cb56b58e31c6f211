/** A held clip follows the pointer, whatever the run does. */
import type { Page } from '@playwright/test';
import { expect, known, open, showPane, test } from './lab.ts';

const RUN = ['raft seed=42 clients=0 duration=3s', '@1s..2s crash S4'];
const clip = (page: Page) => page.locator('[data-fault="0"]');

/** Moves the pointer and ends the drag before the next paint, so the run cannot follow between. Returns the clip as it was held. */
function flick(page: Page, clientX: number, end: 'pointerup' | 'pointercancel') {
  return clip(page).evaluate(
    async (element, { clientX, end }) => {
      const pointer = { bubbles: true, pointerId: 1, buttons: 1, clientX };
      element.dispatchEvent(new PointerEvent('pointermove', pointer));
      await new Promise(requestAnimationFrame);
      const { left, right } = element.getBoundingClientRect();
      const held = { left, right, name: element.ariaLabel };
      element.dispatchEvent(new PointerEvent(end, pointer));
      return held;
    },
    { clientX, end },
  );
}

for (const pane of ['Figure', 'Timeline'] as const)
  test(`${pane}: each end of a clip is under the pointer at once, and stays on release`, async ({ page }) => {
    await open(page, RUN, 1500);
    await showPane(page, pane);
    const before = await clip(page).getAttribute('aria-label');
    for (const edge of ['left', 'right'] as const) {
      for (const end of ['pointercancel', 'pointerup'] as const) {
        await clip(page).hover();
        const { x, y, width } = await clip(page).boundingBox();
        const grip = edge === 'left' ? x + width / 2 : x + width - 3;
        await page.mouse.move(grip, y + 8);
        await page.mouse.down();
        await page.mouse.move(grip - 10, y + 8);
        await expect(page.locator('[data-outdated="true"]')).toBeAttached();
        const held = await flick(page, grip - 40, end);
        await page.mouse.up();
        expect(Math.abs(held[edge] - (edge === 'left' ? x : x + width) + 40)).toBeLessThan(6);
        await known(page);
        await expect(clip(page)).toHaveAccessibleName(end === 'pointerup' ? held.name : before);
      }
      await page.keyboard.press('ControlOrMeta+z');
      await expect(clip(page)).toHaveAccessibleName(before);
      await known(page);
    }
  });
