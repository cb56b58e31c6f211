/** A run that takes the place of another never overwrites its record. */

import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { addFault, setSeed } from '../../../../src/store/edits.ts';
import { applyText } from '../../../support/apply-text.ts';
import { closeBrowser, load, newTab, startBrowser } from '../../../support/fake-browser.ts';

beforeEach(startBrowser);
afterEach(closeBrowser);

describe('a found run', () => {
  async function showFound() {
    const tab = newTab();
    const page = await load(tab);
    await page.edit('Mine');
    const { scenario, protocol } = page.session.getState().simulation;
    const show = () => page.session.replace({ ...scenario, title: 'Found' }, protocol, 'show');
    show();
    await page.saved();
    return { ...page, tab, show };
  }

  it('has its own record, and undo and redo lead from one to the other', async () => {
    const page = await showFound();
    page.session.undo();
    page.session.redo();
    await page.edit('Found, later');
    expect(await page.kept()).toEqual(['Found, later', 'Mine']);
    page.session.undo();
    page.session.undo();
    await page.edit('Mine, later');
    expect(await page.kept()).toEqual(['Mine, later', 'Found']);
  });

  it('is saved once if it is shown twice, and goes on after a reload', async () => {
    const page = await showFound();
    page.show();
    await page.saved();
    page.tab.fire('pagehide');
    const after = await load(page.tab);
    await after.edit(`${after.title()}, later`);
    expect(await after.kept()).toEqual(['Found, later', 'Mine']);
  });

  it('keeps its record as the old run of a what-if', async () => {
    const page = await showFound();
    page.session.fork();
    page.session.undo();
    page.session.backToOld();
    await page.edit('Found, later');
    expect(await page.kept()).toEqual(['Found, later', 'Mine']);
  });
});

describe('an applied text', () => {
  const FAULTS = '@1s crash S1\n@2s crash S2\n@3s crash S3';
  it.each([
    ['another title and other lines', 2, 'raft\ntitle "Theirs"\n@1s crash S1\n@2s crash S2'],
    ['the same title and little else', 2, 'raft\ntitle "Mine"\n@5s crash S5'],
    ['another protocol', 2, `chain\ntitle "Mine"\n${FAULTS}`],
    ['only another title', 1, `raft\ntitle "Renamed"\n${FAULTS}`],
    ['a changed and a new line', 1, `raft seed=9\ntitle "Mine"\n${FAULTS}\n@4s crash S4`],
  ])('with %s leaves %i saved', async (_, count, text) => {
    const page = await load(newTab());
    await page.visit('#v1/raft;@1s_crash_S1;@2s_crash_S2;@3s_crash_S3');
    await page.edit('Mine');
    await applyText(text);
    expect(await page.saved()).toHaveLength(count);
  });
});

it('the solution of a task leaves the attempt saved', async () => {
  const page = await load(newTab());
  await page.visit('#/lesson/raft/electing-a-leader/12');
  page.session.edit(addFault({ kind: 'crash', process: 'S1', at: 2_000_000 }), 'crash');
  (await import('../../../../src/app/tools/lessons/lessons.ts')).showSolution();
  expect((await page.saved()).map(({ text }) => /crash|partition/.exec(text)?.[0])).toEqual(['partition', 'crash']);
});

it('starting over from the run of a page leaves the edits saved', async () => {
  const page = await load(newTab());
  const original = page.session.getState().simulation;
  await page.edit('Mine');
  (await import('../../../../src/app/document/saving/start-over.ts')).startOver(original);
  await page.saved();
  expect(await page.kept()).toEqual(['Mine']);
  await page.edit('Later');
  expect(await page.kept()).toEqual(['Later', 'Mine']);
});

describe('an exercise', () => {
  async function openExercise() {
    const page = await load(newTab());
    const { default: text } = await import('../../../../src/app/document/catalog/exercises/broadcast.scenario?raw');
    const { openText } = await import('../../../../src/app/document/navigation/open-text.ts');
    const { takeCode } = await import('../../../../src/app/tools/code/take-code.ts');
    const exercise = await import('../../../../src/app/tools/exercises/exercise.ts');
    await openText(text);
    const given = exercise.currentExercise().value.scenario;
    const type = (comment: string) => takeCode(`${given.code.text}\n// ${comment}`);
    await type('my answer');
    const fail = (seed: number) =>
      exercise.showGrade({ failures: [{ scenario: { ...given, seed } }] }, exercise.ownWork());
    const seeds = async () => (await page.saved()).map((run) => Number(/seed=(\d+)/.exec(run.text)?.[1]));
    return { ...page, ...exercise, given, type, fail, seeds };
  }

  it('that is started again leaves the answer saved', async () => {
    const page = await openExercise();
    page.startAgain();
    expect((await page.saved()).map(({ text }) => text.includes('my answer'))).toEqual([false, true]);
  });

  it('stays one record over many checks if only its code was changed', async () => {
    const page = await openExercise();
    for (const seed of [2, 3]) page.fail(seed);
    expect(await page.seeds()).toEqual([3]);
  });

  it('keeps the settings of the learner when failing runs are shown', async () => {
    const page = await openExercise();
    page.session.edit(setSeed(77), 'seed');
    for (const seed of [2, 3]) page.fail(seed);
    expect(await page.seeds()).toEqual([3, 77]);
  });

  it('keeps a failing run that the learner has named', async () => {
    const page = await openExercise();
    page.fail(2);
    await page.edit('Mine');
    page.fail(3);
    expect([await page.seeds(), (await page.kept())[1]]).toEqual([[3, 2], 'Mine']);
  });

  it('keeps its original for each saved answer, however many are opened later', async () => {
    const page = await openExercise();
    const [{ id }] = await page.saved();
    const { protocol } = page.session.getState().simulation;
    for (let count = 0; count < 25; count += 1) {
      page.session.open(page.given, protocol);
      page.currentExercise();
    }
    const { keptExercises } = await import('../../../../src/app/tools/exercises/answering.ts');
    await expect.poll(keptExercises).toHaveLength(21);
    expect(keptExercises().at(-1).run).toBe(id);
  });

  it('does not put its code into a run that opens while the code loads', async () => {
    const page = await openExercise();
    const typing = page.type('late');
    page.session.open(page.given, page.currentExercise().value.protocol);
    await typing;
    expect(page.session.getState().simulation.scenario.code.text).not.toContain('// late');
  });
});
