/** A control stays where it first appears, because a press that is on its way would hit its neighbour. */
import type { Page } from '@playwright/test';
import { expect, known, more, onStage, open, pressLastMoment, skipToResult, test, tool } from './lab.ts';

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
  await page.getByRole('button', { name: 'Show figure' }).click();
  await onStage(page, 'S4').press('Enter');
  const tops = await watchTop(page, '[role="dialog"] h2 button');
  await more(page);
  await expect(page.getByRole('dialog').getByRole('button', { name: /initial state/ })).toBeVisible();
  expect(await tops()).toHaveLength(1);
});

test('the messages among phases do not move while the rest of the run is computed', async ({ page }) => {
  await page.addInitScript(() => {
    window.places = new Set();
    new MutationObserver(() => {
      const message = document.querySelector('[data-main-stage] [data-key^="T1-S1.2"]');
      if (message) window.places.add(Math.round(message.getBoundingClientRect().left));
    }).observe(document, { subtree: true, childList: true, attributes: true });
  });
  await page.goto('./#v1/two-phase-commit_duration=1s;network_delay=10ms;@100ms_C1_write_x=1~t=135');
  await known(page);
  expect(await page.evaluate(() => [...window.places])).toHaveLength(1);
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

test('no tab moves when one is pressed, although the column gets wider', async ({ page }) => {
  const tabs = page.getByRole('tablist', { name: 'Inspector' }).getByRole('tab');
  const places = () =>
    tabs.evaluateAll((all) => all.map((tab) => tab.getBoundingClientRect()).map(({ x, y }) => [x, y].map(Math.round)));
  const pressAll = async () => {
    const before = await places();
    for (const tab of await tabs.all()) {
      await tab.click();
      expect(await places()).toEqual(before);
    }
  };
  await page.goto('./#/raft/start-up~t=10000');
  await known(page);
  await page.getByRole('button', { name: 'Show figure' }).click();
  await pressAll();
  await tool(page, 'New algorithm');
  await expect(page.locator('.cm-editor')).toBeVisible();
  await pressAll();
});

test('on a laptop no sentence, label of a fault or popover is cut off', async ({ page }) => {
  const cutOff = () =>
    page
      .locator('[data-sentence], [data-fault] > span, [role="dialog"]')
      .evaluateAll((all) =>
        all
          .filter(
            (one) =>
              one.textContent && (one.scrollHeight > one.clientHeight + 1 || one.scrollWidth > one.clientWidth + 1),
          )
          .map((one) => one.textContent),
      );
  await page.setViewportSize({ width: 1366, height: 768 });
  await page.goto('./#/two-phase-commit/all-vote-yes~t=10000');
  await known(page);
  await page.locator('[data-moment="2"]').click();
  const tops = await watchTop(page, '[role="dialog"] h2 button');
  await onStage(page, 'T1').click();
  await page.getByRole('dialog').getByRole('button', { name: 'More…' }).click();
  await expect(page.getByRole('dialog')).toContainText('Coordinator waits');
  await expect(page.getByRole('dialog')).toBeInViewport({ ratio: 0.99 });
  expect(await cutOff()).toEqual([]);
  expect(await tops()).toHaveLength(1);

  await page.keyboard.press('Escape');
  await onStage(page, 'T1').click();
  await page.getByRole('button', { name: 'Crash', exact: true }).click();
  await skipToResult(page);
  await expect(page.getByTestId('effect').last()).toBeVisible();
  await pressLastMoment(page);
  expect(await cutOff()).toEqual([]);
  await page.getByRole('button', { name: 'Inspect' }).click();
  await page.getByRole('separator', { name: 'Width of the column' }).focus();
  for (let press = 0; press < 10; press += 1) {
    await page.keyboard.press('ArrowRight');
    expect(await cutOff()).toEqual([]);
  }

  await page.goto('./#/two-phase-commit/coordinator-crashes~t=10000');
  await expect(page.locator('[data-fault="0"]')).toHaveText('Coordinator is down');
  expect(await cutOff()).toEqual([]);
});
