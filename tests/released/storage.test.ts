/** What a release left in the browser is taken up whole. */
import { afterEach, describe, expect, it, vi } from 'vitest';
import { keyOfStep } from '../../src/teach/lesson/ids.ts';
import { ourLessons } from '../../src/teach/lesson/our-lessons.ts';
import { runTextAt } from '../../src/teach/lesson/step-run.ts';
import { truthOf } from '../../src/teach/lesson/truth.ts';
import { findText, runText } from '../support/gallery-run.ts';
import { openPage } from '../support/open-page.ts';
import { released } from './released.ts';

afterEach(() => void vi.unstubAllGlobals());

async function progressIn(stored: object) {
  await openPage(stored);
  return (await import('../../src/app/tools/lessons/stored-progress.ts')).readProgress();
}

const lessons = (records: object) => ({ 'lightcone.lessons': JSON.stringify(records) });

describe('the storage of 5a396ced', () => {
  it('goes on under a key with a version, and stays as it was for a page of that release', async () => {
    const stored = JSON.parse(released('local-storage.json'));
    const page = await openPage(stored);
    await page.visit('#/lesson/raft/electing-a-leader');
    (await import('../../src/app/tools/lessons/lessons.ts')).goToStep(2);
    expect({ ...localStorage }).toEqual({ ...stored, 'lightcone.lessons.v1': expect.any(String) });
    expect((await progressIn({ ...localStorage }))['raft/electing-a-leader']).toMatchObject({ step: 2, right: [1] });
  });

  it('may hold answers of 04da6e8 beside its own, and a lesson under two names', async () => {
    const record = { step: 1, answers: {}, right: [], tasks: [], finished: false };
    const progress = await progressIn(
      lessons({
        'raft/electing-a-leader': { ...record, answers: { 1: '3', 2: 'S1', 3: 'c' }, right: [3] },
        'weak-lies/cheap-tests': { ...record, step: 3, answers: { 1: 'near' }, tasks: [3], finished: true },
        'accidental-corruption/cheap-tests': record,
        'raft/figure-8': 'damaged',
      }),
    );
    expect(progress).toMatchObject({
      'raft/electing-a-leader': { answers: { 1: 'b', 2: 'S1', 3: 'c' }, right: [3, 1] },
      'accidental-corruption/cheap-tests': { step: 1, answers: { 1: 'a' }, right: [1], tasks: [3], finished: true },
    });
  });

  it('has the exercises that runs answer', async () => {
    await openPage({ 'lightcone.exercises': '[{"run":"abc","text":"raft"}]' });
    const { keptExercises } = await import('../../src/app/tools/exercises/answering.ts');
    expect(keptExercises()).toEqual([{ run: 'abc', text: 'raft' }]);
  });

  it('has the place of a page that reloads for this version', async () => {
    const place = { cursor: 1000, playing: false, ui: { tab: 'events' }, presenting: { on: false } };
    const page = await openPage({ 'lightcone.place': JSON.stringify(place) });
    (await import('../../src/app/document/open/place.ts')).restorePlace();
    expect(page.session.getState().cursor).toBe(1000);
    expect((await import('../../src/app/document/session/ui.ts')).useUi.getState().tab).toBe('events');
    expect({ ...localStorage }).toEqual({});
  });

  it('has the address that was written while the page was left', async () => {
    await openPage();
    sessionStorage.setItem('lightcone.left', '{"from":[""],"last":"","to":"#v1/raft_seed=7","entry":null}');
    (await import('../../src/app/document/open/replace-address.ts')).restoreAddress();
    expect(location.hash).toBe('#v1/raft_seed=7');
    expect({ ...sessionStorage }).toEqual({});
  });

  it('has its progress in lessons', async () => {
    const page = await openPage(JSON.parse(released('local-storage.json')));
    await page.visit('#/lesson/raft/electing-a-leader');
    expect(page.lesson()?.progress).toMatchObject({ step: 0, answers: { 1: 'b' }, right: [1], finished: false });
  });
});

describe('the storage of 04da6e8', () => {
  const stored = JSON.parse(released('local-storage-04da6e8.json'));

  it('has its drafts among Your runs, and the last one offered on the front page', async () => {
    const page = await openPage(stored);
    const [offer] = await (await import('../../src/app/pages/front/unfinished-work.ts')).unfinishedWork();
    await page.visit(offer.address);
    const { allRuns } = await import('../../src/app/document/saving/runs-database.ts');
    expect((await allRuns()).map(({ title, at }) => [title, at])).toEqual([
      ['Chain work', 1_000_000],
      ['My newest work', 160_000],
    ]);
    expect(page.session.getState().simulation.scenario.title).toBe('Chain work');
  });

  it('has its right answer right, and its finished lesson finished', async () => {
    expect(await progressIn(stored)).toMatchObject({
      'raft/electing-a-leader': { step: 2, answers: { 1: 'b' }, right: [1] },
      'accidental-corruption/cheap-tests': { step: 3, finished: true },
    });
  });

  it('has every right answer of every lesson right', async () => {
    const all = JSON.parse(released('all-answers-04da6e8.json'));
    const progress = await progressIn(lessons(all));
    const known = ourLessons.flatMap((one) => (progress[one.name] ? [{ ...one, ...progress[one.name] }] : []));
    expect(known).toHaveLength(Object.keys(all).length);
    for (const { name, lesson, answers = {}, right, tasks = [] } of known) {
      expect(right, name).toEqual(Object.keys(answers).map(Number));
      const stepWith = (kind: 'question' | 'task', key: number) =>
        lesson.steps.findIndex((step, index) => step[kind] && keyOfStep(lesson, index) === key);
      for (const key of tasks) expect(stepWith('task', key), name).not.toBe(-1);
      for (const [key, given] of Object.entries(answers)) {
        const step = stepWith('question', Number(key));
        const text = runTextAt(lesson, step, findText);
        const question = lesson.steps[step]?.question;
        expect(text.ok && question && truthOf(question, runText(text.value)), `${name} ${step}`).toBe(given);
      }
    }
  });

  it('has its theme', async () => {
    await openPage(stored);
    expect((await import('../../src/app/base/browser/theme.ts')).readTheme()).toBe('dark');
  });
});

it('damaged storage keeps no page from opening', async () => {
  const keys = ['lessons', 'lessons.v1', 'exercises.v1', 'place.v1', 'unkept.a'];
  const page = await openPage(Object.fromEntries(keys.map((key) => [`lightcone.${key}`, '{"cut'])));
  (await import('../../src/app/document/open/place.ts')).restorePlace();
  expect((await import('../../src/app/tools/exercises/answering.ts')).answersExercise('a')).toBe(false);
  expect(await page.visit('#/lesson/raft/electing-a-leader')).toBe('workbench');
});
