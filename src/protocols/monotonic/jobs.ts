/** The jobs of a run as both clocks measured them, read off its trace. */
import { type ProcessId, stateOf, type Trace, type World } from '../../sim/define.ts';
import { type Measured, stepsIn } from './messages.ts';
import { type MeasureState, measureProcess } from './process.ts';

/** Jobs drawn at most: the latest. More would be thinner than a line. */
const MOST = 400;

export interface Job extends Measured {
  readonly to: number;
  /** What the time of day read at its end, µs. */
  readonly reading: number;
}

export interface Worker {
  readonly id: ProcessId;
  readonly state: MeasureState;
}

/** The selected process, or all but the first: that one only tells the time, and nothing but faults moves its clock. */
export function workersOf({ processes }: World, selected: ProcessId | undefined): readonly Worker[] {
  const all = processes.flatMap(({ id, snapshot }) => {
    const state = stateOf(measureProcess, snapshot);
    return state === undefined ? [] : [{ id, state }];
  });
  const chosen = all.filter(({ id }) => id === selected);
  if (chosen.length > 0) return chosen;
  return all.length > 1 ? all.slice(1) : all;
}

export function jobsOf(trace: Trace, process: ProcessId, events: number): readonly Job[] {
  const jobs = stepsIn('measured', trace, { events, process, latest: MOST });
  return jobs.map(({ id, at, detail }) => ({ ...detail, to: at, reading: trace.clock(id) }));
}

/** A program that goes by the time of day is wrong about this job. */
export function misleads({ wall, monotonic }: Measured, limit: number): boolean {
  return wall < 0 || wall > limit !== monotonic > limit;
}
