/** The gallery of the majority shows what its sentences say, each flaw only with the flaw. */
import { describe, expect, it } from 'vitest';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { statusesOf } from '../../../src/protocols/quorum-membership/story/opinions.ts';
import { sentenceOf } from '../../../src/story/moments/moment.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims, matches, s, steps } from '../../support/run-queries.ts';

const { run: galleryRun, edited, mended, textOf } = galleryOf('quorum-membership');

const acts = (run: ReturnType<typeof galleryRun>, process: string, from: number, until: number) =>
  steps(run, 'act', from, until).filter((step) => step.process === process);
const roles = (run: ReturnType<typeof galleryRun>, process: string) =>
  steps(run, 'role')
    .filter((step) => step.process === process)
    .map(({ detail }) => `${detail.role} ${detail.epoch}`);

describe('the majority decides', () => {
  it('one that is heard by none stops, is declared dead, obeys, and joins again in the next epoch', () => {
    const run = galleryRun('heard-by-none');
    expect(roles(run, 'S3')).toEqual(['waiting 1', 'member 1', 'waiting 1', 'rejoining 2', 'member 2']);
    const [declared] = steps(run, 'declare');
    expect(declared).toMatchObject({ detail: { dead: 'S3', epoch: 1 } });
    expect(acts(run, 'S3', 0, s(1)).length).toBeGreaterThan(2);
    expect(acts(run, 'S3', declared?.at ?? 0, s(2.6))).toEqual([]);
    expect(acts(run, 'S3', s(2.6), s(4)).every(({ detail }) => detail.epoch === 2)).toBe(true);
    expect(acts(run, 'S1', s(1), s(2.6)).length).toBeGreaterThan(5);
    expect(brokenClaims(run)).toEqual([]);
    const other = edited('heard-by-none', ['S3->S1', 'S1->S3'], ['S3->S2', 'S2->S3']);
    expect(acts(other, 'S3', s(1.6), s(2.6))).toEqual([]);
    expect(steps(other, 'declare', 0, s(2.6)).filter(({ detail }) => detail.dead === 'S3')).toEqual([]);
  });

  it('one vote of three decides nothing', () => {
    const run = galleryRun('one-opinion');
    expect(steps(run, 'vote')).toMatchObject([{ process: 'S1', detail: { dead: 'S3' } }]);
    expect(steps(run, 'declare')).toEqual([]);
    expect(acts(run, 'S3', s(1.5), s(4)).length).toBeGreaterThan(8);
  });

  it('one that slept does not act on waking, and votes nobody dead for it', () => {
    const run = galleryRun('the-long-pause');
    expect(roles(run, 'S3').slice(-2)).toEqual(['rejoining 2', 'member 2']);
    expect(acts(run, 'S3', s(2.2), s(2.3))).toEqual([]);
    expect(steps(run, 'vote').filter(({ process }) => process === 'S3')).toEqual([]);
    expect(steps(edited('the-long-pause', ['..2.2s', '..1.4s']), 'vote')).toEqual([]);
  });

  it('a minority votes in vain, a majority does not', () => {
    const run = galleryRun('minority');
    const dead = new Set(steps(run, 'declare').map(({ detail }) => detail.dead));
    expect(dead).toEqual(new Set(['S1', 'S2']));
    expect(new Set(steps(run, 'vote').map(({ detail }) => detail.dead)).size).toBe(5);
    for (const process of ['S3', 'S4', 'S5']) expect(acts(run, process, s(1.6), s(2.6)).length).toBeGreaterThan(3);
    for (const process of ['S1', 'S2']) expect(acts(run, process, s(1.6), s(2.6))).toEqual([]);
    const fewer = runText(`${textOf('minority')}\n@1.1s..2.6s crash S5`);
    expect(steps(fewer, 'act', s(2), s(2.6))).toEqual([]);
  });
});

describe('rules, broken', () => {
  it('one that trusts itself acts though it is declared dead', () => {
    const run = galleryRun('trust-yourself');
    expect(brokenClaims(run)).toEqual(['acts-with-consent']);
    expect(acts(run, 'S3', s(1.6), s(2.6)).length).toBeGreaterThan(3);
    expect(matches(run, 'obeys')).toEqual([]);
    expect(brokenClaims(mended('trust-yourself'))).toEqual([]);
    expect(statusesOf(worldAt(run, s(2.4)))).toEqual([
      { process: 'S1', belief: 'acts', against: [], isDeclaredDead: false },
      { process: 'S2', belief: 'acts', against: [], isDeclaredDead: false },
      { process: 'S3', belief: 'acts', against: ['S1', 'S2'], isDeclaredDead: true },
    ]);
  });

  it('one witness is enough where nobody counts', () => {
    const run = galleryRun('declare-alone');
    expect(brokenClaims(run)).toEqual(['declared-by-majority']);
    const [declared] = steps(run, 'declare');
    expect(declared).toMatchObject({ process: 'S1', detail: { voters: ['S1'] } });
    const vote = (of: ReturnType<typeof galleryRun>) => sentenceOf(of, steps(of, 'vote')[0]?.id ?? 0);
    expect(vote(run)?.toString()).toMatch(/votes S3 dead, and here one vote is enough\.$/);
    expect(brokenClaims(mended('declare-alone'))).toEqual([]);
    expect(vote(mended('declare-alone'))?.toString()).toMatch(
      /votes S3 dead, but one vote is not enough: a majority of 2 must agree\.$/,
    );
  });
});
