/** Random runs in which a story could blame a bystander, or leave out what matters. */
import { expect, it } from 'vitest';
import { storyText } from '../../src/node/cli/story-text.ts';
import { runText, textOf } from '../support/gallery-run.ts';

it.each([
  [
    'followers that never commit',
    `raft seed=42
@1s..9.5s every=400ms C1 write x
rule follower-commit "min(lastNewIndex, min(-1, leaderCommit))"`,
    /ignore a commit is 4 instead of 0/,
    /\(fine\)/,
  ],
  [
    'no triumph over a traitor that sent nothing',
    `byzantine-generals duration=200ms
network delay=15..40ms
model timing=synchronous process=arbitrary
@0s corrupt S4 behaviour=lie-to-all
rule relays-again "signed"`,
    /All loyal generals attack/,
    /despite/,
  ],
  [
    'since when replies are in time',
    `retry-storm
set jitter=false
rule gives-up "tries >= tries"`,
    /late since 3.374 s/,
    /in time again\.\n/,
  ],
  [
    'who lets its grants go unused',
    `lease processes=5 seed=3 duration=6s
set hold=800ms
rule valid-until "50ms"`,
    /last grant was for Client 3/,
    /holds the lease|Client 1 has no lease/,
  ],
  [
    'a chosen slot that is treated as free',
    `multi-paxos duration=1s
network delay=20ms
set requestTimeout=350ms
@250ms C1 write x=1
@400ms C1 write x=2
@415ms..430ms cut S1-S2
@450ms crash S1
set S1 electionTimeout=150ms
set S2 electionTimeout=200ms
set S3 electionTimeout=300ms
rule keeps-report "false"`,
    /treats as free is 1 instead of 0/,
    /\(fine\)/,
  ],
  [
    'a commit that the client never hears of',
    textOf('three-phase-commit/crash-after-precommit'),
    /committed, but got no answer/,
    /transaction got no answer/,
  ],
  [
    'a leader that outlasts its controller',
    `kafka duration=2.2s
network delay=15..25ms
@50ms C1 write x=a
@250ms C1 write x=b
@400ms C2 read x
@500ms C1 write x=c
@750ms C1 write x=d
@1.5s C2 read x
@1.522s isolate K1`,
    /Broker 1 still acts as the leader/,
    /No leader|is elected/,
  ],
  [
    'a cached “no such name”',
    `dns seed=3 duration=6s
@200ms..5.8s every=400ms C1 read www
@500ms..4s crash auth
@2.91s wipe auth
initial auth www=10.0.0.1`,
    /“no such name” from its cache.*6 answers said/s,
    /answers Client from its cache and/,
  ],
  [
    'a skipped copy under a new leader',
    `multi-paxos duration=1.1s
network delay=20ms
@250ms C1 append x=a
@700ms C1 read x
@305ms..335ms cut S1-C1
@311ms trigger S3 timer=electionTimeout
@150ms duplicate S1-S3.1
@760ms drop S3-S2.14
set S1 electionTimeout=150ms
set S2 electionTimeout=200ms
set S3 electionTimeout=300ms`,
    /applies it only once/,
    /Applied twice/,
  ],
  [
    'a timeout without a cut that stopped nothing',
    `craq clients=2 duration=3.5s
title "A server outside the chain still answers reads"
@300ms..3.143s every=60ms C1 write x
@310ms..3.143s every=60ms C2 read x
@1s..2s partition M1,S1,S2/S3,C2
@2.43s isolate C2
@1.785s cut M1->S2
break no-lease`,
    /read of Client 2 must wait for a retry, because Server 3 ignores it. Server 3 waits for Server 2/,
    /Client 2 is cut off from Server 3/,
  ],
  [
    'only the cut that stopped a message of the wait',
    `lease seed=3 duration=6.1s
@500ms drift S1 ppm=-700000
@1.2s cut S1-K1
@4.4s skew S1 by=-500ms
@2.94s partition K1,S1,R1/S2`,
    /skips this update. A message from Client 2 to Resource was lost on a cut link/,
    /Lease store. The store had to wait/,
  ],
  [
    'a loss rather than a later crash',
    `primary-backup duration=1s
set maxTries=2
@100ms C1 write x=1
@0s drop C1-S1.1
@200ms crash S1`,
    /1 retry\)\n +\(Its request to \w+ ?1 was lost\. Later/,
    /1 retry\)\n +\(\w+ ?1 is down/,
  ],
])('tells %s', (_, scenario, right, wrong) => {
  const story = storyText(runText(scenario));
  expect(story).toMatch(right);
  expect(story).not.toMatch(wrong);
});

it.each(['@1.9s crash S1', '@1.9s wipe S1', '@1.5s..1.999s crash S1', '@1.2s isolate S1', '@1.2s pause S1'])(
  'takes no Raft follower to ignore a commit after %s',
  (fault) => {
    const run = runText(`raft seed=42 duration=2s\n@1s..1.5s every=100ms C1 write x\n${fault}`);
    expect(storyText(run)).not.toMatch(/ignore a commit/);
  },
);
