/** A lesson inside a course: a page that speaks SPLICE, and an LMS that plays a SCORM package. */
import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { expect, expectClean, openFront, test } from './lab.ts';

const LESSON = `lesson: Votes in a course

---
run: raft/start-up
at: 0s
until: 150ms

question: How many votes does a leader of five need?
- Three
  right
- Five

---
Done.
`;

/** The address of a lesson that was sent as a file. */
async function open(page: import('@playwright/test').Page): Promise<string> {
  await openFront(page);
  await page.getByRole('button', { name: 'Pause', exact: true }).waitFor();
  const data = await page.evaluateHandle((text) => {
    const dropped = new DataTransfer();
    dropped.items.add(new File([text], 'votes.lesson'));
    return dropped;
  }, LESSON);
  await page.dispatchEvent('body', 'drop', { dataTransfer: data });
  await expect(page.getByRole('complementary', { name: 'Lesson: Votes in a course' })).toBeVisible();
  return page.evaluate(() => location.hash);
}

test('tells a course page score and state by SPLICE, and goes on from what the page has kept', async ({ page }) => {
  const hash = await open(page);
  await page.route('**/course', (route) =>
    route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><title>Course</title><iframe title="Lesson" width="1000" height="800"></iframe><script>
        const heard = [];
        let kept = JSON.parse(sessionStorage.getItem('kept') ?? 'null') ?? undefined;
        addEventListener('message', ({ data, source }) => {
          heard.push(data);
          if (data.subject === 'SPLICE.reportScoreAndState') sessionStorage.setItem('kept', JSON.stringify(data.state));
          if (data.subject === 'SPLICE.getState')
            source.postMessage({ subject: 'SPLICE.getState.response', message_id: data.message_id, state: kept }, '*');
        });
        document.querySelector('iframe').src = './?embed' + ${JSON.stringify(hash)};
      </script>`,
    }),
  );
  await page.goto('./course');
  const lesson = page.frameLocator('iframe');
  await lesson.getByRole('radio', { name: 'Three' }).check();
  await lesson.getByRole('button', { name: 'Answer', exact: true }).click();
  await expect(lesson.getByText('Right.')).toBeVisible();
  const score = () =>
    page.evaluate("heard.filter(({ subject }) => subject === 'SPLICE.reportScoreAndState').at(-1)?.score");
  await expect.poll(score).toBe(1);
  // Only the course knows: the browser has stored nothing.
  await page.reload();
  await expect(lesson.getByText('Right.')).toBeVisible();
});

test('is a SCORM package whose LMS hears the score of each learner', async ({ page }, info) => {
  await open(page);
  await page.getByRole('button', { name: 'Edit a copy' }).click();
  await page.getByRole('button', { name: 'Show anyway' }).click();
  await page.getByRole('button', { name: 'Export', exact: true }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('menuitem', { name: /Package for an LMS/ }).click();
  const file = info.outputPath('votes.zip');
  await (await saving).saveAs(file);
  const zip = unzipSync(readFileSync(file));
  await page.route('**/lms/**', (route) => {
    const name = new URL(route.request().url()).pathname.split('/').at(-1) ?? '';
    if (name === 'scorm12.js') return route.fulfill({ path: 'node_modules/scorm-again/dist/scorm12.min.js' });
    const body = zip[name];
    if (body !== undefined) return route.fulfill({ contentType: 'text/html', body: Buffer.from(body) });
    return route.fulfill({
      contentType: 'text/html',
      body: `<!doctype html><title>LMS</title><script src="scorm12.js"></script>
        <script>
          window.API = new Scorm12API({ autocommit: false });
          API.loadFromJSON(JSON.parse(sessionStorage.getItem('record') ?? '{}'));
        </script>
        <iframe title="Lesson" width="1000" height="800" src="index.html"></iframe>`,
    });
  });
  await page.goto('./lms/player');
  const lesson = page.frameLocator('iframe');
  await lesson.getByRole('radio', { name: 'Three' }).check();
  await lesson.getByRole('button', { name: 'Answer', exact: true }).click();
  const result = () => page.evaluate("API.cmi.core.score.raw + ' ' + API.cmi.core.lesson_status");
  await expect.poll(result).toBe('100 completed');
  const saved = await page.evaluate('API.cmi.suspend_data');

  // The next learner in the same browser has an empty record.
  await page.reload();
  await expect(lesson.getByRole('radio', { name: 'Three' })).toBeEnabled();
  await lesson.getByRole('button', { name: 'Skip' }).click();
  await expect.poll(result).toBe('0 incomplete');

  // The first one reviews the attempt, which the LMS has passed.
  const core = { lesson_status: 'passed', lesson_mode: 'review', score: { raw: '100' } };
  await page.evaluate((text) => sessionStorage.setItem('record', text), JSON.stringify({ core, suspend_data: saved }));
  await page.reload();
  await expect(lesson.getByText('Right.')).toBeVisible();
  await expect(lesson.getByText('The course records no score for this visit.')).toBeVisible();
  await lesson.getByRole('button', { name: 'Next', exact: true }).click();
  await lesson.getByRole('button', { name: 'Finish' }).click();
  expect(await result()).toBe('100 passed');

  await page.goto('./lms/index.html');
  await expect(page.getByText('No course or LMS can be reached.')).toBeVisible();
  await expectClean(page);
});
