import { expect, it } from 'vitest';
import { explain, InputError, rules, simulate } from '../../../src/node/api/index.ts';
import { lightcone } from './lightcone.ts';

it('prints as JSON what the library returns', async () => {
  const printed = JSON.parse(lightcone(['rules', 'raft', '--json']).stdout);
  expect(printed).toEqual(await rules('raft'));
  expect(printed.find(({ id }) => id === 'up-to-date')).toMatchObject({
    text: expect.stringContaining('up to date'),
    expression: 'lastTerm > myLastTerm or lastTerm = myLastTerm and lastIndex >= myLastIndex',
    facts: ['lastTerm', 'lastIndex', 'myLastTerm', 'myLastIndex'],
    mistakes: expect.arrayContaining([{ title: expect.any(String), expression: 'lastIndex >= myLastIndex' }]),
  });
});

it('lists each rule as a line that a scenario takes', async () => {
  const lines = lightcone(['rules', 'consensus']).stdout.match(/rule \S+ ".*"/g);
  expect(lines).toHaveLength((await rules('consensus')).length);
  expect((await simulate(['consensus', ...lines].join('\n'))).hash).toBe((await simulate('consensus')).hash);
});

it('answers for a protocol without rules, and refuses an unknown one', async () => {
  expect(await rules('links')).toEqual([]);
  expect(lightcone(['rules', 'links'])).toMatchObject({ status: 0, stdout: expect.stringContaining('has no rules') });
  expect(lightcone(['rules', 'rafd'])).toMatchObject({ status: 2, stderr: expect.stringContaining('raft') });
  for (const name of [undefined, '', 'constructor', 7]) await expect(rules(name)).rejects.toThrow(InputError);
});

it('explains each moment with its decisions, under the rules of a JSON scenario', async () => {
  const { scenario } = await simulate('raft duration=1s');
  const { moments } = await explain({ ...scenario, rules: { 'enough-votes': 'votes >= 2' } });
  expect(moments.flatMap(({ decisions }) => decisions)).toContainEqual({
    process: expect.stringMatching(/^S\d$/),
    rule: 'enough-votes',
    facts: { votes: 2, servers: 5 },
    result: true,
  });
  expect(moments.at(-1).decisions).toEqual([]);
});
