/** Answers outlast an older tab, a reload, and the back/forward cache. */
import { readFileSync } from 'node:fs';
import { packCode } from '../../src/core/scenario/link/packing.ts';
import { expect, expectClean, test } from './lab.ts';

const HOMEWORK = '#/practice/v1/lamport/send/2/123456';
const LESSON = `#/lesson/v1/${packCode('lesson: Votes\n---\nrun: raft/start-up\nquestion: How many?\n- Three\n  right\n- Five\n---\nDone.\n')}`;

// Playwright switches the cache off, and Chromium's headless shell has none unless it is asked for.
test.use({
  launchOptions: ({ launchOptions }, use) =>
    use({
      ...launchOptions,
      args: [...launchOptions.args, '--enable-bfcache'],
      ignoreDefaultArgs: ['--disable-back-forward-cache'],
    }),
});

const press = (page, name: string) => page.getByRole('button', { name, exact: true }).click();

test('an older tab hands in the other tab’s answer, and the table outlasts a reload', async ({ page, context }) => {
  await page.goto(`./${LESSON}/2`);
  await press(page, 'Finish');
  const other = await context.newPage();
  await other.goto(`./${LESSON}/1`);
  await other.getByRole('radio', { name: 'Three' }).check();
  await press(other, 'Answer');
  await expect(other.getByText('Right.')).toBeVisible();
  await other.close();

  await press(page, 'Hand in');
  await page.getByRole('textbox', { name: 'Your name' }).fill('Ann');
  const saving = page.waitForEvent('download');
  await press(page, 'Save as a file');
  await page.goto(readFileSync(await (await saving).path(), 'utf8').trim());
  await expect(page.getByRole('row', { name: /Ann/ })).toHaveText('Ann✓ yes1 of 1');
  await page.reload();
  await expect(page.getByRole('row', { name: /Ann/ })).toHaveText('Ann✓ yes1 of 1');
  await expectClean(page);
});

test('an LMS hears an answer after Back', async ({ page }) => {
  await page.route('**/player', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><meta charset="utf-8"><title>LMS</title><link rel="icon" href="data:,">
        <script>${readFileSync('node_modules/scorm-again/dist/scorm12.min.js', 'utf8')}</script>
        <script>
          window.API = new Scorm12API({ autocommit: false });
          API.loadFromJSON({ core: { student_id: 'u4711' } });
          // Playwright loses the frames of a restored page, so the page itself answers and reports.
          addEventListener('pageshow', ({ persisted }) => persisted && setTimeout(() => {
            const field = frames[0].document.querySelector('input');
            field.value = '999';
            field.form.requestSubmit();
            localStorage.setItem('heard', 'restored ' + API.cmi.suspend_data);
          }));
        </script>
        <iframe title="Homework" width="1000" height="800" src="./?embed${HOMEWORK}"></iframe>`,
    }),
  );
  const witness = await page.context().newPage();
  await witness.goto('./#/yours');
  await page.goto('./player');
  await expect(page.frameLocator('iframe').getByRole('textbox', { name: 'Your answer' })).toBeVisible();
  await page.goto('./#/yours');
  await page.evaluate(() => void setTimeout(() => history.back()));
  await expect.poll(() => witness.evaluate(() => String(localStorage.getItem('heard')))).toContain('"given":"999"');
});
