import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

it('does not let a later drift excuse a second grant', () => {
  const run = runText(`lease seed=3 duration=5s
@500ms drift S1 ppm=-700000
@1.2s cut S1-K1
rule may-grant "true"`);
  expect(outcomeOf(run)).toMatchObject({
    result: 'allowed',
    text: expect.stringContaining('another client still has the lease'),
  });
});
