/** Runs in which one step does as much as the run is long, and runs whose values grow. */
import { describe, expect, it } from 'vitest';
import { limitMet } from '../../../src/core/scenario/limit-met.ts';
import { advance, begin, runToEnd } from '../../../src/core/sim/engine/simulation.ts';
import { traceHash } from '../../../src/core/sim/trace-json.ts';
import { scenarioOf } from '../../laws/run.ts';

const crowd = (...asks: readonly string[]) =>
  Array.from({ length: 8 }, (_, row) => `@${row}ms..9s every=40ms C${row + 1} ${asks[row % asks.length]}`).join('\n');
const LONGEST = 'v'.repeat(256);

const RUNS = [
  [
    'Raft applies its log again',
    `raft processes=3 clients=8 duration=10s\n${crowd('write x')}\n@8s..9s crash S2`,
    '5e81090e0fac15be',
  ],
  [
    'a replica replays its log',
    `smr clients=8 duration=10s\n${crowd('append x')}\n@8s..9s crash S2`,
    '38806f6e8d5315de',
  ],
  [
    'a server of a chain starts again',
    `chain clients=8 duration=10s\n${crowd('write x')}\n@8s..9s crash S2`,
    'b42a06987761a352',
  ],
] as const;

it.each(RUNS)('the trace keeps its hash where %s', (_, text, hash) => {
  const { scenario, protocol } = scenarioOf(text);
  expect(traceHash(runToEnd(scenario, protocol).trace)).toBe(hash);
});

describe('a run whose values grow and grow', () => {
  it.each(['raft', 'chain'])('stops and says why, at the same event however it is sliced: %s', (id) => {
    const { scenario, protocol } = scenarioOf(
      `${id} clients=1 duration=600s\n@0s..600s every=50ms C1 append x=${LONGEST}`,
    );
    const run = runToEnd(scenario, protocol);
    expect(limitMet(run)).toMatch(/^The run stops at [\d.]+ s: all versions of its values reach 500 MB/);
    let sliced = begin(scenario, protocol);
    while (sliced.status === 'running') sliced = advance(sliced, scenario.duration, 997);
    expect([sliced.trace.length, sliced.reached]).toEqual([run.trace.length, run.reached]);
  });
});
