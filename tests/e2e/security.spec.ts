/** The page allows itself what it needs and nothing more: no page and no dialog is refused anything by its own policy. */
import type { Page } from '@playwright/test';
import { CLUSTER, expect, known, linkOf, openFront, test } from './lab.ts';
import { test as plain } from './warm-tab.ts';

test.beforeEach(async ({ page }) => {
  await page.addInitScript(() => {
    const refused: string[] = [];
    Object.assign(window, { refused });
    addEventListener('securitypolicyviolation', ({ violatedDirective, blockedURI }) =>
      refused.push(`${violatedDirective} ${blockedURI}`),
    );
  });
});

async function refused(page: Page): Promise<unknown> {
  return page.evaluate(() => (window as unknown as { refused: readonly string[] }).refused);
}

const PAGES = [
  '#/gallery',
  '#/history',
  '#/log',
  '#/compare/raft/forget-vote/raft/electing-a-leader',
  '#/lesson/raft/electing-a-leader',
  '#/write/raft/electing-a-leader',
  '#/chain/chain-vs-raft',
  '?notes',
  '?embed#/raft/forget-vote',
];

test('no page is refused anything', async ({ page }) => {
  for (const address of PAGES)
    await test.step(address, async () => {
      await page.goto(`./${address}`);
      await expect(page.getByRole('main').first()).toBeVisible();
      await page.waitForLoadState('networkidle');
      expect(await refused(page)).toEqual([]);
    });
});

test('the dialogs, workers, exports and pictures are refused nothing; text cannot run as code', async ({ page }) => {
  // Near the end of the run, where the video ends.
  await page.goto(linkOf(CLUSTER, 5700));
  await known(page);
  for (const [keys, name] of [
    ['Control+k', undefined],
    ['?', 'Keys'],
  ] as const) {
    await page.keyboard.press(keys);
    await expect(name === undefined ? page.getByRole('dialog') : page.getByRole('dialog', { name })).toBeVisible();
    await page.keyboard.press('Escape');
    await expect(page.getByRole('dialog')).toHaveCount(0);
  }
  await page.keyboard.press('Control+Shift+f');
  await expect(page.getByRole('region', { name: 'Find a failure' })).toBeVisible();
  await page.getByRole('button', { name: 'Share' }).click();
  await page.getByRole('tab', { name: 'Picture' }).click();
  for (const name of ['SVG', 'PNG', 'PDF']) {
    const saved = page.waitForEvent('download');
    await page.getByRole('button', { name }).click();
    expect(await (await saved).failure()).toBeNull();
  }
  expect(await refused(page)).toEqual([]);
});

// Not the `test` of the lab: the refusal stands in the console.
plain('text cannot run as code', async ({ page }) => {
  await openFront(page);
  const ran = await page.evaluate(() => {
    const script = document.createElement('script');
    script.textContent = 'window.ran = true';
    document.head.append(script);
    return 'ran' in window;
  });
  expect(ran).toBe(false);
});
