/** Harm is told with its true cause, and nothing later excuses it. */
import { describe, expect, it } from 'vitest';
import { explainRun } from '../../src/node/api/explain.ts';
import { outcomeOf } from '../../src/story/outcome/outcome.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';
import { brokenClaims } from '../support/run-queries.ts';

const run = (...lines: string[]) => runText(lines.join('\n'));
const ending = (...lines: string[]) => {
  const { result, text } = outcomeOf(run(...lines));
  return `${result}: ${text}`;
};

describe('isolation', () => {
  const DOCTORS = `isolation duration=500ms
network delay=10ms
initial S1 alice=on-call bob=on-call
@10ms C1 require key=bob is=on-call
@40ms C2 require key=alice is=on-call
@70ms C1 write alice=off
@100ms C2 write bob=off`;
  const COMMITS = '@130ms C1 commit\n@160ms C2 commit';

  it('fails if it aborts transactions without a conflict', () => {
    expect(ending(DOCTORS, COMMITS, 'rule write-conflict "written >= snapshot"')).toMatch(
      /^broken: Nothing committed.*original rules: Both transactions committed/,
    );
  });

  it('tells write skew beside a rule that is never used', () => {
    const text = ending(DOCTORS, COMMITS, 'rule detects-deadlocks "false"');
    expect(text).toContain(ending(DOCTORS, COMMITS));
    expect(text).toMatch(/write skew.*never uses/);
  });

  it('excuses a deadlock at a paused database only if a check is due', () => {
    const paused = [DOCTORS, 'set level=two-phase-locking', '@111ms pause S1'];
    expect(brokenClaims(run(...paused, 'break no-deadlock-detection'))).toEqual(['deadlocks-end']);
    expect(brokenClaims(run(...paused))).toEqual([]);
  });
});

describe('atomic commit', () => {
  const HEAD = 'two-phase-commit duration=3s\nnetwork delay=10..30ms';
  const WRITE = '@50ms C1 write x=1';
  const WRITES = '@50ms..2.5s every=300ms C1 write x';

  it('finds a blocked database although later transactions are voted on', () => {
    const crash = [HEAD, WRITES, '@100ms..300ms crash T1'];
    expect(brokenClaims(run(...crash, 'rule in-doubt "none"'))).toEqual(['nobody-left-in-doubt']);
    expect(brokenClaims(run(...crash))).toEqual([]);
  });

  it.each([
    'set voteTimeout=5s\n@0s drop first Vote',
    '@0s delay Decision by=5s',
    '@0s drift S1 ppm=-900000\nset inquiry=300ms\nset S3 vote=no\n@0s drop first Decision',
  ])('does not take a long wait for blocking: %s', (lines) => {
    expect(brokenClaims(run(HEAD, WRITES, lines))).toEqual([]);
  });

  it('tells an aborted transaction from its committed retry', () => {
    const story = JSON.stringify(explainRun(run(HEAD, WRITE, '@80ms..700ms isolate S2', '@82ms..1.582s crash T1')));
    expect(story).not.toContain('The transaction committed');
    expect(story).toContain('a retry after transaction 1 was aborted');
    expect(story).toContain('The “prepare” to Database 2 was lost');
  });

  it('tells a commit that the coordinator knows nothing of', () => {
    expect(ending(HEAD, WRITE, '@100ms..1.5s crash T1', `rule in-doubt "'commit'"`)).toContain(
      'coordinator has no record of it',
    );
  });

  it.each([
    ['set S3 vote=no\nrule votes-yes "true"', /^allowed: S3 was not willing/],
    ['rule may-forget "false"', /^allowed: .*log only grows/],
  ])('is not fine with %s', (lines, harm) => {
    expect(ending(HEAD, WRITE, lines)).toMatch(harm);
  });

  it('says why a split in three-phase commit breaks no claim', () => {
    expect(outcomeOf(galleryRun('three-phase-commit/partition')).text).toContain(
      'only if no live process is timed out',
    );
  });
});

describe('a saga', () => {
  const ORDER = 'saga duration=1s\nnetwork delay=20ms\n@50ms C1 order item=book';

  it.each([
    ['set balance=10', 'rule can-pay "balance > 0"'],
    ['set books=0', 'rule in-stock "true"'],
    ['@400ms C1 order item=sofa', 'rule in-stock "true"'],
  ])('may not go below 0 with %s', (setting, rule) => {
    expect(brokenClaims(run(ORDER, setting, rule))).toEqual(['never-negative']);
    expect(brokenClaims(run(ORDER, setting))).toEqual([]);
  });

  it.each(['can-pay', 'in-stock'])('fails if %s turns down an order that it could fill', (rule) => {
    expect(ending(ORDER, `rule ${rule} "false"`)).toMatch(/^broken: The order failed needlessly/);
  });

  it('stays stuck after a later fault', () => {
    const faults = '@120ms..200ms crash P1\n@900ms pause S1';
    expect(brokenClaims(run(ORDER, faults, 'break no-outbox'))).toEqual(['every-saga-ends']);
  });
});
