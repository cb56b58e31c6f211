/** From a topic's page to a link, and to a frame in a blog. */
import { expect, expectClean, test } from './lab.ts';

test('a link opens its moment, and a frame plays in view and leaves wheel and keys to its host', {
  tag: '@main',
}, async ({ page }) => {
  await page.goto('./#/topic/raft');
  await page.getByRole('button', { name: 'Share' }).click();
  const start = page.getByRole('combobox', { name: 'Opens at' });
  await start.selectOption(await start.getByRole('option', { name: /^Moment 3/ }).getAttribute('value'));
  await expect(page.getByRole('img', { name: 'Preview' })).toBeVisible();
  await expectClean(page, '[role="dialog"]');
  const link = await page.getByTestId('link').inputValue();
  await page.getByRole('tab', { name: 'Embed' }).click();
  await page.getByRole('dialog').getByRole('radio', { name: 'Timeline' }).click();
  const frame = page.frameLocator('iframe');
  const button = (name: string) => frame.getByRole('button', { name, exact: true });
  await expect(button('Pause')).toBeVisible();
  const html = await page.getByRole('textbox', { name: 'HTML code of the frame' }).inputValue();

  const body = `<!doctype html><link rel="icon" href="data:,"><input autofocus><div style="width:320px;padding:1000px 0">${html}</div>`;
  await page.route('**/blog', (route) => route.fulfill({ contentType: 'text/html', body }));
  await page.goto('./blog');
  await expect(frame.locator('[data-events]')).toBeVisible();
  await expect(button('Play')).toBeVisible();
  await page.locator('iframe').hover();
  await expect(button('Pause')).toBeVisible();
  await page.mouse.wheel(0, -2000);
  await expect(button('Play')).toBeVisible();
  await page.locator('iframe').hover();
  await button('Pause').click();
  await page.keyboard.press('x');
  await expect(page.getByRole('textbox')).toHaveValue('x');

  await page.goto(link);
  await expect(page.locator('[data-moment][aria-current]')).toHaveAttribute('data-moment', '3');
  await page.goto(link.replace(/~.*/, '~moment=2'));
  await expect(page.locator('[data-moment][aria-current]')).toHaveAttribute('data-moment', '2');
});

test('a wide frame has the topic’s actions, and a narrow one keeps its way back from the column', async ({ page }) => {
  await page.setViewportSize({ width: 900, height: 540 });
  await page.goto('./?embed=figure#/raft/start-up~t=1000');
  await page.getByRole('button', { name: 'Crash the leader' }).click();
  await expect(page.locator('[data-fault]')).toHaveCount(1);
  await expectClean(page);
  await page.setViewportSize({ width: 390, height: 540 });
  await page.getByRole('button', { name: 'Guide' }).click();
  for (const name of ['Write', 'Guide'])
    await expect(page.getByRole('button', { name, exact: true })).toBeInViewport({ ratio: 1 });
});
