/** Tells whether two sentences say the same kind of thing, without reading their words. */

import type { ProcessId } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { processesIn } from './labels.ts';
import type { Moment } from './moment-type.ts';

/**
 * Sentences are of one kind if they have the same weight and the same parts, and if their events and the direct results
 * are alike. Numbers, processes and the clients' data may differ. A flag or a state's name may not.
 */
export function sentenceKinds({ trace, scenario }: Simulation): (moment: Moment) => string {
  const data = new Set([...trace.lanes, ...scenario.workload.flatMap(({ key, value }) => [key, value])]);
  const isState = (value: unknown) =>
    typeof value === 'boolean' || (typeof value === 'string' && /^\D{2,}$/.test(value) && !data.has(value));
  const shapeOf = (id: EventId) => {
    const states = trace.kind(id) === 'step' ? Object.values(Object(trace.extra(id))).filter(isState) : [];
    return [trace.kind(id), trace.word(id), ...states].join(' ');
  };
  return ({ at, event = 0, weight, said, focus = {} }) => {
    const results = new Set<string>();
    for (let id = event + 1; id < trace.length && trace.at(id) === at && trace.cause(id) === event; id += 1)
      results.add(shapeOf(id));
    const colours = Object.keys(said.phrases).sort();
    return [weight, ...colours, ...Object.keys(focus), shapeOf(event), ...results].join();
  };
}

/** Equal for sentences of one kind about the same processes, also in two runs. */
export function gistOf(run: Simulation, moment: Moment): string {
  return [sentenceKinds(run)(moment), ...processesIn(run, moment.said.data)].join();
}

/** The process that a step is about, such as the suspected one, or else the one that acts. */
export function subjectOf({ trace }: Simulation, { event = 0, process }: Moment): ProcessId | undefined {
  const values: readonly unknown[] = trace.kind(event) === 'step' ? Object.values(Object(trace.extra(event))) : [];
  return values.flatMap((value) => trace.lanes.filter((id) => id === value))[0] ?? process;
}
