/** From the first screen to a topic and its runs, and back to where one was. */
import type { Page } from '@playwright/test';
import { expect, expectClean, known, onStage, openFront, test, time, tool } from './lab.ts';

const scrollTop = (page: Page) => page.getByRole('main').evaluate((main) => main.scrollTop);
const crumb = (page: Page, name: string) =>
  page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link', { name, exact: true });

test('the first screen leads to a topic, whose run plays, and every way back keeps the place', async ({ page }) => {
  await openFront(page);
  await expect(page.getByText('Watch a distributed system')).toBeVisible();
  for (const name of [/^Topics/, /^Courses/, /^Practice/, /^Puzzles/, /^Famous failures/, /^Manual/])
    await expect(page.getByRole('main').getByRole('link', { name })).toHaveCount(1);
  await expect(page.getByLabel(/^Search/)).toHaveCount(1);
  await page.getByRole('link', { name: 'Topics', exact: true }).click();
  await expect(page.getByRole('link', { name: /Start here/ })).toHaveAttribute('href', /electing-a-leader/);
  await expect(page.locator('[data-large] svg').first()).toBeInViewport({ ratio: 0.99 });
  await expectClean(page);

  const topic = page.getByRole('link', { name: /^Fencing tokens/ });
  await topic.evaluate((link) => {
    link.focus();
    link.scrollIntoView({ block: 'center' });
    return new Promise((done) => requestAnimationFrame(done));
  });
  const inOverview = await scrollTop(page);
  expect(inOverview).toBeGreaterThan(0);
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Fencing tokens', level: 1 })).toBeVisible();
  await expect.poll(() => time(page)).toBeGreaterThan(0);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await onStage(page, 'S2').click();
  await page.getByRole('dialog').getByRole('button', { name: 'Crash', exact: true }).click();
  await expect(page).toHaveURL(/_crash_/);
  // The link may name a role, so the clip says whom it stands for.
  await expect(page.locator('[data-fault="1"]').first()).toHaveAccessibleName(/^Client 2( \(.*?\))? is down/);
  await page.getByRole('button', { name: 'Undo my changes' }).click();
  await expect(page).toHaveURL(/#\/topic\/fencing$/);
  await expectClean(page);

  const run = page.getByRole('link', { name: 'A delayed write is refused' });
  await run.focus();
  await page.getByRole('main').evaluate((main) => {
    main.scrollTo(0, main.scrollHeight);
    return new Promise((done) => requestAnimationFrame(done));
  });
  const position = await scrollTop(page);
  expect(position).toBeGreaterThan(0);
  await page.keyboard.press('Enter');
  await known(page);
  await crumb(page, 'Fencing tokens').click();
  await expect(run).toBeVisible();
  expect(await scrollTop(page)).toBe(position);
  await crumb(page, 'Topics').click();
  await expect.poll(() => scrollTop(page)).toBe(inOverview);

  await page.getByRole('searchbox').fill('delayed write');
  await page.getByRole('link', { name: /A delayed write is refused/ }).click();
  await known(page);
  await expect(crumb(page, 'Search: delayed write')).toHaveAttribute('href', '#/topics');
  await page.goBack();
  await expect(page.getByRole('searchbox')).toHaveValue('delayed write');
  await page.getByRole('link', { name: 'Topics', exact: true }).click();
  await expect(page.getByRole('searchbox')).toHaveValue('');
});

test('on a phone with reduced motion a topic waits, fits, and can be presented', async ({ page }) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.emulateMedia({ reducedMotion: 'reduce' });
  await page.goto('./#/topic/two-phase-commit');
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
  await page.getByRole('button', { name: 'Menu' }).click();
  await expect(page.getByRole('menuitem', { name: 'Courses' })).toBeInViewport();
  await page.keyboard.press('Escape');
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth)).toBe(0);
  await tool(page, 'Present');
  await expect(page.getByRole('main', { name: 'Presentation' })).toBeVisible();
  await expect(page).toHaveURL(/topic\/two-phase-commit/);
  await known(page);
  await page.locator('[data-moment="1"]').click();
  await page.keyboard.press('PageDown');
  await expect(page.locator('[data-moment="2"]')).toHaveAttribute('aria-current', 'step');
});

test('a topic’s example opens in the editor, and takes other channels', async ({ page }) => {
  await page.goto('./#/topic/snapshot');
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  await page.getByRole('button', { name: 'Edit this example' }).click();
  const text = page.getByRole('textbox', { name: 'Scenario as text' });
  await expect(text).toHaveValue(/timer=payP2:50/);
  const channels = page.getByRole('textbox', { name: 'Channels' });
  await channels.clear();
  await channels.pressSequentially('P1-P2,P1-P3\n');
  await expect(text).toHaveValue(/channels="P1-P2,P1-P3"/);
});

test('a question of a topic opens its scenario, with its goal', async ({ page }) => {
  await page.goto('./#/topic/consensus');
  await page.getByRole('link', { name: /Can Y, accepted in ballot 2, still be decided/ }).click();
  await expect(page.getByRole('region', { name: 'Can this happen?' })).toContainText('P1.decided = Y');
});

test('a breadcrumb belongs to its history entry, and a typed address has none of the page before', async ({ page }) => {
  await page.goto('./#/puzzles');
  await page.locator('a[href^="#/puzzle/"]').first().click();
  const crumbs = page.getByRole('navigation', { name: 'Breadcrumb' }).getByRole('link');
  await expect(crumbs).toHaveCount(2);
  const before = await crumbs.allTextContents();
  await page.goto('./#/vector/two-processes');
  await expect(crumbs).toHaveText([/Vector/]);
  await page.goBack();
  await expect(crumbs).toHaveText(before);
  await page.reload();
  await expect(crumbs).toHaveText(before);
});
