import { expect, it } from 'vitest';
import { alphabetical } from '../../../src/core/check/alphabetical.ts';
import { drawWithin } from '../../../src/core/sim/randomness.ts';

it('sorts long values that begin alike as `sort` does, in many pieces', () => {
  const values = Array.from(
    { length: 300 },
    (_, place) => `${'v'.repeat(20_000)}${drawWithin(1, `${place}`, [0, 200])}`,
  );
  const work = alphabetical(values);
  let [piece, pieces] = [work.next(), 1];
  for (; piece.done !== true; pieces += 1) piece = work.next();
  expect(piece.value).toEqual(values.toSorted());
  expect(pieces).toBeGreaterThan(10);
});
