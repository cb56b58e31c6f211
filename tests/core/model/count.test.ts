import { range } from 'd3';
import { expect, it } from 'vitest';
import { advance, amend, begin } from '../../../src/core/sim/engine/simulation.ts';
import { scenarioOf } from '../../laws/run.ts';

function expectCounts({ trace }) {
  const places = [0, 7, 1023, 1024, 1025, 2048, trace.length].filter((id) => id <= trace.length);
  for (const first of places)
    for (const end of places)
      expect(trace.count('send', first, end)).toBe(range(first, end).filter((id) => trace.kind(id) === 'send').length);
}

it('counts the events of a kind across chunks, while a run grows and after an edit', () => {
  const { scenario, protocol } = scenarioOf('raft duration=10s');
  const part = advance(begin(scenario, protocol), 4_000_000);
  expectCounts(part);
  const whole = advance(part, Infinity);
  expect(whole.trace.length).toBeGreaterThan(2048);
  expectCounts(whole);
  expectCounts(advance(amend(whole, scenarioOf('raft duration=10s\n@4s crash S1').scenario), Infinity));
});
