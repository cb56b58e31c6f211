import type { Page } from '@playwright/test';
import {
  CLUSTER,
  expect,
  expectClean,
  hash,
  inspect,
  known,
  leader,
  onStage,
  open,
  showPane,
  test,
  tool,
} from './lab.ts';

/** Selects a process on the stage. */
async function choose(page: Page, process: string): Promise<void> {
  await onStage(page, process).focus();
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');
}

test('Compare shows the old run beside the new one, where they part; it leads back, or is kept', async ({ page }) => {
  await open(page, CLUSTER);
  await showPane(page, 'Both');
  const before = await hash(page);
  const first = await leader(page);
  await tool(page, 'Compare');
  const old = page.getByLabel('Timeline of the old run');
  const young = page.getByLabel('Timeline of the new run');
  await expect(page.getByRole('region', { name: 'Compare' })).toContainText('Change this run');
  await expect(old).toHaveCount(0);
  await expectClean(page, 'body');

  // Only the new run changes.
  await choose(page, first);
  await page.keyboard.press('p');
  await known(page);
  await expect(page.getByTestId('parting')).toHaveText(
    /^The runs differ from 2\.\d{3} s on: .*affected.* events are new/,
  );
  await expect(page.getByTestId('first-difference')).toContainText(`New run: ${first} is paused (2.000 s)`);
  await expect(young.locator('[data-words]')).toContainText('paused');
  await expect(old.locator('[data-words]')).not.toContainText('paused');
  for (const run of [old, young]) {
    await expect(run.locator('[data-parting]')).toHaveCount(1);
    await expect(run.locator('[data-change]')).not.toHaveAttribute('data-differing', '0');
  }
  await expectClean(page, 'body');

  // The same time is at the same x, on a phone too.
  for (const [width, height] of [
    [390, 844],
    [1440, 900],
  ] as const) {
    await page.setViewportSize({ width, height });
    await expect(async () => {
      const [upper, lower] = await page
        .locator('[data-parting]')
        .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().x));
      expect(upper).toBeCloseTo(lower);
    }).toPass();
    await expect(page.getByRole('button', { name: 'True time' })).toHaveAttribute('aria-pressed', 'false');
    if (width === 390) await expectClean(page, 'body');
  }

  // The new run's fault can be dragged.
  const parting = () => old.locator('[data-parting]').getAttribute('data-parting');
  await young.locator('[data-lane-fault] > [data-part="from"]').hover();
  await page.mouse.down();
  await page.mouse.move(300, 600, { steps: 4 });
  await page.mouse.up();
  await expect.poll(parting).not.toBe('2000000');
  await young.getByRole('application').focus();

  // One window and one playhead for both.
  await page.keyboard.press('w');
  await page.keyboard.press('End');
  const heads = page.getByRole('slider', { name: 'Playhead' });
  await expect(heads).toHaveCount(2);
  for (const head of await heads.all()) await expect(head).toHaveAttribute('aria-valuenow', '6000');

  await page.getByRole('button', { name: 'Back to the old one' }).click();
  await expect(page.getByLabel('Timeline', { exact: true })).toBeVisible();
  expect(await hash(page)).toBe(before);
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await known(page);
  await expect(page.locator('[data-fault]')).toHaveCount(1);

  await page.keyboard.press('v');
  await choose(page, 'S3');
  await page.keyboard.press('c');
  await known(page);
  await page.getByRole('button', { name: 'Keep the new run' }).click();
  const kept = page.locator('[data-fault]');
  await expect(kept).toHaveCount(2);
  await page.getByRole('button', { name: 'Undo' }).first().click();
  await expect(kept).toHaveCount(1);
});

test('on a small projector the processes stay in sight above both runs', async ({ page }) => {
  await page.setViewportSize({ width: 1024, height: 768 });
  await open(page, CLUSTER);
  await showPane(page, 'Both');
  await choose(page, 'S2');
  await page.keyboard.press('c');
  await tool(page, 'Compare');
  await expect(page.getByLabel('Timeline of the old run')).toBeVisible();
  await choose(page, 'S1');
});

test('while a lesson asks, Compare does not tell how the runs differ', async ({ page }) => {
  await page.goto('./#/lesson/two-phase-commit/all-or-nothing/6');
  await page.getByRole('button', { name: 'Inspect' }).click();
  await tool(page, 'Compare');
  await inspect(page, 'Scenario');
  await page.getByRole('button', { name: 'Another seed' }).click();
  await expect(page.getByTestId('parting')).toHaveText(/^Answer the question first/);
  await known(page);
  await expect(page.getByTestId('first-difference')).toHaveCount(0);
  await expect(page.locator('[data-parting]')).toHaveCount(0);
});
