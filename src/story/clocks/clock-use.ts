/** Finds which clock a process depends on, by running the scenario again with that clock disturbed. */
import type { Pieces } from '../../core/base/pieces.ts';
import type { Fault, ProcessId } from '../../core/model/scenario.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { ACTS_AND_INPUTS, haveSame } from '../effects/reach-of-change.ts';
import { type Allowance, extraRun } from '../extra-run.ts';

/** `timers` includes other durations on the monotonic clock. */
export type ClockUse = 'wall' | 'timers' | 'none';

/** A constant offset cancels out of a duration, so the clock jumps this many times during a run. */
const JUMPS = 16;
/** About an hour, µs. It is not round, so that it shows in any remainder too. */
const JUMP = 3_601_234_567;

/** The run must be finished. undefined: finding out costs too much. */
export function* clockUse(run: Simulation, process: ProcessId, allowance: Allowance): Pieces<ClockUse | undefined> {
  const readsWall = yield* readsWallClock(run, process, allowance);
  if (readsWall !== false) return readsWall && 'wall';
  if (yield* setsTimer(run, process)) return 'timers';
  const drifts = [9_000_000, -900_000].map((ppm): readonly Fault[] => [{ kind: 'drift', process, ppm, at: 0 }]);
  const measures = yield* isChangedByAny(run, drifts, allowance);
  if (measures === undefined) return undefined;
  return measures ? 'timers' : 'none';
}

export function* readsWallClock(
  run: Simulation,
  process: ProcessId,
  allowance: Allowance,
): Pieces<boolean | undefined> {
  if (!run.protocol.readsClock) return false;
  const times = Array.from({ length: JUMPS }, (_, index) => Math.floor((index * run.scenario.duration) / JUMPS));
  const jumps = [JUMP, -JUMP].map((by) => times.map((at): Fault => ({ kind: 'skew', process, by, at })));
  return yield* isChangedByAny(run, jumps, allowance);
}

function* isChangedByAny(
  run: Simulation,
  additions: readonly (readonly Fault[])[],
  allowance: Allowance,
): Pieces<boolean | undefined> {
  const { scenario, trace } = run;
  for (const faults of additions) {
    const other = yield* extraRun(run, { ...scenario, faults: [...scenario.faults, ...faults] }, allowance);
    if (other === undefined) return undefined;
    if (!(yield* haveSame(ACTS_AND_INPUTS, trace, other.trace))) return true;
  }
  return false;
}

/** A timer that never fires leaves no event, so this looks at the states. */
function* setsTimer(run: Simulation, process: ProcessId): Pieces<boolean> {
  const { trace } = run;
  const lane = trace.lanes.indexOf(process);
  for (let event = 0; event < trace.length; event += 1) {
    if (trace.lane(event) !== lane) continue;
    const { processes } = passingWorld(run, trace.at(event));
    if (processes.some(({ id, timers }) => id === process && timers.length > 0)) return true;
    yield;
  }
  return false;
}
