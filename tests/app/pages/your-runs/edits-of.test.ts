/** What a card says of a run's edits. */
import { expect, it } from 'vitest';
import { editsOf } from '../../../../src/app/pages/your-runs/edits-of.ts';
import { galleryRun } from '../../../support/gallery-run.ts';

const { scenario, protocol } = galleryRun('raft/leader-crashes');
const named = { ...scenario, title: 'Mine', origin: 'leader-crashes' };

it('has the added lines, and neither the title nor the origin', () => {
  const faults = [...scenario.faults, { kind: 'crash', process: 'S2', at: 100_000 }];
  expect(editsOf({ ...named, faults }, protocol)).toMatch(/^@\S+ crash S2$/);
});

it('has the deleted lines if none were added', () => {
  expect(editsOf({ ...named, faults: [] }, protocol)).toMatch(/^− .*crash/);
});
