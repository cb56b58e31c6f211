import { expect, it } from 'vitest';
import { encodeLink } from '../../../src/core/scenario/link/link.ts';
import { openText } from '../../../src/node/api/open-scenario.ts';
import { readExercise } from '../../../src/teach/grade/exercise.ts';
import { asPuzzle } from '../../../src/teach/puzzle/as-puzzle.ts';
import { solve } from '../../../src/teach/puzzle/solve.ts';
import { gradeOf, playerOf, puzzleFrom, valueIn } from './player.ts';

const BUDGET = { timeouts: 1, crashes: 0, losses: 0, duplicates: 0 };
const RAFT = 'raft processes=3 clients=1\n@0s C1 write x=a\n@5ms crash S2\ngoal "S1.log = [1]"';
const OWN = `custom\n@0s trigger S1 timer=go\ngoal "S1.n = 1"\n---\nexport default { state: { n: 0 }, timers: { go(state) { state.n = 1 } }`;

it.each([
  ['a protocol', RAFT, 5],
  ['code', `${OWN} }`, 1],
  ['an exercise', `${OWN}, task: { text: 'Do it.' } }`, 1],
])('makes a puzzle of the goal of %s, which is solved and graded', async (_, text, length) => {
  const { start, protocol } = valueIn(await asPuzzle((await openText(text)).scenario, BUDGET));
  const link = encodeLink(start, protocol);
  const puzzle = await puzzleFrom(link);
  const { moves } = solve(puzzle, []);
  expect(moves).toHaveLength(length);
  const { scenario } = moves.reduce((player, move) => player.play(move), playerOf(puzzle));
  expect(await gradeOf(link, encodeLink(scenario, protocol))).toMatchObject({ solved: true, ignored: [] });
  const easier = encodeLink({ ...start, goal: 'S1.role != down' }, protocol);
  expect(await gradeOf(link, easier)).toMatchObject({ solved: false, ignored: ['goal'] });
});

it('refuses a puzzle with neither a claim nor a goal', async () => {
  const read = await readExercise(`raft\n---\nexport default { task: { text: 'Win.', puzzle: {} } }`);
  expect(read.error).toMatch(/Without a goal line/);
});
