/** A yes that may answer another question says so. */
import { describe, expect, it } from 'vitest';
import { protocolFor } from '../../src/core/sim/changes/changed-protocol.ts';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { verify } from '../../src/node/api/index.ts';
import { successOf } from '../../src/story/goal.ts';
import { loopholesIn } from '../../src/story/loopholes.ts';
import { scenarioOf } from '../laws/run.ts';

async function loopholesOf(start: string, goal: string, timeouts: number) {
  const found = await verify(`${start}\ngoal "${goal}"`, { timeouts });
  if (!found.goal.reached) return 'never';
  const { scenario, protocol } = scenarioOf(found.goal.scenario);
  const run = runToEnd(scenario, protocolFor(scenario, protocol));
  return loopholesIn(run, successOf(run).at);
}

const LOGS = 'raft processes=2 clients=0\ninitial S1 term=8 log=5,7\ninitial S2 term=8 log=5,8 votedFor=S2';
const PAXOS = 'consensus processes=P1,P2,A1,A2,A3 clients=0\ninitial P1 requested=X\ninitial P2 requested=Y';

describe('a loophole', () => {
  it('is a log that was replaced on the way, and its condition closes it', async () => {
    const part = 'S1.log = [5,7]';
    expect(await loopholesOf(LOGS, 'S1.role = leader', 2)).toEqual([
      { text: 'On the way, S1.log changes from [5,7] to [5,8].', part },
    ]);
    expect(await loopholesOf(LOGS, `S1.role = leader and ${part}`, 2)).toBe('never');
  });

  it('is no new term or vote, and no change that the goal asks for', async () => {
    expect(await loopholesOf(LOGS, 'S2.role = leader', 1)).toEqual([]);
    expect(await loopholesOf(LOGS, 'S1.log[2] = 8', 1)).toEqual([]);
  });

  it('is a decision of a later transaction', async () => {
    const start = 'two-phase-commit processes=3\n@0s C1 write x=a\n@1s C1 write x=b';
    expect(await loopholesOf(start, 'S1.decision = commit then S1.decision = abort', 1)).toEqual([
      { text: expect.stringMatching(/decision starts anew: it is the value in its latest transaction.* 2 operations/) },
    ]);
    expect(await loopholesOf(start, 'S1.decision = commit', 0)).toEqual([]);
  });

  it('is one number for two ballots', async () => {
    expect(await loopholesOf(PAXOS, 'A1.promised = 1 and A2.promised = 1 and A1.promised < A2.promised', 0)).toEqual([
      { text: expect.stringMatching(/^1.P1 and 1.P2 are different ballots/), part: 'A1.promised = A2.promised' },
    ]);
    expect(await loopholesOf(PAXOS, 'A1.promised = 1.P1 and A2.promised = 1.P2', 0)).toEqual([]);
  });
});
