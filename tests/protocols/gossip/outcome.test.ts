import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { galleryRun } from '../../support/gallery-run.ts';

it.each([
  ['push', 'fine', 'all 8 nodes in 8 rounds'],
  ['stop-early', 'allowed', 'S3 will never hear'],
])('%s ends %s: %s', (path, result, words) => {
  expect(outcomeOf(galleryRun(`gossip/${path}`))).toMatchObject({ result, text: expect.stringContaining(words) });
});
