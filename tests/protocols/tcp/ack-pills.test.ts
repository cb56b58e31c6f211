import { expect, it } from 'vitest';
import { pillsOf } from '../../../src/protocols/tcp/ack-pills.ts';

it('draws of acknowledgements that would overlap the highest, and counts its duplicates', () => {
  const ack = (next: number, y: number) => ({ next, x: 3 * next, y });
  expect(pillsOf([ack(51, 0), ack(61, 5), ack(61, 15), ack(61, 60)])).toEqual([
    { ...ack(61, 5), copies: 2 },
    { ...ack(61, 60), copies: 1 },
  ]);
});
