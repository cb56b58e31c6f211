/** No slice is long because nothing is written in it, and no run grows without end. */
import { describe, expect, it } from 'vitest';
import { limitMet } from '../../../src/core/scenario/limit-met.ts';
import { MAX_WAITING } from '../../../src/core/sim/engine/limits.ts';
import { advance, amend, begin, runToEnd, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { printTrace, traceHash } from '../../../src/core/sim/trace-json.ts';
import { scenarioOf } from '../../laws/run.ts';

const PAUSED = `raft clients=1 duration=600s
${['S1', 'S2', 'S3', 'S4', 'S5', 'C1'].map((id) => `@0s pause ${id}`).join('\n')}
@0s..600s every=6.001ms C1 write x`;

const LOSING = `udp-game processes=9 duration=600s
network loss=100% transport=reliable
set tick=1ms`;

describe('a slice', () => {
  it('ends after its work, though requests to a paused client write no event', () => {
    const { scenario, protocol } = scenarioOf(PAUSED);
    const started = begin(scenario, protocol);
    const slice = advance(started, scenario.duration, 1_000);
    expect(slice.status).toBe('running');
    // 1,000 requests, one every 6.001 ms.
    expect(slice.reached).toBeLessThanOrEqual(1_000 * 6_001);
    expect(advance(slice, scenario.duration, 1_000).reached).toBeGreaterThan(slice.reached);
  });

  it('leaves keyframes where nothing is written, so that an edit late in the run keeps what was known', () => {
    const { scenario, protocol } = scenarioOf(PAUSED);
    const known = runToEnd(scenario, protocol);
    const edited = {
      ...scenario,
      faults: [...scenario.faults, { kind: 'crash', process: 'S1', at: 500_000_000 } as const],
    };
    const amended = amend(known, edited);
    expect(amended.reached).toBe(499_999_999);
    expect(worldAt(amended, 400_000_000).processes[0]?.status).toBe('paused');
    expect(traceHash(advance(amended, edited.duration).trace)).toBe(traceHash(runToEnd(edited, protocol).trace));
  });
});

describe('a run in which more and more messages wait', () => {
  it('stops and says why', () => {
    const { scenario, protocol } = scenarioOf(LOSING);
    const run = runToEnd(scenario, protocol);
    expect(run.status).toBe('exhausted');
    expect(run.trace.length).toBeLessThan(4 * MAX_WAITING);
    expect(JSON.parse(printTrace(run, null))).toMatchObject({ stoppedAt: run.reached });
    expect(limitMet(run)).toMatch(/^The run stops at [\d.]+ m?s: more than 30,000 messages wait to be delivered/);
  });

  it('stops at the same event however it is sliced', () => {
    const { scenario, protocol } = scenarioOf(LOSING);
    let sliced = begin(scenario, protocol, 64);
    while (sliced.status === 'running') sliced = advance(sliced, scenario.duration, 997);
    const run = runToEnd(scenario, protocol);
    expect([sliced.trace.length, sliced.reached]).toEqual([run.trace.length, run.reached]);
  });
});

describe('a run that ends by itself', () => {
  it('met no limit', () => {
    const { scenario, protocol } = scenarioOf('raft duration=1s');
    expect(limitMet(runToEnd(scenario, protocol))).toBeUndefined();
  });
});
