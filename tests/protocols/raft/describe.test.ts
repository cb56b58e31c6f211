import { expect, it } from 'vitest';
import { eventsOfKind } from '../../../src/core/sim/define/work.ts';
import { worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { tellRestart } from '../../../src/story/path/state-change.ts';
import { runText } from '../../support/gallery-run.ts';

const run = runText(`raft processes=3 duration=2s
initial S1 term=1 log=1,1
initial S2 term=1 log=1,1
initial S3 term=1 log=1
@10ms trigger S1 timer=electionTimeout
@500ms crash S3
@600ms C1 write x=1 via=S1`);

function indicesOf(lane: number, at: number) {
  const { facts } = run.protocol.describe(worldAt(run, at).processes[lane].snapshot);
  return facts.filter(({ name }) => /^(next|match)Index$/.test(name)).map(({ name, value }) => `${name} ${value}`);
}

it('shows a new leader’s nextIndex after its log, and matchIndex at 0', () => {
  const elected = run.trace.steps('role').find((id) => run.trace.extra(id).role === 'leader');
  expect(indicesOf(0, run.trace.at(elected))).toEqual(['nextIndex S2=3 S3=3', 'matchIndex S2=0 S3=0']);
});

it('moves them on only for a follower that has answered', () => {
  expect(indicesOf(0, 1_000_000)).toEqual(['nextIndex S2=4 S3=3', 'matchIndex S2=3 S3=2']);
});

it('shows none for a follower', () => {
  expect(indicesOf(1, 1_000_000)).toEqual([]);
});

it('leaves them out of the sentence about a restart', () => {
  const crashed = runText('raft processes=3 duration=2s\n@1s..1.5s crash leader');
  const [[begin], [restart]] = ['fault', 'restart'].map((kind) => eventsOfKind(crashed.trace, kind));
  expect(tellRestart(crashed, begin, restart)).toMatch(/leader/);
  expect(tellRestart(crashed, begin, restart)).not.toMatch(/Index/);
});
