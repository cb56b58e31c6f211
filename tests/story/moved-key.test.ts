import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { printText } from '../../src/core/scenario/text/print.ts';
import { keyMoment } from '../../src/story/moments/moments.ts';
import { galleryRun, runText } from '../support/gallery-run.ts';

it('a harmless click does not take the point out of a still', () => {
  const run = galleryRun('raft/cap-refuse');
  const clicked = runText(`${printText(run.scenario, run.protocol)}\n@1.676944s drop S1-S4.39`);
  expect(atOnce(keyMoment(clicked)).title).toBe(atOnce(keyMoment(run)).title);
});
