import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { galleryRun } from '../../support/gallery-run.ts';

it.each([
  ['bully', 'fine', '11 election messages'],
  ['partition', 'allowed', 'S2 and S4 lead'],
  ['highest-returns', 'allowed', 'For a while'],
])('%s ends %s: %s', (path, result, words) => {
  expect(outcomeOf(galleryRun(`election/${path}`))).toMatchObject({ result, text: expect.stringContaining(words) });
});
