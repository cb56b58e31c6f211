/** The library's answers to goals say what they rest on. */
import { describe, expect, it } from 'vitest';
import { explore, simulate, verify } from '../../../src/node/api/index.ts';

const RAFT = 'raft processes=3 clients=0 duration=1s';
const ONE_WRITE = 'processes=3 duration=1s\nset maxTries=1\n@10ms C1 write x=1';
const SPLIT = 'goal "S1.decision = commit and S2.decision = abort"';
const RESTARTS =
  'raft processes=2\n@500ms C1 write x=a\n@1s..1.2s crash S1\ngoal "S1.commitIndex = 1 then S1.commitIndex = 0"';

it.each([
  ['receive RequestVote on S2 and not send on S2', false],
  ['once(receive RequestVote on S2 and not send on S2)', false],
  ['receive RequestVote on S2 and not send on S2 then send on S2', false],
  ['receive RequestVote on S2 while not send on S2', false],
  ['count(p: send RequestVote to p) = 1', false],
  ['receive RequestVote on S2 while send on S2', true],
  ['receive RequestVote on S2 then send RequestVoteReply on S2', true],
  ['send RequestVoteReply on S2 then receive RequestVote on S2', false],
  ['S1.role = candidate then send RequestVote to S2', true],
  ['S1.role = candidate then step role role = candidate', false],
])('at the end of a step, %s is %s in a run and in a search', async (goal, reached) => {
  const run = await simulate(`${RAFT}\n@1ms trigger S1 timer=electionTimeout\ngoal "${goal}"`);
  const search = await verify(`${RAFT}\ngoal "${goal}"`, { timeouts: 1 });
  expect([run.situations[0].reached, search.goal.reached]).toEqual([reached, reached]);
});

describe('without a given budget', () => {
  it('the own run comes first', async () => {
    expect(await verify(RESTARTS)).toMatchObject({ goal: { reached: true }, states: 0 });
    const lucky = `${RAFT} seed=4711\n@1ms trigger S1 timer=electionTimeout\ngoal "S1.role = leader"`;
    const phases: string[] = [];
    await explore(lucky, { onProgress: ({ phase }) => phases.push(phase) });
    expect(phases.filter((phase) => phase === 'searching')).toHaveLength(1);
  });

  it.each([`break forget-decision\n${SPLIT}`, 'goal "T1.role = Down and S1.decision = commit and S2.decision = none"'])(
    'budgets grow to a crash: %s',
    async (lines) => {
      expect((await verify(`two-phase-commit ${ONE_WRITE}\n${lines}`)).goal).toMatchObject({
        reached: true,
        budget: { crashes: 1 },
      });
    },
  );

  it('a budget below the default gives no never', async () => {
    expect((await verify(`${RAFT}\ngoal "count(role = leader) = 3"`, { states: 200 })).goal).toMatchObject({
      reached: null,
      note: 'Not reached with at most 1 timeout and no crash. A larger budget has too many states.',
    });
  });

  it('a never names the last budget that is complete', async () => {
    const { goal, complete } = await verify('raft processes=2 clients=0\ngoal "all(role = leader and term = 1)"', {
      states: 3_000,
    });
    expect([goal.reached, complete, goal.budget.timeouts]).toEqual([false, true, 3]);
    expect(goal.note).toMatch(/^Not reached with at most 3 timeouts.*too many states/);
  });
});

it('a given budget binds, and the note tells of the own run', async () => {
  expect((await verify(RESTARTS, { timeouts: 1 })).goal).toMatchObject({
    reached: false,
    note: expect.stringContaining('own run'),
  });
});

it('correct two-phase commit does not disagree, however none is spelled', async () => {
  const goal = 'goal "S1.decision = commit and S2.decision != None and S2.decision != COMMIT"';
  expect((await verify(`two-phase-commit ${ONE_WRITE}\n${goal}`, { timeouts: 1 })).goal.reached).toBe(false);
});

it('a goal whose types do not fit gets no answer', async () => {
  const text = `${RAFT}\ngoal "S1.commitIndex != lastApplied"`;
  expect((await verify(text)).goal).toMatchObject({ reached: null, note: expect.stringContaining('S1.lastApplied') });
  expect(await explore(text)).toBe(null);
});

it.each(['lost', 'pause on S1', 'restart wiped'])('a search without %s gives no never', async (event) => {
  await expect(verify(`${RAFT}\ngoal "${event}"`)).rejects.toThrow('only runs with real timing');
});

it.each([
  ['timing=synchronous', true],
  ['gst=1ms', true],
  ['gst=900ms', false],
  ['', false],
])('a yes under the model "%s" says first if it is outside', async (model, isOutside) => {
  const { goal } = await verify(`three-phase-commit ${ONE_WRITE}\nmodel process=crash-stop ${model}\n${SPLIT}`);
  expect([goal.reached, /^Outside/.test(goal.note ?? '')]).toEqual([true, isOutside]);
});

it.each([
  [
    'consensus processes=P1,P2,A1 clients=2\n@10ms C1 write x=a\n@10ms C2 write x=b',
    'P1.decided != P2.decided',
    'it is none',
  ],
  [
    'two-phase-commit processes=3\n@10ms C1 write x=1',
    'step decide outcome = commit and step decide outcome = abort',
    'differ in txn',
  ],
  [RAFT, 'all(role = follower)', 'from the start'],
  [RAFT, 'S1.term = 1 then not crash S1', 'already true'],
])('a yes may not be what was meant: %#', async (start, goal, why) => {
  expect((await verify(`${start}\ngoal "${goal}"`)).goal.note).toMatch(new RegExp(`^Yes, but.*${why}`));
});
