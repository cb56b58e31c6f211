/** What figures make of a run that is too long to be read or drawn in one go. */
import { expect, it } from 'vitest';
import { scanCaches } from '../../src/protocols/dns/cache-history.ts';
import { scanTally } from '../../src/protocols/dvv/tally.ts';
import { scanOwnership } from '../../src/protocols/lease/ownership.ts';
import { followScan, type Scan, scanned } from '../../src/sim/scan.ts';
import type { Scenario } from '../../src/sim/scenario.ts';
import { outline, pageAt, spaced } from '../../src/views/figure/thinned.ts';
import { checkedPage, pageAround } from '../../src/views/history/checked-page.ts';
import { runText } from '../support/gallery-run.ts';

it.each<[string, (scenario: Scenario) => Scan<unknown>]>([
  ['dvv\n@100ms..2s every=100ms C1 write x', scanTally],
  ['dns\n@100ms..5s every=300ms C1 read www', scanCaches],
  ['lease', scanOwnership],
])('reads the same in pieces as in one go: %s', (text, begin) => {
  const { trace, scenario } = runText(text);
  const follow = followScan(() => begin(scenario));
  for (const share of [0.1, 0.35, 0.8, 0.4, 1]) {
    const events = Math.floor(trace.length * share);
    expect(follow(trace, events, () => true).result).toEqual(scanned(begin(scenario), trace, events));
  }
});

it('keeps the peaks of a curve, a rare kind of mark, and the end of the run', () => {
  expect(outline([3, 4, 9, 5, 0, 2, 1], () => 0, Number)).toEqual([3, 9, 0, 1]);
  expect(spaced([0, 2, 3, 4, 10], Number, 10, (mark) => mark % 2)).toEqual([0, 3, 10]);
  expect(pageAt(70, 70, 30)).toEqual({ from: 40, to: 70 });
});

it('counts the operations of a page from its first, and their places from the start of the history', () => {
  const order = [10, 2000, 4000].map((operation) => ({ operation, at: 0 }));
  expect(
    checkedPage({ verdict: 'violated', message: '', conflict: [2001], longest: [order] }, pageAround(2001, 5000)),
  ).toMatchObject({ first: 1750, places: [2], verdict: { conflict: [251], longest: [[{ operation: 250 }]] } });
  expect(pageAround(900, 1000)).toBe(0);
});
