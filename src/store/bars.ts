/** The marks for the bars of the plain diagram. */

import type { Mark } from '../core/model/mark.ts';
import type { Scenario } from '../core/model/scenario.ts';
import { isStamp } from '../core/model/trace/logical-clock.ts';
import type { Trace } from '../core/model/trace/trace.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import type { Simulation } from '../core/sim/engine/handle.ts';
import type { Spot } from '../core/sim/strokes/strokes.ts';
import { eventQuery } from '../story/marks/mark-query.ts';

export function barBetween(run: Simulation, start: EventId, end: EventId): Mark {
  return { kind: 'bar', at: eventQuery(run, end), on: eventQuery(run, start) };
}

export function withBar(run: Simulation, spots: readonly Spot[]): Scenario {
  const { scenario, trace } = run;
  const [start, end] = spots.map((spot) => eventAt(trace, spot));
  return start === undefined || end === undefined
    ? scenario
    : { ...scenario, marks: [...(scenario.marks ?? []), barBetween(run, start, end)] };
}

function eventAt(trace: Trace, { process, at }: Spot): EventId | undefined {
  for (let id = trace.countAt(at - 1); id < trace.countAt(at); id += 1)
    if (trace.lanes[trace.lane(id)] === process && (isStamp(trace, id) || trace.kind(id) === 'crash')) return id;
  return undefined;
}
