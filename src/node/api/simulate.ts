import { MAX_DURATION } from '../../core/scenario/limits.ts';
import { scenarioFields } from '../../core/scenario/plain-scenario.ts';
import { advance, begin, type Simulation } from '../../core/sim/engine/simulation.ts';
import { printTrace } from '../../core/sim/trace-json.ts';
import type { Opened } from './open-scenario.ts';
import { readNumber } from './options.ts';

/** The time to stop at, in ms of true time; undefined: the end of the scenario. */
export function readUntil(raw: unknown): number | undefined {
  return readNumber(raw, 'until', 0, MAX_DURATION / 1000);
}

export function runScenario({ scenario, protocol }: Opened, untilMs: number | undefined): Simulation {
  return advance(begin(scenario, protocol), untilMs === undefined ? scenario.duration : Math.round(untilMs * 1000));
}

export function traceText(simulation: Simulation): string {
  return printTrace(simulation, ...scenarioFields(simulation));
}
