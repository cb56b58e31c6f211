/** The manual in the lab. Its text is checked in tests/manual. */
import { objections } from './axe.ts';
import { expect, siteMenu, test } from './lab.ts';

test('the manual is found by key, searched, followed, and its example opened', async ({ page }) => {
  await page.goto('./#/raft/start-up');
  await expect(page.getByRole('button', { name: 'Tools' })).toBeVisible();
  await page.keyboard.press('?');
  await page.getByRole('dialog').getByRole('button', { name: 'Manual' }).click();
  await expect(page.getByRole('heading', { name: 'Lightcone manual' })).toBeFocused();

  await page.getByRole('searchbox').fill('snooze');
  await expect(page.getByRole('link', { name: 'Faults › Timers' })).toBeVisible();
  expect(await objections(page, {})).toEqual([]);
  await page.keyboard.press('Tab');
  await page.keyboard.press('Enter');
  const timers = page.getByRole('heading', { name: 'Timers' });
  await expect(timers).toBeFocused();
  await expect(timers).toBeInViewport();
  expect(await objections(page, {})).toEqual([]);

  // Keys scroll the text. They do not play the run behind it.
  await page.keyboard.press('Home');
  await expect(page.getByRole('heading', { name: 'Faults', exact: true })).toBeInViewport();
  await page.getByRole('navigation', { name: 'Contents' }).getByRole('link', { name: 'Timers' }).click();
  await expect(timers).toBeInViewport();

  const example = page.getByRole('figure').filter({ hasText: 'partition S1,S2/S3,S4,S5' });
  await example.getByRole('button', { name: 'Open in the workbench' }).click();
  await expect(page).toHaveURL(/#v1\/raft_seed=42;.*partition/);
  await page.goBack();
  await expect(example).toBeInViewport();

  // An unknown heading opens its page, and the corrected results are in the changelog.
  await page.goto('./#/manual/faults~no-such-heading');
  await expect(page.getByRole('heading', { name: 'Faults', exact: true })).toBeFocused();
  await page.goto('./#/manual/corrected-results~traces');
  await expect(page.getByRole('heading', { name: 'Changelog' })).toBeFocused();
  await page.getByRole('link', { name: 'changes between releases' }).click();
  await expect(page.getByRole('heading', { name: 'Compatibility' })).toBeFocused();
});

test('the editor opens the code API beside itself, and keeps what was typed', async ({ page, context }) => {
  await page.goto('./#/manual/code');
  await page.getByRole('button', { name: 'Open in the workbench' }).first().click();
  const editor = page.locator('.cm-content');
  await editor.click();
  await page.keyboard.press('Control+Home');
  await page.keyboard.type('half a thought ');
  const opened = context.waitForEvent('page');
  await page.getByRole('link', { name: 'Manual' }).click();
  await expect((await opened).getByRole('heading', { name: 'Code API' })).toBeVisible();
  await expect(editor).toContainText('half a thought');
});

test.describe('on a dark phone', () => {
  test.use({ viewport: { width: 360, height: 740 }, colorScheme: 'dark', hasTouch: true, isMobile: true });

  test('the tutorial shows its pictures', async ({ page }) => {
    await page.goto('./#/manual/tutorial~break-a-rule');
    const pictures = page.getByRole('article').getByRole('img');
    await expect(pictures).toHaveCount(4);
    await pictures.evaluateAll((images) => Promise.all(images.map((image) => image.decode())));
    await expect(page.getByRole('heading', { name: 'Break a rule' })).toBeInViewport();
    expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
    expect(await objections(page, {})).toEqual([]);
  });

  test('the manual fits, and its contents fold', async ({ page }) => {
    await page.goto('./#/raft/start-up');
    await siteMenu(page, 'Manual');
    await expect(page.getByRole('heading', { name: 'Lightcone manual' })).toBeVisible();
    await page.goto('./#/manual/protocols/raft~flaws');
    const flaws = page.getByRole('heading', { name: 'Flaws' });
    await expect(flaws).toBeInViewport();
    expect((await flaws.boundingBox())?.y, 'below the bar').toBeGreaterThan(52);
    expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
    expect(await objections(page, {})).toEqual([]);
    await page.getByRole('searchbox').fill('vote');
    await page.getByRole('button', { name: 'Contents' }).tap();
    await page.getByRole('navigation', { name: 'Contents' }).getByRole('link', { name: 'Glossary' }).tap();
    await expect(page.getByRole('heading', { name: 'Glossary' })).toBeInViewport();
    await expect(page.getByRole('navigation', { name: 'Contents' })).toBeHidden();
  });
});

test('the manual says that it is in English, and that a page does not exist', async ({ page }) => {
  await page.goto('./?lang=es#/manual/no-such-page');
  await expect(page.getByText('El manual solo está disponible en inglés.')).toBeVisible();
  await expect(page.getByRole('alert')).toContainText('no-such-page');
});
