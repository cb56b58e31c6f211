import { describe, expect, it } from 'vitest';
import { Search } from '../../../src/analysis/verify/search.ts';
import type { System } from '../../../src/analysis/verify/system.ts';
import { Walk } from '../../../src/analysis/verify/walk.ts';
import { scenarioOf } from '../../laws/run.ts';

const { scenario, protocol } = scenarioOf('raft processes=3 clients=0\nbreak forget-vote');
const limits = { timeouts: 2, crashes: 1, losses: 0, duplicates: 0, depth: 99, states: 1e6 };

function searchAfter(...moves: readonly string[]) {
  const origin = (system: System) => {
    const walk = new Walk(system);
    for (const move of moves)
      walk.act(walk.actions().find((one) => Object.values(walk.moveOf(one) ?? {}).join(' ') === move) as never);
  };
  const search = new Search(scenario, protocol, 'one-vote-a-term', limits, { origin });
  return { steps: search.advance(1e6)?.actions.length, status: search.progress.status };
}

describe('a search that begins after given moves', () => {
  it('finds the rest of a shortest violation', () => {
    expect(searchAfter().steps).toBe(5);
    expect(searchAfter('trigger S1 electionTimeout', 'crash S1').steps).toBe(3);
  });

  it('counts what the moves have spent of the budget', () => {
    expect(searchAfter('crash S1', 'restart S1')).toEqual({ steps: undefined, status: 'complete' });
  });
});
