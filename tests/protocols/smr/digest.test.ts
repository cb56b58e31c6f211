import { expect, it } from 'vitest';
import type { Entry } from '../../../src/protocols/smr/algorithm/messages.ts';
import {
  applyEntry,
  digestAfter,
  digestOf,
  EMPTY,
  type State,
} from '../../../src/protocols/smr/algorithm/state-machine.ts';

it('a large state is read once for its digest, and again after another log with the same last entry', () => {
  const entry: Entry = { client: 'C1', request: 1, op: 'append', key: 'x', value: 'a'.repeat(2000), time: 0 };
  const once = applyEntry(EMPTY, entry, 0, true).state;
  const twice = applyEntry(once, entry, 0, true).state;
  const unreadable = {} as State;
  expect(digestAfter(entry, 'one log', once)).toBe(digestOf(once));
  expect(digestAfter(entry, 'one log', unreadable)).toBe(digestOf(once));
  expect(digestAfter(entry, 'another log', twice)).toBe(digestOf(twice));
});
