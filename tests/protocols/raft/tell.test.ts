import { expect, it } from 'vitest';
import { momentAt } from '../../../src/model/moment.ts';
import { galleryRun } from '../../support/gallery-run.ts';
import { s } from '../../support/run-queries.ts';

it('an election is told with its votes, and a second leader of a term as what it is', () => {
  const election = galleryRun('raft/start-up');
  expect(momentAt(election, s(0.163))?.text).toBe(
    'S4 timed out and asks for votes in term 1. It has 1 of the 3 it needs.',
  );
  const broken = galleryRun('raft/forget-vote');
  expect(momentAt(broken, s(0.32))?.text).toBe('S1 leads term 1, and now S2 does too: two leaders in one term.');
});
