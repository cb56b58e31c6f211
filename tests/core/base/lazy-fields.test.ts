import { expect, it, vi } from 'vitest';
import { lazyFields } from '../../../src/core/base/lazy-fields.ts';

it('computes a field once for each object, when it is read, and shows it like any other', () => {
  const double = vi.fn((source: number) => 2 * source);
  const withDouble = lazyFields({ double });
  const [one, other] = [withDouble(1, { id: 'a' }), withDouble(2, { id: 'b' })];
  expect(double).not.toHaveBeenCalled();
  expect([one.double, other.double]).toEqual([2, 4]);
  expect({ ...one }).toStrictEqual({ id: 'a', double: 2 });
  expect(double).toHaveBeenCalledTimes(2);
});
