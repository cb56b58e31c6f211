/** Two runs side by side: from the gallery, by address, by hand. */
import { expect, expectClean, known, linkOf, showTries, test, time } from './lab.ts';

test('a run of the gallery opens beside its counterpart, and both play under one playhead, whatever the width', async ({
  page,
}) => {
  await page.goto('./#/chain/chain-vs-raft');
  await showTries(page);
  await page.getByRole('link', { name: 'Compare with a similar run' }).click();
  await expect(page).toHaveURL(/chain%2Fchain-vs-raft\/raft%2Fslow-follower$/);
  const figures = page.getByRole('region', { name: 'Figures' });
  // What the two are there to show: a chain waits for its slowest link, a majority does not.
  const medians = figures.getByRole('row', { name: /median latency of writes/ }).getByRole('cell');
  await expect(medians).toHaveCount(2);
  await expect(async () => {
    const [chain, raft] = (await medians.allInnerTexts()).map(Number.parseFloat);
    expect(chain).toBeGreaterThan(3 * (raft ?? Number.NaN));
  }).toPass();
  await expect(page.getByTestId('parting')).toHaveText('The runs differ from the start.');

  await expect.poll(() => time(page), 'the key moment').toBeGreaterThan(0);
  await page.locator('footer').getByRole('slider').first().press('Home');
  await page.getByRole('button', { name: 'Play', exact: true }).click();
  await expect.poll(() => time(page)).toBeGreaterThan(0.6);
  await page.getByRole('button', { name: 'Pause', exact: true }).click();
  const heads = page.getByRole('slider', { name: 'Playhead' });
  await expect(heads).toHaveCount(2);
  await expect(async () => {
    const [one, other] = await heads.all();
    expect(await one?.getAttribute('aria-valuenow')).toBe(await other?.getAttribute('aria-valuenow'));
  }).toPass();

  await expectClean(page);
  for (const [width, height] of [
    [1024, 768],
    [390, 844],
  ] as const) {
    await page.setViewportSize({ width, height });
    expect(await page.evaluate(() => document.documentElement.scrollWidth)).toBe(width);
  }
});

test('the timelines open around the first difference, whenever that is found', async ({ page }) => {
  await page.goto('./#/compare/kafka%2Fack-before-copy/kafka%2Fack-after-copy');
  await expect(page.getByTestId('first-difference')).toContainText('acknowledges a');
  await expect.poll(() => time(page), 'the key moment').toBeGreaterThan(0);
  for (const run of ['first', 'second'])
    await expect(page.getByRole('region', { name: `Timeline of the ${run} run` })).toContainText('ack a');
});

test('a text that is changed parts the runs where it says, and the address keeps it', async ({ page }) => {
  const link = linkOf(['raft seed=42 duration=4s', '@1s..3.5s every=100ms C1 write x'], 1500).slice(3);
  await page.goto(`./#/compare/${encodeURIComponent(link)}/${encodeURIComponent(link)}`);
  await expect(page.getByTestId('parting')).toHaveText(/^This is the same run twice/);
  await page.getByRole('button', { name: 'Edit the text of the second run' }).click();
  const text = page.getByRole('textbox', { name: 'Text of the second run' });
  await text.fill(`${await text.inputValue()}\n@2s explode S1`);
  await page.getByRole('button', { name: 'Run this text' }).click();
  await expect(page.getByRole('alert')).toContainText('explode');
  await text.fill((await text.inputValue()).replace('explode', 'pause'));
  await page.getByRole('button', { name: 'Run this text' }).click();
  await expect(page.getByTestId('parting')).toContainText('The runs differ from 2.000 s on');
  await expect(page.locator('tr[data-differs="true"]')).toHaveCount(1);
  await page.getByRole('button', { name: 'Show this moment' }).click();
  await expect.poll(() => time(page)).toBe(2);
  await page.reload();
  await expect(page.getByTestId('parting')).toContainText('The runs differ from 2.000 s on');
});

test('from the workbench by the palette, and back to it with nothing lost', async ({ page }) => {
  await page.goto(linkOf(['raft seed=42 duration=4s', '@1s..3.5s every=100ms C1 write x'], 1500));
  await known(page);
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('side by side');
  await page
    .getByRole('option', { name: /Compare/ })
    .first()
    .click();
  await page.getByRole('searchbox').fill('raft leader crashes');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { name: 'Compare' })).toBeVisible();
  await expect(page).toHaveURL(/crash/);
  const choose = page.getByTitle('Choose another run').last();
  await choose.click();
  await expect(page.getByRole('searchbox')).toBeVisible();
  await page.keyboard.press('Escape');
  await expect(choose, 'a dialog gives the focus back').toBeFocused();
  await choose.click();
  await page.getByRole('searchbox').fill(new URL('#/chain/one-dies', page.url()).href);
  await expectClean(page, '[role="dialog"]');
  await page.getByRole('button', { name: 'The run of this link' }).click();
  await expect(page.getByTestId('parting')).toHaveText('The runs differ from the start.');
  await page.goBack();
  await expect(page).toHaveURL(/crash/);
  await page.getByRole('button', { name: 'Back to the workbench' }).click();
  await known(page);
  await expect.poll(() => time(page)).toBe(1.5);
});

const WRONG = [
  ['one side only', './#/compare/raft%2Fstart-up'],
  ['a run that there is not', './#/compare/raft%2Fstart-up/raft%2Fnone'],
  ['a text that does not parse', './#/compare/raft%2Fstart-up/v1%2Fraft%3B%401s_explode_S1'],
  ['a damaged address', './#/compare/raft%2Fstart-up/%E0%A4%A'],
] as const;

test('an address that does not hold two runs says what is wrong', async ({ page }) => {
  for (const [name, address] of WRONG)
    await test.step(name, async () => {
      await page.goto(address);
      await expect(page.getByTestId('problems')).toBeVisible();
      await page.getByRole('button', { name: 'Back to my run' }).click();
      await known(page);
    });
});
