import { expect, it } from 'vitest';
import { IdTable } from '../../../src/core/model/ids.ts';

const evens = (count: number) => Array.from({ length: count }, (_, index) => 2 * index);

it.each([0, 1, 4095, 4096, 4097, 8192, 9999, 10_000])('the first %i ids and the whole table go on apart', (kept) => {
  const whole = new IdTable();
  for (const id of evens(10_000)) whole.push(id);
  const part = whole.below(2 * kept);
  const odds = evens(5000).map((even) => 2 * kept + even + 1);
  for (const id of odds) part.push(id);
  whole.push(20_000);
  expect(part.between(0, Infinity)).toEqual([...evens(kept), ...odds]);
  expect(whole.between(0, Infinity)).toEqual(evens(10_001));
});
