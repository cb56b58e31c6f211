import { describe, expect, it } from 'vitest';
import { readExercise } from '../../../src/teach/grade/exercise.ts';
import { keyOf } from '../../../src/teach/puzzle/moves.ts';
import { solve } from '../../../src/teach/puzzle/solve.ts';
import { gradeOf, playerOf, puzzleFrom } from './player.ts';

const task = (puzzle: string) => `task: { text: 'Break it.', puzzle: { ${puzzle} } }`;
const RAFT = 'raft processes=3 clients=1 duration=1s\nbreak forget-vote';
const raft = (puzzle: string, lines = '@1ms C1 write x=a') =>
  `${RAFT}\n${lines}\n---\nexport default { ${task(puzzle)} }`;
const VOTES = raft("breaks: 'one-vote-a-term', timeouts: 2, crashes: 1");

/** S1 sends digits. S2 writes down those that arrive after its timer, and must not get `word`. */
const digits = (network: string, sent: string, word: string, budget: string) => `custom processes=2 duration=1s
${network}
---
export default {
  state: { got: '', listens: false },
  start(state, node) {
    if (node.id === 'S1') for (const n of [${sent}]) node.send('S2', { type: 'Digit', n })
    else node.after(10, 'listen')
  },
  on: { Digit(state, node, { n }) { if (state.listens) state.got += n } },
  timers: { listen(state) { state.listens = true } },
  always: { Never: (nodes) => nodes.S2.got !== '${word}' },
  ${task(`breaks: 'Never', timeouts: 1, ${budget}`)},
}`;

describe('a hint', () => {
  it.each([
    ['', '1, 2', '21', '', 3],
    ['', '1, 2', '22', '', Infinity],
    ['', '1, 2', '22', 'duplicates: 1', 3],
    ['', '1, 1', '11', 'losses: 1', 3],
    ['network fifo=true', '1, 2', '21', '', Infinity],
    ['network fifo=true', '1, 2, 3', '13', 'losses: 1', 4],
    ['network transport=reliable', '1, 2', '22', 'duplicates: 1', Infinity],
  ])('is as long as the best play from every position: %s %s %s %s', async (network, sent, word, budget, shortest) => {
    const puzzle = await puzzleFrom(digits(network, sent, word, budget));
    // Only the simulator says here when the goal is reached.
    const best = (player: ReturnType<typeof playerOf>): number => {
      if (player.isBroken) return 0;
      const fewest = 1 + Math.min(...player.offered.map((move) => best(player.play(move))));
      const hint = solve(puzzle, player.position.moves);
      expect(hint.kind === 'found' ? hint.moves.length : hint.kind).toBe(fewest === Infinity ? 'none' : fewest);
      return fewest;
    };
    expect(best(playerOf(puzzle))).toBe(shortest);
  });

  it('does not say that no solution is left if the search was cut short', async () => {
    expect(solve(await puzzleFrom(VOTES), [], () => true).kind).toBe('unknown');
  });
});

describe('the offered moves', () => {
  it('keep to the budget', async () => {
    const start = playerOf(await puzzleFrom(raft("breaks: 'election-safety', timeouts: 1")));
    const player = start.play({ kind: 'trigger', process: 'S1', timer: 'electionTimeout' });
    expect(player.offered.map(keyOf)).toEqual(['deliver S1-S2.1 false', 'deliver S1-S3.1 false', 'ask C1']);
    expect(player.position.left).toEqual([['timeouts', 0]]);
  });
});

describe('grading', () => {
  const timeout = (process: string) => `trigger ${process} timer=electionTimeout`;
  const SOLUTION = [timeout('S1'), 'crash S1', 'restart S1', timeout('S2'), 'deliver S2-S1.1'];
  const answer = (moves: readonly string[]) =>
    [RAFT, '@0s..50ms hold', ...moves.map((move, index) => `@${index + 1}ms ${move}`)].join('\n');
  const reasonOf = async (text: string, exercise = VOTES) => (await gradeOf(exercise, text)).failures[0]?.message;

  it('counts the moves up to the goal', async () => {
    const moves = ['C1 write x=a', ...SOLUTION, 'crash S2'];
    expect(await gradeOf(VOTES, answer(moves))).toMatchObject({ solved: true, moves: 6 });
  });

  it('reads the end of a crash as a restart', async () => {
    const text = `${answer([timeout('S1')])}\n@2ms..3ms crash S1\n@4ms ${timeout('S2')}\n@5ms deliver S2-S1.1`;
    expect(await gradeOf(VOTES, text)).toMatchObject({ solved: true, moves: 5 });
  });

  it.each(['partition S1 S2 | S3', 'C1 write x=b', 'deliver S1-S2.9', 'crash C1'])('refuses %s', async (move) => {
    expect(await reasonOf(answer([move, ...SOLUTION]))).toBe('The puzzle does not allow move 1.');
  });

  it('refuses a move beyond the budget', async () => {
    expect(await reasonOf(answer([timeout('S3'), ...SOLUTION]))).toBe('The puzzle does not allow move 5.');
  });

  it('shows an unsolved answer at the refused move', async () => {
    const [failure] = (await gradeOf(VOTES, answer(['crash S1', 'crash S2', 'restart S1']))).failures;
    expect(failure).toMatchObject({ at: 2000, message: 'The puzzle does not allow move 2.' });
  });

  it('takes neither the flaws of the answer nor what happens outside its hold', async () => {
    expect(await reasonOf(answer(SOLUTION), VOTES.replace('break forget-vote\n', ''))).toMatch(/after 5 moves/);
    expect(await reasonOf(answer(SOLUTION).replace('@0s..50ms', '@0s..5ms'))).toMatch(/after 4 moves/);
  });

  it('gives no credit for moves that the puzzle itself holds', async () => {
    const played = `${answer(SOLUTION)}\n---\n${VOTES.split('\n---\n')[1]}`;
    expect(await reasonOf(RAFT, played)).toMatch(/after 0 moves/);
  });
});

describe('a puzzle that cannot be played says why', () => {
  it.each([
    [raft("breaks: 'two-leaders'"), /"two-leaders" is no safety claim of raft \(election-safety/],
    [raft('timeouts: 1'), /puzzle.breaks names the claim/],
    [raft("breaks: 'election-safety', timeout: 1"), /timeouts/],
    [raft("breaks: 'election-safety', crashes: -1"), /puzzle.crashes is a number/],
    [raft("breaks: 'election-safety' }, runs: { seeds: 2"), /moves alone/],
    [raft("breaks: 'election-safety'", '@0s..1ms hold\n@0s crash S1'), /time 0/],
  ])('%#', async (text, reason) => {
    expect(await readExercise(text)).toMatchObject({ ok: false, error: expect.stringMatching(reason) });
  });

  it('code that picks', async () => {
    const puzzle = await puzzleFrom(digits('', 'node.pick([1, 2])', '2', ''));
    expect(solve(puzzle, [])).toEqual({ kind: 'failed', message: expect.stringContaining('pick') });
  });
});
