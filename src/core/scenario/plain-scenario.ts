/** The resolved form of a run: only times, process ids and single messages. */

import type { Fault, Scenario } from '../model/scenario.ts';
import { eventsOfKind } from '../sim/define/work.ts';
import type { Simulation } from '../sim/engine/simulation.ts';
import { type Line, timesOf, without, withTimes } from '../sim/staging/lines.ts';
import { hasStaged, isUnresolved } from '../sim/staging/written.ts';
import type { ScenarioJson } from './json/json-schema.ts';
import { toJson } from './json/to-json.ts';
import { MAX_DURATION } from './limits.ts';

/**
 * Each line keeps its place, and the further messages that a fault has hit follow as faults of their own. A fault that
 * never began gets the latest time that a scenario may name.
 */
export function plainScenario({ scenario, trace }: Pick<Simulation, 'scenario' | 'trace'>): Scenario {
  if (!hasStaged(scenario)) return scenario;
  const plainOf = <One extends Line>(line: One): One => {
    if (line.staged === undefined) return line;
    const [at, until] = timesOf(line);
    const hasEnd = until !== undefined && !('message' in line);
    return withTimes(without(line, 'staged'), [
      Math.min(at, MAX_DURATION - 1),
      hasEnd ? Math.min(until, MAX_DURATION) : undefined,
    ]);
  };
  // A fault whose role nobody had has no `moot` event in the resolved form, so later events have lower ids.
  const gone = eventsOfKind(trace, 'moot').filter((id) => scenario.faults[trace.subject(id)]?.staged?.missing);
  const faults = scenario.faults.map((fault): Fault => {
    const { afterEvent, staged } = fault;
    if (afterEvent === undefined || staged === undefined) return plainOf(fault);
    return { ...plainOf(fault), afterEvent: afterEvent - gone.filter((id) => id <= afterEvent).length };
  });
  for (let id = trace.next('fault', 0); id < trace.length; id = trace.next('fault', id + 1)) {
    const first = faults[trace.subject(id)];
    if (trace.number(id) > 0 && first !== undefined && 'message' in first)
      faults.push({ ...first, at: trace.at(id), message: trace.address(trace.cause(id)) });
  }
  return { ...scenario, faults, workload: scenario.workload.filter((one) => !isUnresolved(one)).map(plainOf) };
}

/** The fields of a trace that hold its scenario. */
export function scenarioFields(run: Simulation): readonly [scenario: ScenarioJson, written?: ScenarioJson] {
  const written = toJson(run.scenario, run.protocol);
  return hasStaged(run.scenario) ? [toJson(plainScenario(run), run.protocol), written] : [written];
}
