/** The page of 32509217 wrote these in Chromium: a course map, puzzles, played moves, a lesson of version 2, progress. */
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { orThrow } from '../../src/node/api/input-error.ts';
import { printCourse } from '../../src/teach/course/course.ts';
import { parseCourse } from '../../src/teach/course/parse-course.ts';
import { parseLesson } from '../../src/teach/lesson/parse-lesson.ts';
import { printLesson } from '../../src/teach/lesson/print-lesson.ts';
import { openPage } from '../support/open-page.ts';
import { released } from './released.ts';

const file = (name: string) => released(`32509217/${name}`);
const json = (name: string) => JSON.parse(file(`${name}.json`));
const links = json('links');
let page: Awaited<ReturnType<typeof openPage>>;

beforeAll(async () => {
  page = await openPage(json('local-storage'));
});
afterAll(() => void vi.unstubAllGlobals());

async function mapAt(link: string) {
  const { coursePlace, findCourse } = await import('../../src/app/pages/courses/find-course.ts');
  expect(await page.visit(link)).toBe('course');
  return orThrow(findCourse(coursePlace(link).name));
}

async function position() {
  const { gameOf } = await import('../../src/app/tools/by-hand/game.ts');
  const { simulation, cursor } = page.session.getState();
  const game = gameOf(simulation.scenario);
  const read = game?.ok && game.value.setting === 'same' ? game.value.positionAt(cursor) : undefined;
  return read?.ok ? { moves: read.value.moves.length, isSolved: read.value.status === 'solved' } : undefined;
}

it.each(Object.entries<object>(json('outcomes')))('the link "%s" opens the same run', async (name, outcome) => {
  expect(await page.visit(links[name])).toBe('workbench');
  expect(page.outcome()).toMatchObject(outcome);
});

it.each<string>(json('addresses'))('%s still opens', async (address) => {
  if (address.startsWith('#/course/')) expect((await mapAt(address)).chapters).not.toEqual([]);
  else expect([await page.visit(address), await position()]).toEqual(['workbench', { moves: 0, isSolved: false }]);
});

it('a puzzle goes on where it was, and stays solved', async () => {
  await page.visit(links.puzzleBegun);
  expect(await position()).toEqual({ moves: 3, isSolved: false });
  await page.visit(links.puzzleSolved);
  expect(await position()).toEqual({ moves: 8, isSolved: true });
  expect((await import('../../src/app/tools/by-hand/solved-puzzles.ts')).readSolved().get('two-leaders')).toBe(8);
});

it('a map is whole in its file, its link and storage', async () => {
  const text = file('systems.course');
  const maps = [orThrow(parseCourse(text)), await mapAt(links.map), await mapAt(links.ownMap)];
  for (const map of maps) expect(printCourse(map)).toBe(text);
});

it('a lesson of version 2 is whole in its file and its link', async () => {
  const lesson = orThrow(parseLesson(file('commit.lesson')));
  expect(printLesson(lesson)).toBe(file('commit.lesson'));
  await page.visit(links.lesson);
  expect(page.lesson()?.lesson).toEqual(lesson);
});

it.each([links.step, '#/lesson/kafka/in-sync-replicas'])('%s opens the step that was left', async (link) => {
  await page.visit(link);
  const open = page.lesson();
  expect(open?.lesson.steps[open.step]?.run).toMatchObject({ path: 'kafka/follower-falls-behind' });
  expect(open?.progress).toMatchObject({ answers: { 2: 'c' }, right: [2] });
});

it('an export without maps is imported whole', async () => {
  const { importFiles } = await import('../../src/app/pages/your-runs/yours-page.tsx');
  await importFiles([new File([file('lightcone-runs.json')], 'runs.json')]);
  expect(await (await import('../../src/app/document/saving/runs-database.ts')).allRuns()).toEqual(
    json('lightcone-runs').runs,
  );
});

it('an import neither replaces nor duplicates a stored map', async () => {
  const { importFiles } = await import('../../src/app/pages/your-runs/yours-page.tsx');
  const { runsFile } = await import('../../src/app/pages/your-runs/runs-file.ts');
  const { allOwnMaps } = await import('../../src/app/pages/courses/own-maps.ts');
  const text = file('systems.course');
  const changed = text.replace('Locks', 'Leases');
  const exported = new File(
    [runsFile({ runs: [], maps: allOwnMaps().map(({ id }) => ({ id, text: changed })) })],
    'all.json',
  );
  expect(await importFiles([exported, exported, new File([text], 'a.course')])).toBe(
    '1 course map imported: see Courses.',
  );
  expect(allOwnMaps().map((map) => map.text)).toEqual([text, changed]);
});
