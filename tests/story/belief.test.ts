/** A pressed process says what it believes, and the history tells what a reader would miss. */
import { describe, expect, it } from 'vitest';
import { beliefOf } from '../../src/story/belief.ts';
import { historyOf } from '../../src/story/history/history.ts';
import { moments } from '../../src/story/moments/moments.ts';
import { listedTitle } from '../../src/story/title.ts';
import { runText } from '../support/gallery-run.ts';

const run = (text: string) => runText(text.replaceAll(';', '\n'));
const OLD_LEADER = 'raft processes=3 clients=0 duration=3s;@1s isolate leader';
const PHI = 'phi-accrual duration=40s;set period=500ms firstEstimate=500ms acceptablePause=2s minDeviation=100ms';

function rowsOf(text: string): readonly string[] {
  const told = run(text);
  return historyOf(told, moments(told)).flatMap((row) => row.moments.map(({ text }) => text));
}

describe('a belief', () => {
  it.each([
    [OLD_LEADER, 'S1', 900, /^S1 is leader in term 1\.$/],
    [OLD_LEADER, 'S1', 1100, /^S1 is leader in term 1\. S1 can reach no other server/],
    [OLD_LEADER, 'S1', 2000, /^S1 still thinks .* leader \(term 1\), but S3 has taken over \(term 2\)\..*no majority/],
    [OLD_LEADER, 'S2', 2000, /^S2 is follower in term 2\.$/],
    ['raft processes=3 clients=0 duration=3s;@1s pause S1', 'S1', 2000, /^S1 is paused\. S1 still thinks/],
    ['raft processes=3 clients=0 duration=3s;@1s crash S1', 'S1', 2000, /^S1 is down\.$/],
    ['kafka duration=3s;@1s isolate leader', 'B1', 2000, /^B1 still thinks .*B2 has taken over/],
    [
      'raft processes=3 clients=0 duration=3s;@1s crash S2;@1s cut S3->S1',
      'S3',
      2000,
      /S3 follows S1\..*Messages from S3 do not reach S1/,
    ],
    [
      'multi-paxos processes=3 duration=3s;@1s crash S2;@1s cut S3->S1',
      'S3',
      2000,
      /S3 follows S1\..*Messages from S3 do not reach S1/,
    ],
  ])('in %s, of %s at %i ms', (text, process, ms, expected) => {
    expect(beliefOf(run(text), process, ms * 1000).text).toMatch(expected);
  });

  it('has the state of a process that waits for nothing', () => {
    const { facts } = beliefOf(run(OLD_LEADER), 'S2', 2_000_000);
    expect(facts).toContainEqual(expect.objectContaining({ name: 'leader', value: 'S3' }));
  });
});

describe('the history', () => {
  it.each([
    [OLD_LEADER, /S1 cannot hear the new leader S3\. It still thinks that it leads term 1\..*commit nothing/],
    ['multi-paxos duration=3s;@1s isolate leader', /still thinks that it leads ballot 1/],
    ['primary-backup duration=4s;@1s isolate S1', /still thinks that it is the primary of epoch 1/],
    ['kafka duration=5s;@1s isolate leader', /still thinks that it leads epoch 0/],
    [
      'chain processes=M1,S1,S2 duration=3s;initial S1 x=draft;initial S2 x=final;@0s..1s crash S1',
      /S1 .*discards x=draft/,
    ],
    [
      'chain duration=3s;set maxTries=1;@0.5s cut S1->S2;@0.51s C1 write x=lost;@0.6s..1.5s crash S1',
      /S1 .*discards x=lost/,
    ],
    [
      'raft processes=3 clients=2 duration=3s;@1s..2s partition S1,C1 | S2,S3,C2;@1.05s C1 write x=1 via=S1;@1.5s C2 write x=2 via=S3',
      /S1 replaces its entries/,
    ],
    [
      'ntp duration=3s;@0s degrade S2->S1 delay=3ms;@0s degrade S1->S2 delay=15ms',
      /one direction was slower.*S2 was right/,
    ],
    [
      'ntp duration=3s;@0s degrade S2->S1 delay=11ms;@0s degrade S1->S2 delay=1ms',
      /one direction was slower.*5\.00 ms ahead/,
    ],
    [
      'ntp duration=3s;@0s degrade S2<->S1 delay=3ms;@0s skew S1 by=6ms',
      /clock of S1 was 6\.00 ms ahead.*S2 was right/,
    ],
    [`${PHI};@10s..14s pause S2;@20s..24s pause S2`, /S1 did not suspect it\. S1 has learnt/],
    [`${PHI};@10s..14s cut S2->S1;@20s..23.5s cut S2->S1`, /S1 did not suspect it\. S1 has learnt/],
  ])('of %s has one row for %s', (text, expected) => {
    const rows = rowsOf(text);
    expect(
      rows.filter((row) => expected.test(row)),
      rows.join('\n'),
    ).toHaveLength(1);
  });

  it.each([
    ['raft processes=3 clients=0 duration=3s;@1s crash leader', /still thinks/],
    ['raft processes=3 clients=0 duration=3s;@1s isolate S2', /still thinks/],
    ['chain duration=3s;@0.3s C1 write x=1;@0.6s..1.5s crash S1', /discards/],
    [`${PHI};@10s..14s pause S2;@20s..22.2s cut S2->S1`, /has learnt/],
  ])('of %s does not say %s', (text, unwanted) => {
    expect(rowsOf(text).join('\n')).not.toMatch(unwanted);
  });
});

it.each([
  ['raft clients=0', 'Raft'],
  ['raft;@1s crash S4;@2s isolate S2', 'Raft: S4 crashes; S2 is cut off'],
  ['raft;@1s C1 write x=1', 'Raft: x=1'],
  ['raft;title "Mine";@1s crash S4', 'Mine'],
])('%s is listed as %s', (text, title) => {
  const { scenario, protocol } = run(text.replace('raft', 'raft duration=3s'));
  expect(listedTitle(scenario, protocol)).toBe(title);
});
