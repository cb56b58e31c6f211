import { expect, it } from 'vitest';
import { begin } from '../../src/core/sim/engine/simulation.ts';
import { advanceFor } from '../../src/store/advance.ts';
import { runText } from '../support/gallery-run.ts';

it('stops in time where the work suddenly takes ten times as long, as while garbage is collected', () => {
  const { scenario, protocol } = runText('raft duration=60s');
  const begun = begin(scenario, protocol);
  // Runs of one scenario write into one trace, so the clock can tell how much was done.
  const writer = begun.trace.extend();
  const msFor = (events: number) => events / 100 + Math.max(events - 500, 0) * 0.09;
  const { trace } = advanceFor(begun, scenario.duration, 25, () => msFor(writer.length));
  expect(msFor(trace.length)).toBeGreaterThanOrEqual(25);
  expect(msFor(trace.length)).toBeLessThan(36);
});
