import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { galleryRun } from '../../support/gallery-run.ts';

it.each([
  ['refute', 'fine', 'No suspicion is left'],
  ['crash', 'fine', 'removed the crashed S3'],
  ['too-late', 'allowed', 'S3 is alive, but removed'],
])('%s ends %s: %s', (path, result, words) => {
  expect(outcomeOf(galleryRun(`swim/${path}`))).toMatchObject({ result, text: expect.stringContaining(words) });
});
