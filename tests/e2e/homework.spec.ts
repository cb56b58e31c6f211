/** Homework, from the teacher's link to the table and the LMS. */
import { readFileSync } from 'node:fs';
import { unzipSync } from 'fflate';
import { expect, expectClean, test } from './lab.ts';
import { vectorsOn } from './vectors.ts';

async function chooseHomework(page): Promise<string> {
  await page.goto('./#/practice/teach/vector/receive.send.timestamps.concurrent/10/123456');
  for (const name of [/Sending/, /All timestamps/, /Concurrent/])
    await page.getByRole('group', { name: 'Short questions' }).getByRole('checkbox', { name }).uncheck();
  // The note is about the link that was copied.
  const note = page.getByRole('status').filter({ hasText: /cop(?:ied|y)/ });
  await page.getByRole('button', { name: 'Copy link' }).click();
  await expect(note).toBeVisible();
  await page.getByRole('combobox', { name: 'Questions' }).selectOption('2');
  await expect(note).toHaveCount(0);
  const link = page.getByRole('textbox', { name: 'Link for the students' });
  const chosen = await link.inputValue();
  await page.reload();
  await expect(link).toHaveValue(chosen);
  return chosen;
}

/** The student hands in a file, and the teacher opens it. */
async function collect(page, file: string): Promise<void> {
  await page.getByRole('button', { name: 'Hand in' }).click();
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Save as a file' }).click();
  await (await saving).saveAs(file);

  await page.goto('./#/practice/marks');
  await page.locator('input[type="file"]').setInputFiles(file);
}

test('homework goes from a link to the teacher’s table, on a phone', async ({ page }, info) => {
  const link = await chooseHomework(page);
  await expect(page.getByText('This is not a secure exam.')).toBeVisible();
  await expect(page.frameLocator('iframe').getByRole('heading', { name: /^Key to .* variant B$/ })).toBeAttached();
  await expectClean(page);

  await page.setViewportSize({ width: 360, height: 700 });
  await page.goto(link);
  await page.getByRole('textbox', { name: /Your name/ }).fill('Ann Lee');
  await page.getByRole('button', { name: 'Start' }).click();
  await page.getByRole('textbox').fill((await vectorsOn(page)).right.join(' '));
  await page.getByRole('button', { name: 'Check' }).click();
  await page.reload();
  await page.getByRole('button', { name: 'Another student' }).click();
  await page.getByRole('button', { name: 'Continue as Ann Lee' }).click();
  await page.getByRole('textbox', { name: 'Your answer' }).fill('9 9 9');
  await page.getByRole('button', { name: 'Check' }).click();
  await expectClean(page);
  await page.getByRole('button', { name: 'Finish' }).click();
  await collect(page, info.outputPath('ann.txt'));
  await expect(page.getByRole('row', { name: /Ann Lee/ })).toHaveText(
    /^Ann Lee✓ right✗ wrong: \[9,9,9] \(key: \[.*]\)1 of 2$/,
  );
  await expectClean(page);
});

test('in an LMS, the student’s id chooses the questions, and the LMS hears the score', async ({ page }, info) => {
  await chooseHomework(page);
  const saving = page.waitForEvent('download');
  await page.getByRole('button', { name: 'Package for an LMS' }).click();
  await (await saving).saveAs(info.outputPath('homework.zip'));
  const zip = unzipSync(readFileSync(info.outputPath('homework.zip')));
  await page.route('**/lms/**', (route) => {
    const name = new URL(route.request().url()).pathname.split('/').at(-1) ?? '';
    if (name === 'scorm12.js') return route.fulfill({ path: 'node_modules/scorm-again/dist/scorm12.min.js' });
    const player = `<!doctype html><title>LMS</title><script src="scorm12.js"></script>
      <script>
        window.API = new Scorm12API({ autocommit: false });
        API.loadFromJSON({ core: { student_id: 'u4711' }, suspend_data: sessionStorage.getItem('saved') ?? '' });
      </script>
      <iframe title="Homework" width="1000" height="800" src="index.html"></iframe>`;
    return route.fulfill({ contentType: 'text/html', body: zip[name] ? Buffer.from(zip[name]) : player });
  });
  await page.goto('./lms/player');
  const homework = page.frameLocator('iframe');
  const result = () => page.evaluate("API.cmi.core.score.raw + ' ' + API.cmi.core.lesson_status");
  await homework.getByRole('textbox', { name: 'Your answer' }).fill((await vectorsOn(homework)).right.join(' '));
  await homework.getByRole('button', { name: 'Check' }).click();
  await expect.poll(result).toBe('50 incomplete');

  await page.evaluate("sessionStorage.setItem('saved', API.cmi.suspend_data)");
  await page.reload();
  await expect(homework.getByText('u4711: 1 of 2 answered, 1 right')).toBeVisible();
  await homework.getByRole('textbox', { name: 'Your answer' }).fill('9 9 9');
  await homework.getByRole('button', { name: 'Check' }).click();
  await expect.poll(result).toBe('50 completed');
});

