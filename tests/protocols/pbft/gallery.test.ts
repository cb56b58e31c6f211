/** The published costs and rules, and what the runs of the gallery and their tries say that they show. */
import { describe, expect, it } from 'vitest';
import { entryText } from '../../../src/protocols/pbft/algorithm/messages.ts';
import { quorumOf, toleratedLiars } from '../../../src/protocols/pbft/algorithm/quorums.ts';
import { proposalsFor } from '../../../src/protocols/pbft/algorithm/view-change.ts';
import { galleryOf, runText, textOf } from '../../support/gallery-run.ts';
import { brokenClaims, matches, sends, steps, stepsBy } from '../../support/run-queries.ts';

const { run, edited, mended } = galleryOf('pbft');
const plus = (path, ...lines) => runText([textOf(`pbft/${path}`), ...lines].join('\n'));
const executed = (one, id) => stepsBy(one, 'execute', id).map(({ detail }) => entryText(detail));
const views = (one) => steps(one, 'new-view').map(({ detail }) => detail.view);
const latencies = (one) => one.trace.operations.map((op) => op.return && (op.return - op.invoke) / 1000);

describe.each([4, 5, 6, 7])('%d replicas', (n) => {
  it('send 2n(n − 1) messages for a request, and answer after five message delays', () => {
    const one = runText(`pbft processes=${n} duration=1s\nnetwork delay=10ms\n@0s C1 write x=a`);
    const counts = ['PrePrepare', 'Prepare', 'Commit'].map((type) => sends(one, type).length);
    expect(counts).toEqual([n - 1, (n - 1) ** 2, n * (n - 1)]);
    expect(counts[0] + counts[1] + counts[2]).toBe(2 * n * (n - 1));
    expect(latencies(one)).toEqual([50]);
  });

  it('have quorums that share a loyal replica, and that need no liar', () => {
    const [quorum, f] = [quorumOf({ processes: Array(n), rules: {} }), toleratedLiars(n)];
    expect(2 * quorum - n).toBeGreaterThan(f);
    expect(quorum).toBeLessThanOrEqual(n - f);
  });
});

describe('the normal case', () => {
  it('is as fast without one backup', () => {
    expect(latencies(plus('three-phases', '@0s crash S4'))).toEqual(latencies(run('three-phases')));
  });

  it('outvotes a lying backup', () => {
    expect(run('lying-backup').trace.operations.at(-1).result).toBe('red');
    expect(run('first-reply').trace.operations.at(-1).result).toBe('(fake)');
  });

  it('promises nothing with two liars, even if they lie at different times', () => {
    expect(executed(plus('lying-backup', '@0s corrupt S3 behaviour=lie-to-all'), 'S2')).toEqual([]);
    const one = plus('three-phases', '@0s..1ms corrupt S3 behaviour=silent', '@2ms..3ms corrupt S4 behaviour=silent');
    expect(one.verdicts.map(({ holds }) => holds)).toEqual([null, null]);
  });
});

describe('a view change', () => {
  it('replaces a crashed primary, and the client then asks the new one', () => {
    const one = plus('three-phases', '@0s crash S1', '@590ms C1 read x');
    expect(views(one)).toEqual([1]);
    expect(latencies(one)).toEqual([520, 100]);
  });

  it('replaces a primary that equivocates', () => {
    const one = run('lying-primary');
    expect(matches(one, 'equivocation')).not.toEqual([]);
    expect(steps(one, 'prepared').filter(({ detail }) => detail.view === 0)).toEqual([]);
    for (const id of ['S2', 'S3', 'S4']) expect(executed(one, id)).toEqual(['1:x=red', '2:x=blue']);
  });

  it('does not happen for one backup alone', () => {
    const one = edited('lying-primary', ['equivocate', 'lie-to-some']);
    expect(steps(one, 'view-change').map(({ process }) => process)).toEqual(['S3']);
    expect(latencies(one)).toEqual([100, 100]);
  });

  it('keeps a prepared request, even if the next primary tries to drop it', () => {
    const one = plus('prepared-survives', '@230ms corrupt S2 behaviour=lie-to-all');
    expect(steps(one, 'reject').map(({ process }) => process)).toEqual(['S1', 'S3']);
    expect(views(one)).toEqual([1, 2]);
    expect(executed(run('prepared-survives'), 'S3')).toEqual(['1:x=red']);
  });

  it('takes the certificate of the highest view, and fills gaps above the checkpoint with no-ops', () => {
    const proof = (view, seq, value) => ({ view, seq, command: { op: 'write', key: 'x', value } });
    const reports = [
      { checkpoint: 0, prepared: [proof(0, 2, 'old'), proof(0, 3, 'a'), proof(1, 5, 'c')] },
      { checkpoint: 2, prepared: [proof(1, 3, 'b'), proof(0, 5, 'd')] },
    ];
    expect(proposalsFor(2, reports).map(entryText)).toEqual(['3:x=b', '4:no-op', '5:x=c']);
  });

  it('waits twice as long for each further view', () => {
    const one = runText(
      'pbft processes=7 duration=2s\nnetwork delay=1ms\n@0s crash S1\n@0s crash S2\n@0s C1 write x=a\n@300ms cut S3->S4',
    );
    const [first, second, third] = stepsBy(one, 'view-change', 'S4').map(({ at }) => at / 1000);
    // Besides the timeout, the quorum needs a message delay or two.
    expect(second - first).toBeCloseTo(150, -1);
    expect(third - second).toBeCloseTo(300, -1);
  });
});

describe('checkpoints', () => {
  it('bring a replica up to date', () => {
    expect(executed(run('checkpoint'), 'S4')).toEqual(['1:x=red', '2:x=blue']);
    expect(executed(edited('checkpoint', ['checkpointEvery=2', 'checkpointEvery=10']), 'S4')).toEqual([]);
  });

  it('keep a late view change small', () => {
    const one = runText('pbft duration=3s\nnetwork delay=1ms\n@0s..435ms every=10ms C1 write x\n@429ms crash S1');
    expect(sends(one, 'NewView')[0].payload.proposals.map(({ seq }) => seq)).toEqual([41, 42, 43]);
  });
});

it('without the commit phase, one replica executes a request that the next view replaces', () => {
  const one = run('no-commit-phase');
  expect([executed(one, 'S4')[0], executed(one, 'S2')[0]]).toEqual(['1:x=red', '1:x=blue']);
  expect(brokenClaims(one)).toEqual(['agreement']);
  expect(executed(mended('no-commit-phase'), 'S4')).toEqual([]);
});
