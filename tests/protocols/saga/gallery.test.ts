import { expect, it } from 'vitest';
import { saga } from '../../../src/protocols/saga/index.ts';
import { galleryOf, runText } from '../../support/gallery-run.ts';
import { brokenClaims, matches, steps } from '../../support/run-queries.ts';

const { run, mended, edited } = galleryOf('saga');

const outcomes = (simulation, order = 1) =>
  steps(simulation, 'decide').flatMap(({ detail }) => (detail.order === order ? [detail.outcome] : []));

it.each(saga.flaws)('$id breaks what it names, and nothing with the rule', (flaw) => {
  expect(brokenClaims(run(flaw.exposedBy))).toEqual(flaw.breaks);
  expect(mended(flaw.exposedBy).verdicts.map(({ holds }) => holds)).toEqual([true, true, true, true]);
});

it('a failed step is followed by the compensations in reverse order, and a read sees the state between', () => {
  expect(outcomes(run('out-of-stock'))).toEqual(['created', 'charged', 'refused', 'refunded', 'cancelled']);
  expect(run('out-of-stock').trace.operations).toMatchObject([{ status: 'fail' }, { result: 70 }]);
  expect(matches(run('out-of-stock'), 'half-done-seen')).toHaveLength(1);
  expect(matches(edited('out-of-stock', ['@110ms', '@300ms']), 'half-done-seen')).toEqual([]);
});

it('a charge that is later refunded makes another order fail', () => {
  expect(outcomes(run('declined-in-between'), 2)).toEqual(['created', 'declined', 'cancelled']);
});

it('an order that waits for a crashed service is neither stuck nor ended', () => {
  expect(edited('crash-after-commit', ['@120ms..400ms', '@120ms']).verdicts.at(-1).holds).toBeNull();
});

it.each(['chair', 'constructor', 'option'])('the unknown item %s is out of stock', (item) => {
  expect(outcomes(runText(`saga duration=1s\n@0s C1 order item=${item}`))).toContain('refused');
});

it('other names for the services are refused', () => {
  expect(() => runText('saga processes=S1,S2,S3')).toThrow('the services are O1');
});
