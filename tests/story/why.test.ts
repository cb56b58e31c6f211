/** Why a fault is tolerated or not, and why a process refuses. */
import { describe, expect, it } from 'vitest';
import { moments } from '../../src/story/moments/moments.ts';
import { tellWait } from '../../src/story/outcome/tell-account.ts';
import { whyOf } from '../../src/story/why/why.ts';
import { answerTo } from '../protocols/raft/answer-to.ts';
import { runText, textOf } from '../support/gallery-run.ts';

const RAFT = 'raft seed=42 duration=8s\n@1s..7.5s every=400ms C1 write x';
const CHAIN = 'chain duration=3s\n@300ms..2.7s every=300ms C1 write x';
const QUORUM = 'quorum duration=1s\n@100ms C1 write x=1';
const COMMIT = 'two-phase-commit duration=2s\n@50ms C1 write x=1';

function why(start: string, lines: string) {
  const before = runText(start);
  const run = runText(`${start}\n${lines}`);
  const reason = whyOf(run, before, [...run.scenario.faults.keys()].slice(before.scenario.faults.length));
  return reason && { ...reason, text: String(reason.text) };
}

const storyOf = (run) =>
  moments(run)
    .map(({ text }) => text)
    .join('\n');

describe('the reason for a fault’s result', () => {
  it.each([
    ['@2s crash S1\n@3s crash S2', RAFT, '3 of 5 servers remain, and a leader needs 3'],
    ['@2s crash S4', RAFT, 'in place of S4'],
    ['@2s cut S1-S2', RAFT, 'No message needs'],
    ['@2s skew S4 by=1s', RAFT, 'S4 never reads the time of day'],
    ['@1s crash S2', CHAIN, 'takes S2 out of the chain, which goes on with S1 and S3'],
    ['@0s drop C1-S1.1', QUORUM, 'C1 still hears from at least 2 of 3 replicas'],
    ['@0s duplicate first Prepare to S1', COMMIT, 'S1 answers the copy'],
  ])('says why %j is tolerated', (lines, start, text) => {
    expect(why(start, lines)).toMatchObject({ text: expect.stringContaining(text), isTolerated: true });
  });

  it.each([
    ['@4s..7s crash S3', `${RAFT}\n@2s crash S1\n@3s crash S2`, 'From 4.000 s to 7.000 s, only 2 of 5 servers'],
    ['@4s crash S3', `${RAFT}\n@1s crash S1\n@2s..4.01s crash S2\n@4.5s crash S5`, 'From 4.500 s on'],
    ['@0s partition C1,S1/S2,S3', QUORUM, 'C1 reaches only 1 of 3 replicas'],
    ['@10ms crash S1', COMMIT, 'needs the coordinator and every database'],
  ])('says why %j is not', (lines, start, text) => {
    expect(why(start, lines)).toEqual({ text: expect.stringContaining(text), isTolerated: false });
  });

  it.each([
    ['under a flaw', 'break commit-without-majority'],
    ['beside a one-way cut', '@1s cut S2->S4'],
    ['when the majority is gone already', '@1s crash S2\n@1s crash S3\n@1s crash S4'],
  ])('counts nothing %s', (_, lines) => {
    expect(why(`${RAFT}\n${lines}`, '@2s crash S1')).toBeUndefined();
  });
});

describe('a refusal', () => {
  it.each([
    ['reads=lease', 'the lease of S1 still binds it', 'the lease that forbids S2 to vote'],
    ['preVote=true', 'it still hears a leader', 'its heartbeats keep S2 from voting'],
  ])('by a voter that hears its leader is no split vote with %s', (option, moment, reason) => {
    const cuts = '@1s isolate S5\n@1s cut S1-S3\n@1s cut S1-S4';
    const run = runText(`raft duration=3s\nset S1 electionTimeout=130ms\nset ${option}\n${cuts}\n@2s C1 write x=1`);
    expect(storyOf(run)).toContain(moment);
    expect(storyOf(run)).toContain(reason);
    expect(storyOf(run)).not.toContain('split');
  });

  it('to decide twice is told', () => {
    const run = runText(
      `${COMMIT}\nset termination=coordinator\nrule votes-yes "willing"\n@0s delay first Prepare to S3 by=400ms`,
    );
    expect(storyOf(run)).toContain('never decides twice. Its data stay locked.');
    expect(moments(run).at(-1).text).toContain('never decides twice');
    expect(tellWait(run, 'S3', run.reached)?.toString()).toMatch(/^S3 ignores every decision/);
  });
});

it('tells the term in which a resumed server stands', () => {
  const run = runText('raft seed=42 duration=5s\n@1s..4.9s every=300ms C1 write x\n@3s crash S4\n@3.1s..4.5s pause S3');
  expect(storyOf(run)).not.toContain('S3 asks for votes in term 3');
});

describe('a verdict of no harm', () => {
  const WRITES = 'raft seed=9 processes=3 duration=4s\n@400ms..3.6s every=400ms C1 write x';

  it.each([
    [WRITES, '@1s..2.5s isolate follower', 'S1 returns with the higher term 8 and deposes the leader S3'],
    [WRITES, '@1s..2.5s partition S2/S1,S3,C1', /S2 returns with the higher term \d+ and deposes the leader S3/],
    [WRITES, '@1s cut S3->S1', 'S1 cannot hear the leader S3 and deposes it with the higher term 2'],
  ])('says who deposes the leader: %#', (start, edit, text) => {
    expect(answerTo(start, edit)).toMatch(text);
  });

  it.each([
    ['election/bully', '@200ms wipe S3', 'The first new message is “election”, from'],
    ['pbft/checkpoint', '@180ms drop S1-S2.4', 'The first message that is no longer sent is “ok”, from'],
    ['circuit-switching/packets', '@130ms delay P1-X1.4 by=20ms', 'at 0.160 s instead of 0.140 s.'],
    ['snapshot/money-in-transit', '@90ms delay S3-S1.1 by=32ms', 'the same kinds of message at the same times'],
  ])('says what changes first, if it has no other reason: %s', (name, edit, text) => {
    expect(answerTo(textOf(name), edit)).toContain(text);
  });
});

describe('a reason that tells of what does not happen', () => {
  it.each([
    ['kafka/min-insync-replicas', '@519ms..969ms crash B2', 'commits no longer wait'],
    ['quorum/sloppy', '@1.01s drop S2-F2.1', 'sends it again'],
    ['smr/two-commands', '@223.007ms duplicate S1-S3.2', 'ignores an entry'],
    ['phi-accrual/crash', '@3.557s wipe S2', 'only a restart'],
    ['mutex/central', '@190ms delay S2-S3.2 by=11ms', 'can only make a node wait'],
    ['gossip/faults', '@300ms duplicate S2-S7.1', 'ignores further copies'],
    ['dvv/partition', '@2.25s..2.5s pause S3', 'handles its messages'],
  ])('is not given for %s with %j', (name, edit, text) => {
    expect(why(textOf(name), edit)?.text ?? '').not.toContain(text);
  });
});
