import { describe, expect, it } from 'vitest';
import { atOnce } from '../../../src/core/base/at-once.ts';
import { answerOf, answerToEdit } from '../../../src/story/answer/answer.ts';
import { changesSetup, isAnsweredEdit } from '../../../src/story/answer/edits.ts';
import { effectOfFaults } from '../../../src/story/answer/effect.ts';
import { withPath } from '../../../src/story/answer/effect-path.ts';
import { nameOfFaults } from '../../../src/story/faults/fault-name.ts';
import { lightcone } from '../../node/cli/lightcone.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

const RAFT = 'raft seed=42 duration=3s\n@1s..2.6s every=400ms C1 write x';
const runOf = (...lines) => runText(lines.join('\n'));
const crashes = (...ids) => ids.map((id) => `@1.2s crash ${id}`);
const afterLast = (...lines) => atOnce(answerOf(runOf(...lines), runOf(...lines.slice(0, -1)).scenario));

describe('the answer to a press', () => {
  it.each([
    ['', '@900ms..950ms cut S1-S2', 'none'],
    ['', '@60ms..400ms pause T1', 'slower'],
    ['', '@55ms crash S1', 'refused'],
    ['', '@115ms crash T1', 'stuck'],
    ['set S3 vote=no', '@0s duplicate T1-S1.1', 'same'],
  ])('with %j judges %j as %s', (setting, fault, difference) => {
    expect(afterLast(textOf('two-phase-commit/one-transaction'), setting, fault).effect.difference).toBe(difference);
  });

  it('judges the last fault, and does not repeat the outcome in a row', () => {
    const { effect, outcome } = afterLast(RAFT, ...crashes('S1', 'S2', 'S3'));
    expect(effect).toMatchObject({ faults: [2], difference: 'stuck' });
    expect(outcome.text).toContain('4 of 5 writes got no answer');
    expect(effect.rows[0]).toMatchObject({ before: expect.stringContaining('All 5 writes were answered'), now: '' });
  });

  it('says that the result stays where faults cover for each other', () => {
    const run = runOf(RAFT, ...crashes('S1', 'S2', 'S3', 'S5'));
    expect(atOnce(answerOf(run)).effect).toMatchObject({ faults: [0, 1, 2, 3], difference: 'stuck' });
    expect(atOnce(effectOfFaults(run, [0]))).toMatchObject({
      difference: 'same',
      rows: [],
    });
  });

  it('does not give one crash the wait that follows the next', () => {
    const run = runText(`raft seed=42 duration=6s
@1s..5.5s every=400ms C1 write x
@2.5s crash S4
@4s crash S3`);
    const waits = [0, 1].map((index) => atOnce(effectOfFaults(run, [index])).rows[0].now);
    expect(waits).toEqual(['285 ms', '540 ms']);
  });

  it('does not show a hidden flaw as a cure', () => {
    const run = runText(`timing-models duration=400ms
title "The timeout forgets the way back"
network delay=8..10ms
model timing=synchronous
@56ms..66ms pause S2
@56ms..256ms crash S2
break forget-the-way-back`);
    expect(atOnce(effectOfFaults(run, [1])).text).toContain('This only hides the flaw “');
  });

  it('says that the same claim broke before', () => {
    expect(afterLast(textOf('snapshot/late-markers'), '@130ms..140ms crash S2').effect.text).toContain(
      'The same claim',
    );
  });

  it('compares a restart with the crash that lasted', () => {
    const before = runOf(RAFT, ...crashes('S1', 'S2', 'S3')).scenario;
    const { effect } = atOnce(answerToEdit(runOf(RAFT, ...crashes('S1', 'S2'), '@1.2s..2s crash S3'), before));
    expect(effect).toMatchObject({ faults: [], verdict: 'ends better' });
  });

  it('stays with the last fault after more time, and answers a request by itself', () => {
    const before = runOf(RAFT, ...crashes('S1')).scenario;
    const longer = RAFT.replace('3s', '4s').replace('2.6s', '3.4s');
    expect(isAnsweredEdit(runOf(longer, ...crashes('S1')), before)).toBe(false);
    const run = runOf(longer, ...crashes('S1'), '@3.6s C1 read x');
    expect([isAnsweredEdit(run, before), changesSetup(run, before)]).toEqual([true, false]);
    expect(atOnce(answerToEdit(run, runOf(RAFT).scenario)).effect.faults).toEqual([0]);
    expect(atOnce(answerToEdit(run, before)).effect).toMatchObject({ verdict: 'answered', text: '' });
  });

  it('says when a copy makes a drop hit another message', () => {
    const lines = ['two-phase-commit', '@100ms C1 write x=1', '@0s drop S1-T1.2', '@0s duplicate T1-S1.1'];
    const { steps } = atOnce(withPath(runOf(...lines), afterLast(...lines).effect));
    expect(steps.at(-1).text).toContain('instead of “done”');
  });

  it('does not excuse new damage with old harm', () => {
    const { effect } = afterLast(
      `raft clients=2 seed=42 duration=8s
set reads=pinned-follower
@1s..7.5s every=200ms C1 write x
@1.1s..7.5s every=200ms C2 read x
@3s..5.5s partition S1,S2,C2/S3,S4,S5,C1`,
      '@3.11s crash C2',
    );
    expect(effect).toMatchObject({ difference: 'stuck', text: expect.not.stringContaining('without it') });
  });

  it('keeps the reason in the outcome when two kinds of work fail', () => {
    const run = runText(`raft processes=5 duration=3s
set S1 electionTimeout=130ms
set reads=lease
@1s isolate S5
@1s cut S1-S3
@1s cut S1-S4
@2s C1 write x=1`);
    expect(atOnce(answerOf(run)).outcome.text).toMatch(/got no answer.*no working leader.*lease/);
  });

  it('names a claim that a fault saves while another stays broken', () => {
    const { rows } = afterLast(
      `raft processes=3 clients=0 duration=2s
set electionTimeout=3..4s
@0s cut S1-S2
@100ms trigger S1 timer=electionTimeout
@100ms trigger S2 timer=electionTimeout
@100ms delay S2-S3.1 by=200ms
@150ms..250ms crash S3
break forget-vote`,
      '@100ms crash S1',
    ).effect;
    expect(rows[0]).toMatchObject({ name: expect.stringContaining('At most one leader'), now: 'holds' });
  });

  it('shows harm that grows too little for a verdict', () => {
    const { rows } = afterLast(
      `ping-heartbeat processes=4 seed=6 duration=4.1s
@1s..2.5s partition S1,S2/S3,S4`,
      '@2.76s partition S1/S2,S3,S4',
    ).effect;
    expect(rows).toMatchObject([{ before: '8', now: '14' }]);
  });

  it('does not say of finished work that it is not done', () => {
    const { effect } = afterLast(textOf('consensus/two-proposers'), '@990ms crash P1', '@990ms crash P2');
    expect(effect.verdict).toBe('out of service');
  });

  it('is not green where a slow clock only keeps stale reads from being judged', () => {
    expect(afterLast(textOf('chain/no-lease'), '@1.327s drift S1 ppm=-500000').outcome.result).toBe('allowed');
  });

  it('names a fault without its role', () => {
    expect(nameOfFaults(runOf(RAFT, '@1.2s crash leader'), [0])).toBe('S4 crashes');
  });
});

describe('explain --before', () => {
  const explain = (...flags) =>
    lightcone(['explain', '-', ...flags], 'raft seed=42 duration=2s\n@1s crash S1\n@1s crash S2');

  it('names the run to compare with', () => {
    expect(explain().stdout).toContain('now):\n   + @1s crash S1\n   + @1s crash S2\nEffect');
    expect(explain('--before', '#v1/raft_seed=42_duration=2s;@1s_crash_S1').stdout).toContain(
      'now):\n   + @1s crash S2\nEffect',
    );
  });

  it('refuses another protocol, and JSON', () => {
    expect(explain('--before', '#/chain/one-write').stderr).toContain('the same protocol');
    expect(explain('--before', '#/raft/start-up', '--json').stderr).toContain('cannot be used with --json');
  });
});
