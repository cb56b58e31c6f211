/** The lesson editor's checks and switches, and the names of what is to be pressed. */
import { describe, expect, it } from 'vitest';
import { obstacleIn } from '../../../../src/app/tools/lesson-editor/missing.ts';
import { withKind, withRunDeciding, withTaskSwitched } from '../../../../src/app/tools/lesson-editor/switches.ts';
import { load } from '../../../../src/protocols/loading.ts';
import { parseLesson } from '../../../../src/teach/lesson/parse-lesson.ts';
import { truthOf } from '../../../../src/teach/lesson/truth.ts';
import { reasonForPress } from '../../../../src/teach/lesson/wrong-presses.ts';
import { runText } from '../../../support/gallery-run.ts';

await load('two-phase-commit');
const RUN = 'two-phase-commit duration=1s';
const run = runText(RUN);
const stored = (press: string, answer: string, wrong = '') =>
  parseLesson(`lesson: L\n---\nrun:\n  ${RUN}\nquestion: Who?\n${wrong}press: ${press}\nanswer: ${answer}`).value;

describe('the right press', () => {
  it.each([
    ['process', 'Coordinator', 'T1'],
    ['process', 'database 2', 'S2'],
    ['process', '"Database 2"', 'S2'],
    ['process', 'S3', 'S3'],
    ['link', 'Client-Coordinator', 'T1-C1'],
    ['link', 'Database 2 – Coordinator', 'T1-S2'],
    ['link', 'C1-T1', 'T1-C1'],
  ])('is the %s %s', (press, answer, truth) => {
    const lesson = stored(press, answer);
    expect([truthOf(lesson.steps[0].question, run), obstacleIn(lesson)]).toEqual([truth, undefined]);
  });

  it.each([
    ['process', 'Banana', 'is not a process of this run. It has Coordinator, Database 1'],
    ['process', 'Database 9', 'is not a process'],
    ['link', 'Coordinator', 'as in Coordinator–Database 1'],
    ['link', 'S1-S1', 'is not a link'],
  ])('is never the %s %s', (press, answer, why) => {
    const lesson = stored(press, answer);
    expect(truthOf(lesson.steps[0].question, run)).toBeUndefined();
    expect(obstacleIn(lesson)).toContain(why);
  });

  it('keeps its English name on a page in another language', () => {
    const translated = { ...run, protocol: { ...run.protocol, names: { T: 'Coordinador' } } };
    for (const name of ['Coordinator', 'Coordinador'])
      expect(truthOf(stored('process', name).steps[0].question, translated)).toBe('T1');
  });

  it('has reasons for wrong presses by their names', () => {
    const [{ question }] = stored('process', 'T1', '- Database 1, Client\n  reason: No.\n').steps;
    expect(['S1', 'S2', 'C1'].map((id) => reasonForPress(question, id, run))).toEqual(['No.', undefined, 'No.']);
  });
});

describe('a switch that is switched back', () => {
  const choices = [{ text: 'A' }, { text: 'B', right: true, reason: 'Yes.' }];
  const step = { text: '', look: { askAt: 5 }, question: { question: 'Q', reason: 'R', choices } };

  it('brings back the question of each kind, and its time', () => {
    const kinds = (...all) => all.reduce((now, kind) => withKind(now, kind, ''), withKind(step, 'process', 'S2'));
    expect(kinds('link', 'none', 'choices')).toMatchObject(step);
    expect(kinds('choices', 'event', 'process').question.answer).toBe('S2');
  });

  it('brings back a task', () => {
    const task = { goal: 'Crash it.', solved: 'crash' };
    const off = withTaskSwitched({ ...step, task });
    expect([off.task, withTaskSwitched(off).task]).toEqual([undefined, task]);
  });

  it('brings back the right choice, and the conditions', () => {
    const ruled = withRunDeciding(choices, true).map((choice) => ({ ...choice, right: `crash on ${choice.text}` }));
    const marked = withRunDeciding(ruled, false);
    expect(marked.map(({ right }) => right)).toEqual([undefined, true]);
    expect(withRunDeciding(marked, true).map(({ right }) => right)).toEqual(['crash on A', 'crash on B']);
  });
});

it('says what is missing in the words of the form, and not of the file', () => {
  const lesson = stored('process', 'T1');
  const asking = (...choices) => ({
    ...lesson,
    steps: [{ ...lesson.steps[0], question: { question: 'Q', reason: '', choices } }],
  });
  expect(
    [
      { ...lesson, steps: [] },
      asking({ text: 'A' }, { text: 'B' }),
      asking({ text: 'A', right: 'crash' }, { text: 'B', right: ' ' }),
    ].map(obstacleIn),
  ).toEqual([
    'The lesson needs a step.',
    'Step 1 still needs: the right answer.',
    'Step 1 still needs: Choice 2 is right when.',
  ]);
});
