import { expect, it } from 'vitest';
import { answerText } from './answer-text.ts';

it.each([
  ['overlap', '@215ms C2 read x', 'overlaps this read, so x=new (v2) and x=old (v1) are both allowed'],
  ['overlap', '@600ms C2 read x', 'Bob reads x=new (v2) from'],
  ['overlap', '@300ms wipe S1', 'This run was lucky. Replica 1 lost its disk'],
  ['overlap', '@600ms C2 write x=b', 'each counts versions alone'],
  ['overlap', '@200ms duplicate C1-S1.2', 'stores a version only once'],
])('%s with "%s" says: %s', (path, line, words) => {
  expect(answerText(`quorum/${path}`, line)).toContain(words);
});
