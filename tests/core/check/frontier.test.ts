/** What a live verdict keeps between two answers. */
import { expect, it } from 'vitest';
import { answered, type Frontier, invoked, newFrontier } from '../../../src/core/check/frontier.ts';

const write = (operation: number) => ({ op: 'write', key: 'x', value: String(operation) }) as const;

/** Each client writes again as soon as it has its answer. */
function writing(clients: number, rounds: number): Frontier {
  let frontier = newFrontier;
  for (let operation = 0; operation < clients; operation += 1)
    frontier = invoked(frontier, operation, write(operation));
  for (let operation = 0; operation < rounds; operation += 1)
    frontier = invoked(answered(frontier, operation, true), operation + clients, write(operation + clients));
  return frontier;
}

it('keeps a configuration for each write that may be the last one, however many write at once', () => {
  expect(writing(8, 200).configurations.length).toBeLessThanOrEqual(8);
});

it('still knows which writes a read may find', () => {
  const read = 1000;
  const finds = (value: string) =>
    answered(invoked(writing(5, 20), read, { op: 'read', key: 'x' }), read, value).configurations.length > 0;
  // Long covered, answered last, still under way.
  expect(['3', '19', '22'].map(finds)).toEqual([false, true, true]);
});

it('decides where eight writes and a read are under way: it tries their sets, not their orders', () => {
  const read = 1000;
  const begun = answered(invoked(writing(8, 0), read, { op: 'read', key: 'x' }), 0, true);
  expect(begun.overflowed).toBe(false);
  const finds = (value: string) => answered(begun, read, value).configurations.length > 0;
  expect(['0', '7', '8'].map(finds)).toEqual([true, true, false]);
});
