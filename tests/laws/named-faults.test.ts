/**
 * Where a text names a fault of its run, the result goes away without the faults of that kind. The result is the
 * damage or, in a run that ends well, something that a process does. A page's query and a question's answer are
 * results too.
 */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { holds } from '../../src/core/scenario/query/ask.ts';
import { readCondition } from '../../src/core/scenario/query/read-query.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { findDivergence } from '../../src/story/path/divergence.ts';
import { contents } from '../../src/teach/contents.ts';
import { ourIdeas } from '../../src/teach/idea/our-ideas.ts';
import { ourFailures } from '../../src/teach/lesson/our-failures.ts';
import { ourLessons } from '../../src/teach/lesson/our-lessons.ts';
import { idOfStep } from '../../src/teach/lesson/step-ids.ts';
import { originOf, runTextAt, sourceText } from '../../src/teach/lesson/step-run.ts';
import { truthOf } from '../../src/teach/lesson/truth.ts';
import { counter } from '../support/counter.ts';
import { failureTexts, runWithCode } from '../support/failure-runs.ts';
import { findText, galleryRun, runText, textOf } from '../support/gallery-run.ts';
import { type FaultName, namedFaults, without } from '../support/named-faults.ts';
import { isTested, protocols } from '../support/tested-protocols.ts';
import { NOT_BLAMED, RESULTS } from './named-results.ts';
import { scenarioOf } from './run.ts';

const checked = counter();

interface Statement {
  readonly words: string;
  /** The run: a gallery path, or the place that makes it. */
  readonly name: string;
  readonly text: string;
  /** What the words report, if the page has a query for it. */
  readonly result?: (run: Simulation) => unknown;
}

const query = (text: string) => (run: Simulation) => holds(run, readCondition(text).value);
const endsBadly = (run: Simulation) => ['broken', 'allowed'].includes(outcomeOf(run).result);

/** `other` is the run without the fault. */
function isCause(run: Simulation, other: Simulation, fault: FaultName, { name, result }: Statement): boolean {
  if (result !== undefined) return result(run) !== result(other);
  const stated = RESULTS[name]?.[fault];
  if (stated !== undefined) return query(stated)(run) && !query(stated)(other);
  if (endsBadly(run)) return !endsBadly(other);
  const { onlyNow = [] } = atOnce(findDivergence(other, run)) ?? {};
  return onlyNow.some((isNew, id) => isNew && ['send', 'step', 'respond'].includes(run.trace.kind(id)));
}

/** A line for each fault that is named and is no cause. */
function falseCauses(statements: readonly Statement[], runs = new Map<string, Simulation>()): readonly string[] {
  const passed = new Set<string>();
  const others = new Map<string, Simulation>();
  return statements.flatMap((statement) => {
    const { words, name, text, result } = statement;
    return namedFaults(words, (runs.get(text) ?? scenarioOf(text)).scenario).flatMap((fault) => {
      if (NOT_BLAMED[fault]?.some((phrase) => words.includes(phrase))) return [];
      if (result === undefined && passed.has(fault + text)) return [];
      if (!runs.has(text)) runs.set(text, findText(name) === text ? galleryRun(name) : runText(text));
      checked.add('causes');
      const other = others.getOrInsertComputed(fault + text, () => without(runs.get(text), fault));
      if (!isCause(runs.get(text), other, fault, statement)) return `${name}, ${fault}: ${words}`;
      if (result === undefined) passed.add(fault + text);
      return [];
    });
  });
}

/** A run's title and description, and what the topic's page says of it. */
function ofGallery({ id, runs }): readonly Statement[] {
  const { wrong } = contents.topics.find((topic) => topic.id === id);
  return runs.flatMap(({ path, title, look }) =>
    [`${title}. ${look}`, ...wrong.filter((one) => one.path === path).map(({ text }) => text)].map((words) => ({
      words,
      name: `${id}/${path}`,
      text: textOf(`${id}/${path}`),
    })),
  );
}

