/** Export all and its import carry all progress from one browser to another. */
import { afterAll, expect, it, vi } from 'vitest';
import { NO_PROGRESS } from '../../../../src/app/document/open/lesson-progress.ts';
import { released } from '../../../released/released.ts';
import { openPage } from '../../../support/open-page.ts';

afterAll(() => void vi.unstubAllGlobals());

const storageOf = (parts: object) =>
  Object.fromEntries(Object.entries(parts).map(([name, value]) => [`lightcone.${name}.v1`, JSON.stringify(value)]));
const stored = (name: string) => JSON.parse(localStorage.getItem(`lightcone.${name}.v1`));
const grade = (given: string) => ({ question: '1.1', given, solved: given === 'yes' });
const SHEET = { lesson: 'A', learner: 'Ann', steps: [] };

async function exportOf(storage: object, runs = []): Promise<string> {
  await openPage(storage);
  const progress = (await import('../../../../src/app/pages/your-runs/all-progress.ts')).allProgress();
  return (await import('../../../../src/app/pages/your-runs/runs-file.ts')).runsFile({ runs, maps: [], progress });
}

async function importText(text: string): Promise<string> {
  return (await import('../../../../src/app/pages/your-runs/yours-page.tsx')).importFiles([
    new File([text], 'all.json'),
  ]);
}

it('brings what releases stored into an empty browser, once', async () => {
  const storage = {
    ...JSON.parse(released('3dd331ab/local-storage.json')),
    ...JSON.parse(released('efd0287b/local-storage.json')),
    ...storageOf({ collected: [{ sheet: SHEET }] }),
  };
  const file = await exportOf(storage);
  await openPage();
  for (const _ of [1, 2]) expect(await importText(file)).toBe('Progress and answers imported.');
  for (const name of ['lessons', 'practice', 'homework', 'puzzles', 'exercises', 'collected'])
    expect(stored(name), name).toMatchObject(JSON.parse(storage[`lightcone.${name}.v1`]));
});

it('adds to what is there', async () => {
  const workOf = (key: number, name: string) => ({
    lessons: { a: { ...NO_PROGRESS, answers: { [key]: 'a' }, right: [key] } },
    practice: { 'raft/vote': [true, key === 0], 'raft/log': [true, key === 1] },
    homework: { h: ['Ann', name].map((one) => ({ name: one, answers: { [key]: grade('yes') } })) },
    puzzles: { a: 8 + key, b: 8 - key },
    collected: [{ sheet: { ...SHEET, learner: name } }],
  });
  const file = await exportOf(storageOf(workOf(1, 'Wei Li')));
  await openPage(storageOf(workOf(0, 'Li Wei')));
  expect(await importText(file)).toBe('Progress and answers imported.');
  expect(stored('lessons').a.right).toEqual([0, 1]);
  expect(stored('practice')).toEqual({ 'raft/vote': [true, true], 'raft/log': [true, true] });
  expect(stored('homework').h.map(({ name, answers }) => `${name} ${Object.keys(answers)}`)).toEqual([
    'Ann 0,1',
    'Li Wei 0',
    'Wei Li 1',
  ]);
  expect(stored('puzzles')).toEqual({ a: 8, b: 7 });
  expect(stored('collected')).toHaveLength(2);
});

it.each([
  (given) => ({ homework: { h: [{ name: 'Ann', answers: { 0: grade(given) } }] } }),
  (given) => ({ lessons: { a: { ...NO_PROGRESS, answers: { 0: given } } } }),
])('replaces no first answer, and says so: %#', async (workWith) => {
  const file = await exportOf(storageOf(workWith('yes')));
  await openPage(storageOf(workWith('no')));
  expect(await importText(file)).toContain('other first answers');
  expect({ ...localStorage }).toMatchObject(storageOf(workWith('no')));
});

it('keeps progress with a run or lesson that gets a new id', async () => {
  const run = { id: 'a', title: '', text: 'raft', version: 1, at: 0, edited: 1, revision: 1 };
  const work = { exercises: [{ run: 'a', text: 'task' }], lessons: { 'yours/a': NO_PROGRESS } };
  const file = await exportOf(storageOf(work), [run]);
  await openPage();
  const { addRuns, allRuns } = await import('../../../../src/app/document/saving/runs-database.ts');
  await addRuns([{ ...run, text: 'vector' }]);
  await importText(file);
  const { id } = (await allRuns()).find(({ text }) => text === 'raft');
  expect([stored('exercises')[0].run, ...Object.keys(stored('lessons'))]).toEqual([id, `yours/${id}`]);
});

it('adds no run that is here already, under whatever id', async () => {
  const run = { id: 'a', title: '', text: 'raft', version: 1, at: 0, edited: 1, revision: 1 };
  const file = await exportOf({}, [run]);
  await openPage();
  const { addRuns, allRuns } = await import('../../../../src/app/document/saving/runs-database.ts');
  const { importFiles } = await import('../../../../src/app/pages/your-runs/yours-page.tsx');
  await addRuns([{ ...run, text: 'raft\ntitle "Renamed"' }]);
  for (const _ of [1, 2]) {
    await importText(file);
    await importFiles(['a', 'b'].map((name) => new File(['vector seed=3'], `${name}.scenario`)));
  }
  expect(await allRuns()).toHaveLength(3);
});

it('names a damaged part, and says when storage is full', async () => {
  const file = await exportOf(storageOf({ puzzles: { a: 8 } }));
  await openPage();
  expect(await importText(file.replace('8', '"8"'))).toContain('damaged at progress.puzzles.a');
  localStorage.setItem = () => {
    throw new DOMException('', 'QuotaExceededError');
  };
  expect(await importText(file)).toContain('no room');
});
