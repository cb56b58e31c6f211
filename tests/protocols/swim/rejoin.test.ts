import { expect, it } from 'vitest';
import { stepsIn } from '../../../src/protocols/swim/algorithm/messages.ts';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

const restart = (lines) =>
  runText(`swim processes=4 duration=8s\ninitial S2 incarnation=100\n@1s..5s crash S2\n${lines}`);
const incarnations = (name, { trace }) => stepsIn(name, trace).map(({ detail }) => detail.incarnation);

it('removes a node in its initial incarnation, and for good', () => {
  const run = restart('');
  expect(incarnations('remove', run)).toEqual([100, 100, 100]);
  expect(stepsIn('leave', run.trace)).toMatchObject([{ process: 'S2' }]);
});

it.each([
  ['', 101, []],
  ['set forgetIncarnation=true', 1, [101]],
  ['@2s wipe S2', 1, [101]],
])('takes a restarted node back, with "%s"', (line, announced, refuted) => {
  const run = restart(`set rejoin=true\n${line}`);
  expect(incarnations('announce', run)).toEqual([announced]);
  expect(incarnations('rejoin', run)).toEqual(refuted);
  expect(incarnations('readmit', run)).toEqual([101, 101, 101]);
});

it.each([
  [true, 0],
  [false, 3],
])('with forgetIncarnation=%s, %i nodes take back a node that is not told of its removal', (forgets, count) => {
  const run = restart(`set rejoin=true suspicionPeriods=1 forgetIncarnation=${forgets}\nrule tells-removed "false"`);
  expect(incarnations('readmit', run)).toHaveLength(count);
});

it.each([
  ['pause', 'S2 rejoined'],
  ['isolate', 'removed each other'],
])('tells what becomes of a node after a long %s', (fault, words) => {
  expect(outcomeOf(runText(`swim duration=10s\nset rejoin=true\n@1s..6s ${fault} S2`)).text).toContain(words);
});

it('does not demand a helper that rejoined only after the ping timeout', () => {
  const { verdicts } = runText(`swim seed=321 duration=4s
network delay=2..5ms loss=15%
set rejoin=true period=100ms pingTimeout=40ms suspicionPeriods=1
initial S2 incarnation=9
@100ms..654ms pause S3
@900ms..1700ms crash S2
@1700ms..2258ms crash S3
@1900ms..2779ms pause S2`);
  expect(verdicts.filter(({ holds }) => holds === false)).toEqual([]);
});

it('lets a suspicion bring a removed node back, which the topic lists as a difference from memberlist', () => {
  const { trace } = runText(
    'swim seed=4 duration=6.3s\nnetwork delay=30ms loss=25%\nset suspicionPeriods=2 rejoin=true',
  );
  const [removed, suspected] = ['remove', 'suspect'].map((name) =>
    stepsIn(name, trace).findLast(({ process, detail }) => process === 'S2' && detail.member === 'S1'),
  );
  expect([removed.detail.incarnation, suspected.detail.incarnation]).toEqual([2, 3]);
});
