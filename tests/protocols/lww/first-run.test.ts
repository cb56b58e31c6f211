import { expect, it } from 'vitest';
import { momentAt } from '../../../src/model/moment.ts';
import { galleryRun } from '../../support/gallery-run.ts';
import { s } from '../../support/run-queries.ts';

it('the write that was accepted last has the lowest timestamp, and every replica discards it', () => {
  const run = galleryRun('lww/last-write-lost');
  expect(momentAt(run, s(4))?.text).toMatch(/keeps x=2, .* It discards x=3\.$/);
  expect(run.trace.operations.at(-1)).toMatchObject({ op: 'read', result: '2' });
});
