/** A lesson inside a course. The LMS is scorm-again, which courses use as their side of SCORM. */
import * as scorm from 'scorm-again/scorm12';
import { afterEach, describe, expect, it, vi } from 'vitest';
import { packedName } from '../../../../src/app/tools/lessons/find-lesson.ts';
import { progressKey } from '../../../../src/app/tools/lessons/stored-progress.ts';
import { openPage } from '../../../support/open-page.ts';

// Its types speak of a default export, its module has a named one.
const Scorm12API = Object.values(scorm)[0] as typeof scorm.default;

const NAME = await packedName(`lesson: Two things to do

---
run:
  raft duration=50ms

question: Which is right?
- This one
  right
- That one

---
task: Make S1 crash.
solved when: crash on S1
solution:
  + @10ms crash S1
`);
const KEY = progressKey(NAME);
const ALL_DONE = { step: 1, answers: { 0: 'a' }, right: [0], tasks: [1], finished: true };

afterEach(() => void vi.useRealTimers().unstubAllGlobals());

/** The lesson, embedded in a window that has these fields. */
async function embedded(window: object, stored = {}) {
  const page = await openPage(stored, '?embed', window);
  expect(await page.visit(`#/lesson/${NAME}`)).toBe('workbench');
  const lessons = await import('../../../../src/app/tools/lessons/lessons.ts');
  const { reportLesson } = await import('../../../../src/app/tools/lessons/report-lesson.ts');
  const { useCourse } = await import('../../../../src/app/tools/lms/report-to-course.ts');
  vi.useFakeTimers();
  return {
    ...lessons,
    leave: reportLesson(),
    hide: (persisted: boolean) => page.tab.fire('pagehide', { persisted }),
    progress: () => page.lesson()?.progress,
    step: () => page.lesson()?.step,
    connection: () => useCourse.getState().connection,
    answer: (choice: string) => {
      lessons.answer(choice);
      page.session.compute(Infinity, Infinity);
    },
  };
}

function lmsWith(core: object = {}, progress?: object) {
  const lms = new Scorm12API({ autocommit: false, logLevel: 5 });
  lms.loadFromJSON({ core, suspend_data: progress === undefined ? '' : JSON.stringify({ [KEY]: progress }) });
  return lms;
}

const inLms = (API: object, stored = {}) => embedded({ parent: { API } }, stored);
const resultIn = ({ cmi }: ReturnType<typeof lmsWith>) => `${cmi.core.score.raw} ${cmi.core.lesson_status}`;

describe('an LMS', () => {
  it('hears score and status, and gives the progress back', async () => {
    const lms = lmsWith();
    const first = await inLms(lms);
    first.answer('a');
    expect(resultIn(lms)).toBe('50 incomplete');
    first.goToStep(1);
    first.taskDone();
    first.leave();
    expect(resultIn(lms)).toBe('100 completed');
    expect(JSON.parse(lms.cmi.suspend_data).version).toBe(1);
    expect({ ...localStorage }).toEqual({});

    const again = lmsWith();
    again.loadFromJSON({ suspend_data: lms.cmi.suspend_data });
    const second = await inLms(again);
    expect(second.progress()).toMatchObject({ step: 1, right: [0], tasks: [1] });
    expect(second.step()).toBe(1);
  });

  it('hears answers after a return from the back/forward cache, and the end when the page goes', async () => {
    const lms = lmsWith();
    const finish = vi.spyOn(lms, 'LMSFinish');
    const lesson = await inLms(lms);
    const commit = vi.spyOn(lms, 'LMSCommit');
    lesson.hide(true);
    // The learner may never come back.
    expect(lms.renderCMIToJSONObject().cmi.core.exit).toBe('suspend');
    expect(commit).toHaveBeenCalledOnce();
    lesson.answer('a');
    expect(resultIn(lms)).toBe('50 incomplete');
    lesson.hide(false);
    expect(finish).toHaveBeenCalledOnce();
  });

  it('never hears of the progress that this browser has stored', async () => {
    const lms = lmsWith();
    const lesson = await inLms(lms, { 'lightcone.lessons': JSON.stringify({ [KEY]: ALL_DONE }) });
    lesson.goToStep(1);
    expect(resultIn(lms)).toBe('0 incomplete');
    expect(lesson.progress()?.answers).toEqual({});
  });

  it.each(['passed', 'failed'])('keeps an attempt as %s when it is opened again', async (status) => {
    const lms = lmsWith({ lesson_status: status, score: { raw: '100' } }, ALL_DONE);
    const lesson = await inLms(lms);
    lesson.goToStep(0);
    lesson.leave();
    expect(resultIn(lms)).toBe(`100 ${status}`);
  });

  it('keeps its score where it has lost the progress', async () => {
    const lms = lmsWith({ lesson_status: 'passed', score: { raw: '100' } });
    (await inLms(lms)).goToStep(1);
    expect(resultIn(lms)).toBe('100 passed');
  });

  it.each(['review', 'browse'])('is told nothing in the mode %s', async (mode) => {
    const lms = lmsWith({ lesson_mode: mode });
    const set = vi.spyOn(lms, 'LMSSetValue');
    const lesson = await inLms(lms);
    lesson.answer('a');
    lesson.leave();
    expect(set).not.toHaveBeenCalled();
    expect(lesson.connection()).toBe('review');
  });

  it('is told the place but no score without credit', async () => {
    const lms = lmsWith({ credit: 'no-credit' });
    (await inLms(lms)).answer('a');
    expect(resultIn(lms)).toBe(' incomplete');
    expect(JSON.parse(lms.cmi.suspend_data)[KEY].answers).toEqual({ 0: 'a' });
  });

  it('gives no points for a task whose solution was shown, now or on the next visit', async () => {
    const lms = lmsWith();
    const first = await inLms(lms);
    first.goToStep(1);
    first.showSolution();
    first.taskDone();
    expect(resultIn(lms)).toBe('0 incomplete');
    const again = lmsWith({}, JSON.parse(lms.cmi.suspend_data)[KEY]);
    const second = await inLms(again);
    second.taskDone();
    expect(second.progress()?.tasks).toEqual([]);
  });

  it('keeps the points of a task that was solved before its solution was shown', async () => {
    const lms = lmsWith();
    const lesson = await inLms(lms);
    lesson.goToStep(1);
    lesson.taskDone();
    lesson.showSolution();
    expect(resultIn(lms)).toBe('50 incomplete');
  });

  it('is found beyond a frame of another origin, and from a window that it has opened', async () => {
    const foreign = (fields: object) =>
      Object.defineProperty(fields, 'API', {
        get: () => {
          throw new DOMException('', 'SecurityError');
        },
      });
    expect((await embedded({ parent: foreign({ parent: { API: lmsWith() } }) })).connection()).toBe('connected');
    vi.useRealTimers();
    expect((await embedded({ parent: { opener: { parent: { API: lmsWith() } } } })).connection()).toBe('connected');
  });
});

