/** `task.verify`: what a search means for the grade, and what the row says. */
import { describe, expect, it } from 'vitest';
import { readExercise } from '../../../src/teach/grade/exercise.ts';
import { toCsv } from '../../../src/teach/grade/grade-table.ts';
import { exerciseIn, gradeOf } from './grading.ts';

const HEAD = 'custom processes=2 duration=1s\ntitle "Two words"\nnetwork delay=10ms\n---\n';

const exercise = (verify) => `${HEAD}export default {
  state: { words: [] },
  always: { 'First comes first': (nodes) => (nodes.S2.words[0] ?? 'first') === 'first' || 'S2 has the second word' },
  task: { text: 'Keep the order.', verify: ${verify} },
}`;

/** S1 sends the second word 100 ms after the first. */
const answer = (onWord, more = '') => `${HEAD}export default {
  state: { words: [] },
  start(state, node) { if (node.id === 'S1') { node.send('S2', { type: 'Word', word: 'first' }); node.after(100, 'second') } },
  timers: { second(state, node) { node.send('S2', { type: 'Word', word: 'second' }) } },
  on: { Word(state, node, { word }) { ${onWord} } },
  ${more}
}`;
const WRONG = answer('state.words.push(word)');
const RIGHT = answer("if (word === 'first') state.words.push(word)");

async function row(verify, text) {
  const grade = await gradeOf(await exerciseIn(exercise(verify)), text);
  return toCsv([{ name: 'Ann', grade, ignored: [] }]).split('\r\n')[1];
}

describe('the row', () => {
  it.each([
    ['holds', '{ timeouts: 1 }', RIGHT, 'true,1,1,,Holds in every order within the budget.'],
    ['breaks only beyond the budget', '{}', WRONG, 'true,1,1,,Holds in every order within the budget.'],
    [
      'breaks only beyond the depth',
      '{ timeouts: 1, depth: 1 }',
      WRONG,
      'true,1,1,,Holds in every order of up to 1 move within the budget.',
    ],
    [
      'breaks at the depth',
      '{ timeouts: 1, depth: 2 }',
      WRONG,
      'false,1,1,First comes first,S2 has the second word. Found in an order of 2 moves.',
    ],
    [
      'has too many states',
      '{ timeouts: 1, states: 2 }',
      WRONG,
      ',1,1,,Not decided: the search stopped at 2 states. Every order of up to 1 move holds.',
    ],
    [
      'reads the clock',
      '{ timeouts: 1 }',
      answer('if (node.now > 0) state.words.push(word)'),
      ',1,1,,"Not decided: the answer cannot be tried in every order. The code reads node.now, and here time is left aside."',
    ],
  ])('of an answer that %s', async (_, verify, text, cells) => {
    expect(await row(verify, text)).toBe(`Ann,${cells},`);
  });
});

describe('the search', () => {
  it('asks the claims of the exercise, and none of the answer', async () => {
    const [lenient, strict] = ["always: { 'First comes first': () => true }", 'always: { Never: () => false }'];
    expect(await row('{ timeouts: 1 }', answer('state.words.push(word)', lenient))).toMatch(/^Ann,false/);
    expect(await row('{ timeouts: 1 }', answer('', strict))).toMatch(/^Ann,true/);
  });

  it('gives its violation as moves by hand', async () => {
    const [failure] = (await gradeOf(await exerciseIn(exercise('{ timeouts: 1 }')), WRONG)).failures;
    expect(failure.scenario.faults.map(({ kind }) => kind)).toEqual(['hold', 'trigger', 'deliver']);
    expect(failure).toMatchObject({ at: 2_000, scenario: { title: 'Two words' } });
  });

  it('finds an error that no run meets', async () => {
    const fragile = answer("if (word === 'second') state.words[0].length; state.words.push(word)");
    expect(await row('{ timeouts: 1 }', fragile)).toMatch(/^Ann,false,1,1,.*S2, line \d+/);
  });

  it('leaves out the claims of a protocol of the lab', async () => {
    const text = (claim) => `raft processes=3 clients=0 duration=100ms\nbreak forget-vote\n---
      export default { always: { Mine: ${claim} }, task: { text: 'Wait.', verify: { timeouts: 2, crashes: 1, depth: 5 } } }`;
    const ordersOf = async (claim) => (await gradeOf(await exerciseIn(text(claim)), text(claim))).orders;
    expect(await ordersOf('() => true')).toMatchObject({ kind: 'hold', depth: 5 });
    expect(await ordersOf('(nodes) => nodes.S1.term < 2')).toMatchObject({ kind: 'broken', claim: 'Mine', moves: 2 });
  });
});

it.each([
  ['3', 'task: an object'],
  ['{ timeout: 1 }', '"timeout" is nothing that verify says'],
  ['{ crashes: -1 }', 'verify.crashes is a number from 0 to 100'],
  ['{ states: 1e9 }', 'verify.states is a number from 1 to 5000000'],
])('refuses verify: %s', async (verify, message) => {
  expect(await readExercise(exercise(verify))).toEqual({ ok: false, error: expect.stringContaining(message) });
});
