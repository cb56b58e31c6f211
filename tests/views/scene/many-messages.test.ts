import { describe, expect, it } from 'vitest';
import { runToEnd, worldAt } from '../../../src/core/sim/engine/simulation.ts';
import { scenarioOf } from '../../laws/run.ts';

const { scenario, protocol } = scenarioOf('raft processes=16 duration=4s\nnetwork delay=1..5s');
const run = runToEnd(scenario, protocol);

describe('messages on the stage', () => {
  it('are all drawn where they can be told apart', () => {
    const { flights, drawnFlights } = worldAt(run, run.trace.at(run.trace.next('send', 0)));
    expect(flights).toHaveLength(15);
    expect(drawnFlights).toEqual(flights);
  });

  it('are about 100 of thousands, some of every age', () => {
    const { flights, drawnFlights } = worldAt(run, 3_000_000);
    expect(flights.length).toBeGreaterThan(2000);
    expect(drawnFlights.length).toBeGreaterThan(50);
    expect(drawnFlights.length).toBeLessThan(150);
    expect(new Set(drawnFlights.map(({ sentAt }) => Math.floor(sentAt / 500_000))).size).toBe(6);
  });

  it('stay on the stage for their whole way while others come and go', () => {
    const [from, to] = [2_800_000, 3_000_000];
    const before = worldAt(run, from).drawnFlights.filter(({ arrivesAt }) => arrivesAt > to);
    expect(worldAt(run, to).drawnFlights.filter(({ sentAt }) => sentAt <= from)).toEqual(before);
  });
});
