/** A deadline that is missed by bad luck breaks no claim. Any other still does. */
import { expect, it } from 'vitest';
import { hitIn, targetNamed } from '../../../src/analysis/explore/target.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runOf } from '../../support/failing-changes.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const RAFT = 'raft clients=0 seed=14 duration=4s; network delay=8ms; set electionTimeout=150..155ms';
const WIDE = 'raft clients=0 duration=7s';
const PAXOS =
  'consensus duration=5s; network delay=10ms; model gst=0s; set timeout=50ms backoff=10..10.3ms thinking=30ms poll=5ms; @100ms C1 write x=a; @140ms C2 write x=b';

it.each([
  [RAFT, 'leader-elected', 'votes keep splitting'],
  [`${RAFT}; break forget-vote`, 'leader-elected', 'votes keep splitting'],
  [PAXOS, 'termination', 'keep outbidding'],
  [`${PAXOS}; rule next-round "myRound + 2"`, 'termination', 'keep outbidding'],
  ['retry-storm seed=662; network loss=5%; set surge=4..4.06s service=40ms capacity=8', 'recovers', 'may be chance'],
  ['retry-storm seed=332; network delay=10ms loss=50%', 'recovers', 'messages are lost'],
])('%s leaves %s undecided, also for a search', (lines, id, why) => {
  const run = runOf(lines);
  const verdict = run.verdicts.find(({ claim }) => claim === id);
  expect(verdict).toMatchObject({ holds: null, message: expect.stringContaining(why) });
  expect(outcomeOf(run).result).not.toBe('broken');
  expect(hitIn(run.scenario, run.protocol, targetNamed(run.protocol, id))).toBeUndefined();
});

it.each([
  [`${RAFT}; break fixed-timeout`, 'leader-elected'],
  [RAFT.replace('150..155ms', '150ms'), 'leader-elected'],
  [`${WIDE}; rule enough-votes "false"`, 'leader-elected'],
  [`${WIDE}; rule one-vote "false"`, 'leader-elected'],
  [`${WIDE} processes=2; rule later-term "false"`, 'leader-elected'],
  [`${PAXOS}; break no-back-off`, 'termination'],
  [PAXOS.replace('10..10.3ms', '10ms'), 'termination'],
  [`${PAXOS}; rule enough-promises "false"`, 'termination'],
  [`${PAXOS}; rule may-promise "false"`, 'termination'],
])('%s breaks %s', (lines, id) => {
  expect(brokenClaims(runOf(lines))).toContain(id);
});
