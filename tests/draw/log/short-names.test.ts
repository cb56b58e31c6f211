import { expect, it } from 'vitest';
import { shortNames } from '../../../src/draw/log/short-names.ts';

it('cuts the beginning that long names share, and leaves other names alone', () => {
  expect(shortNames(['client', 'billing-worker-thread-01', 'billing-worker-thread-12'])).toEqual([
    'client',
    '…thread-01',
    '…thread-12',
  ]);
  const distinct = ['node-1', 'node-2', 'a.cluster.example.org', 'b.cluster.example.org'];
  expect(shortNames(distinct)).toEqual(distinct);
});

it.each([
  [['billing-worker-thread-1', 'billing-worker-thread-2', 'shipping-worker-thread-1', 'shipping-worker-thread-2']],
  [['billing-worker-thread', 'billing-worker-thread-1']],
  [['77@store-thread[main]', '77@store-thread[socket-acceptor-pool-1]', '77@store-thread[socket-acceptor-pool-2]']],
])('tells %j apart by their first 16 characters', (names) => {
  expect(new Set(shortNames(names).map((name) => name.slice(0, 16))).size).toBe(names.length);
});
