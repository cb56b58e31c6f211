/** Every lesson can be walked: its runs run, what it points at exists, its questions have the answer that the trace gives. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, it } from 'vitest';
import { type Simulation, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { namesRow } from '../../src/draw/scene/input/names-row.ts';
import { figureTitles } from '../../src/story/figure-titles.ts';
import { choiceWithId, keyOfStep } from '../../src/teach/lesson/ids.ts';
import type { Lesson, Question, RunSource } from '../../src/teach/lesson/lesson.ts';
import { plainText } from '../../src/teach/lesson/markup.ts';
import { ourLessons } from '../../src/teach/lesson/our-lessons.ts';
import { parseLesson } from '../../src/teach/lesson/parse-lesson.ts';
import { printLesson } from '../../src/teach/lesson/print-lesson.ts';
import { runTextAt, sourceText } from '../../src/teach/lesson/step-run.ts';
import { isSolved, selectedBy, truthOf } from '../../src/teach/lesson/truth.ts';
import { ANY_OTHER, reasonForPress } from '../../src/teach/lesson/wrong-presses.ts';
import { sceneAt } from '../../src/tell/still-scene.ts';
import { answersTo } from '../support/answers.ts';
import { counter } from '../support/counter.ts';
import { findText as gallery, runText } from '../support/gallery-run.ts';
import { protocols } from '../support/tested-protocols.ts';

const checked = counter();
const VIEWS = ['cluster', 'timeline', 'state', 'claims', 'rules', 'events', 'scenario'];

function sure(text: ReturnType<typeof sourceText>): string {
  if (!text.ok) throw new Error(text.error);
  return text.value;
}

/** Each step with its run, each run computed once. */
function walked(lesson: Lesson) {
  const runs = new Map<string, Simulation>();
  return lesson.steps.map((step, index) => {
    const text = sure(runTextAt(lesson, index, gallery));
    const simulation = runs.get(text) ?? runText(text);
    runs.set(text, simulation);
    return { step, place: `step ${index + 1}`, text, simulation };
  });
}

function canLight(lit: string, run: Simulation, at: number): boolean {
  if (!lit.includes('.'))
    return run.trace.lanes.includes(lit) || run.protocol.messages.some(({ type }) => type === lit);
  const { cards } = sceneAt(run, worldAt(run, at)).content;
  return cards.some(({ id, rows }) => rows.some(({ label }, index) => namesRow([lit], id, label, index)));
}

it('no file has a field that is read as text', () => {
  const folder = join(import.meta.dirname, '../../src/protocols');
  const files = readdirSync(folder, { recursive: true, encoding: 'utf8' }).filter((file) => file.endsWith('.lesson'));
  expect(files).toHaveLength(ourLessons.length);
  for (const file of files)
    parseLesson(readFileSync(join(folder, file), 'utf8'), ({ message }) => expect.soft(message, file).toBe(''));
});

it('there are lessons, each with an address of its own', () => {
  expect(ourLessons.length).toBeGreaterThan(30);
  expect(new Set(ourLessons.map(({ name }) => name)).size).toBe(ourLessons.length);
  for (const { name } of ourLessons) expect(name).toMatch(/^[a-z0-9-]+\/[a-z0-9-]+$/);
});

it('the path leads from first steps to the advanced ones', () => {
  const levels = ourLessons.map(({ lesson }) => lesson.level);
  expect(levels.filter((level, index) => level !== levels[index - 1])).toEqual([
    'first steps',
    'going deeper',
    'advanced',
  ]);
});

it.each(protocols.filter(({ id }) => ourLessons.some(({ protocol }) => protocol === id)))(
  'the lessons on $id lead through every section of its gallery',
  ({ id, gallery: runs }) => {
    const steps = ourLessons.filter(({ protocol }) => protocol === id).flatMap(({ lesson }) => lesson.steps);
    const choices = steps.flatMap(({ question }) => (question && 'choices' in question ? question.choices : []));
    const shown = new Set([...steps, ...choices].flatMap(({ run }) => (run?.kind === 'gallery' ? [run.path] : [])));
    const visited = new Set(runs.filter(({ path }) => shown.has(`${id}/${path}`)).map(({ section }) => section));
    const advice = 'show a run of these sections in a lesson, or give their runs another "# section:"';
    expect(
      [...new Set(runs.map(({ section }) => section))].filter((section) => !visited.has(section)),
      advice,
    ).toEqual([]);
  },
);

function answerIn(question: Question, run: Simulation): string | undefined {
  const truth = truthOf(question, run);
  if ('choices' in question) return `choice ${(truth ?? '').charCodeAt(0) - 'a'.charCodeAt(0) + 1}`;
  if (question.pick !== 'event') return truth;
  const event = run.trace.event(Number(truth));
  return `${event.process}: ${event.kind} ${event.kind === 'step' ? event.name : ''}`;
}

/** By lesson, and by the ids of step and choice; other words for a question change nothing here. */
const answers: string[] = [];

