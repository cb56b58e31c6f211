/** Every protocol keeps its promises with as many processes as it takes. */
import { describe, expect, it } from 'vitest';
import { runToEnd } from '../../src/core/sim/engine/simulation.ts';
import { scenarioOf } from '../laws/run.ts';
import { protocols } from '../support/tested-protocols.ts';

describe.each(protocols)('$id with as many processes as it takes', ({ id, limits, operations }) => {
  const [, most] = limits.processes;
  const asks = operations.includes('write') ? '\n@500ms..2s every=250ms C1 write x' : '';

  it(`breaks no safety claim: ${most} processes`, () => {
    const { scenario, protocol } = scenarioOf(`${id} processes=${most} clients=1 duration=3s${asks}`);
    const { verdicts, trace, status } = runToEnd(scenario, protocol);
    expect(status).toBe('finished');
    expect(trace.length).toBeGreaterThanOrEqual(most);
    expect(verdicts.filter(({ type, holds }) => type === 'safety' && holds === false)).toEqual([]);
  });
});
