import { expect, it } from 'vitest';
import { unsentRequests } from '../../src/story/outcome/unsent.ts';
import { runText } from '../support/gallery-run.ts';

const reasonsFor = (lines: string) =>
  unsentRequests(runText(`raft clients=2 seed=42 duration=3s\n${lines}`)).map(({ reason }) => String(reason));

it.each([
  ['when "step role role=leader on S3" C2 read x', 'It waits for an event that does not happen in this run.'],
  ['@1ms C2 read x via=leader', 'At 0.001 s, "leader" stands for no process.'],
  ['@4s C2 read x', 'The run ends before it.'],
  ['@1s..2s crash C2\n@1.5s C2 read x', 'C2 is down at 1.500 s.'],
  ['@1s pause C2\n@1.5s C2 read x', 'C2 is paused until the run ends.'],
  ['@1s isolate C2\n@2.9s C2 write x=1\n@2.95s C2 read x', 'C2 still waits for an earlier answer when the run ends.'],
  ['@1s isolate C2\n@2s C2 write x=1\n@2.01s C2 read x\n@2.02s crash C2', 'C2 crashes before it can send it.'],
])('a request is not sent: %s', (lines, reason) => {
  expect(reasonsFor(lines)).toEqual([reason]);
});

it('a request that is sent late, or is sent and lost, is not reported', () => {
  expect(reasonsFor('@1s..2s pause C2\n@1.5s C2 read x\n@1s isolate C1\n@2s C1 write x=1')).toEqual([]);
});
