import { expect, it } from 'vitest';
import { simulate } from '../../../src/node/api/index.ts';
import { lightcone } from './lightcone.ts';

const questionsOf = (...options: string[]) =>
  JSON.parse(lightcone(['practice', 'vector', '--json', ...options]).stdout).questions;

it('prints questions as JSON: the same for the same seed, each with a scenario that runs', async () => {
  const questions = questionsOf('--seed', '7', '--count', '6');
  expect(questions).toEqual(
    Array(6).fill({ text: expect.stringContaining('?'), scenario: expect.any(String), answer: expect.any(String) }),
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

it.each([
  [['links'], 'These have: raft'],
  [['rafd'], 'raft'],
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
