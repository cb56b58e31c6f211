import { expect, it } from 'vitest';
import { moments } from '../../../src/story/moments/moments.ts';
import { runText, textOf } from '../../support/gallery-run.ts';

const CHAIN = textOf('chain/one-write');
const storyOf = (text) => moments(runText(text)).map(({ at, title }) => ({ at, title }));

it.each([
  ['a crash of the tail', CHAIN, 3, 'crash S3'],
  ['an added request', CHAIN, 4, 'C1 write y=1'],
  ['a second fault', `${CHAIN}\n@341ms crash S3`, 6, 'crash S1'],
  ['a fault in a scenario of one’s own', CHAIN.replace(/^title.*$/m, ''), 5, 'crash S3'],
])('%s keeps the moments before it', (_, text, count, line) => {
  const seen = storyOf(text).slice(0, count);
  expect(storyOf(`${text}\n@${seen.at(-1).at + 1}us ${line}`).slice(0, count)).toEqual(seen);
});
