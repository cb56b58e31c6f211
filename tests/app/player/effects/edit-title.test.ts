import { expect, it } from 'vitest';
import { titleOf } from '../../../../src/app/player/offers/fault-title.ts';
import { runText } from '../../../support/gallery-run.ts';

it('names an edit as its clip does', () => {
  const fault = { kind: 'drop', message: 'S4-S1.20', at: 0 };
  expect(titleOf(runText('raft duration=10ms'), fault)).toBe('Lost message: S4 → S1');
});
