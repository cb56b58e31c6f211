/** A screen of 1440 × 900 at 200 %: half the room, and everything is still there. */
import type { Page } from '@playwright/test';
import { CLUSTER, expect, linkOf, test, tool } from './lab.ts';

test.use({ viewport: { width: 720, height: 450 } });

const RUN = linkOf([...CLUSTER, '@2.1s..2.5s pause S5'], 2000);

/** Where one gets to on one page, one after the other. */
const PLACES: readonly (readonly [name: string, go: (page: Page) => Promise<void>])[] = [
  ['the stage', readTitle],
  ['the timeline', (page) => page.getByRole('radio', { name: 'Timeline' }).click()],
  ['what is found by itself', explore],
  ['the presentation', present],
  ['Compare', (page) => tool(page, 'Compare')],
  ['a run of the gallery with its sentence', (page) => visit(page, './#/raft/forget-vote')],
  ['a lesson', workBesideLesson],
  ['a link that cannot be opened', (page) => visit(page, './#v1/raft;@1s_explode_S1')],
];

async function visit(page: Page, address: string): Promise<void> {
  await page.goto(address);
  await expect(page.getByRole('button').first()).toBeVisible();
}

async function readTitle(page: Page): Promise<void> {
  const title = await page.getByLabel('Title of the scenario').boundingBox();
  expect(title?.width).toBeGreaterThanOrEqual(60);
}

async function present(page: Page): Promise<void> {
  await page.keyboard.press('l');
  await expect(page.getByRole('main', { name: 'Presentation' })).toBeVisible();
}

async function explore(page: Page): Promise<void> {
  await page.keyboard.press('Control+Shift+f');
  await expect(page.getByRole('region', { name: 'Find a failure' })).toBeVisible();
}

async function workBesideLesson(page: Page): Promise<void> {
  await page.goto('./#/lesson/raft/electing-a-leader');
  await expect(page.getByRole('complementary', { name: /^Lesson/ })).toBeVisible();
  const workbench = await page.getByRole('main').boundingBox();
  expect(workbench?.height).toBeGreaterThanOrEqual(280);
}

test('every button stays within reach, wherever one is; the title can be read, and the workbench is high enough to work at', async ({
  page,
}) => {
  await page.goto(RUN);
  for (const [name, go] of PLACES)
    await test.step(name, async () => {
      await go(page);
      await expect(page.getByText('Loading…')).toBeHidden();
      expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBeLessThanOrEqual(720);
      expect(await buttonsOutOfReach(page)).toEqual([]);
      await page.keyboard.press('Escape');
      await expect(page.getByRole('dialog').or(page.getByRole('main', { name: 'Presentation' }))).toHaveCount(0);
    });
});

async function buttonsOutOfReach(page: Page): Promise<readonly (string | null)[]> {
  const dialog = page.getByRole('dialog');
  const buttons = ((await dialog.count()) > 0 ? dialog : page).locator('button:visible:not([data-grip])');
  await expect(buttons.first()).toBeVisible();
  return await buttons.evaluateAll((all) =>
    all
      .filter((button) => {
        button.scrollIntoView({ block: 'nearest', inline: 'nearest' });
        const { left, right, top, bottom } = button.getBoundingClientRect();
        return left < -1 || top < -1 || right > innerWidth + 1 || bottom > innerHeight + 1;
      })
      .map((button) => button.getAttribute('aria-label') ?? button.textContent),
  );
}
