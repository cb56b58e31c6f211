import { expect, it } from 'vitest';
import { readsClocks } from '../../../src/interop/logs/read-any-log.ts';
import { ELECTION_LOG } from '../../support/election-log.ts';

it.each([
  ['a clock after other output', `${ELECTION_LOG}\nA {"A":2,"B":1}`, true],
  ['damaged clocks', 'a\nA {"B":1}', true],
  ['clocks that need an expression', 'host=A clock={"A":1} starts', true],
  ['counts that never close', `{${'"a":1     '.repeat(50)}`, false],
  ['plain lines', ELECTION_LOG, false],
  ['a field that looks like a clock', `${ELECTION_LOG}\n10:00:08 S1 compacts revision {"revision": 7}`, false],
  ['a printed payload', `${ELECTION_LOG}\nreply {"term":1}`, false],
])('chooses the reader for %s', (_, text, hasClocks) => {
  expect(readsClocks([{ path: 'a.log', text }], {})).toBe(hasClocks);
});
