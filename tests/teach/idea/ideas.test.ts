/** The runs of each big idea differ as its page says, and its links lead somewhere. */
import { describe, expect, it } from 'vitest';
import { findLesson } from '../../../src/app/tools/lessons/find-lesson.ts';
import { lessonSlides } from '../../../src/app/tools/share/lesson-slides.ts';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { checkHistory } from '../../../src/core/check/check-history.ts';
import { holds } from '../../../src/core/scenario/query/ask.ts';
import { readCondition } from '../../../src/core/scenario/query/read-query.ts';
import { runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { DECK } from '../../../src/media/slide-layout.ts';
import { pictureIds } from '../../../src/story/figure-titles.ts';
import { contents } from '../../../src/teach/contents.ts';
import { parseIdea } from '../../../src/teach/idea/idea.ts';
import { loadRun } from '../../../src/teach/idea/load-run.ts';
import { ourIdeas } from '../../../src/teach/idea/our-ideas.ts';
import { scenarioOf } from '../../laws/run.ts';

const addresses = [
  '#/history',
  ...[...contents.topics, ...ourIdeas].map(({ id }) => `#/topic/${id}`),
  ...contents.lessons.map(({ name }) => `#/lesson/${name}`),
  ...contents.failures.map(({ id }) => `#/failure/${id}`),
  ...contents.protocols.flatMap(({ id, runs }) => runs.map(({ path }) => `#/${id}/${path}`)),
];

async function runsOf({ runs }) {
  return (await Promise.all(runs.map(loadRun))).map(({ scenario, protocol }) => runToEnd(scenario, protocol));
}

describe.each(ourIdeas)('the idea $id', (idea) => {
  it('says of each run what is true of it and false of the other', async () => {
    const runs = await runsOf(idea);
    for (const [side, { check }] of idea.runs.entries())
      expect(
        runs.map((run) => holds(run, readCondition(check).value)),
        check,
      ).toEqual([side === 0, side === 1]);
  });

  it('is a lesson with the same runs and figures, and so has slides', async () => {
    const { lesson } = (await findLesson(`idea/${idea.id}`)).value;
    const runs = await Promise.all(idea.runs.map(loadRun));
    const shown = lesson.steps.flatMap(({ run }) => (run ? scenarioOf(run.text).scenario : []));
    expect(shown).toEqual(runs.map(({ scenario }) => scenario));
    for (const { protocol } of runs)
      expect(pictureIds(protocol)).toEqual(expect.arrayContaining(lesson.steps.flatMap(({ look }) => look.views)));
    const { slides } = atOnce(lessonSlides(lesson, 'light', DECK, () => undefined)).value;
    expect(slides.map(({ title }) => title[0].text)).toEqual([
      idea.definition,
      ...idea.runs.map(({ title }) => title),
      ...idea.sections.map(({ heading }) => heading),
      'What to remember',
    ]);
  });

  it('has an address of its own, and links only to pages that exist', () => {
    const links = [
      ...[idea.id, ...idea.topics].map((id) => `#/topic/${id}`),
      ...idea.lessons.map((name) => `#/lesson/${name}`),
      ...idea.failures.map((id) => `#/failure/${id}`),
      ...idea.sections.flatMap(({ text }) => text.match(/#\/[^)]+/g) ?? []),
    ];
    for (const link of links) expect(addresses.filter((one) => one === link)).toEqual([link]);
  });
});

it.each([
  ['cap', 'linearizable'],
  ['pacelc', 'linearizable'],
  ['consistency-models', 'sequential'],
  ['linearizability', 'linearizable'],
  ['sequential-consistency', 'sequential'],
])('the history checker finds only the first run of %s %s', async (id, model) => {
  const runs = await runsOf(ourIdeas.find((one) => one.id === id));
  const verdicts = runs.map(({ trace }) => checkHistory(atOnce(trace.readOperations()), { model }).verdict);
  expect(verdicts).toEqual(['holds', 'violated']);
});

it('a file is refused with all that is wrong in it', () => {
  const { error } = parseIdea('idea: Luck\nfirst at: soon\nfirst check: claim');
  expect(error.map(({ path }) => path)).toEqual(
    expect.arrayContaining(['caveat', 'first at', 'first check', 'second run']),
  );
});