describe.each(ourLessons)('the lesson $name', ({ name, lesson }) => {
  let steps: ReturnType<typeof walked>;
  beforeAll(() => {
    steps = walked(lesson);
    for (const [index, { step, simulation }] of steps.entries())
      if (step.question !== undefined)
        answers.push(`${name}, step ${keyOfStep(lesson, index) + 1}: ${answerIn(step.question, simulation)}`);
  }, 120_000);

  it('is written back as it was read', () => {
    const back = parseLesson(printLesson(lesson));
    expect(back.ok && back.value).toEqual(lesson);
  });

  it('says little at a time, and shows a run at every step that reaches where it looks', () => {
    expect(steps.length).toBeGreaterThanOrEqual(3);
    for (const { step, place, simulation } of steps) {
      const sentences = plainText(step.text).split(/[.!?](?:\s|$)/);
      expect(sentences.filter((sentence) => sentence.trim() !== '').length, place).toBeGreaterThan(0);
      expect(sentences.length, place).toBeLessThanOrEqual(5);
      for (const at of [step.look.at ?? 0, step.look.askAt ?? 0, step.look.until ?? 0])
        expect(at, place).toBeLessThanOrEqual(simulation.reached);
    }
  });

  it('points only at what there is', () => {
    for (const { step, place, simulation } of steps) {
      const { views = [], show = [], highlight = [], event, at = 0, askAt, until } = step.look;
      for (const process of show) expect(simulation.trace.lanes, place).toContain(process);
      for (const lit of highlight)
        expect(canLight(lit, simulation, askAt ?? until ?? at), `${place}: ${lit}`).toBe(true);
      const known = [...VIEWS, 'map', ...figureTitles(simulation.protocol).flatMap(({ id, below }) => [id, below])];
      for (const view of views) expect(known, place).toContain(view);
      if (event !== undefined) expect(selectedBy(event, simulation), `${place}: ${event}`).toBeTypeOf('number');
    }
  });

  it('asks questions whose answer the trace gives', () => {
    const asked = steps.filter(({ step }) => step.question !== undefined);
    expect(asked.length).toBeGreaterThan(0);
    for (const { step, place, simulation } of asked) {
      if (step.question === undefined) continue;
      expect(answersTo(step.question, simulation), place).toContain(truthOf(step.question, simulation));
      expect(step.question.reason, place).not.toBe('');
    }
  });

  it('gives each wrong press a reason, and names only wrong presses', () => {
    for (const { step, place, simulation } of steps) {
      const { question } = step;
      if (question === undefined || !('pick' in question)) continue;
      const truth = truthOf(question, simulation);
      const wrong = answersTo(question, simulation).filter((given) => given !== truth);
      expect(
        wrong.filter((given) => !reasonForPress(question, given, simulation)),
        place,
      ).toEqual([]);
      checked.add('wrong presses', wrong.length);
      const named = (question.wrong ?? []).flatMap(({ text }) => (text === ANY_OTHER ? [] : text.split(', ')));
      expect(wrong, place).toEqual(expect.arrayContaining(named));
    }
  });

  it('gives each wrong choice a reason, and a run that plays', () => {
    for (const { step, place, text, simulation } of steps) {
      if (step.question === undefined || 'pick' in step.question) continue;
      const right = choiceWithId(step.question, truthOf(step.question, simulation));
      for (const choice of step.question.choices.filter((one) => one !== right)) {
        const where = `${place}: ${choice.text}`;
        expect(choice.reason, where).toBeTruthy();
        if (choice.run === undefined) continue;
        checked.add('wrong choices that play');
        const { reached } = runText(sure(sourceText(choice.run, text, gallery)));
        expect(choice.until ?? reached, where).toBeLessThanOrEqual(reached);
        expect(choice.until ?? reached, where).toBeGreaterThanOrEqual(
          choice.at ?? step.look.askAt ?? step.look.at ?? 0,
        );
      }
    }
  });

  it('sets a task that its solution solves and its non-solution does not', () => {
    const tasks = steps.filter(({ step }) => step.task !== undefined);
    expect(tasks.length).toBeGreaterThan(0);
    for (const { step, place, text, simulation } of tasks) {
      const { task } = step;
      if (task?.solution === undefined || task.nonSolution === undefined) throw new Error(`${place} has no solutions`);
      const solves = (source: RunSource) =>
        isSolved(task, runText(sure(sourceText(source, text, gallery))), simulation.scenario);
      expect(solves(task.solution), `${place}: the solution`).toBe(true);
      expect(solves(task.nonSolution), `${place}: the non-solution`).toBe(false);
    }
  });
});

// A step of a protocol that gets another name would change an answer without a word.
it('the answers are those that were last looked at', async () => {
  await expect(`${answers.join('\n')}\n`).toMatchFileSnapshot(join(import.meta.dirname, '../runs/lessons.answers'));
});

checked.atLeast({ 'wrong presses': 2000, 'wrong choices that play': 70 });
