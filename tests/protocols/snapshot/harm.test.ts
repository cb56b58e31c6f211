import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';

it('sees two errors that cancel out in the sum', () => {
  const run = runText(`snapshot duration=160ms
network delay=40ms fifo=true
set randomPayments=false
@20ms trigger S1 timer=snapshot
@40ms trigger S3 timer=payS2
@40ms trigger S1 timer=payS2
rule in-transit "marked"`);
  expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('from S3 to S2, not $20') });
});
