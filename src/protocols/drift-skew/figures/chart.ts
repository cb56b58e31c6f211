/** How far each clock is off, how fast it drifts, and what its process believes. */

import type { RunSoFar, Scene, World, XyElement } from '../../toolkit.ts';
import { clocksScene, pointAt, signed, stateOf } from '../../toolkit.ts';
import { driftProcess, uncertainty } from '../algorithm/process.ts';

export function clocksChart(world: World, run: RunSoFar): Scene {
  return clocksScene(world, run, ({ snapshot, clock: { drift } }, { since, course, color }) => {
    const state = stateOf(driftProcess, snapshot);
    if (state === undefined) return {};
    // Between two bends of the clock the band widens evenly.
    const certainty = course.map(({ at, monotonic }) => ({ at, half: uncertainty(state, monotonic) }));
    const bend = Math.max(since, course.at(-2)?.at ?? 0);
    const { at, error } = pointAt(course, bend + 0.45 * (world.at - bend));
    const slope: XyElement = {
      point: [at, error],
      color,
      label: `drift: ${signed(drift)} per second`,
      side: drift > 0 ? 'above' : 'below',
    };
    const isVisible = drift !== 0 && world.at - bend > 3 * state.options.interval;
    return { certainty: [{ at: 0, half: uncertainty(state, 0) }, ...certainty], marks: isVisible ? [slope] : [] };
  });
}
