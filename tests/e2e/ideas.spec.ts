/** From a question to a big idea, its two runs, and on. */
import { expect, expectClean, test } from './lab.ts';

test('a question finds a definition, whose page contrasts two runs and leads on', async ({ page }) => {
  await page.goto('./#/topics');
  await expect(page.getByRole('link', { name: 'Split brain', exact: true })).toBeVisible();
  await page.getByRole('searchbox').fill('What is the CAP theorem');
  await expect(page.getByRole('main').getByRole('listitem').first()).toContainText('cannot be both consistent');
  await page.keyboard.press('Enter');
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('The CAP theorem');
  for (const name of ['Consistent, but not available', 'Available, but not consistent'])
    await expect(page.getByRole('region', { name }).getByRole('img')).toBeVisible();
  await expect(page.getByText('They do not prove it')).toBeVisible();
  await expectClean(page);

  await page.getByRole('link', { name: 'Open in the workbench' }).last().press('Enter');
  await expect(page.getByLabel('Title of the scenario')).toHaveValue('Available, but not consistent');
  await page.keyboard.press('Control+k');
  await page.getByRole('dialog').getByRole('combobox').fill('linearizability');
  await expect(page.getByRole('option').first()).toContainText('at one instant');
  await page.keyboard.press('Enter');
  await page
    .getByRole('link', { name: /^Quorums/ })
    .first()
    .click();
  await expect(page.getByRole('heading', { level: 1 })).toHaveText('Quorums');
  await page.getByRole('link', { name: /^Eventual consistency/ }).click();
  await page.getByRole('link', { name: 'Compare side by side' }).click();
  await expect(page.getByRole('button', { name: 'Play', exact: true })).toBeVisible();
});

test('a teacher guesses the address of an idea, presents it, takes its slides and compares its runs', async ({
  page,
}) => {
  await page.goto('./#/topic/kademlia');
  await expect(page.getByRole('link', { name: /Chord/ }).first()).toBeVisible();
  await expectClean(page);
  await page.goto('./#/topic/CAP%20theorem');
  await expect(page).toHaveURL(/#\/topic\/cap$/);
  await page.getByRole('button', { name: 'Present' }).click();
  for (const text of ['cannot be both consistent', 'must check with the primary', 'answers from its own copy']) {
    await expect(page.getByRole('main', { name: 'Presentation' })).toContainText(text);
    await page.keyboard.press('PageDown');
  }
  await expect(page.getByText('The three letters')).toBeVisible();
  await expectClean(page);

  await page.goBack();
  await page.getByRole('button', { name: 'Slides' }).click();
  await expect(page.getByText('Slide 1 of 8')).toBeVisible();
  const download = page.waitForEvent('download');
  await page.getByRole('button', { name: /Download slides/ }).click();
  expect((await download).suggestedFilename()).toMatch(/cap.*\.pptx$/i);
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Leave the lesson' }).click();
  await page.getByRole('link', { name: 'Compare side by side' }).click();
  await expect(page.getByTitle('Choose another run')).toHaveText([
    'Consistent, but not available',
    'Available, but not consistent',
  ]);
});
