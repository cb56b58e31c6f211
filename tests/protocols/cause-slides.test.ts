/** A key moment names its cause, and a plot draws it. */
import { expect, it } from 'vitest';
import { atOnce } from '../../src/core/base/at-once.ts';
import { figureSvg } from '../../src/media/picture-file.ts';
import { keyMoment } from '../../src/story/moments/moments.ts';
import { originOf } from '../../src/story/origin.ts';
import { galleryRun } from '../support/gallery-run.ts';

it.each([
  ['ping-heartbeat/short-timeout', 'only late', 'timeout 130 ms'],
  ['ping-heartbeat/partition', 'each side suspects', 'partition'],
  ['mutex/no-fifo', 'overtook its request', 'slow request'],
  ['mutex/second-token', 'made a new token', 'enters too'],
  ['lease/holder-dies', 'until the lease of S1 expired', 'no renewal'],
  ['lease/drifting-clock', '70 % slow', 'clock −70 %'],
  ['quorum-membership/the-long-pause', 'S3 was paused', 'vote: Node 3 dead'],
  ['rpc/synchronous', 'waits for each reply', '3 payments take 886 ms'],
])('%s says "%s" and draws "%s"', (path, said, drawn) => {
  const run = galleryRun(path);
  const { at = 0, text } = atOnce(keyMoment(run)) ?? {};
  expect(text).toContain(said);
  const svg = figureSvg(run, at, { figure: originOf(run).gallery?.view ?? 'scene', hasCaption: false });
  expect(svg.replace(/\s/g, ' ')).toContain(`>${drawn}<`);
});
