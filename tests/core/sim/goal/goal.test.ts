import { expect, test } from 'vitest';
import { printText } from '../../../../src/core/scenario/text/print.ts';
import { amend, runToEnd } from '../../../../src/core/sim/engine/simulation.ts';
import { openText } from '../../../../src/node/api/open-scenario.ts';

/** S1 is elected at 30 ms and S2 at 110 ms. At 130 ms S1 still commits. */
const REPLACED = `raft duration=300ms
network delay=10ms
@10ms trigger S1 timer=electionTimeout
@55ms partition S1,S3/S4,S5
@55ms degrade S1->S3 delay=60ms
@50ms C1 write x=1
@85ms partition S1,S3/S2
@90ms trigger S2 timer=electionTimeout
@200ms crash S1`;

async function reachedAt(text) {
  const { scenario, protocol } = await openText(text);
  return runToEnd(scenario, protocol)
    .matches.filter(({ situation }) => situation === 'goal')
    .map(({ at }) => at / 1000);
}

test.each([
  ['S1.role = follower', 0],
  ['S1.role = leader', 30],
  ["s1.Role == 'Leader' && S1.term ≥ 1?", 30],
  ['S2.log = [1] and S2.log[1] = 1 and S2.log[2] = none and length(S4.log) = 0', 70],
  ['count(role = leader) >= 2', 110],
  ['all(term = 1)', 20],
  ['some(p: p.votedFor = p)', 10],
  ['some(p, q: p.role = leader and q.role = leader and p.term = q.term)'],
  ['some(p, q: step commit on p while (p.role = leader and q.role = leader and q.term > p.term))', 130],
  ['step commit on S1 while S2.role = candidate'],
  ['count(step role role=leader) = 2', 110],
  ['S2.role = leader then step commit on S1 index >= 1', 130],
  ['step commit on S1 then step role role = leader'],
  ['crash S1 then crash S1'],
  ['once(S1.role = leader) and S1.role = down and S1.log = [1]', 200],
  ['receive RequestVote from S2 to S4 term = 2', 100],
  ['some(respond write value = 1)', 140],
])('%s', async (goal, ...times) => {
  expect(await reachedAt(`${REPLACED}\ngoal "${goal}"`)).toEqual(times);
});

test.each([
  ['S1.role = leder', /did you mean "leader"/],
  ['S9.term = 1', /not a process/],
  ['S1.unwritten = 1', /not a field of S1/],
  ['role = leader', /Write S1.role/],
  ['count(rol = leader) = 2', /did you mean "role"/],
  ['step comit', /did you mean "commit"/],
  ['respond on S1', /not a client/],
  ['S1.log[0] = 1', /from 1/],
  ['S1.term', /comparison/],
  ['some(a, b, c, d, e: a.term = 1)', /at most 4 variables/],
])('%s is refused', async (goal, message) => {
  await expect(openText(`${REPLACED}\ngoal "${goal}"`)).rejects.toThrow(message);
});

test('a goal reads the fields of code', async () => {
  const code = `export default { state: { seen: new Set(), best: null }, timers: { go(state) { state.seen.add('b').add('a'); state.best = { n: 2 } } } }`;
  const goal = 'S1.seen = [a, b] and length(S1.seen) = 2 and S1.best.n = 2 and S2.best = none';
  expect(await reachedAt(`custom\n@5ms trigger S1 timer=go\ngoal "${goal}"\n---\n${code}`)).toEqual([5]);
});

test('a goal is printed as it was typed, and an edit takes it away', async () => {
  const { scenario, protocol } = await openText(`${REPLACED}\nGoal: S1.term = 1`);
  expect(printText(scenario, protocol)).toMatch(/\ngoal "S1.term = 1"$/);
  const { goal: _, ...plain } = scenario;
  expect(amend(runToEnd(scenario, protocol), plain).protocol.situations.map(({ id }) => id)).not.toContain('goal');
});
