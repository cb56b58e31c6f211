import { expect, it } from 'vitest';
import { moments } from '../../../src/story/moments/moments.ts';
import { galleryRun } from '../../support/gallery-run.ts';

it('the write that was accepted last has the lowest timestamp, and every replica discards it', () => {
  const run = galleryRun('lww/last-write-lost');
  expect(moments(run).find(({ weight }) => weight === 'harm')?.text).toMatch(
    /a partition hid x=2 .*\(t=2 > t=1\), so x=3 is lost\.$/,
  );
  expect(run.trace.operations.at(-1)).toMatchObject({ op: 'read', result: '2' });
});
