import { expect, it } from 'vitest';
import { stripScale } from '../../../../src/app/player/strip/strip-scale.ts';
import { PAD, timeAt, xOf } from '../../../../src/draw/timeline/axes/scale.ts';

it.each([[[0, 1, 9000]], [[40, 8000, 8001]]])('puts the moments at %j in the middle of equal cells', (times) => {
  const scale = stripScale(times, { from: 0, to: 9000 }, 300 + 2 * PAD);
  expect(times.map((at) => Math.round(xOf(scale, at) - PAD))).toEqual([50, 150, 250]);
  expect(timeAt(scale, xOf(scale, 4321))).toBeCloseTo(4321);
});
