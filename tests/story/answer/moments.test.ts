/** The answer is told in the run's own moments, and blames what is to blame. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { answerLines } from '../../../src/media/answer-text.ts';
import { answerOf, answerToEdit } from '../../../src/story/answer/answer.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

const answerTo = (text, before) => {
  const run = runText(text);
  const answer = atOnce(answerToEdit(run, runText(before).scenario));
  return {
    ...answer,
    lines: answerLines(run, answer),
    times: answer.effect.moments.map(({ at }) => Math.round(at / 1000)),
  };
};
const withLine = (before, line) => answerTo(`${before}\n${line}`, before);

const RAFT = 'raft clients=1 seed=42 duration=6s\n@500ms..5.5s every=250ms C1 write x';
const PAXOS = `consensus duration=1.2s
network delay=10..20ms
@100ms C1 write x=red
@220ms C2 write x=blue
@0s cut P1-P2
when "send Accept on P1 to A2" drop first Accept
when "receive Prepare on A3 from P1 and step propose on P1" crash P1 after=1us
when "step accept on A1 and step accept on A3" crash A3 after=1us
when "step accept on A1 and step accept on A3" wipe A3 after=1us
when "step accept on A1 and step accept on A3" restart A3 after=1us`;

describe('an edit that starts a story', () => {
  it('tells how a returning follower deposes the leader, and gives no verdict', () => {
    const { times, lines } = withLine(RAFT, '@2s..4s isolate S2');
    expect(times).toEqual([2194, 4020, 4211]);
    expect(lines[0]).toBe('S2 is cut off.');
    expect(lines.join()).not.toMatch(/no harm|stay connected/);
  });

  it('tells the write that the old leader cannot commit', () => {
    const { effect } = withLine(RAFT, '@2s partition S4,S5,C1/S1,S2,S3');
    expect(effect.name).toBe('S4, S5 and C1 are split off');
    expect(effect.moments[0].text).toMatch(/S4 appends x=7.*cannot commit/);
  });

  it('tells what a slow write waited for', () => {
    const before = `raft processes=3 clients=2 seed=4 duration=4s
@500ms..3.8s every=200ms C1 write x
@510ms..3.8s every=60ms C2 read x
@0s degrade S2-* delay=60..80ms`;
    const { effect } = withLine(before, '@226ms..2.226s pause S1');
    expect(effect.moments).toContainEqual({ at: 750_000, text: expect.stringContaining('C1 times out') });
  });

  it('takes one more election for news', () => {
    const { effect } = withLine(`${RAFT}\n@4s crash leader`, '@1s..1.5s crash leader');
    expect(effect.moments.filter(({ at, text }) => at < 2_000_000 && /leader of term/.test(text))).toHaveLength(1);
  });

  it('does not take an election that only comes later for news', () => {
    const { effect } = answerTo(`${RAFT}\n@3s crash S4`, `${RAFT}\n@2s crash S4`);
    expect(effect).toMatchObject({ name: 'S4 crashes, now at 3.000 s', isStory: false });
  });
});

describe('the blame', () => {
  it('goes to the lost disk, although a cut came last', () => {
    const { lines } = withLine(PAXOS, 'when "step accept on A1 and step accept on A3" isolate A1 after=1us');
    expect(lines[0]).toBe('The algorithm assumes that disks last, but Acceptor 3 lost its disk.');
    expect(lines.join()).not.toContain('breaks a claim');
    expect(lines.join().match(/assumes that disks last/g)).toHaveLength(1);
  });

  it('goes to a rule that is left out', () => {
    const { effect } = withLine(textOf('raft/forget-vote'), '@1.5s crash S1');
    expect(effect.cause).toContain('A server saves its vote on disk');
    expect(effect.text).toBe('The claim is already broken when this fault acts.');
  });

  it('spares a fault of a link that plays no part', () => {
    const run = runText(`raft processes=4 duration=2s
network delay=10ms
set spares=1
set S1 electionTimeout=100ms
@0s crash S4
@300ms crash S3
@500ms C1 add server=S4`);
    expect(atOnce(answerOf(run)).effect).toMatchObject({ faults: [0], name: 'S4 crashes' });
  });

  it('names what holds the work up at the end, and not what did at first', () => {
    const before = `chain clients=2 duration=5s
set detectAfter=2s
@300ms..4.7s every=50ms C1 write x
@310ms..4.7s every=60ms C2 read x
@1s crash S2`;
    expect(withLine(before, '@851ms partition M1,S2,S3,C2/S1,C1').outcome.text).toMatch(/cut off from M1/);
  });

  it('keeps the sentence of the outcome that names the cause', () => {
    const before = `chain clients=2 seed=1 duration=4s
network delay=15..25ms
@300ms..3.6s every=300ms C1 write x
@450ms..3.6s every=300ms C2 read x
@1s crash M1`;
    expect(withLine(before, '@2s crash S2').outcome.text).toContain('M1 is not running, so nobody repairs the chain');
  });

  it('gives a logical clock its own reason', () => {
    expect(withLine('vector seed=3 duration=2s', '@700ms skew S2 by=-500ms').effect.text).toContain('counts events');
  });
});

describe('an edit that adds no fault', () => {
  const QUORUM = textOf('quorum/overlap');

  it.each([
    [`${QUORUM}\nset R=1`, QUORUM, '“Read quorum R” is now 1'],
    [`${RAFT}\nnetwork loss=0.1`, RAFT, '“Message loss” is now 10 %'],
    [`${RAFT}\nbreak forget-vote`, RAFT, expect.stringMatching(/^The flaw “.+” is added$/)],
    [RAFT.replace('clients=1', 'processes=7 clients=1'), RAFT, '“Servers” is now 7'],
    [RAFT, `${RAFT}\n@2s crash S4`, 'Deleted (S4 crashes)'],
    [`${RAFT}\n@2s..3s crash S4`, `${RAFT}\n@2s crash S4`, 'S4 restarts at 3.000 s'],
    [`${QUORUM}\n@600ms C2 read x`, QUORUM, 'Bob requests “read x”'],
  ])('is named by what it changes (%#)', (text, before, name) => {
    expect(answerTo(text, before).effect.name).toEqual(name);
  });

  it('tells a request up to its answer, though other requests have the same moments', () => {
    const { effect } = withLine(RAFT, '@5.7s C1 read x');
    expect(effect.moments.every(({ at }) => at >= 5_700_000)).toBe(true);
    expect(effect.moments.at(-1).text).toContain('C1 reads x=21');
  });

  it('tells what a deleted fault no longer does', () => {
    expect(answerTo(RAFT, `${RAFT}\n@2s crash S4`).effect.text).toMatch(/^This no longer happens: .*leader of term 2/);
  });

  it('compares a link with the gallery run that it was made from', () => {
    expect(atOnce(answerOf(runText(`${QUORUM}\nset R=1`))).effect.name).toBe('“Read quorum R” is now 1');
  });
});

describe('a reason', () => {
  it.each([
    ['rpc/synchronous', '@679.447ms delay C1-S1.3 by=400ms', '@1.386s..1.486s crash S1', 'nothing to do'],
    ['crdt/add-wins', '@131ms..631ms crash S2', '@130ms delay S1-S2.2 by=240ms', 'is down'],
    ['head-of-line-blocking/no-retransmission', '', '@570ms drop C1-S1.29', 'keeps sending'],
    ['tcp-connection/cold-start', '', '@620ms duplicate S1-S2.6', 'three duplicate acks'],
    ['isolation/phantom', '', '@151ms isolate S1', 'Without it'],
  ])('for %s with %j and then %j does not say %j', (path, earlier, line, words) => {
    expect(withLine(`${textOf(path)}\n${earlier}`, line).effect.text).not.toContain(words);
  });

  it('says that a story does not change the outcome', () => {
    const { effect } = withLine(textOf('kafka/acks-0'), '@211ms..511ms crash B3');
    expect(effect).toMatchObject({ isStory: true, text: 'The outcome is the same without this edit.' });
  });

  it('names the lost answer where the outcome is about other damage', () => {
    expect(withLine(textOf('lww/naive-runs-ahead'), '@606ms..646ms cut S1->C1').effect.text).toContain('is lost');
  });
});

describe('beside old damage', () => {
  it('a newly broken claim is not called the same', () => {
    const { effect } = withLine(textOf('lease/store-forgets'), '@3.12s wipe R1');
    expect(effect).toMatchObject({
      text: 'Another claim breaks either way.',
      cause: expect.stringContaining('R1 lost its disk'),
    });
  });

  it('a crash is named with its restart, and an idle sender forgets nothing', () => {
    const { effect } = withLine(textOf('retry-storm/overwrite'), '@500ms..1s crash S1');
    expect(effect).toMatchObject({
      name: 'Sender 1 crashes, and restarts at 1.000 s',
      text: 'The same claim breaks either way.',
    });
  });

  it('an empty disk is not blamed for lost additions', () => {
    const { outcome } = withLine(textOf('process-models/reply-before-writing'), '@1ms wipe S1');
    expect(outcome.text).toContain('replied before it wrote to disk');
  });
});
