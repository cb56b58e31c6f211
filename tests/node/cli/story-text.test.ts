import { expect, it } from 'vitest';
import { storyText } from '../../../src/node/cli/story-text.ts';
import { galleryRun } from '../../support/gallery-run.ts';

it('lists what each moment is about, but only for authors of protocols', () => {
  const run = galleryRun('dns/walk');
  expect(storyText(run, { withFocus: true })).toContain('   about root, com, R1, www\n');
  expect(storyText(run)).not.toContain('   about ');
});
