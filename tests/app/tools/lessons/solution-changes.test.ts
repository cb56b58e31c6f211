import { expect, it } from 'vitest';
import { solutionChanges } from '../../../../src/app/tools/lessons/solution-changes.ts';
import { runText } from '../../../support/gallery-run.ts';

it('names every change, with options, faults and flaws in words', () => {
  const { scenario, protocol } = runText('raft duration=1s\n@100ms pause S1\n@200ms crash S2');
  const after = runText(
    'raft duration=1s\nset heartbeat=20ms\n@200ms crash S2\n@300ms crash S3\n@1ms C1 write x=1\nbreak forget-vote',
  );
  expect(solutionChanges(scenario, after.scenario, protocol)).toEqual([
    'Heartbeat: 20 ms instead of 50 ms',
    'Removed: S1 is paused, from 0.100 s on',
    'Added: S3 is down, from 0.300 s on',
    'Added: the bug “Forget the vote”',
    'Added: @1ms C1 write x=1',
  ]);
  expect(solutionChanges(scenario, scenario, protocol)).toEqual([]);
});
