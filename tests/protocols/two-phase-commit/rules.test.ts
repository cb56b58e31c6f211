import { describe, expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { explainRun } from '../../../src/node/api/explain.ts';
import { scene } from '../../../src/protocols/two-phase-commit/figures/scene.ts';
import { twoPhaseCommit } from '../../../src/protocols/two-phase-commit/index.ts';
import { runText } from '../../support/gallery-run.ts';
import { offeredLines } from '../../support/offered-lines.ts';
import { brokenClaims } from '../../support/run-queries.ts';

const run = (...lines: string[]) =>
  runText(['two-phase-commit duration=3s', 'network delay=10ms', '@50ms C1 write x=1', ...lines].join('\n'));
const ending = (...lines: string[]) => explainRun(run(...lines)).moments.at(-1).text;

const NO_PREPARE = '@0s drop T1-S3.1';
const NO_COMMIT = '@0s drop T1-S2.2';
const NO_ABORT = `${NO_COMMIT}\nset S3 vote=no\nset termination=coordinator`;
const LATE_VOTE = '@0s delay S3-T1.1 by=175ms';

const FAILURES = [
  ['votes-yes "willing"', '@0s delay T1-S3.1 by=175ms', 'atomicity'],
  ['vote-counts "true"', '@0s delay S3-T1.1 by=400ms\n@400ms C1 write x=2\n@400ms..600ms pause S3', 'commit-needs-all'],
  ['vote-aborts "false"', 'set S3 vote=no', 'commit-needs-all'],
  ['enough-votes "votes > databases / 2"', NO_PREPARE, 'commit-needs-all'],
  ['enough-votes "votes >= 1"', NO_PREPARE, 'commit-needs-all'],
  ['vote-timeout "none"', '@0s drop S3-T1.1', 'nobody-left-in-doubt'],
  [`vote-timeout "'commit'"`, NO_PREPARE, 'commit-needs-all'],
  ['may-forget "acks >= 1"', NO_COMMIT, 'atomicity'],
  [`in-doubt "'commit'"`, NO_ABORT, 'atomicity'],
  [`in-doubt "'abort'"`, NO_COMMIT, 'atomicity'],
  ['in-doubt "none"', NO_ABORT, 'nobody-left-in-doubt'],
  [`coordinator-answer "if collecting then none else 'commit'"`, NO_ABORT, 'atomicity'],
  [`coordinator-answer "if hasRecord then 'commit' else 'abort'"`, LATE_VOTE, 'atomicity'],
  [`coordinator-answer "if hasRecord then 'commit' else none"`, NO_ABORT, 'nobody-left-in-doubt'],
  [`peer-answer "if committed then 'commit' else 'abort'"`, LATE_VOTE, 'atomicity'],
  [`peer-answer "if inDoubt or committed then 'commit' else 'abort'"`, '@0s drop S3-T1.1', 'atomicity'],
  ['keeps-vote "false"', `${NO_COMMIT}\n@85ms..100ms crash S1`, 'atomicity'],
  ['keeps-commit "false"', `${NO_COMMIT}\n@95ms..120ms crash T1`, 'atomicity'],
];

describe('the usual mistakes', () => {
  it('are all tried here', () => {
    expect(FAILURES.map(([change]) => `rule ${change}`).sort()).toEqual(offeredLines(twoPhaseCommit).sort());
  });

  it.each(FAILURES)('%s breaks a claim that the original keeps', (change, faults, claim) => {
    expect(brokenClaims(run(faults, `rule ${change}`))).toContain(claim);
    expect(brokenClaims(run(faults))).toEqual([]);
  });
});

describe('under a changed rule', () => {
  it('a coordinator that never forgets breaks nothing', () => {
    expect(brokenClaims(run(NO_COMMIT, 'rule may-forget "false"'))).toEqual([]);
  });

  it('a commit that a database has lost is told', () => {
    expect(ending('@85ms..100ms crash S1', 'rule keeps-vote "false"')).toContain('has no record of it');
  });

  it.each([
    ['vote-aborts "true"', 'voted yes on transaction 1'],
    ['enough-votes "false"', 'every vote had arrived'],
    ['votes-yes "false"', 'voted no on transaction 1.'],
  ])('the abort after %s has its true reason', (change, reason) => {
    expect(ending(`rule ${change}`)).toContain(reason);
  });

  it('the card counts the votes that the commit had', () => {
    const early = run('rule enough-votes "votes >= 2"');
    expect(JSON.stringify(scene(worldAt(early, early.reached), early))).toContain('"count":2,"of":3');
  });
});
