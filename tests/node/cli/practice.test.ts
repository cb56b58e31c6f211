import { expect, it } from 'vitest';
import { simulate } from '../../../src/node/api/index.ts';
import { released } from '../../released/released.ts';
import { lightcone } from './lightcone.ts';

const questionsOf = (...options: string[]) =>
  JSON.parse(lightcone(['practice', 'vector', '--json', ...options]).stdout).questions;

it('prints questions as JSON: the same for the same seed, each with a scenario that runs', async () => {
  const questions = questionsOf('--seed', '7', '--count', '6');
  expect(questions).toEqual(
    Array(6).fill({
      text: expect.stringContaining('?'),
      scenario: expect.any(String),
      answer: expect.any(String),
      topic: 'vector',
      kind: expect.any(String),
    }),
  );
  expect(new Set(questions.map(({ text }) => text)).size).toBe(6);
  expect(questionsOf('--seed', '7', '--count', '6')).toEqual(questions);
  expect(questionsOf('--seed', '8', '--count', '6')).not.toEqual(questions);
  expect((await simulate(questions[0].scenario)).events.length).toBeGreaterThan(5);
});

it('writes all variants of a worksheet before their keys', () => {
  const { stdout } = lightcone(['practice', 'vector', '--seed', '7', '--count', '3', '--variants', '2']);
  const sections = stdout.split('<section').slice(1);
  expect(sections.map((one) => [/Key to/.test(one), one.match(/<li/g).length, one.match(/<svg/g)?.length])).toEqual([
    [false, 3, 3],
    [false, 3, 3],
    [true, 3, undefined],
    [true, 3, undefined],
  ]);
  for (const { answer } of questionsOf('--seed', '7', '--count', '3')) expect(sections[2]).toContain(`>${answer}<`);
});

const drawn = (line: string) => JSON.parse(lightcone(['practice', ...line.split(' '), '--json']).stdout).questions;

it.each(Object.entries(JSON.parse(released('efd0287b/command-questions.json'))))(
  'prints the questions of efd0287b on %s',
  (topic, questions) => expect(drawn(`${topic} --seed 7 --count 6`)).toMatchObject(questions),
);

it('prints exam questions with their form, their reasons and runs that can be simulated', async () => {
  const questions = drawn('consensus --exam --count 4');
  for (const { kind, form, reasons } of questions) {
    expect(kind.split('-')[0]).toBe(form);
    expect(reasons.length).toBeGreaterThan(0);
  }
  const runs = questions.flatMap((one) => one.runs);
  expect(runs.length).toBeGreaterThan(1);
  for (const run of runs) expect((await simulate(run)).events.length).toBeGreaterThan(5);
});

it('spreads the questions evenly over several topics', () => {
  expect(
    drawn('vector lamport vector --count 5')
      .map(({ topic }) => topic)
      .join(' '),
  ).toBe('vector vector vector lamport lamport');
});

it.each([
  [['consensus', 'dns', '--exam'], 'dns has no exam questions. These have: '],
  [['dns', '--exam'], 'consensus'],
  [['raft', 'vector', '--count', '1'], '--count'],
  [['links'], 'These have: raft'],
  [['rafd'], 'raft'],
  [['paxos', '--exam'], 'did you mean "consensus"? These have exam questions: raft, lamport'],
  [['2PC', '--exam'], 'did you mean "two-phase-commit"?'],
  [['nonsense'], 'two-phase-commit'],
  [[], 'name a protocol'],
  [['raft', '--count', '0'], '--count'],
  [['raft', '--seed', 'x'], '--seed'],
  [['raft', '--json', '--variants', '2'], '--variants'],
])('refuses %j', (options, words) => {
  expect(lightcone(['practice', ...options])).toMatchObject({
    status: 2,
    stdout: '',
    stderr: expect.stringContaining(words),
  });
});
