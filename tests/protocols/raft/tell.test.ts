import { expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { missedWrite } from '../../../src/protocols/raft/story/outcome.ts';
import { momentAt } from '../../../src/story/moments/moment.ts';
import { keyMoment } from '../../../src/story/moments/moments.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { galleryRun, runText } from '../../support/gallery-run.ts';
import { s } from '../../support/run-queries.ts';

it('an election is told with its votes, and a second leader of a term as what it is', () => {
  const election = galleryRun('raft/start-up');
  expect(momentAt(election, s(0.163))?.text).toBe(
    'S4 timed out and asks for votes in term 1. It needs 3, including its own.',
  );
  const broken = galleryRun('raft/forget-vote');
  expect(momentAt(broken, s(0.32))?.text).toBe('S1 leads term 1, and now S2 does too: two leaders in one term.');
});

it.each([
  ['start-up', 'S4 is leader', 'fine'],
  ['old-leader-comes-back', 'S4 steps down', 'fine'],
  ['leader-hears-nothing', 'S4 cannot commit', 'fine'],
  ['even-split', 'S2 cannot win', 'fine'],
  ['cap-answer', 'Stale read', 'allowed'],
  ['stale-leader-reads', 'Stale read', 'broken'],
])('%s has the key moment "%s" and ends %s', (path, title, result) => {
  const run = galleryRun(`raft/${path}`);
  expect([atOnce(keyMoment(run))?.title, outcomeOf(run)?.result]).toEqual([title, result]);
});

it.each(['read-index', 'leader-lease', 'lossy-network'])('calls no read of %s stale', (path) => {
  const { operations } = galleryRun(`raft/${path}`).trace;
  expect(operations.filter((one) => missedWrite(one, operations))).toEqual([]);
});

it.each([
  ['leader-paused', 'S4 was paused when S3 was elected'],
  ['fast-clock', 'by its fast clock'],
  ['figure-8', 'S5 could still overwrite it'],
  ['figure-8-broken', 'lacks the committed entry 2 of term 2'],
  ['forget-vote', 'forgot that in a crash'],
  ['read-index', 'only after a majority had confirmed'],
  ['cap-refuse', 'it reaches only S1 and S2'],
])('the key moment of %s names the cause', (path, words) => {
  expect(atOnce(keyMoment(galleryRun(`raft/${path}`)))?.text).toContain(words);
});

it('calls a read stale that begins in the instant in which the client’s own write returns', () => {
  const { trace } = runText(
    'raft seed=42 duration=2s\nset reads=pinned-follower\nbreak forget-session\n@1s C1 write x=1\n@1001ms C1 read x',
  );
  expect(missedWrite(trace.operations[1], trace.operations)?.value).toBe('1');
});
