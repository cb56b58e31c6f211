/** The bar of tools below the picture. */
import { expect, expectClean, known, linkOf, onStage, open, showPane, test, time } from './lab.ts';

const RAFT = ['raft seed=42 duration=2s', '@300ms C1 write x=1'];

const bar = (page) => page.getByRole('group', { name: 'Faults and requests' });
const press = (page, name: string) => bar(page).getByRole('button', { name, exact: true }).click();
const rows = (page) => page.getByRole('log').getByRole('listitem');

test.use({ viewport: { width: 1366, height: 768 } });

test('ten edits with the tools move nothing, and come back after a reload', async ({ page }) => {
  await open(page, RAFT, 500);
  const places = () =>
    page
      .locator('[data-tool-bar] > div > button, [data-play], [data-figure]')
      .evaluateAll((all) => all.map((one) => one.getBoundingClientRect().toJSON()));
  // The bar loads after the run.
  await bar(page).getByRole('button', { name: 'Crash a process' }).waitFor();
  const before = await places();
  const later = () => page.keyboard.press('Shift+ArrowRight');

  await press(page, 'Crash a process');
  await expectClean(page);
  await onStage(page, 'S1').click();
  await expect(page.getByRole('dialog')).toHaveCount(0);
  await onStage(page, 'S2').click();
  await press(page, 'Pause a process');
  await press(page, 'Cut link');
  await bar(page).getByLabel('Direction').selectOption('One way');
  await bar(page).getByLabel('How long').selectOption('For 500 ms');
  for (const id of ['S4', 'S3']) await onStage(page, id).click();
  await press(page, 'Skew clock');
  await expect(bar(page).getByText('Nobody reads the time of day')).toBeVisible();
  await press(page, 'S5');
  await later();
  await press(page, 'Crash a process');
  await onStage(page, 'S1').click();
  await press(page, 'Partition');
  for (const id of ['S4', 'S5']) await onStage(page, id).click();
  await press(page, 'Split');
  await press(page, 'Write');
  await later();
  await press(page, 'Heal all');
  await press(page, 'Read');
  await press(page, 'Choose the key, the value and the client');
  await bar(page).getByLabel('Key', { exact: true }).fill('price');
  await bar(page).getByLabel('Value', { exact: true }).fill('ten euros');
  await page.keyboard.press('Enter');
  await page.keyboard.press('Escape');

  await known(page);
  expect(await places()).toEqual(before);
  expect(await time(page)).toBeCloseTo(0.7, 2);
  for (const line of [
    /\.\.0?\.?6\d*(\.\d+)?m?s_crash_S1/,
    /_pause_S2/,
    /cut_S4-(%3E|>)S3/,
    /drift_S5_ppm=1000000/,
    /partition_S4,S5\/S1,S2,S3,C1/,
    /write_price=%22ten_euros%22/,
  ])
    await expect(page).toHaveURL(line);
  await expect(page.locator('[data-key][aria-label*="paused"], [data-key][aria-label*="crashed"]')).toHaveCount(0);
  const told = await rows(page).allTextContents();
  await page.reload();
  await expect(rows(page)).toHaveText(told);
});

test('a tool works by keyboard and in the timeline, and Escape puts it away', async ({ page }) => {
  await open(page, RAFT, 500);
  await showPane(page, 'Timeline');
  const crash = bar(page).getByRole('button', { name: 'Crash a process' });
  await crash.press('Enter');
  await page.keyboard.press('Escape');
  await expect(crash).toBeFocused();
  for (const key of ['Enter', 'Tab', 'Tab', 'Enter']) await page.keyboard.press(key);
  await expect(rows(page).last()).toContainText('S2 crashes');
  await expect(crash).toBeFocused();
});

test('a tool leaves the closing slide, and one press clears the script', async ({ page }) => {
  await page.goto(linkOf(['quorum duration=1s', '@10ms C1 write x=1', '@20ms crash S1'], 1000));
  await expect(page.locator('[data-closing]')).toBeVisible();
  await press(page, 'Pause a process');
  await expect(onStage(page, 'S2')).toBeVisible();
  await press(page, 'Cancel');
  await page.getByRole('button', { name: 'Clear the script' }).click();
  await expect(page).toHaveURL(/quorum_duration=1s(~|$)/);
});

test('the controls of time have one place in every view, and Space after a click on an action plays', async ({
  page,
}) => {
  await open(page, RAFT, 500);
  const next = page.getByRole('button', { name: 'Next moment' });
  const place = await next.boundingBox();
  for (const pane of ['Timeline', 'Both'] as const) {
    await showPane(page, pane);
    expect(await next.boundingBox()).toEqual(place);
  }

  await press(page, 'Crash the leader');
  await page.keyboard.press('Space');
  await expect(page.getByRole('button', { name: 'Pause', exact: true })).toBeVisible();
  await expect(page.locator('[data-fault]')).toHaveCount(1);
});
