/** Homework: an answer that the lab gave away earns no points, and the teacher's table says what happened. */
import { afterEach, expect, it, vi } from 'vitest';
import { mergeProgress, NO_PROGRESS } from '../../../../src/app/document/open/lesson-progress.ts';
import { packCode } from '../../../../src/core/scenario/link/packing.ts';
import { openPage } from '../../../support/open-page.ts';

const NAME = `v1/${packCode(`lesson: Homework
version: 2
---
run: isolation/write-skew

question: Who commits first?
- C1
  right
- C2 does
---
question: Who commits last?
press: process
answer: C1
---
question: Which link?
press: link
answer: S1-C1
---
run: raft/start-up

task: Crash S1.
solved when: crash on S1
solution:
  + @1s crash S1`)}`;

afterEach(() => void vi.unstubAllGlobals());

async function openHomework(stored = {}, search = '') {
  const page = await openPage(stored, search);
  await page.visit(`#/lesson/${NAME}/1`);
  const lessons = await import('../../../../src/app/tools/lessons/lessons.ts');
  const sheets = await import('../../../../src/teach/answers/answer-sheet.ts');
  return {
    ...page,
    ...lessons,
    ...(await import('../../../../src/app/document/open/presenting.ts')),
    ...(await import('../../../../src/app/tools/present/slides.ts')),
    answer(given: string) {
      lessons.answer(given);
      page.session.compute(Infinity, Infinity);
    },
    async row() {
      const { sheetOf } = await import('../../../../src/app/tools/class-answers/lesson-sheet.ts');
      const link = await sheets.sheetAddress(sheetOf(page.lesson().lesson, page.lesson().progress, 'Ann'));
      const [sheet] = (await sheets.readSheets(link)).sheets;
      return [1, 2, 3].map((step) => sheets.cellText(sheet, step));
    },
  };
}

const onWall = (act) => (page) => {
  page.present();
  act(page);
  page.stopPresenting();
};
const ROUTES = Object.entries({
  'Page Down on the wall': onWall((page) => page.turnSlide(1)),
  'a wrong choice on the wall': onWall((page) => page.answer('b')),
  'the notes': onWall((page) => page.handleRemote({ kind: 'seen' })),
  'a later step': (page) => page.goToStep(1),
  'the editor': (page) => page.visit(`#/write/${NAME}`),
});

it.each(ROUTES)('an answer earns no point after %s, even after a reload', async (_, look) => {
  await look(await openHomework());
  const page = await openHomework({ ...localStorage });
  page.answer('a');
  expect(page.lesson()).toMatchObject({ answering: { isRight: true }, progress: { right: [] } });
  expect(await page.row()).toEqual(['looked ahead: Alice', 'skipped', 'skipped']);
});

it.each(ROUTES)('an answer that was given before %s keeps its point', async (_, look) => {
  const page = await openHomework();
  page.answer('a');
  await look(page);
  expect((await (await openHomework({ ...localStorage })).row())[0]).toBe('yes');
});

it('a link to a later step, going back, and a question on the wall cost nothing', async () => {
  const page = await openHomework();
  await page.visit(`#/lesson/${NAME}/4`);
  page.goToStep(0);
  onWall(page.resetQuestion)(page);
  page.answer('a');
  expect(page.lesson().progress).toMatchObject({ right: [0], revealed: [] });
});

it('the editor counts in a tab that was open before, and gives solutions away too', async () => {
  await (await openHomework()).visit(`#/write/${NAME}`);
  const stored = { ...localStorage };
  const page = await openHomework();
  Object.assign(localStorage, stored);
  page.answer('a');
  expect(page.lesson().progress).toMatchObject({ right: [], revealed: [0, 1, 2], shown: [3] });
});

it('the key for Present gives no free tries in a frame', async () => {
  const page = await openHomework({}, '?embed');
  page.present();
  page.answer('b');
  expect(page.lesson().progress.answers).toEqual({ 0: 'b' });
});

it('the table has the names of each question’s own picture', async () => {
  const page = await openHomework();
  for (const [step, given] of ['b', 'C2', 'S1-C2'].entries()) {
    page.answer(given);
    page.goToStep(step + 1);
  }
  expect(await page.row()).toEqual(['no: Bob does', 'no: Bob', 'no: Database–Bob']);
});

it('the earlier of two records decides whether an answer counts', () => {
  const right = { ...NO_PROGRESS, answers: { 0: 'a' }, right: [0] };
  const revealed = { ...NO_PROGRESS, revealed: [0] };
  expect(mergeProgress(right, revealed)).toEqual(right);
  expect(mergeProgress(revealed, right)).toMatchObject({ right: [], revealed: [0] });
});

it('a lesson starts again without answers, also after a reload, and the first attempt can still be handed in', async () => {
  const first = await openHomework();
  first.answer('b');
  first.goToStep(2);
  const [row, { progress }] = [await first.row(), first.lesson()];
  first.startAgain();
  first.startAgain();
  expect(first.lesson()).toMatchObject({ attempt: 2, step: 0, progress: NO_PROGRESS });

  const second = await openHomework({ ...localStorage });
  expect(second.lesson().answering.status).toBe('waiting');
  second.answer('a');
  expect((await second.row())[0]).toBe('yes');
  const { readProgress } = await import('../../../../src/app/tools/lessons/stored-progress.ts');
  expect(Object.values(readProgress())).toEqual([second.lesson().progress]);
  second.goToAttempt(1);
  expect(second.lesson()).toMatchObject({ step: 2, progress });
  expect(await second.row()).toEqual(row);
  second.startAgain();
  expect(second.lesson().attempt).toBe(3);
});

it('a tab stays with its attempt when another tab starts again, and Export all has both', async () => {
  const page = await openHomework();
  const stored = await import('../../../../src/app/tools/lessons/stored-progress.ts');
  stored.writeProgress(NAME, { ...NO_PROGRESS, answers: { 0: 'b' } }, 2);
  stored.chooseAttempt(NAME, 2);
  page.answer('a');
  const { allProgress } = await import('../../../../src/app/pages/your-runs/all-progress.ts');
  const { lessons } = allProgress();
  expect([1, 2].map((attempt) => lessons[stored.attemptKey(NAME, attempt)].answers)).toEqual([{ 0: 'a' }, { 0: 'b' }]);
});

it.each([
  ['raft/electing-a-leader/5', true],
  ['two-phase-commit/all-or-nothing/7', false],
])('the what-if of %s hides its sentences only if it is silent: %s', async (step, hidesNotes) => {
  const page = await openHomework();
  await page.visit(`#/lesson/${step}`);
  page.answer('a');
  const { useUi } = await import('../../../../src/app/document/session/ui.ts');
  expect([page.lesson().answering.status, useUi.getState().hidesNotes]).toEqual(['wrong', hidesNotes]);
});
