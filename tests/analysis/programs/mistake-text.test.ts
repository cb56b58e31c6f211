import { expect, it } from 'vitest';
import { explainMistake } from '../../../src/analysis/programs/mistake-text.ts';

it.each([
  ['overflowed its stack, as in an endless recursion', 'calls itself'],
  ['read a file back (run a native executable in real time instead)', 'go build'],
  ['ended with exit code 0', 'must keep running'],
])('advises a node that %s', (detail, advice) => {
  expect(explainMistake({ kind: 'exit', node: 'n0', at: 0, detail, log: [] }).advice).toContain(advice);
});
