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

it('a prepared moment that still happens stays a moment beside those of the edit', () => {
  const edits = [
    'when "send Accept on P1 to A2" drop first Accept',
    'when "receive Prepare on A3 from P1 and step propose on P1" crash P1 after=1us',
  ];
  const gallery = textOf('consensus/two-proposers');
  const titlesOf = (text: string) => storyOf(text).map(({ title }) => title);
  expect(titlesOf(gallery)).toContain('P2 prepares');
  expect(titlesOf([gallery, ...edits].join('\n'))).toEqual(expect.arrayContaining(['P2 prepares', 'P1 crashes']));
});
