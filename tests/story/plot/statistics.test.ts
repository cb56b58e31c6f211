import { describe, expect, it } from 'vitest';
import { hash } from '../../../src/core/sim/randomness.ts';
import { summaryOf } from '../../../src/story/plot/statistics.ts';
import { tellPlot } from '../../../src/story/plot/tell-plot.ts';

const dotsOf = (values, isMoot = false) => values.map((value, seed) => ({ seed, values: [value], isMoot }));
const summary = (unit, dots) => summaryOf(dots, { unit }, 0);
const times = (length, make) => Array.from({ length }, (_, index) => make(index));
const exponential = (seed, length) => times(length, (index) => -Math.log((hash(seed, `${index}`) + 0.5) / 2 ** 32));

describe('an interval', () => {
  it('is that of the tables', () => {
    expect(summary('time', dotsOf(times(100, (index) => index + 1))).estimate).toMatchObject({
      value: 50.5,
      low: 40,
      high: 61,
    });
    expect(summary('time', dotsOf([1, 2, 3, 4, 5])).estimate.high).toBe(Infinity);
    expect(summary('condition', dotsOf(times(20, () => false))).estimate.high).toBeCloseTo(0.161, 3);
    expect(summary('count', dotsOf(times(10, (index) => index + 1))).estimate.high).toBeCloseTo(7.666, 2);
  });

  it.each([
    ['time', Math.LN2, (one) => one],
    ['count', 1, (one) => one],
    ['condition', 1 / Math.E, (one) => one > 1],
  ])('of a %s holds the true value about 95 times in 100', (unit, truth, measure) => {
    const all = times(1000, (seed) => summary(unit, dotsOf(exponential(seed, 40).map(measure))).estimate);
    const hits = all.filter(({ low, high }) => low <= truth && truth <= high).length;
    expect(hits).toBeGreaterThan(910);
    expect(hits).toBeLessThan(980);
  });
});

it('counts unfinished waits as long ones, as far as that is known', () => {
  const median = (values) => summary('time', dotsOf(values)).estimate;
  expect(median([1, 2, { atLeast: 9 }])).toMatchObject({ value: 2, isLowerBound: false });
  expect(median([1, { atLeast: 9 }, { atLeast: 9 }])).toMatchObject({ value: 9, isLowerBound: true });
  expect(median([1, 8, { atLeast: 3 }])).toMatchObject({ value: 3, isLowerBound: true });
});

it('keeps runs with a moot fault or no value apart', () => {
  expect(summary('count', [...dotsOf([4, null]), ...dotsOf([0], true)])).toMatchObject({
    estimate: { value: 4 },
    runs: 3,
    moot: 1,
    withoutValue: 1,
  });
});

it.each([2, 4, 12])('seldom claims a difference between %i rows that differ by chance alone', (rows) => {
  const variants = times(rows, (row) => ({ settings: { a: `${row}` }, titles: ['A'], labels: [`${row}`] }));
  const told = times(300, (seed) =>
    tellPlot({
      variants,
      metrics: [{ name: 'Wait', unit: 'time' }],
      dots: times(rows, (row) => dotsOf(exponential(seed * rows + row, 40))),
    }),
  );
  expect(told.filter((text) => !text.includes('no clear difference')).length).toBeLessThan(15);
});

it.each([
  ['time', (one) => one],
  ['count', (one) => Math.min(one, 2)],
  ['condition', (one) => one > 1],
])(
  'seldom claims a difference between 100 equal rows of a %s, and says when their bands lie apart',
  (unit, measure) => {
    const variants = times(100, (row) => ({ settings: { a: `${row}` }, titles: ['A'], labels: [`${row}`] }));
    const claims = times(100, (seed) => {
      const dots = times(100, (row) => dotsOf(exponential(seed * 100 + row, 40).map(measure)));
      const text = tellPlot({ variants, metrics: [{ name: 'Wait', unit }], dots });
      const bands = dots.map((row) => summary(unit, row).estimate);
      const differs = !text.includes('no clear difference');
      expect(differs || text.includes('by chance')).toBe(bands.some((a) => bands.some((b) => a.high < b.low)));
      return differs;
    });
    expect(claims.filter(Boolean).length).toBeLessThan(10);
  },
);

it('bounds a share from both sides if some runs have no verdict', () => {
  const dots = [dotsOf([true, false, false, { atLeast: 0 }])];
  expect(tellPlot({ variants: [{}], metrics: [{ name: 'Broken', unit: 'condition' }], dots })).toContain(
    'in 25–50 % of the runs. In 1 of 4 runs',
  );
});
