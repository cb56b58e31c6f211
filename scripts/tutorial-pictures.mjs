// `npm run tutorial-pictures`: follows docs/tutorial.md on the real page, and takes its pictures.
// It fails if a button or a result is no longer as the tutorial says.
import { writeFileSync } from 'node:fs';
import { showPointer, withPage } from './drive-page.mjs';

/** The page below its header. The manual's style sheet keeps room for pictures of this shape. */
const CROP = { x: 0, y: 52, width: 1140, height: 600 };
const QUALITY = 50;
const DRAG_PX = 135;

await withPage('#/manual/tutorial', { viewport: { width: CROP.width, height: CROP.y + CROP.height } }, follow);

async function follow(page) {
  const button = (name) => page.getByRole('button', { name, exact: true }).first();
  const told = (words) => page.getByTestId('moment').filter({ hasText: words }).waitFor();
  const goToOutcome = (result) => page.locator(`li:last-child > [data-moment][data-result="${result}"]`).click();

  await button('Open in the workbench').click();
  await page.locator('[data-moment="1"]').click();
  await button('Next moment').click();
  await told('asks every database');
  await button('Next moment').click();
  await told('votes yes');
  await shoot(page, 'step');

  await button('Crash the coordinator').click();
  await button('Skip to the result').click();
  await told('still locked');
  await shoot(page, 'outcome');

  await page.evaluate(showPointer);
  const { x, y } = await page.locator('[data-fault="0"]').boundingBox();
  await page.mouse.move(x + 30, y + 8);
  await page.mouse.down();
  await page.mouse.move(x + 30 + DRAG_PX, y + 8, { steps: 3 });
  await page.mouse.up();
  await told('planned work is done');
  await shoot(page, 'drag');

  await button('Undo').click();
  await button('Undo').click();
  await page.locator('[data-fault]').waitFor({ state: 'detached' });
  await button('Inspect').click();
  await page.getByRole('tab', { name: 'Rules' }).click();
  await page.getByText('When the coordinator gets a vote').click();
  await button(/Otherwise it commits once every database has voted/).click();
  await button('Change').click();
  await button(/A majority is enough/).click();
  await button('Show this run').click();
  await goToOutcome('broken');
  await page.mouse.move(0, 0);
  await shoot(page, 'rule');

  await button('Share').click();
  await button('Copy link').waitFor();
}

/** Asks Chromium itself, because Playwright writes no WebP. */
async function shoot(page, name) {
  // Longer than the longest interval between two of React's snapshots.
  await page.waitForTimeout(1000);
  const session = await page.context().newCDPSession(page);
  const options = { format: 'webp', quality: QUALITY, clip: { ...CROP, scale: 1 } };
  const { data } = await session.send('Page.captureScreenshot', options);
  writeFileSync(`docs/tutorial/${name}.webp`, data, 'base64');
}
