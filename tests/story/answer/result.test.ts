/** The history tells what an edit led to, and the result blames what is to blame. */
import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { answerLines } from '../../../src/media/answer-text.ts';
import { answerOf, answerToEdit } from '../../../src/story/answer/answer.ts';
import { decidingTime } from '../../../src/story/answer/deciding-moment.ts';
import { lineChanges } from '../../../src/story/answer/line-changes.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { firstBroken } from '../../../src/story/standing.ts';
import { runText, textOf } from '../../support/gallery-run.ts';
import { toldLines } from '../../support/told-edit.ts';

const answerTo = (text, before) => {
  const run = runText(text);
  const answer = atOnce(answerToEdit(run, runText(before).scenario));
  return {
    ...answer,
    lines: answerLines(run, answer),
    told: toldLines(run, answer).join('\n'),
    changes: lineChanges(run, answer.effect.before),
    decidedAt: () => atOnce(decidingTime(run, answer.effect)),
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

describe('the history after an edit', () => {
  it('tells how a returning follower deposes the leader', () => {
    const { told, lines } = withLine(RAFT, '@2s..4s isolate S2');
    expect(told).toMatch(/2\.194 s.*4\.020 s.*4\.211 s/s);
    expect(lines.join()).not.toMatch(/stay connected/);
  });

  it('tells the write that the old leader cannot commit', () => {
    expect(withLine(RAFT, '@2s partition S4,S5,C1/S1,S2,S3').told).toMatch(/S4 appends x=7.*cannot commit/);
  });

  it('tells a request up to its answer, though other requests have the same moments', () => {
    expect(withLine(RAFT, '@5.7s C1 read x').told).toContain('C1 reads x=21');
  });
});

describe('the deciding moment', () => {
  it('is where a claim breaks', () => {
    const text = textOf('raft/forget-vote');
    expect(answerTo(text, text.replace('break forget-vote', '')).decidedAt()).toBe(firstBroken(runText(text)).at);
  });

  it('is the crash that takes the majority, and none of the earlier ones', () => {
    expect(withLine(`${RAFT}\n@1s crash S1\n@1.5s crash S2`, '@2s crash S3').decidedAt()).toBe(2_000_000);
  });
});

describe('a harmless edit', () => {
  it('says that a lost disk was still empty', () => {
    const before = 'vector processes=2 duration=1s\nset chatter=false\n@100ms trigger S1 timer=local';
    expect(withLine(before, '@50ms wipe S1').effect.text).toContain('still empty');
  });

  it('does not call the run quiet while a server that is cut off starts elections', () => {
    const { effect } = withLine('raft seed=42 duration=3s', '@1s isolate S2');
    expect(effect.text).toMatch(/majority|No request tests/);
    expect(effect.text).not.toContain('The last message that matters');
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

  it('goes to the flaw without which the read is right, and not to the quorums', () => {
    const before = `quorum processes=4 duration=700ms
network delay=30ms
@20ms C1 write x=new
@380ms C2 read x
@290ms..350ms crash S1
break forget-values`;
    const { lines } = withLine(before, '@290ms..350ms crash S2');
    expect(lines[0]).toContain('writes a value to stable storage');
    expect(lines.join()).not.toContain('R + W');
  });

  it('does not go to a flaw without which the run is no better', () => {
    expect(withLine(`${RAFT}\nbreak forget-vote\n@1s crash S1\n@1s crash S2`, '@2s crash S3').effect.cause).toBe('');
  });

  it('does not go to a server that is down without the edit too', () => {
    const before =
      'chain duration=4s\n@600ms..3s every=100ms C1 write x\n@300ms..1s crash S3\n@2s..2.1s crash M1\n@2.3s crash S2\nbreak two-configurations';
    const { text } = withLine(before, '@650ms..2.8s partition C1/M1,S1,S2,S3').effect;
    expect(text).toContain('C1 is cut off');
    expect(text).not.toContain('is down');
  });

  it('does not go to a link that no request uses', () => {
    const before = 'saga duration=1.4s\nnetwork delay=20ms\nset requestTimeout=2s\n@50ms C1 order item=book';
    expect(withLine(before, '@171ms partition O1,S1,C1/P1').outcome.text).toMatch(/P1 is cut off from O1/);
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
    [`${RAFT}\nnetwork loss=0.1`, RAFT, [expect.stringMatching(/^\+ network loss=/)]],
    [`${RAFT}\nbreak forget-vote\ntitle "Mine"`, RAFT, ['+ break forget-vote']],
    [RAFT, `${RAFT}\n@2s crash S4`, ['- @2s crash S4']],
    [`${RAFT}\n@2s..3s crash S4`, `${RAFT}\n@2s crash S4`, ['- @2s crash S4', '+ @2s..3s crash S4']],
    [`${QUORUM}\n@600ms C2 read x`, QUORUM, ['+ @600ms C2 read x']],
  ])('has its changed lines (%#)', (text, before, changes) => {
    expect(answerTo(text, before).changes).toEqual(changes);
  });

  it('counts the harm that both runs have', () => {
    const before = 'ping-heartbeat seed=7 duration=3s\nnetwork delay=2..80ms\nset timeout=130ms';
    expect(withLine(before, 'set style=ping').effect.rows[0]).toMatchObject({ before: '31', now: '9' });
  });

  it('is compared by `explain` with the gallery run that it was made from', () => {
    const run = runText(`${QUORUM}\nset R=1`);
    expect(lineChanges(run, atOnce(answerOf(run)).effect.before).at(-1)).toMatch(/^\+ set .*R=1/);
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

  it('says that the outcome is the same', () => {
    const { effect } = withLine(textOf('kafka/acks-0'), '@211ms..511ms crash B3');
    expect(effect.verdict).toBe('same outcome');
  });

  it('names the lost answer where the outcome is about other damage', () => {
    const text = `${textOf('lww/naive-runs-ahead')}\n@606ms..646ms cut S1->C1`;
    const { effect } = answerTo(text, textOf('lww/naive-runs-ahead'));
    expect(`${outcomeOf(runText(text)).text} ${effect.text}`.match(/is lost/g)).toHaveLength(1);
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

  it('an idle sender forgets nothing', () => {
    const { effect } = withLine(textOf('retry-storm/overwrite'), '@500ms..1s crash S1');
    expect(effect).toMatchObject({
      text: 'The same claim breaks either way.',
    });
  });

  it('an empty disk is not blamed for lost additions', () => {
    const { outcome } = withLine(textOf('process-models/reply-before-writing'), '@1ms wipe S1');
    expect(outcome.text).toContain('replied before it wrote to disk');
  });
});

it('says that a lock is out of service, and not that work is undone, if only a later request would wait', () => {
  const before = `mutex duration=300ms
network delay=20ms
set algorithm=central entries=0
@10ms trigger S1 timer=ask
@15ms trigger S2 timer=ask`;
  expect(answerTo(`${before}\n@174ms..207ms cut S3-S2`, before).effect.verdict).toBe('out of service');
});

it('says in the result that requests without an answer were never sent', () => {
  const run = runText('raft seed=42 duration=2s\n@1s..1.9s every=400ms C1 write x\n@1.2s pause C1');
  expect(String(outcomeOf(run).brief)).toContain('Of the requests without an answer, 2 were never sent.');
});
