import { afterAll, expect, it, vi } from 'vitest';
import { addFault } from '../../../../src/store/edits.ts';
import { ourLessons } from '../../../../src/teach/lesson/our-lessons.ts';
import { openPage } from '../../../support/open-page.ts';

afterAll(() => void vi.unstubAllGlobals());

async function editAt(cursor: number, playing = false, link = '#/raft/start-up') {
  const { session, visit } = await openPage();
  vi.stubGlobal('matchMedia', () => ({ matches: false }));
  await visit(link);
  session.stop(cursor);
  if (playing) session.play();
  session.edit(addFault({ kind: 'crash', process: 'S1', at: 100_000 }), 'crash');
  return session.getState();
}

it('a run that is paused in the middle stays there', async () => {
  expect(await editAt(900_000)).toMatchObject({ playing: false, cursor: 900_000 });
});

it.each([
  ['while it plays', 900_000, true],
  ['at its start', 0, false],
  ['at its end', 10_000_000, false],
])('a run plays on from an edit %s', async (_when, cursor, playing) => {
  expect(await editAt(cursor, playing)).toMatchObject({ playing: true, cursor: 100_000 });
});

it('the task of a lesson plays on', async () => {
  const { name, lesson } = ourLessons.find((one) => one.name === 'raft/electing-a-leader');
  const index = lesson.steps.findIndex(({ task }) => task !== undefined);
  const link = `#/lesson/${name}/${lesson.steps[index].stepId ?? index + 1}`;
  expect(await editAt(900_000, false, link)).toMatchObject({ playing: true, cursor: 100_000 });
});
