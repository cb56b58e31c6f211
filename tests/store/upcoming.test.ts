import { describe, expect, it } from 'vitest';
import { runToEnd, worldAt } from '../../src/core/sim/engine/simulation.ts';
import { upcoming } from '../../src/store/upcoming.ts';
import { scenarioOf } from '../laws/run.ts';

const { scenario, protocol } = scenarioOf('raft seed=42 duration=3s\n@500ms..3s every=100ms C1 write x');
const run = runToEnd(scenario, protocol);
const SPEED = 0.2;
const AT = 1_000_000;

describe('messages that are sent before the stage is drawn again', () => {
  it('are those that will be in flight, on their ways', () => {
    const coming = upcoming(run, AT, SPEED);
    expect(coming.length).toBeGreaterThan(0);
    for (const { message, from, to, type, sentAt, arrivesAt } of coming) {
      expect(sentAt).toBeGreaterThan(AT);
      expect(worldAt(run, sentAt).flights).toContainEqual(
        expect.objectContaining({ message, from, to, type, sentAt, arrivesAt }),
      );
    }
  });
});