/** A task's text is about a run that the learner has yet to make. */
function ofLesson({ name: lessonName, lesson }): readonly Statement[] {
  return lesson.steps.flatMap(({ text: words, question, task }, index) => {
    const nameOf = (source, step: number, choice = '') =>
      source.path ?? `lesson/${lessonName}/${idOfStep(lesson, step)}${choice}`;
    const origin = originOf(lesson, index);
    const name = nameOf(lesson.steps[origin].run, origin);
    const text = runTextAt(lesson, index, findText).value;
    if (question === undefined) return task ? [] : { words, name, text };
    const { choices = [] } = question;
    const result = choices.some(({ right }) => right === true) ? undefined : (run) => truthOf(question, run);
    const whatIfs = choices.flatMap(({ run, reason = '' }) =>
      run ? { words: reason, name: nameOf(run, index, ' what-if'), text: sourceText(run, text, findText).value } : [],
    );
    return [
      { words: `${words} ${question.reason}`, name, text },
      { words: `${question.question} ${question.reason}`, name, text, result },
      ...whatIfs,
    ];
  });
}

function ofProtocol({ id }): readonly Statement[] {
  return [
    ...ofGallery(contents.protocols.find((one) => one.id === id)),
    ...ourLessons.filter(({ protocol }) => protocol === id).flatMap(ofLesson),
  ];
}

function ofIdea({ id, setting, runs }): readonly Statement[] {
  return runs.flatMap(({ title, text, path, edit, check }) => {
    const statement = {
      words: `${setting} ${title}. ${text}`,
      name: edit.length === 0 ? path : `topic/${id}`,
      text: sourceText({ kind: 'edit', lines: edit }, textOf(path), findText).value,
    };
    // A query may ask for the fault itself, so it is not enough.
    return [statement, { ...statement, result: query(check) }];
  });
}

describe('a fault that is named is a cause', () => {
  it.each(protocols)('in the runs, the page and the lessons of $id', (protocol) => {
    const advice = 'the result stays without this fault: reword the text, or explain it in tests/laws/named-results.ts';
    expect(falseCauses(ofProtocol(protocol)), advice).toEqual([]);
  });

  it.each(ourIdeas)('in the big idea $id', (idea) => {
    expect(falseCauses(ofIdea(idea))).toEqual([]);
  });

  for (const { id, title, summary, story, brokenWhen } of ourFailures.filter(({ topic }) => isTested(topic)))
    it(`in the famous failure ${id}`, async () => {
      const [text] = failureTexts(id);
      const statement = { words: `${title}. ${summary} ${story.run}`, name: `failure/${id}`, text };
      const runs = new Map([[text, await runWithCode(text)]]);
      expect(falseCauses([statement, { ...statement, result: query(brokenWhen) }], runs)).toEqual([]);
    });
});

it('a partition is not the cause of a read that comes too early anyway', () => {
  const blamedAt = (time: string) => {
    const text = `primary-backup clients=2 duration=1.4s
      network delay=20ms
      set reads=backup
      @400ms partition M1,S1,S2,C1/S3,C2
      @50ms C1 write x=1
      @610ms C1 write x=2
      @${time} C2 read x`;
    return falseCauses([{ words: 'S3 is cut off.', name: 'stale', text }]);
  };
  expect(blamedAt('700ms')).toEqual(['stale, partition: S3 is cut off.']);
  expect(blamedAt('900ms')).toEqual([]);
});

it('the lists of results and of phrases have no entry whose text is gone', () => {
  const all = [...contents.protocols.flatMap(ofProtocol), ...ourIdeas.flatMap(ofIdea)];
  const names = [...all.map(({ name }) => name), ...ourFailures.map(({ id }) => `failure/${id}`)];
  const phrases = Object.values(NOT_BLAMED).flat();
  expect(Object.keys(RESULTS).filter((name) => !names.includes(name))).toEqual([]);
  expect(phrases.filter((phrase) => !all.some(({ words }) => words.includes(phrase)))).toEqual([]);
});

checked.atLeast({ causes: 90 });
