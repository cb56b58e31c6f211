import { expect, it } from 'vitest';
import { processSet } from '../../src/core/sim/define/facts.ts';
import { verify } from '../../src/node/api/index.ts';
import { runText } from '../support/gallery-run.ts';

const KAFKA = 'kafka processes=3 clients=1 duration=1s\n@10ms C1 write x=a';
const reaches = (text: string, goal: string) =>
  runText(`${text}\ngoal "${goal}"`).matches.some(({ situation }) => situation === 'goal');

it.each([
  ['B1.highWatermark > B2.highWatermark', true],
  ['B1.log = [a] and B2.log = []', true],
  ['B1.log != B2.log', true],
  ['B1.log[1] = a', true],
  ['B1.log[1] = b', false],
  ['B1.log = [a] and B1.log = []', false],
  ['some(highWatermark < logEndOffset)', true],
  ['all(leader = B1) and K1.isr[1] = B1', true],
  ['length(K1.isr) < 2', false],
])('in Kafka, %s is %s', (goal, expected) => {
  expect(reaches(KAFKA, goal)).toBe(expected);
});

it('a word stays a word although a card has such a field', () => {
  expect(reaches('chain duration=1s\n@200ms C1 write x=updates', 'some(value = updates)')).toBe(true);
});

it('a key that initial can set comes before a field of the card, also before it is written', () => {
  const text = 'chain duration=1s\n@200ms C1 write updates=a';
  expect(reaches(text, 'S1.updates = none then S1.updates = a')).toBe(true);
});

it.each(['term', 'leader'])('a key called %s does not hide that field of Raft', (key) => {
  expect(reaches(`raft duration=1s\n@500ms C1 write ${key}=7`, `S1.${key} = 7`)).toBe(false);
});

it.each(['raft', 'timeouts', 'cache', 'primary-backup', 'smr'])('%s has its stored keys', (id) => {
  expect(reaches(`${id} duration=2s\n@500ms C1 write x=a`, 'some(x = a)')).toBe(true);
});

it('process-models has its count', () => {
  expect(reaches('process-models duration=1s', 'S1.count = 2')).toBe(true);
});

it('a key may be a domain name', () => {
  const text = 'dns duration=2s\n@10ms C1 write www.example.com=a\n@500ms C1 read www.example.com';
  expect(reaches(text, 'R1.www.example.com = a')).toBe(true);
});

it('a set is in the order of its names', () => {
  expect(processSet(['S10', 'S2', 'S1', 'S2'])).toEqual(['S1', 'S2', 'S10']);
});

it.each([
  'two-phase-commit processes=4\n@10ms C1 write x=a\ngoal "T1.votes = [S2]"',
  'raft processes=3\ngoal "S3.votes = [S1,S3] and S2.leader = S3"',
])('verify follows a field of the card: %s', async (text) => {
  expect(await verify(text, { timeouts: 1 })).toMatchObject({ goal: { reached: true } });
});
