import { describe, expect, it } from 'vitest';
import { moments } from '../../../src/story/moments/moments.ts';
import { runText } from '../../support/gallery-run.ts';

const momentsOf = (text) => moments(runText(text)).slice(0, -1);
const storyOf = (text) =>
  momentsOf(text)
    .map((one) => one.text)
    .join('\n');
const SLOW_SPANNER = `spanner duration=20s
network delay=150ms
@1s C1 transfer from=Alice amount=30`;

describe('the moments tell', () => {
  it('a forced timeout as forced', () => {
    const story = storyOf(`raft processes=3 clients=0 seed=4 duration=2s
@1s trigger S2 timer=electionTimeout`);
    expect(story).toContain('S2 was made to time out');
  });

  it('both candidates of a split vote', () => {
    const story = storyOf(`raft processes=P1,P2,P3,P4,P5 clients=0 duration=280ms
set electionTimeout=450ms
set P2 electionTimeout=150ms
set P3 electionTimeout=150ms
@0s crash P1
@0s degrade P2-P3 delay=25ms
@0s degrade P2-P4 delay=10ms
@0s degrade P2-P5 delay=30ms
@0s degrade P3-P4 delay=20ms
@0s degrade P3-P5 delay=15ms
@0s degrade P4-P5 delay=5ms`);
    expect(story).toContain('At the same time, P2 times out.');
    expect(story).toContain('P4 has voted for P2. P5 has voted for P3. The votes of term 1 are split 2:2');
  });

  it('a value that is accepted after another is chosen', () => {
    const story = storyOf(`consensus processes=P1,P2,A1,A2,A3,A4,A5 duration=1s
network delay=10ms
set P1 thinking=100ms
@0s cut P2-A4
@0s cut P2-A5
@0s cut P1-P2
@10ms C1 write x=Y
@50ms C2 write x=X`);
    expect(story).toContain('A4 and A5 have accepted Y, although X is chosen.');
    expect(story).toContain('P1 is refused');
  });

  it('the loss that causes a stall', () => {
    const story = storyOf(`udp-game seed=4 duration=3.2s
title "Over an ordered stream new snapshots wait for old ones"
network delay=20..30ms loss=10% transport=reliable
@2.04s..2.19s cut S1-P2`);
    expect(story).toContain('Snapshot 41 is lost');
    expect(story).not.toContain('snapshot 40 is lost');
  });

  it('that an abandoned write is read', () => {
    const story = storyOf(`quorum processes=2 duration=2s
network delay=10ms
set W=2 R=1 singleWriter=true maxTries=1
@10ms C1 write x=new
@15ms..600ms crash S2
@400ms C2 read x
@900ms C2 read x`);
    expect(story).toContain('C1 gave up on that write, but no replica undoes it.');
  });

  it('a payment on a branch that is left', () => {
    const story = storyOf(`nakamoto processes=M1,M2,M3,S1 duration=6s
set mining=manual confirmations=2
network delay=100ms
@950ms trigger M1 timer=pay
@1s trigger M1 timer=mine
@1s trigger M2 timer=mine
@2s trigger M2 timer=mine
@3s trigger M3 timer=mine`);
    expect(story).toContain('payment in A1 no longer counts, but counts again from B2');
  });

  it('why a breaker decides early', () => {
    const story = storyOf(`load-balancer processes=3 duration=4s
set slidingWindowSize=30 permittedNumberOfCallsInHalfOpenState=7 minimumNumberOfCalls=3 failureRateThreshold=60 failing=true`);
    expect(story).toContain('after 3 results, its minimumNumberOfCalls');
  });

  it('what an outage does to the holder of a lock', () => {
    const story = storyOf(`zookeeper clients=2 duration=10s
set holdTime=1s
@100ms C1 lock
@300ms C2 lock
@600ms..6s crash S1
@600ms..6s crash S2
@600ms..6s crash S3`);
    expect(story).toContain('does not use the lock meanwhile');
    expect(story).toContain('C1 has kept the session');
  });

  it('what failed appends leave behind', () => {
    const story = storyOf(`gfs duration=12s
network delay=50ms
@10ms C1 record-append text=a`);
    expect(story).toContain('stored 20 times on each of S1, S2 and S3');
  });
});

describe('the moments', () => {
  it('do not repeat each other', () => {
    expect(storyOf(SLOW_SPANNER).match(/asks again/g)).toHaveLength(1);
  });

  it('say once what a crash means', () => {
    expect(storyOf('quorum duration=1s\n@100ms crash S1\n@200ms crash S2').match(/Nothing tells/g)).toHaveLength(1);
  });

  it('tell a partition that replaces another as one change', () => {
    const all = momentsOf('quorum duration=1s\n@100ms..200ms partition S1/S2,S3\n@200ms partition S1,S2/S3');
    expect(all.find(({ at }) => at === 200_000)).toMatchObject({
      title: 'Partition',
      text: 'The network is cut: it separates S1 and S2 from S3.',
    });
  });

  it('have titles in words under a changed rule', () => {
    const titles = momentsOf('raft processes=3 duration=1s\nrule enough-votes "votes = servers"').map(
      ({ title }) => title,
    );
    expect(titles).toContainEqual(expect.stringMatching(/^S1 is leader/));
    expect(titles.join()).not.toMatch(/S\d: /);
  });
});

it('Spanner works on a slow network with longer timeouts', () => {
  const run = runText(`${SLOW_SPANNER}\nset electionTimeout=1s..2s lockTimeout=3s`);
  expect(run.trace.operations.map(({ status }) => status)).toEqual(['ok']);
});

it.each([
  ['@1s..1.2s crash port\n@1s duplicate S3-port.14', true],
  ['@1s crash port\n@1.2s restart port', true],
  ['@1s skew S1 by=-500ms\n@1s wipe S2', true],
  ['@1s crash port', null],
  ['@1s isolate S1', null],
])('a retry storm’s recovery is judged unless a fault lasts: %s', (faults, holds) => {
  expect(runText(`retry-storm\n${faults}`).verdicts.find(({ claim }) => claim === 'recovers').holds).toBe(holds);
});
