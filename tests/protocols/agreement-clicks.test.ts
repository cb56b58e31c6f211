/** Edited runs of the protocols that elect or agree: their colour, what they must say, and what would be false. */
import { expect, it } from 'vitest';
import { explainRun } from '../../src/node/api/explain.ts';
import { runText, textOf } from '../support/gallery-run.ts';

const clicked = (path: string, ...lines: string[]) => [textOf(path), ...lines].join('\n');

it.each([
  [
    'a server that cannot join',
    clicked('raft/add-server', '@300ms crash S4'),
    'allowed',
    /did not carry out “add/,
    null,
  ],
  [
    'a lost majority',
    `raft seed=42 duration=5s
@1s..4s every=400ms C1 write x
@1035ms crash S4
@1.5s crash S3
@2s crash S2`,
    'allowed',
    /2 of 5 servers are not a majority.*S2, S3 and S4 are down/,
    /split the votes/,
  ],
  [
    'three crashes',
    clicked('raft/start-up', '@1035ms crash S1', '@1035ms crash S2', '@1035ms crash S3'),
    'allowed',
    /S1, S2 and S3 crash.*cannot commit it for now/,
    null,
  ],
  [
    'Raft without clients or a majority',
    'raft processes=3 duration=2s\n@1s crash S1\n@1s crash S2',
    'allowed',
    /no working leader.*S1 and S2 are down/,
    null,
  ],
  [
    'a failover without clients',
    'raft seed=42 duration=2s\n@1s crash S4',
    'fine',
    /S4 is down and does not send “heartbeat”.*S3 timed out.*instead of S4/,
    null,
  ],
  [
    'an entry of an old term',
    `raft duration=2s
network delay=10ms
set S1 electionTimeout=100ms
@305ms C1 write x=1
@340ms crash S1`,
    'fine',
    /only for entries of its own term/,
    null,
  ],
  ['figure 8', clicked('raft/figure-8'), 'fine', /A majority has entry 2 of term 2, but S1 does not commit it/, null],
  [
    'a refused vote',
    `raft duration=2s
network delay=10ms
set S1 electionTimeout=100ms
@300ms cut S1-S4
@300ms cut S1-S5
@305ms C1 write x=1
@340ms crash S1
@340ms crash S2`,
    'fine',
    /S3 refuses to vote for S5, whose log/,
    null,
  ],
  [
    'a lost disk',
    `raft processes=3 duration=2s
network delay=10ms
set S1 electionTimeout=100ms
@0s..600ms isolate S3
@305ms C1 write x=1
@400ms crash S1
@450ms..600ms crash S2
@500ms wipe S2`,
    'broken',
    /1 committed entry is lost.*assumes/,
    null,
  ],
  [
    'a follower that loses its disk',
    clicked('raft/start-up', '@2s wipe S1'),
    'allowed',
    /S1 has lost entry 3. S4 still counts/,
    null,
  ],
  [
    'a candidate that crashes at once',
    clicked('raft/forget-vote', '@100ms crash S2'),
    'broken',
    /S2 crashes/,
    /S2 is in touch/,
  ],
  [
    'a second value',
    `consensus duration=1s
network delay=10ms
set P1 timeout=5s
@0s cut P1-P2
@0s cut P1-A3
@0s drop P1-A2.2
@0s drop P2-A1.1
@0s drop P2-A2.2
@100ms C1 write x=red
@250ms C2 write x=blue`,
    'open',
    /accepts blue after red. It may/,
    null,
  ],
  [
    'Paxos without a majority',
    clicked('consensus/one-proposer', '@0s crash A1', '@0s crash A2'),
    'allowed',
    /only 1 of 3 acceptors.*No value is chosen/,
    null,
  ],
  [
    'Multi-Paxos without a majority',
    clicked('multi-paxos/new-leader', '@811ms pause S2'),
    'allowed',
    /no working leader.*Server 2 is paused/,
    null,
  ],
  [
    'PBFT without a quorum',
    clicked('pbft/three-phases', '@200ms crash S2', '@200ms crash S3'),
    'allowed',
    /No quorum of 3/,
    null,
  ],
  [
    'a crashed replica',
    clicked('smr/same-log', '@300ms crash S3'),
    'fine',
    /Replica 1 and Replica 2 have applied the whole log/,
    null,
  ],
  [
    'a replica that is cut off',
    clicked('smr/same-log', '@300ms isolate S3'),
    'allowed',
    /Replica 3 lacks part of the log/,
    null,
  ],
  ['a lost OK', clicked('election/bully', '@141ms..161ms cut S2-S3'), 'allowed', /two nodes led/, /does not answer/],
  [
    'a node without a leader',
    clicked('election/bully', '@200ms cut S3-S1'),
    'allowed',
    /Node 1 is cut off from Node 3/,
    null,
  ],
  [
    'a late order',
    `byzantine-generals processes=3 duration=200ms
network delay=15..40ms
model timing=synchronous process=arbitrary
@0s corrupt S3 behaviour=lie-to-all
@0s..53ms crash S1`,
    'allowed',
    /No order reached Lieutenant 2 in time.*attacks alone/,
    /lied|outvote/,
  ],
  [
    'a lost order',
    'byzantine-generals duration=200ms\n@0s drop S1-S2.1',
    'fine',
    /Lieutenant 2 got no order in time/,
    /lies/,
  ],
  [
    'a forged order',
    clicked('byzantine-generals/accept-unsigned'),
    'broken',
    /checks no signatures/,
    /Commander is a traitor/,
  ],
  ['a replica that rebuilds its state', clicked('smr/same-log', '@700ms wipe S3'), 'fine', /same state/, /second time/],
  [
    'a sequencer without its log',
    clicked('smr/replay-reads-clock', '@800ms wipe S1'),
    'allowed',
    /no replica’s log has all the entries/,
    /same state/,
  ],
  ['an index that is given again', clicked('smr/same-log', '@700ms wipe S1'), 'broken', /counts from 1 again/, null],
  [
    'a rumor that is learned again',
    clicked('gossip/side-by-side', '@650ms wipe S3'),
    'fine',
    /hears the rumor again.*in 4 rounds/,
    /S3 is the last|Node 3 is the last/,
  ],
  [
    'a crash before the rumor arrives',
    clicked('gossip/push', '@100ms..136ms crash S6'),
    'fine',
    /reached all/,
    /Other nodes pass/,
  ],
  [
    'an execution that is forgotten',
    clicked('pbft/three-phases', '@200ms wipe S3'),
    'fine',
    /3 of 4 replicas are up to date/,
    /executed it/,
  ],
  [
    'a vote that was needed',
    clicked('pbft/three-phases', '@70ms drop S2-S4.2', '@31ms crash S1'),
    'fine',
    /2 instead of 3/,
    /needs only 3/,
  ],
  [
    'a late request for a vote',
    clicked('raft/one-dies', '@218.332ms delay S1-S2.1 by=800ms'),
    'fine',
    /is the leader/,
    /vote for S1, whose log/,
  ],
  [
    'a message that a learner misses',
    clicked('consensus/invent-value', '@161.182ms drop A1-L1.1'),
    'broken',
    /“accepted Proposer 1’s guess[^”]*” from Acceptor 1 to Learner/,
    /ballot needs/,
  ],
  [
    'a value that was chosen before',
    clicked('consensus/two-proposers'),
    'fine',
    /red is chosen\..*red is chosen again/,
    null,
  ],
  [
    'a wait for a lost message',
    clicked('broadcast/causal', '@160ms..176ms partition S3/S1,S2'),
    'allowed',
    /waits for message 1 of Alice\. No copy of "Lunch\?"/,
    null,
  ],
  [
    'a removal before the crash',
    'swim duration=12s\n@400ms pause S3\n@10s crash S3',
    'allowed',
    /removed while still alive/,
    /nobody else/,
  ],
])('tells %s', (_, scenario, result, said, unsaid) => {
  const { moments, effects, outcome } = explainRun(runText(scenario));
  const story = [...moments, outcome, ...effects].map(({ text }) => text).join(' ');
  expect(outcome.result, story).toBe(result);
  expect(story).toMatch(said);
  if (unsaid) expect(story).not.toMatch(unsaid);
});
