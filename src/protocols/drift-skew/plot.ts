/** How far each clock is off, what its process believes, and which timers ran out early or late. */

import {
  type ProcessId,
  type RunSoFar,
  stateOf,
  type Trace,
  type TrueTime,
  type World,
} from '../../core/sim/define.ts';
import type { Scene } from '../../core/sim/protocol/scene.ts';
import { amount, type ClockMark } from '../../draw/scene/clocks/clock-track.ts';
import { clocksScene } from '../../draw/scene/clocks/scene.ts';
import { stepsIn } from './messages.ts';
import type { DriftOptions } from './options.ts';
import { driftProcess, slackOf, uncertainty } from './process.ts';

export function clocksPlot(world: World, run: RunSoFar): Scene {
  return clocksScene(world, run, ({ id, snapshot }, since, course) => {
    const state = stateOf(driftProcess, snapshot);
    if (state === undefined) return {};
    // Between two bends of the clock the band widens evenly.
    const certainty = course.map(({ at, monotonic }) => ({ at, half: uncertainty(state, monotonic) }));
    return {
      certainty: [{ at: 0, half: uncertainty(state, 0) }, ...certainty],
      marks: marksOf(run.trace, since, id, state.options),
    };
  });
}

/** The readings that came too early or too late after the one before. */
function marksOf(trace: Trace, since: TrueTime, process: ProcessId, options: DriftOptions): readonly ClockMark[] {
  const { interval } = options;
  const lane = trace.lanes.indexOf(process);
  const restarts: number[] = [];
  for (let id = trace.next('restart', 0); id < trace.length; id = trace.next('restart', id + 1))
    if (trace.lane(id) === lane) restarts.push(id);
  let last = 0;
  return stepsIn('read', trace, { process, since }).flatMap(({ id: event, at }) => {
    const restart = restarts.findLast((id) => id < event);
    const gained = at - Math.max(last, restart === undefined ? 0 : trace.at(restart)) - interval;
    last = at;
    const label = `timer ${amount(Math.abs(gained))} ${gained < 0 ? 'early' : 'late'}`;
    return Math.abs(gained) <= slackOf(options) ? [] : [{ at, label }];
  });
}
