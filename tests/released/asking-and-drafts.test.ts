/** 3e5b3e0d wrote these: cuts, questions in links, homework of version 4, reasons for wrong answers, attempts, drafts. */
import { openDB } from 'idb';
import { afterAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { BYTE_ORDER_MARK } from '../../src/core/base/csv.ts';
import { runDiagram } from '../../src/draw/diagram/space-time/run-diagram.ts';
import { simulate } from '../../src/node/api/index.ts';
import { drawnText } from '../../src/story/drawn/tell-drawn.ts';
import { classTables, readSheets, tablesToCsv } from '../../src/teach/answers/answer-sheet.ts';
import { parseLesson } from '../../src/teach/lesson/parse-lesson.ts';
import { printLesson } from '../../src/teach/lesson/print-lesson.ts';
import { reasonForPress } from '../../src/teach/lesson/wrong-presses.ts';
import { readPlace } from '../../src/teach/practice/addresses.ts';
import { homeworkQuestions } from '../../src/teach/practice/homework.ts';
import { loadPractice } from '../../src/teach/practice/topics.ts';
import { lightcone } from '../node/cli/lightcone.ts';
import { runText } from '../support/gallery-run.ts';
import { openPage } from '../support/open-page.ts';
import { released, releasedHashes, releasedPath } from './released.ts';

const file = (name: string) => released(`3e5b3e0d/${name}`);
const link = (name: string) => file(`${name}.link`).trim();
const pathOf = (name: string) => releasedPath(`3e5b3e0d/${name}`);
const outcomeOf = (name: string) => JSON.parse(lightcone(['explain', pathOf(name), '--json']).stdout).outcome;
const table = (name: string) => file(name).replace(BYTE_ORDER_MARK, '');
/** Corrected (CHANGELOG.md): Kafka's restarted brokers now wait for their old sessions. */
const HASHES = { ...releasedHashes('3e5b3e0d'), 'kafka-unflushed': 'ce39f43c2410ba3e' };
const STORAGE = JSON.parse(file('local-storage.json'));
const RUNS = JSON.parse(file('database.json')).runs;
const TWO_PHASE = 'two-phase-commit/all-or-nothing';
let page: Awaited<ReturnType<typeof openPage>>;

afterAll(() => void vi.unstubAllGlobals());

async function shownText(): Promise<string> {
  const { printCommented } = await import('../../src/core/scenario/text/comments.ts');
  const { scenario, protocol } = page.session.getState().simulation;
  return `${printCommented(scenario, protocol)}\n`;
}

/** The release left the database at version 1, with the layout of 5032943b. */
async function restoreDatabase(): Promise<void> {
  const { name, store, keyPath, indexes } = JSON.parse(released('5032943b/database.json'));
  const database = await openDB(name, 1, {
    upgrade(fresh) {
      const runs = fresh.createObjectStore(store, { keyPath });
      for (const [index, path] of indexes) runs.createIndex(index, path);
      for (const record of RUNS) runs.put(record);
    },
  });
  database.close();
}

describe('homework of version 4', () => {
  it.each(['homework', 'homework-teacher'])('%s.link asks each kind once, with the same keys', async (name) => {
    const place = readPlace(link(name)).value;
    const topics = [await loadPractice('vector'), await loadPractice('lamport')];
    const questions = atOnce(homeworkQuestions(topics, place.homework ?? place, 'Student A').all());
    expect(questions.map(({ answer }) => answer)).toEqual(['[3,1,0]', '[5,0,0]', 'c, f, g, h', '11']);
  });

  it.each([
    ['marks.csv', []],
    ['marks-semicolons.csv', ['--semicolons']],
  ])('gets the table of %s from the command', (name, flags) => {
    const { stdout, stderr } = lightcone(['grade', pathOf('homework.link'), pathOf('handed-in.link'), ...flags]);
    expect([stdout, stderr]).toEqual([table(name), '']);
  });
});

describe('links and files', () => {
  beforeEach(async () => {
    page = await openPage();
  });

  it.each(Object.entries(HASHES))('%s.link has the same trace', async (name, hash) => {
    expect([await page.visit(link(name)), page.outcome().hash]).toEqual(['workbench', hash]);
  });

  it.each(['cut', 'kafka-trusted', 'kafka-unflushed', 'count-once'])(
    '%s.scenario is the run of its link',
    async (name) => {
      const text = file(`${name}.scenario`);
      expect((await simulate(text)).hash).toBe(HASHES[name]);
      await page.visit(link(name));
      expect(await shownText()).toBe(text.replace(/^#.*\n| #.*/gm, ''));
    },
  );

  it('the first cut is not consistent, and the second has the message in transit', () => {
    const run = runText(file('cut.scenario'));
    const { lanes, arrows, cuts } = runDiagram(run).layout.content;
    expect([lanes.length, arrows.length, cuts.map(({ backward }) => backward)]).toEqual([3, 1, [[0], []]]);
    expect(drawnText(run)).toMatch(
      /^Cut 1 is not consistent: Process B receives .* but Process A sends .* Cut 2 is consistent.* In transit: a message/,
    );
  });

  it.each([
    ['ask', 'Who leads <b>next</b> ~ S1 & S3_, or 领导者?', 'Week 3'],
    ['hide', undefined, ''],
  ])('%s.link opens at 1 s, with the rest hidden', async (name, question, title) => {
    await page.visit(link(name));
    const { cursor, isResultHidden, simulation } = page.session.getState();
    const { useLinkWords } = await import('../../src/app/document/session/link-question.ts');
    expect([cursor, isResultHidden, simulation.scenario.title]).toEqual([1_000_000, true, title]);
    expect(useLinkWords.getState().question).toBe(question);
  });

  it('Kafka loses a record only if its brokers do not flush', () => {
    expect(outcomeOf('kafka-trusted.scenario').result).toBe('fine');
    expect(outcomeOf('kafka-unflushed.scenario')).toMatchObject({
      result: 'allowed',
      text: expect.stringMatching(/lost/),
    });
  });

  it('a changed rule elects two leaders in term 1, and its file keeps its comments', async () => {
    const { openFiles } = await import('../../src/app/shell/files/open-files.ts');
    await openFiles([new File([file('count-once.scenario')], 'count-once.scenario')], 'scenario');
    expect(await shownText()).toBe(file('count-once.scenario'));
    expect(outcomeOf('count-once.scenario')).toMatchObject({
      result: 'broken',
      text: expect.stringMatching(/0\.213 s.*S1 and S2.* term 1/),
    });
  });
});

describe('lessons', () => {
  async function open(name: string) {
    page = await openPage();
    await page.visit(link(name));
    const lessons = await import('../../src/app/tools/lessons/lessons.ts');
    const answer = (given: string) => {
      lessons.answer(given);
      while (page.session.getState().simulation.status === 'running') page.session.compute(Infinity, 1000);
      return page.lesson().answering;
    };
    return { ...lessons, answer };
  }

  it.each(['editor', 'reasons'])('%s is whole in its file and in its link', async (name) => {
    await open(name);
    expect(page.lesson().lesson).toEqual(parseLesson(file(`${name}.lesson`)).value);
    expect(printLesson(page.lesson().lesson)).toBe(file(`${name}.lesson`));
  });

  it.each([
    ['editor', 1, 'S2', { S3: 'That one is still up.' }],
    ['reasons', 0, 'S4', { S2: 'These two are up.', S5: 'Look again.' }],
  ])('%s has its right answer, and a reason for each wrong one', async (name, step, right, reasons) => {
    const { goToStep, answer } = await open(name);
    goToStep(step);
    for (const [given, reason] of Object.entries(reasons)) {
      expect(answer(given)).toMatchObject({ status: 'wrong', given });
      expect(reasonForPress(page.lesson().lesson.steps[step].question, given, page.session.getState().simulation)).toBe(
        reason,
      );
    }
    expect(answer(right)).toMatchObject({ status: 'told', isRight: true });
  });

  it('a wrong choice plays its run in silence', async () => {
    const { goToStep, answer } = await open('reasons');
    goToStep(1);
    expect(answer('a')).toMatchObject({ status: 'wrong' });
    const { useUi } = await import('../../src/app/document/session/ui.ts');
    expect([page.session.getState().simulation.scenario.faults, useUi.getState().hidesNotes]).toEqual([[], true]);
  });

  it('a sheet with the numbers of its steps gives the same table', async () => {
    expect(tablesToCsv(classTables((await readSheets(link('editor-handed-in'))).sheets))).toBe(
      table('editor-marks.csv'),
    );
  });
});

async function importExport(): Promise<void> {
  page = await openPage();
  const { importFiles } = await import('../../src/app/pages/your-runs/yours-page.tsx');
  await importFiles([new File([file('lightcone-runs.json')], 'runs.json')]);
}

async function restoreBrowser(): Promise<void> {
  page = await openPage(STORAGE);
  await restoreDatabase();
}

describe.each([
  ['the browser', restoreBrowser],
  ['the export', importExport],
])('%s', (_, restore) => {
  beforeEach(restore);

  it('has both runs and the lesson', async () => {
    const { allRuns } = await import('../../src/app/document/saving/runs-database.ts');
    expect(await allRuns()).toEqual(RUNS.toSorted((a, b) => b.edited - a.edited));
  });

  it('has both attempts', async () => {
    const { attemptsAt } = await import('../../src/app/tools/lessons/stored-progress.ts');
    expect(attemptsAt(TWO_PHASE)).toMatchObject([
      { attempt: 1, progress: { answers: { 1: 'a' }, right: [] } },
      { attempt: 2, progress: { answers: { 1: 'b' }, right: [1] } },
    ]);
  });

  it('has all five drafts, and opens each', async () => {
    const { allDrafts } = await import('../../src/app/base/browser/drafts.ts');
    const stored = Object.entries<string>(STORAGE).filter(([key]) => key.startsWith('lightcone.unfinished.'));
    const opened = [];
    for (const { id, tab, ...typed } of stored.map(([, text]) => JSON.parse(text))) {
      const drafts = allDrafts(typed.kind);
      expect(drafts).toMatchObject([typed]);
      const kind = await page.visit(`#/unfinished/${drafts[0].id}`);
      opened.push(kind === 'workbench' ? page.session.getState().simulation.scenario.title.slice(0, 8) : kind);
    }
    expect(opened).toEqual(['practice', 'Echo', 'grade', 'Figure 8', 'Figure 8']);
  });

  it('has the student’s homework and the collected sheet', async () => {
    const { storedRecords } = await import('../../src/app/pages/practice/homework-record.ts');
    const { homeworkSheet } = await import('../../src/app/tools/class-answers/homework-sheet.ts');
    const { resumeCollecting, useCollected } = await import('../../src/app/tools/class-answers/collected.ts');
    const homework = readPlace(link('homework')).value;
    const { sheets } = await readSheets(link('handed-in'));
    expect(storedRecords(homework).map((one) => homeworkSheet(homework, one))).toEqual(sheets);
    await resumeCollecting();
    expect(tablesToCsv(classTables(useCollected.getState().sheets))).toBe(table('marks.csv'));
  });
});

describe('the browser also knows', () => {
  const LEFT = RUNS.find(({ title }) => title === 'Left in the middle');
  beforeEach(restoreBrowser);

  it('which attempt opens', async () => {
    await page.visit(`#/lesson/${TWO_PHASE}`);
    expect(page.lesson()).toMatchObject({ attempt: 2, progress: { answers: { 1: 'b' } } });
  });

  it('where a run was left', async () => {
    await page.visit(`#/yours/${LEFT.id}`);
    const { useUi } = await import('../../src/app/document/session/ui.ts');
    expect([page.session.getState().cursor, useUi.getState().pane]).toEqual([168_129, 'timeline']);
    expect(await shownText()).toBe(`${LEFT.text}\n`);
  });

  it('the step of Undo of a tab', async () => {
    Object.assign(sessionStorage, JSON.parse(file('session-storage.json')));
    history.replaceState(null, '', JSON.parse(sessionStorage['lightcone.left.v1']).last);
    await (await import('../../src/app/shell/routes/routes.ts')).openAddress(true);
    expect([await shownText(), page.session.getState().past.length]).toEqual([`${LEFT.text}\n`, 1]);
    page.session.undo();
    expect(await shownText()).toBe(`${RUNS.find(({ title }) => title.startsWith('Edited from')).text}\n`);
  });
});
