import { expect, it } from 'vitest';
import { changeView, placeOf, spacingOf, timeOf } from '../../../src/story/view/spacing.ts';
import { pan, zoom } from '../../../src/story/view/time-span.ts';

const spacing = spacingOf([0, 100, 101, 9000, 10_000], [0, 1e6, 2e6, 3e6, 4e6]);

it('increases strictly and can be inverted, also beyond its knots', () => {
  for (let at = -500; at < 11_000; at += 97) {
    expect(placeOf(spacing, at + 1)).toBeGreaterThan(placeOf(spacing, at));
    expect(timeOf(spacing, placeOf(spacing, at))).toBeCloseTo(at, 4);
  }
});

it('keeps the width of a view that is panned, and the place under a zoom', () => {
  const changed = (change) => changeView(spacing, { from: 0, to: 101 }, 10_000, change);
  expect(changed((span, length) => pan(span, 0.5, length))).toEqual({ from: 100, to: 9000 });
  expect(changed((span, length) => zoom(span, 0.5, 1e6, length))).toEqual({ from: 50, to: 100.5 });
});
