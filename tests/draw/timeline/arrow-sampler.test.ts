import { expect, it } from 'vitest';
import { arrowSampler } from '../../../src/draw/timeline/messages/aggregate.ts';
import type { Arrows } from '../../../src/draw/timeline/messages/arrow.ts';

function gathered(count: number) {
  const [many, rare]: [Arrows, Arrows] = [
    { lines: [], heads: [] },
    { lines: [], heads: [] },
  ];
  const add = arrowSampler(1000, 300);
  for (let line = 0; line < count; line += 1) {
    add(many, 0, line, 100, line, 5);
    if (line === count - 3) add(rare, 0, 0, 100, 0, 5);
  }
  return { numbers: many.lines.filter((_, at) => at % 4 === 1), rare: rare.lines.length / 4 };
}

it('keeps all of a few thousand lines', () => {
  expect(gathered(5000).numbers).toHaveLength(5000);
});

it('keeps every so many-th of very many, from the first to the last, and one of a rare kind', () => {
  expect(gathered(100_000)).toEqual({ numbers: Array.from({ length: 6250 }, (_, index) => index * 16), rare: 1 });
});