describe('the learner is told', () => {
  it('where there is no LMS', async () => {
    expect((await embedded({})).connection()).toBe('unreachable');
  });

  it('where the LMS refuses to begin', async () => {
    expect((await inLms({ LMSInitialize: () => 'false' })).connection()).toBe('unreachable');
  });

  it('where the LMS has ended the session while the page was in the back/forward cache', async () => {
    const lms = lmsWith();
    const lesson = await inLms(lms);
    lesson.hide(true);
    // scorm-again takes values even after LMSFinish, so the refusal is mocked.
    vi.spyOn(lms, 'LMSSetValue').mockReturnValue('false');
    lesson.answer('a');
    expect(lesson.connection()).toBe('failed');
  });

  it('while the LMS does not save', async () => {
    const lms = lmsWith();
    const lesson = await inLms(lms);
    vi.spyOn(lms, 'LMSCommit').mockReturnValueOnce('false');
    lesson.goToStep(1);
    expect(lesson.connection()).toBe('failed');
    lesson.goToStep(0);
    expect(lesson.connection()).toBe('connected');
  });
});

describe('a page that speaks SPLICE', () => {
  async function inPage(stored = {}) {
    const heard: Record<string, unknown>[] = [];
    const parent = { postMessage: (message: Record<string, unknown>) => heard.push(message) };
    const events = new EventTarget();
    const window = {
      parent,
      addEventListener: events.addEventListener.bind(events),
      removeEventListener: events.removeEventListener.bind(events),
    };
    return {
      ...(await embedded(window, stored)),
      reports: () => heard.filter(({ subject }) => subject === 'SPLICE.reportScoreAndState'),
      respond: (content: object) => {
        const data = { subject: 'SPLICE.getState.response', message_id: heard[0]?.message_id, ...content };
        events.dispatchEvent(Object.assign(new Event('message'), { source: parent, data }));
      },
    };
  }

  it.each([7, 14, 60])('keeps a state that arrives after %i s', async (seconds) => {
    const lesson = await inPage();
    lesson.goToStep(1);
    vi.advanceTimersByTime(seconds * 1000);
    expect(lesson.reports()).toEqual([]);
    expect(lesson.connection()).toBe(seconds < 15 ? 'waiting' : 'unreachable');
    lesson.respond({ state: { [KEY]: ALL_DONE } });
    expect(lesson.reports().map(({ score }) => score)).toEqual([1]);
    expect(lesson.connection()).toBe('connected');
  });

  it('is still awaited after a return from the back/forward cache', async () => {
    const lesson = await inPage();
    lesson.hide(true);
    lesson.respond({});
    lesson.answer('a');
    expect(lesson.reports().at(-1)?.score).toBe(0.5);
  });

  it('hears what was answered while it had not answered, but no second try', async () => {
    const fresh = await inPage();
    fresh.answer('a');
    fresh.respond({ state: null });
    expect(fresh.reports().map(({ score }) => score)).toEqual([0.5]);
    vi.useRealTimers();
    const again = await inPage();
    again.answer('a');
    again.respond({ state: { [KEY]: { step: 0, answers: { 0: 'b' }, tasks: [], finished: false } } });
    expect(again.reports().map(({ score }) => score)).toEqual([0]);
  });

  it('hears nothing of a learner who only looks, or of the progress that this browser has stored', async () => {
    const lesson = await inPage({ 'lightcone.lessons': JSON.stringify({ [KEY]: ALL_DONE }) });
    lesson.respond({});
    expect(lesson.reports()).toEqual([]);
    lesson.goToStep(1);
    expect(lesson.reports().map(({ score }) => score)).toEqual([0]);
  });

  it.each([{ error: { code: 'timeout' } }, { state: { version: 2 } }])('hears nothing after %j', async (response) => {
    const lesson = await inPage();
    lesson.respond(response);
    lesson.answer('a');
    expect(lesson.reports()).toEqual([]);
  });
});
