/** `ignores-outsider` is narrower than §4.2.3 of Ongaro's dissertation (docs/raft-extensions.md). */
import { expect, it } from 'vitest';
import { runText } from '../../support/gallery-run.ts';
import { s, steps } from '../../support/run-queries.ts';

it.each([false, true])('only CheckQuorum protects a leader from a server that it is removing: %s', (checkQuorum) => {
  const run = runText(`raft processes=4 clients=1 seed=1 duration=1.5s
network delay=10ms
set emptyHeartbeats=true checkQuorum=${checkQuorum}
set S1 electionTimeout=100ms
@200ms C1 write x=1
@400ms..900ms drop AppendEntries from S1 entries.length>0
@400ms cut S1-S4
@410ms C1 remove server=S4`);
  expect(steps(run, 'role', s(0.4)).some(({ process }) => process === 'S1')).toBe(!checkQuorum);
});
