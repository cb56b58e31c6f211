/** The clocks, with the error that each client allows for. */

import { type FoundStep, type RunSoFar, stateOf, type World } from '../../core/sim/define.ts';
import type { Scene } from '../../core/sim/protocol/scene.ts';
import type { ErrorBound } from '../../draw/scene/clocks/clock-track.ts';
import { clocksScene } from '../../draw/scene/clocks/scene.ts';
import { ntpProcess } from './machine.ts';
import { type Correction, stepsIn } from './messages.ts';
import type { NtpOptions } from './options.ts';
import { isServer } from './state.ts';

type Adjustment = FoundStep<Correction>;

export function clocksPlot(world: World, run: RunSoFar): Scene {
  return clocksScene(world, run, ({ id, snapshot }, since) => {
    const state = stateOf(ntpProcess, snapshot);
    if (state === undefined || isServer(state)) return {};
    const adjustments = stepsIn('adjust', run.trace, { process: id, since });
    const marks = adjustments.map(({ at }) => ({ at, label: 'correction' }));
    return { certainty: certaintyOf(adjustments, world.at, state.options), marks };
  });
}

/**
 * After a correction: half the width of what was agreed on, what is still to be slewed, and drift since.
 * At each correction there are two points, before and after.
 */
function certaintyOf(
  adjustments: readonly Adjustment[],
  now: number,
  { slewRate, tolerance }: NtpOptions,
): readonly ErrorBound[] {
  const drifted = (elapsed: number) => (elapsed * tolerance) / 1_000_000;
  return adjustments.flatMap(({ at, detail: { by, mode, half } }, index) => {
    const end = adjustments[index + 1]?.at ?? now;
    const rest = mode === 'slew' ? Math.abs(by) : 0;
    const slewed = Math.min(end, at + (rest * 1_000_000) / slewRate);
    const left = (when: number) => Math.max(0, rest - ((when - at) * slewRate) / 1_000_000);
    const point = (when: number): ErrorBound => ({ at: when, half: half + left(when) + drifted(when - at) });
    return [point(at), ...(slewed > at && slewed < end ? [point(slewed)] : []), point(end)];
  });
}
