import { describe, expect, it } from 'vitest';
import { twoPhaseCommit } from '../../../src/protocols/two-phase-commit/index.ts';
import { momentAt } from '../../../src/story/moments/moment.ts';
import { galleryOf } from '../../support/gallery-run.ts';
import { brokenClaims, s, steps, stepsBy } from '../../support/run-queries.ts';

const { run, mended } = galleryOf('two-phase-commit');

describe('the flaws', () => {
  it.each(twoPhaseCommit.flaws)('$id breaks what it names, and nothing with the rule', (flaw) => {
    expect(new Set(brokenClaims(run(flaw.exposedBy)))).toEqual(new Set(flaw.breaks));
    expect(brokenClaims(mended(flaw.exposedBy))).toEqual([]);
  });
});

describe('blocking', () => {
  it('lasts until the coordinator is back, and the sentence says who waits for whom', () => {
    const blocked = run('coordinator-crashes');
    for (const { at } of steps(blocked, 'decide')) expect(at).toBeGreaterThan(s(1.5));
    expect(momentAt(blocked, s(0.6))?.text).toMatch(/is blocked: T1 is down.*3 databases stay locked/);
  });

  it('ends early where a participant knows the decision', () => {
    expect(stepsBy(run('participant-tells'), 'decide', 'S2')[0]?.at).toBeLessThan(s(1));
  });
});
