/** What a lesson plays, lights and hides, step by step. */
import { afterEach, expect, it, vi } from 'vitest';
import { packCode } from '../../../../src/core/scenario/link/packing.ts';
import { withFreeIds } from '../../../../src/teach/lesson/ids.ts';
import { parseLesson } from '../../../../src/teach/lesson/parse-lesson.ts';
import { printLesson } from '../../../../src/teach/lesson/print-lesson.ts';
import { splitAtNames } from '../../../../src/teach/lesson/split-at-names.ts';
import { openPage } from '../../../support/open-page.ts';

const LESSON = `lesson: Story
version: 2
---
run:
  raft duration=400ms
until: 50ms

Look at S2.
---
id: 3
ask at: 100ms
until: 200ms

question: Who?
- Nobody
  id: b
  run:
    + @110ms crash S1
  until: 150ms
- Somebody
  id: a
  right`;

afterEach(() => void vi.unstubAllGlobals());

it('the run is held until the right answer, and only the first answer is saved', async () => {
  const { session, visit, lesson } = await openPage();
  await visit(`#/lesson/v1/${packCode(LESSON)}`);
  const { answer, goToStep, tryAgain } = await import('../../../../src/app/tools/lessons/lessons.ts');
  const { useUi } = await import('../../../../src/app/document/session/ui.ts');
  const furthest = () => {
    session.compute(400_000, Infinity);
    session.seek(400_000);
    return session.getState().cursor / 1000;
  };
  const faults = () => session.getState().simulation.scenario.faults.length;
  expect([furthest(), useUi.getState().pointedTo]).toEqual([50, ['S2']]);
  goToStep(1);
  expect([furthest(), useUi.getState().hidesNotes]).toEqual([100, true]);
  answer('b');
  expect([furthest(), faults(), lesson()?.answering.status]).toEqual([150, 1, 'wrong']);
  tryAgain();
  expect([furthest(), faults()]).toEqual([100, 0]);
  answer('a');
  expect([furthest(), useUi.getState().hidesNotes]).toEqual([400, false]);
  expect(lesson()).toMatchObject({ answering: { isRight: true }, progress: { answers: { 2: 'b' }, right: [] } });
});

it('a new step or choice whose place is the id of another gets a free one', () => {
  const parsed = parseLesson(LESSON);
  const [first, second] = parsed.ok ? parsed.value.steps : [];
  if (!parsed.ok || first === undefined || second?.question === undefined) throw new Error('no lesson');
  const question = {
    question: 'New?',
    reason: '',
    choices: [{ text: 'A' }, { text: 'B', id: 'a', right: true as const }],
  };
  const lesson = withFreeIds({ ...parsed.value, steps: [first, second, { text: '', look: {}, question }] });
  expect(parseLesson(printLesson(lesson))).toMatchObject({
    value: { steps: [{}, { id: 3 }, { id: 100, question: { choices: [{ id: 'z' }, { id: 'a' }] } }] },
  });
});

it('a name is found whole, and a long one in small letters too', () => {
  const names = ['Coordinator', 'Database 1', 'A', 'x (y)'];
  const found = splitAtNames('A tells a coordinator, Database 10 and x (y).', names).filter((_, place) => place % 2);
  expect(found).toEqual(['A', 'coordinator', 'x (y)']);
});
