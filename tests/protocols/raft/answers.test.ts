import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { readChapter } from '../../../src/story/moments/moments.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText, textOf } from '../../support/gallery-run.ts';
import { allSentences } from '../../support/told-edit.ts';
import { answerTo } from './answer-to.ts';

const WRITES = 'raft clients=1 seed=42 duration=6s\n@500ms..5.5s every=250ms C1 write x';
const ONE_WRITE = textOf('raft/one-write');
const READ = `${ONE_WRITE}\n@600ms C1 read x`;

describe('the answer to an edit of Raft', () => {
  it.each([
    [
      WRITES,
      '@2s partition S4,S5,C1/S1,S2,S3',
      /In the end.*S4 still acts as leader, but cannot commit\. S4 can reach only S5/,
    ],
    [WRITES, '@2s..4s isolate S2', /S2 can reach no other server.*S2 has raised its term to 9.*leader S4/s],
    [
      'raft processes=3 clients=2 seed=4 duration=4s\n@500ms..3.8s every=200ms C1 write x\n@510ms..3.8s every=60ms C2 read x\n@0s degrade S2-* delay=60..80ms',
      '@226ms..2.226s pause S1',
      /every majority now needs the slow S2/,
    ],
    [ONE_WRITE, '@219ms isolate S1', /S1 is cut off from everybody.*C1 asks S1, gets no answer/s],
    [WRITES, '@2s..3s cut C1-S4', /send C1 back to it/],
    [textOf('raft/start-up'), '@165ms..3.165s cut S1-S4', /S1 cannot hear the leader S4 over the cut link/],
    [
      'raft processes=9 clients=2 seed=42 duration=4s\n@500ms..3s every=300ms C1 write x\n@1.5s C2 remove server=S4',
      '@1ms pause S2',
      /asks S2, gets no answer/,
    ],
    [ONE_WRITE, '@600ms crash S4', /Its log has every committed entry/],
    [ONE_WRITE, '@0s duplicate S4-S1.1', /votes for only one candidate/],
    [ONE_WRITE, '@0s drop S4-S2.1', /S4 wins without the vote of S2/],
    [ONE_WRITE, '@300ms wipe S2', /lucky\. S2 lost its disk/],
    [READ, 'set reads=any-follower', /lucky\. With reads=any-follower/],
  ])('%#: says why', (base, edit, reason) => {
    expect(answerTo(base, edit)).toMatch(reason);
  });

  it('tells a refused change without the commit beside it', () => {
    const base = 'raft processes=4 duration=2s\nnetwork delay=10ms\nset spares=1\nset S1 electionTimeout=100ms';
    const answer = answerTo(`${base}\n@0s crash S4\n@300ms crash S3`, '@500ms C1 add server=S4');
    expect(answer).toContain('S4 is down');
    expect(answer).not.toContain('commits it');
  });

  it.each(['@0s wipe S2', 'set reads=any-follower'])('stays green with %s, where nothing can go wrong', (line) => {
    expect(outcomeOf(runText(`${ONE_WRITE}\n${line}`)).result).toBe('fine');
  });
});

it('says that a candidate cannot hear the leader of its own term', () => {
  expect(answerTo(textOf('raft/add-server'), '@200ms cut S1-S3')).toContain('S3 cannot hear the leader S1');
});

describe('a former leader that times out behind a cut link', () => {
  const told = (text: string) => {
    const run = runText(text);
    const { moments } = atOnce(readChapter(run, { from: 0, to: run.reached }));
    return moments.map((one) => one.text).join('\n');
  };

  it.each(['pause', 'crash', 'isolate'])('is just a follower if it has followed since its %s', (kind) => {
    const start = `raft seed=42 duration=3.5s\n@1.4s C1 write x=101 via=S3\n@1s..1.9s ${kind} S4`;
    const text = told(`${start}\n@2.6s cut leader->S4`);
    expect(text).toMatch(/S4 cannot hear the leader S\d over the cut link/);
    expect(text).not.toContain('has replaced S4');
  });

  it('strikes back if it has never heard its successor', () => {
    expect(told('raft processes=3 duration=4s\n@2s cut leader-follower')).toMatch(
      /has replaced (S\d) as leader, but the cut link stops its heartbeats to \1/,
    );
  });
});

it('blames only the learner that is behind for a refused change', () => {
  const told = allSentences(runText(`${textOf('raft/joint-consensus')}\n@1.026s cut S5-S3`));
  expect(told).toContain('refuses “reconfigure S3,S4,S5”. S5 made no progress as a learner');
});
