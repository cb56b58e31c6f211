/** The values of `initial`, as people spell them. */
import { expect, it } from 'vitest';
import { withStart } from '../../../../src/app/tools/goals/start-cards.ts';
import { printText } from '../../../../src/core/scenario/text/print.ts';
import { parseText } from '../../../../src/core/scenario/text/text.ts';
import { openText } from '../../../../src/node/api/open-scenario.ts';

const CODE = "\n---\nexport default { state: { vote: null, log: [] }, durable: ['vote', 'log'], start() {} }";

async function read(header: string, line: string) {
  const code = header === 'custom' ? CODE : '';
  const { protocol } = await openText(header + code);
  const warnings = [];
  const { value, error } = parseText(
    `${header}\ninitial ${line}${code}`,
    () => protocol,
    (one) => warnings.push(one.message),
  );
  if (value) expect(parseText(printText(value, protocol), () => protocol).value.initial).toEqual(value.initial);
  return { values: Object.values(value?.initial ?? {})[0], said: error?.[0].message ?? warnings.join() };
}

it.each([
  ...['none', 'None', 'nil', 'NULL'].map((word) => ['raft', `S2 votedFor=${word}`, { votedFor: null }]),
  ['raft', 's2 votedFor=s1', { votedFor: 'S1' }],
  ['raft processes=Ana,Nil', 'Ana votedFor=Nil', { votedFor: 'Nil' }],
  ['raft', 'S1 log=1 1 2 term=3', { log: [1, 1, 2], term: 3 }],
  ['raft', 'S1 log=none', { log: [] }],
  ['vector processes=3', 'S1 vector=(2, 0, 0)', { vector: [2, 0, 0] }],
  ['consensus', 'A1 promised=5.p1 accepted=None', { promised: '5.p1', accepted: null }],
  ['consensus', 'A1 promised=nil', { promised: null }],
  ['two-phase-commit', 'S1 vote=YES decision=nil', { vote: 'YES', decision: null }],
  ['quorum', 'S1 x="None" y=s1', { x: 'None', y: 's1' }],
  ['custom', 'S1 log=1 2', { log: [1, 2] }],
])('%s reads %s', async (header, line, values) => {
  expect(await read(header, line)).toEqual({ values, said: '' });
});

it.each([
  ['raft', 'S1 votedFor=S9', 'S9', '"S9" is no process'],
  ['consensus', 'A1 promised=5.P9', '5.P9', '"P9" is no process'],
  ['consensus', 'A1 accepted=None acceptedBallot=3', 'None', 'holds the text'],
  ['consensus', 'A1 accepted=5.p1', '5.p1', 'not a ballot'],
  ['quorum', 'S1 x=none', 'none', 'leave x out'],
  ['custom', 'S1 vote=None', 'None', 'write null'],
  ['custom', 'S1 vote=False', 'False', 'not false'],
  ['custom', 'S1 vote=s2', 's2', 'not S2'],
])('%s keeps %s, with a warning', async (header, line, value, warning) => {
  const { values, said } = await read(header, line);
  expect(Object.values(values)[0]).toBe(value);
  expect(said).toContain(warning);
});

it('does not guess what blanks mean in the value of a store', async () => {
  expect(await read('quorum', 'S1 x=1 500')).toEqual({ said: expect.stringContaining('a list with commas') });
});

it.each([
  ['raft', 'votedFor', 'None', null],
  ['raft', 'votedFor', 's2', 'S2'],
  ['vector processes=3', 'vector', '2 0 0', [2, 0, 0]],
  ['quorum', 'x', 'Nil', 'Nil'],
  [`custom${CODE}`, 'vote', 'nil', null],
])('a card of %s reads %s as typed: %s', async (header, name, text, value) => {
  const { scenario, protocol } = await openText(header);
  expect(withStart(scenario, protocol, { id: 'S1', fields: [{ name, text }] }).value.initial.S1[name]).toEqual(value);
});
