/** Finds which clock a process depends on, by running the scenario again with that clock disturbed. */
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Fault, ProcessId } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { ACTS_AND_INPUTS, haveSame } from '../effects/reach-of-change.ts';
import { type Allowance, extraRun, RUN_WORK } from '../extra-run.ts';
import { contentOf } from '../path/alignment.ts';

/**
 * `wall`: the time of day affects behaviour. `stamps`: it only appears in messages. `timers`: the process uses only
 * timers or other durations on the monotonic clock.
 */
export type ClockUse = 'wall' | 'stamps' | 'timers' | 'none';

/** The number of clock jumps to inject. One would not do, because a constant offset cancels out of a duration. */
const JUMPS = 16;
/** About an hour, µs. It is not a round number, so that it also changes the clock's value modulo any usual period. */
const JUMP = 3_601_234_567;

/** The run must be finished. undefined: finding out costs too much. */
export function* clockUse(run: Simulation, process: ProcessId, allowance: Allowance): Pieces<ClockUse | undefined> {
  const wall = yield* wallClockUse(run, process, allowance);
  if (wall !== 'none') return wall;
  if (yield* setsTimer(run, process)) return 'timers';
  const drifts = [9_000_000, -900_000].map((ppm): readonly Fault[] => [{ kind: 'drift', process, ppm, at: 0 }]);
  const change = yield* largestChange(run, drifts, allowance);
  return change && (change === 'none' ? 'none' : 'timers');
}

/** Whether a jump of any process's clock changes the run. Undefined if that is not known. */
export function* readsTimeOfDay(run: Simulation): Pieces<boolean | undefined> {
  if (run.status !== 'finished') return run.protocol.readsClock ? undefined : false;
  const allowance = { left: 4 * RUN_WORK };
  for (const process of run.trace.lanes) {
    const use = yield* wallClockUse(run, process, allowance);
    if (use !== 'none') return use && true;
  }
  return false;
}

export function* wallClockUse(
  run: Simulation,
  process: ProcessId,
  allowance: Allowance,
): Pieces<Exclude<ClockUse, 'timers'> | undefined> {
  if (!run.protocol.readsClock) return 'none';
  const times = Array.from({ length: JUMPS }, (_, index) => Math.floor((index * run.scenario.duration) / JUMPS));
  const jumps = [JUMP, -JUMP].map((by) => times.map((at): Fault => ({ kind: 'skew', process, by, at })));
  const change = yield* largestChange(run, jumps, allowance);
  return change && ({ none: 'none', payloads: 'stamps', behaviour: 'wall' } as const)[change];
}

function* largestChange(
  run: Simulation,
  additions: readonly (readonly Fault[])[],
  allowance: Allowance,
): Pieces<'none' | 'payloads' | 'behaviour' | undefined> {
  const { scenario, trace } = run;
  let change: 'none' | 'payloads' = 'none';
  for (const faults of additions) {
    const other = yield* extraRun(run, { ...scenario, faults: [...scenario.faults, ...faults] }, allowance);
    if (other === undefined) return undefined;
    if (yield* haveSame(ACTS_AND_INPUTS, trace, other.trace)) continue;
    const actsAlike = yield* haveSame(ACTS_AND_INPUTS, trace, other.trace, withoutPayload);
    if (!actsAlike || !isSame(endOf(run), endOf(other))) return 'behaviour';
    change = 'payloads';
  }
  return change;
}

function withoutPayload(trace: Trace, id: EventId): string {
  const kind = trace.kind(id);
  return kind === 'send' || kind === 'receive'
    ? `${kind} ${trace.address(id)} ${trace.word(id)}`
    : contentOf(trace, id);
}

/** The final states and verdicts. A stored timestamp may affect these without appearing in any event. */
function endOf(run: Simulation): readonly unknown[] {
  const states = passingWorld(run, run.reached).processes.map(({ snapshot }) => run.protocol.describe(snapshot));
  return [states, run.verdicts.map(({ holds }) => holds)];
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
