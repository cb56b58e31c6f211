/** The lab as one HTML file: opened from disk, with every request refused. */

import { resolve } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from './lab.ts';
import { expectLicenses } from './licenses.ts';

/** Written by `npm run build:single`. */
const LAB = pathToFileURL(resolve('dist/lightcone.html')).href;

const LESSON = `lesson: Who leads?

---
run: raft/start-up
at: 0s
until: 150ms

Five processes "start" & wait.
`;

test.use({ offline: true, isFirstVisit: true });

test('plays from disk, with its links, other protocols and background threads', async ({ page }) => {
  await page.goto(`${LAB}#/two-phase-commit/all-vote-yes`);
  await expect(page.getByRole('heading', { name: /^Lightcone: / })).toBeAttached();
  // The reset of buttons must rank below their styles.
  await expect(page.getByRole('button', { name: 'Share' })).toHaveCSS('border-top-style', 'solid');
  await page.goto(`${LAB}#/manual/code`);
  await expect(page.getByRole('heading', { name: 'Code API' })).toBeVisible();
  await expectLicenses(page);
  await page.goto(`${LAB}#/history`);
  await page
    .getByLabel('History as text')
    .fill('{:process 0, :type :invoke, :f :write, :value 1}\n{:process 0, :type :ok, :f :write, :value 1}\n');
  await page.getByRole('button', { name: 'Check', exact: true }).click();
  await expect(page.getByTestId('history-verdict')).toHaveText(/^Linearizable: /);
});

test('saves a lesson as such a file, which opens with it', async ({ page }, info) => {
  await page.goto(LAB);
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  const dropped = await page.evaluateHandle((text) => {
    const data = new DataTransfer();
    data.items.add(new File([text], 'who-leads.lesson'));
    return data;
  }, LESSON);
  await page.dispatchEvent('body', 'drop', { dataTransfer: dropped });
  await page.getByRole('button', { name: 'Edit a copy' }).click();
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: /One HTML file/ }).click();
  const file = info.outputPath('who-leads.html');
  await (await saving).saveAs(file);
  await page.goto(pathToFileURL(file).href);
  await expect(page.getByRole('complementary', { name: 'Lesson: Who leads?' })).toContainText(
    'Five processes "start" & wait.',
  );
});
