import { expect, it } from 'vitest';
import { outcomeOf } from '../../../src/story/outcome/outcome.ts';
import { runText } from '../../support/gallery-run.ts';
import { brokenClaims } from '../../support/run-queries.ts';

it('sees a node that a majority hears stay idle', () => {
  const run = runText(`quorum-membership duration=4s
@1s..2.6s cut S3->S1
rule support-needed "nodes"`);
  expect(outcomeOf(run)).toMatchObject({ result: 'allowed', text: expect.stringContaining('do not work') });
});

it.each([
  '@0s drop Heartbeat from S2',
  '@0s delay Heartbeat by=3s',
  '@0s delay Heartbeat from S3 by=5s',
  '@1s cut S1-S2',
  '@1s pause S2',
  '@1s snooze S2',
  '@5.9s wipe S2',
  '@0s drift S2 ppm=-900000',
  'set S2 heartbeat=500ms',
  'network loss=80%',
])('does not blame the rules for an undeclared crash with %s', (line) => {
  const run = runText(`quorum-membership duration=6s\n@800ms crash S3\n${line}`);
  expect(brokenClaims(run)).not.toContain('crash-declared');
});
