/** The player: moments, the strip and the choice of view. */
import type { Page } from '@playwright/test';
import { expect, known, pressLastMoment, showPane, test } from './lab.ts';

const RUN = './#/fencing/figure-8-5';

test.use({ viewport: { width: 1366, height: 768 } });

async function expectStoppedAt(page: Page, moment: number): Promise<void> {
  await expect(page.locator('[data-moment][aria-current]')).toHaveAttribute('data-moment', String(moment));
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
}

test('a run plays from its beginning, and Back and Next go through its moments in a steady picture', async ({
  page,
}) => {
  await page.goto(RUN);
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await page.locator('[data-moment="1"]').click();
  const picture = await page.locator('[data-figure]').boundingBox();
  expect((picture?.width ?? 0) * (picture?.height ?? 0)).toBeGreaterThan(1366 * 768 * 0.44);
  await page.getByRole('button', { name: 'Next moment', exact: true }).click();
  await expectStoppedAt(page, 2);
  // One of these stops is a row of the history that has no moment.
  for (let press = 0; press < 4; press += 1) await page.keyboard.press('PageDown');
  await expectStoppedAt(page, 5);
  await page.getByRole('button', { name: 'Back', exact: true }).click();
  await expectStoppedAt(page, 4);
  await pressLastMoment(page);
  await expect(page.getByTestId('moment')).toHaveAttribute('data-result', 'fine');
  expect(await page.locator('[data-figure]').boundingBox()).toEqual(picture);

  await page.mouse.down();
  const third = await page.locator('[data-moment="3"]').boundingBox();
  await page.mouse.move((third?.x ?? 0) + 40, (third?.y ?? 0) + 10, { steps: 5 });
  await page.mouse.up();
  await expectStoppedAt(page, 3);
});

test('reduced motion opens at the key moment, moments wait for a dragged fault, and the view is remembered', async ({
  page,
}) => {
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto(RUN);
  await known(page);
  await expect(page.getByTestId('moment')).toContainText('refuses');
  const titles = () => page.locator('[data-moment]').allTextContents();
  const before = await titles();
  const clip = await page.getByRole('button', { name: /^Client 1 \(holder\) is paused, / }).boundingBox();
  if (clip === null) throw new Error('the clip is not drawn');
  await page.mouse.move(clip.x + clip.width - 3, clip.y + 10);
  await page.mouse.down();
  await page.mouse.move(clip.x + 20, clip.y + 10, { steps: 6 });
  expect(await titles()).toEqual(before);
  await page.mouse.up();
  await expect.poll(titles).not.toEqual(before);

  await showPane(page, 'Timeline');
  await page.reload();
  await expect(page.getByRole('radio', { name: 'Timeline' })).toBeChecked();
  await page.goto('./#v1/fencing~view=scene');
  await expect(page.getByRole('radio', { name: 'Figure' })).toBeChecked();
});

/** The page's clock leaps 100 ms at each reading, so the page computes almost nothing of an edited run during `act`. */
async function whileSlow(page: Page, act: () => Promise<void>): Promise<void> {
  await page.evaluate(() => {
    const now = performance.now.bind(performance);
    let lost = 0;
    window.isSlow = true;
    performance.now = () => {
      if (window.isSlow) lost += 100;
      return now() + lost;
    };
  });
  await act();
  await page.evaluate('window.isSlow = false');
}

for (const [how, shorten] of Object.entries({
  pointer: async (page, clip) => {
    const { x, y, width } = await clip.boundingBox();
    await page.mouse.move(x + width - 3, y + 10);
    await page.mouse.down();
    await page.mouse.move(x + width / 2, y + 10);
    await expect(page.locator('[data-outdated="true"]')).toBeVisible();
    await page.mouse.up();
  },
  keyboard: (_, clip) => clip.press('Alt+ArrowLeft'),
}))
  test(`a fault with a condition is shortened by ${how} before the run has caught up`, async ({ page }) => {
    await page.emulateMedia({ reducedMotion: 'reduce' });
    await page.goto(RUN);
    await known(page);
    const clip = page.locator('[data-fault="0"]');
    const before = await clip.getAttribute('aria-label');
    await whileSlow(page, () => shorten(page, clip));
    await expect(page.getByRole('banner').getByRole('button', { name: 'Undo', exact: true })).toBeEnabled();
    await known(page);
    await expect(clip).toHaveAccessibleName(/after it receives “value is 2”, from 1\.300 s to/);
    await expect(clip).not.toHaveAccessibleName(before);
  });