test('a lecture leads to homework on its topics, and the teacher changes them', async ({ page }) => {
  await page.goto('./#/practice/teach/lamport/send.receive/vector/receive/2/123456');
  await expect(page.getByRole('textbox', { name: 'Link for the students' })).toHaveValue(/v2\/lamport/);
  await expect(page.getByText('You chose 3 kinds but fewer questions')).toBeVisible();
  await page.goto('./#/course/mit');
  await page.getByRole('link', { name: 'Lecture 14: make homework or a worksheet' }).click();
  await page.getByRole('combobox', { name: 'Questions' }).selectOption('2');
  const link = page.getByRole('textbox', { name: 'Link for the students' });
  await expect(link).toHaveValue(/v4\/two-phase-commit\/[^/]+\/consensus\/paper-[^/]+\/2\/\d+$/);
  const short = page.getByRole('group', { name: 'Paxos' }).getByRole('group', { name: 'Short questions' });
  await expect(short.getByRole('checkbox')).not.toBeChecked();
  await page.getByRole('combobox', { name: 'Another topic' }).selectOption('ntp');
  await page.getByRole('button', { name: 'Add topic' }).click();
  await expect(link).toHaveValue(/ntp\/offset.delay\/3\/\d+$/);
  await page.reload();
  await page.getByRole('button', { name: 'Remove topic' }).first().click();
  await expect(link).toHaveValue(/v4\/consensus\/[^/]+\/ntp\//);
  await expect(page.frameLocator('iframe').getByRole('heading', { name: /^Key to Paxos · .* B$/ })).toBeAttached();
  await expectClean(page);
});

test('a table that is partly right earns a part of a point, also in the teacher’s table', async ({ page }, info) => {
  await page.goto('./?student=Ann#/practice/v2/consensus/occur-acceptors/vector/receive/2/123456');
  const no = page.getByRole('radio', { name: 'no' });
  await no.first().waitFor();
  for (const one of await no.all()) await one.check();
  await page.getByRole('radio', { name: 'yes' }).first().check();
  await page.getByRole('button', { name: 'Check' }).click();
  await page.getByRole('button', { name: 'Next question' }).click();
  await page.getByRole('textbox').fill((await vectorsOn(page)).right.join(' '));
  await page.getByRole('button', { name: 'Check' }).click();
  await page.reload();
  await expect(page.getByText(/Ann: 2 of 2 answered, points: 1\.\d/)).toBeVisible();
  await expectClean(page);
  await collect(page, info.outputPath('ann.txt'));
  await expect(page.getByRole('row', { name: /Ann/ })).toHaveText(
    /^Ann◐ 0\.(\d+) points, wrong: .*: (?:yes|no) \(key: (?:yes|no)\)✓ right1\.\1 of 2$/,
  );
  await expectClean(page);
});

test('a full storage warns at the first answer, offers it as a file, and saves it once there is room', async ({
  page,
}) => {
  await page.setViewportSize({ width: 390, height: 844 });
  await page.goto('./#/practice/v1/vector/receive/2/123456');
  await page.getByRole('textbox', { name: /Your name/ }).fill('Ann');
  await page.getByRole('button', { name: 'Start' }).click();
  await page.getByRole('textbox', { name: 'Your answer' }).waitFor();
  await page.evaluate(() => {
    let text = '';
    for (let size = 2 ** 23; size >= 1; size /= 2)
      try {
        localStorage.setItem('lightcone.log-hints.v1', text + ' '.repeat(size));
        text += ' '.repeat(size);
      } catch {}
  });
  await page.getByRole('textbox', { name: 'Your answer' }).fill('9 9 9');
  await page.getByRole('button', { name: 'Check' }).click();
  const alert = page.getByRole('alert').filter({ hasText: 'storage is full' });
  const saving = page.waitForEvent('download');
  await alert.getByRole('button', { name: 'Save all to a file' }).click();
  expect(readFileSync(await (await saving).path(), 'utf8')).toMatch(/"given": "\D?9\D+9\D+9/);
  await expectClean(page);
  await alert.getByRole('link', { name: 'Choose what to delete' }).click();
  await page.getByRole('button', { name: 'Delete Hints for logs' }).click();
  await expect(alert).toHaveCount(0);
  await page.goBack();
  await page.reload();
  await expect(page.getByText(/1 of 2 answered/)).toBeVisible();
});
