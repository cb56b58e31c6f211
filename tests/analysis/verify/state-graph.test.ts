/** Small searches as graphs: all states, and a run that comes to each of them. */
import { expect, it } from 'vitest';
import { type Limits, Search } from '../../../src/analysis/verify/search.ts';
import { Grapher } from '../../../src/analysis/verify/state-graph.ts';
import { runTo } from '../../../src/analysis/verify/to-scenario.ts';
import { advance, begin } from '../../../src/core/sim/engine/simulation.ts';
import { open } from '../../sandbox/run-code.ts';

const LIMITS: Limits = { timeouts: 1, crashes: 0, duplicates: 0, losses: 0, depth: 100, states: 1_000 };

it('has the states that the search has found, each on the level at which it was found', async () => {
  const { scenario, protocol } = await open('raft processes=2 clients=0');
  const search = new Search(scenario, protocol, undefined, LIMITS);
  search.advance(Number.POSITIVE_INFINITY);
  const { graph } = Grapher.of(scenario, protocol, undefined, LIMITS, undefined);
  const levels = search.levels.map((_, level) => graph.states.filter((state) => state.level === level).length);
  expect(levels).toEqual(search.levels);
});

it('leads to a violation, and a run comes to every state', async () => {
  const text = 'two-phase-commit processes=3 clients=1\n@0s C1 write x=a\nset S2 vote=no\nbreak ignore-a-no';
  const { scenario, protocol } = await open(text);
  const search = new Search(scenario, protocol, undefined, LIMITS);
  const found = search.advance(Number.POSITIVE_INFINITY);
  const grapher = Grapher.of(scenario, protocol, undefined, LIMITS, found);
  const { states, path } = grapher.graph;
  expect(path.map((state) => states[state]?.level)).toEqual([0, 1, 2, 3, 4, 5, 6]);
  const runs = states.map((_, state) => runTo(scenario, protocol, grapher.system, grapher.wayTo(state)));
  expect(runs.filter((run) => run === undefined)).toEqual([]);
  const last = runs[path.at(-1) ?? -1];
  const { verdicts } = advance(begin(last?.scenario ?? scenario, protocol), last?.at ?? 0);
  expect(verdicts.find(({ claim }) => claim === 'atomicity')?.holds).toBe(false);
});
