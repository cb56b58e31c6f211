/** Course maps: a student follows a book, and a teacher makes a map and shares it. */
import { readFileSync } from 'node:fs';
import type { Page } from '@playwright/test';
import { expect, expectClean, openFront, test } from './lab.ts';
import { pageElsewhere } from './screen.ts';

const LESSON = 'lesson: Our warm-up\n---\nrun: raft/start-up\n\nFive servers start.\n---\nOne of them leads.\n';
const RUN = 'raft seed=7 duration=1s\ntitle "Our example"\n';

const button = (page: Page, name: string) => page.getByRole('button', { name, exact: true });
const lecture = (page: Page, number: number) => page.getByRole('region', { name: `Lecture ${number}` });

async function add(page: Page, number: number, typed: string, option: RegExp): Promise<void> {
  await lecture(page, number)
    .getByRole('button', { name: /^Add a topic/ })
    .press('Enter');
  await page.getByRole('combobox').fill(typed);
  await expect(page.getByRole('option', { selected: true })).toHaveText(option);
  await page.keyboard.press('Enter');
}

test('from the first screen by a chapter of the book to the lesson on fencing, and back', async ({ page }) => {
  await openFront(page);
  await page.getByRole('link', { name: 'Courses', exact: true }).click();
  await page.getByRole('link', { name: /Data-Intensive.*first edition/ }).click();
  await page.getByRole('button', { name: /The Trouble with Distributed Systems/ }).click();
  await expect(page.getByRole('heading', { name: /^Chapter 8/ })).toBeInViewport();
  const lesson = page.locator('main a[href^="#/lesson/fencing/"]').first();
  await lesson.click();
  await page.getByRole('link', { name: 'DDIA · Chapter 8' }).click();
  await expect(lesson).toBeInViewport();
  await lesson.click();
  await expect(page.getByRole('link', { name: 'DDIA · Chapter 8' })).toBeVisible();
  await page.goBack();
  await expect(lesson).toBeInViewport();
  await page.reload();
  await expect(page.getByRole('heading', { name: /^Chapter 8/ })).toBeInViewport();
});

test('a map of three lectures is made, shared, and opens whole in another browser', async ({ page, browser }) => {
  await page.goto('./#/yours');
  const file = (name: string, text: string) => ({ name, mimeType: 'text/plain', buffer: Buffer.from(text) });
  await page.locator('input[type=file]').setInputFiles([file('a.lesson', LESSON), file('a.scenario', RUN)]);
  await expect(page.getByText('Our warm-up')).toBeVisible();
  await page.getByRole('link', { name: 'Courses', exact: true }).click();
  await button(page, 'New map').click();
  await page.getByLabel('Course title').fill('Systems <b>101</b>');
  await lecture(page, 1).getByLabel('Title').fill('Locks');
  await lecture(page, 1).getByLabel('Note').fill('Before class.');
  for (const title of ['Time', 'Raft']) {
    await button(page, 'Add a lecture').click();
    await page.keyboard.type(title);
  }
  await add(page, 1, 'fencing', /Topic$/);
  await add(page, 2, 'https://example.org/lab/#/lesson/lamport/one-counter/2', /Add this link/);
  await add(page, 3, 'our example', /^Our example/);
  await add(page, 3, 'warm-up', /^Our warm-up/);
  await add(page, 3, 'javascript:alert(1)', /Add this link/);
  await expect(page.getByRole('alert')).toContainText('leads to no topic, lesson or run');
  await expectClean(page, '[role=dialog]');
  await page.keyboard.press('Escape');
  await expect(lecture(page, 3).getByRole('button', { name: /^Add a topic/ })).toBeFocused();

  await button(page, 'Move up: Our warm-up').press('Enter');
  await button(page, 'Move up: Lecture 3').press('Enter');
  await page.keyboard.press('Enter');
  await button(page, 'Remove: Lecture 2').press('Enter');
  await button(page, 'Undo').press('Enter');
  await page.reload();
  await expect(lecture(page, 1).getByRole('listitem')).toHaveText(['Lesson Our warm-up', 'Run Our example']);
  await expectClean(page);
  await button(page, 'Share this map').click();
  const link = await page.getByRole('textbox', { name: 'Link' }).inputValue();
  const [download] = await Promise.all([page.waitForEvent('download'), button(page, 'Save as a file').click()]);

  const student = await pageElsewhere(browser);
  await student.goto(link);
  await expect(student.getByRole('heading', { level: 1 })).toHaveText('Systems <b>101</b>');
  const lectures = ['Lecture 1 Raft', 'Lecture 2 Locks', 'Lecture 3 Time'];
  await expect(student.getByRole('heading', { level: 2 })).toHaveText(lectures);
  await expectClean(student);
  await student.getByRole('link', { name: /Our warm-up/ }).click();
  await button(student, 'Next').click();
  await button(student, 'Finish').click();
  await student.goBack();
  await expect(student.getByText('1 of 3 lessons finished')).toBeVisible();
  await student.getByRole('link', { name: /Our example/ }).click();
  await expect(student.getByRole('heading', { level: 1 })).toContainText('Our example');

  const dataTransfer = await student.evaluateHandle(
    (text) => {
      const dropped = new DataTransfer();
      dropped.items.add(new File([text], 'map.txt'));
      return dropped;
    },
    readFileSync(await download.path(), 'utf8'),
  );
  await student.dispatchEvent('body', 'drop', { dataTransfer });
  await expect(student.getByRole('heading', { level: 2 })).toHaveText(lectures);

  await page.goto('./#/yours');
  const [all] = await Promise.all([page.waitForEvent('download'), button(page, 'Export all').click()]);
  await student.goto(page.url());
  await student.getByLabel('Files with runs').setInputFiles(await all.path());
  await expect(student.getByText('2 runs imported. 1 course map imported')).toBeVisible();
  await student.getByRole('link', { name: 'Courses', exact: true }).click();
  await student.getByRole('link', { name: /^Systems <b>101/ }).click();
  await expect(student.getByRole('heading', { level: 2 })).toHaveText(lectures);
  await student.context().close();
});
