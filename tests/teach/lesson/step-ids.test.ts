import { afterEach, expect, it, vi } from 'vitest';
import { readLesson } from '../../../src/teach/lesson/parse-lesson.ts';
import { printLesson } from '../../../src/teach/lesson/print-lesson.ts';
import { stepIds } from '../../../src/teach/lesson/step-ids.ts';
import { openPage } from '../../support/open-page.ts';

afterEach(() => void vi.unstubAllGlobals());

const file = (head: string, ...steps: string[]) =>
  `lesson: L\n${head}\n---\nrun: raft/start-up\n${steps.join('\n---\n')}`;

it('a link and saved progress open the same step after a rewrite', async () => {
  const page = await openPage();
  const { saveRunRecord } = await import('../../../src/app/document/saving/runs-database.ts');
  const { goToStep } = await import('../../../src/app/tools/lessons/lessons.ts');
  const save = (text: string, seen: number) =>
    saveRunRecord({ id: 'a', title: 'L', text, version: 1, at: 0, edited: 0 }, seen);
  const textAt = async (link: string) => {
    await page.visit(link);
    const open = page.lesson();
    return open?.lesson.steps[open.step]?.text;
  };
  const address = '#/lesson/yours/a';
  await save(file('', 'A', 'B', 'C'), 0);
  await page.visit(address);
  goToStep(1);
  const link = location.hash;
  await save(file('step ids: 4, 1, 3, 2', 'New', 'A', 'C', 'B'), 1);
  expect([await textAt(address), await textAt(link)]).toEqual(['B', 'B']);
  goToStep(1);
  expect([location.hash, await textAt(address)]).toEqual([`${address}/1`, 'A']);
  localStorage.removeItem('lightcone.lessons.v1');
  expect(await textAt(address)).toBe('New');
});

it('step ids are printed, and copies of steps get new ones', () => {
  const { lesson } = readLesson(file('Step IDs: 7 2', 'A', 'step ids: text'));
  expect(lesson.steps[1]?.text).toBe('step ids: text');
  const doubled = printLesson({ ...lesson, steps: [...lesson.steps, ...lesson.steps] });
  expect(stepIds(readLesson(doubled).lesson)).toEqual([7, 2, 8, 9]);
});

it.each([
  ['1', 'each step: 2, not 1'],
  ['1, 1', 'has 1 twice'],
  ['1, b', 'takes numbers'],
])('"step ids: %s" is refused', (ids, message) => {
  expect(readLesson(file(`step ids: ${ids}`, 'A', 'B')).problems).toMatchObject([
    { line: 2, message: expect.stringContaining(message) },
  ]);
});
