/** The teacher's tables outlast the page. */
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { classTables, sheetAddress, tablesToCsv } from '../../../../src/teach/answers/answer-sheet.ts';
import { correctedTable, released } from '../../../released/released.ts';
import { createTab, FakeStorage, lookAt } from '../../../support/fake-tab.ts';

vi.mock('../../../../src/scheduling/scheduler.ts', async (original) => ({
  ...(await original()),
  schedule: (await import('../../../../src/core/base/at-once.ts')).atOnce,
}));
vi.mock('../../../../src/app/tools/exercises/grader.ts', () => ({ startGrader: () => async () => 'graded' }));

beforeEach(() => {
  lookAt(createTab(new Set()));
  vi.stubGlobal('localStorage', new FakeStorage());
});
afterAll(() => void vi.unstubAllGlobals());

function fill(storage: Storage): void {
  storage.setItem = () => {
    throw new DOMException('', 'QuotaExceededError');
  };
}

const warning = async () => (await import('../../../../src/app/base/browser/storage.ts')).notSaved.getState().reason;

describe('the table of lessons and homework', () => {
  const linkOf = (learner: string) => sheetAddress({ lesson: 'A', learner, steps: [] });

  async function load() {
    vi.resetModules();
    const page = await import('../../../../src/app/tools/class-answers/collected.ts');
    await page.resumeCollecting();
    const state = page.useCollected.getState;
    return { ...page, state, learners: () => state().sheets.map(({ learner }) => learner) };
  }

  it.each(['after', 'during'])('has its grades after a reload %s the check', async (when) => {
    const page = await load();
    const write = vi.spyOn(localStorage, 'setItem');
    await page.collect(released('efd0287b/handed-in.link'));
    if (when === 'during') localStorage.setItem(...write.mock.calls[0]);
    expect(tablesToCsv(classTables((await load()).state().sheets))).toBe(
      correctedTable(released('efd0287b/marks.csv')).slice(1),
    );
  });

  it('is not ready to be saved while any homework is unchecked, in any tab', async () => {
    const [page, other] = [await load(), await load()];
    const seen: boolean[][] = [];
    page.useCollected.subscribe(({ sheets, isChecked }) => {
      other.showCollected();
      if (sheets.length > 0) seen.push([sheets[0].steps[0].checked !== undefined, isChecked, other.state().isChecked]);
    });
    await page.collect(released('efd0287b/handed-in.link'));
    expect(seen).toEqual([Array(3).fill(false), Array(3).fill(true)]);
  });

  it('has the links of all tabs, each once', async () => {
    const tabs = [await load(), await load()];
    for (const [place, name] of ['Ann', 'Bo', 'Cy', 'Ann'].entries()) await tabs[place % 2].collect(await linkOf(name));
    expect((await load()).learners()).toEqual(['Ann', 'Bo', 'Cy']);
  });

  it('stays removed, unless that is undone', async () => {
    const page = await load();
    await page.collect(await linkOf('Ann'));
    page.clearCollected();
    expect((await load()).learners()).toEqual([]);
    await page.undoClear();
    expect((await load()).learners()).toEqual(['Ann']);
  });

  it('is shown with a warning where storage is full', async () => {
    const page = await load();
    await page.collect(await linkOf('Ann'));
    fill(localStorage);
    await page.collect(await linkOf('Bo'));
    expect([page.learners(), await warning()]).toEqual([['Ann', 'Bo'], 'full']);
  });

  it('is saved however long it is', async () => {
    const page = await load();
    const steps = Array.from({ length: 50 }, (_, place) => ({
      step: place + 1,
      solved: false,
      given: 'x'.repeat(300),
    }));
    const links = Array.from({ length: 70 }, (_, place) => sheetAddress({ lesson: 'A', learner: `${place}`, steps }));
    await page.collect((await Promise.all(links)).join('\n'));
    expect((await load()).learners()).toHaveLength(70);
  });

  it('skips a damaged sheet', async () => {
    localStorage.setItem('lightcone.collected.v1', '[7,{"sheet":{"lesson":"A","learner":"Ann","steps":[]}}]');
    expect((await load()).learners()).toEqual(['Ann']);
  });
});

describe('the table of an exercise', () => {
  const ANSWER = { name: 'Ann', text: released('answer-broadcast.scenario') };

  async function load() {
    vi.resetModules();
    const page = await import('../../../../src/app/pages/grading/grading.ts');
    await page.resumeGrading();
    return { ...page, state: page.grading.getState };
  }

  it('is graded again after a reload, until it is removed', async () => {
    const page = await load();
    await page.chooseExercise(released('exercise-broadcast.scenario'));
    await page.addAnswers([ANSWER, { name: 'Bo', text: '', problem: 'no link' }]);
    const again = await load();
    expect(again.state().rows.map(({ name, grade }) => `${name}: ${grade}`)).toEqual(['Ann: graded', 'Bo: no link']);
    again.clearAnswers();
    expect((await load()).state()).toMatchObject({ handedIn: [], exercise: { ok: true } });
  });

  it('leaves answers to lessons and homework to their own table', async () => {
    const page = await load();
    const linkOf = async (learner) => `https://lab.example/${await sheetAddress({ lesson: 'A', learner, steps: [] })}`;
    await page.addLinks(await linkOf('Ann'));
    await page.addLinks(`Bo ${await linkOf('Bo')}\nCy https://lab.example/#v1/raft`);
    await page.addFiles([new File([await linkOf('Di')], 'Di.txt')]);
    const { useCollected } = await import('../../../../src/app/tools/class-answers/collected.ts');
    expect(useCollected.getState().sheets.map(({ learner }) => learner)).toEqual(['Ann', 'Bo', 'Di']);
    expect(page.state().handedIn.map(({ name }) => name)).toEqual(['Cy']);
  });

  it('warns where storage is full', async () => {
    const page = await load();
    fill(localStorage);
    await page.addAnswers([ANSWER]);
    expect([page.state().handedIn, await warning()]).toEqual([[ANSWER], 'full']);
  });
});
