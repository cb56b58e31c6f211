/** What tests read from a run: its events, steps, messages and verdicts. */

import type { EventId, TraceEvent } from '../../src/core/model/trace/trace-event.ts';
import type { Simulation } from '../../src/core/sim/engine/simulation.ts';

export type Step = Extract<TraceEvent, { kind: 'step' }>;
type Send = Extract<TraceEvent, { kind: 'send' }>;

/** Seconds, as the scenario text has them, to µs. */
export const s = (seconds: number): number => Math.round(seconds * 1_000_000);

export function allEvents({ trace }: Simulation): TraceEvent[] {
  return Array.from({ length: trace.length }, (_, id) => trace.event(id));
}

export function events<Kind extends TraceEvent['kind']>(
  { trace }: Simulation,
  kind: Kind,
): Extract<TraceEvent, { kind: Kind }>[] {
  const found: Extract<TraceEvent, { kind: Kind }>[] = [];
  for (let id = 0; id < trace.length; id += 1)
    if (trace.kind(id) === kind) found.push(trace.event(id) as (typeof found)[number]);
  return found;
}

export function eventsWhere({ trace }: Simulation, holds: (id: EventId) => boolean): EventId[] {
  return Array.from({ length: trace.length }, (_, id) => id).filter(holds);
}

/** In µs: `from` is included, `until` is not. */
export function steps(simulation: Simulation, name: string, from = 0, until = Number.POSITIVE_INFINITY): Step[] {
  return events(simulation, 'step').filter((step) => step.name === name && step.at >= from && step.at < until);
}

/** Without a process: by any. */
export function stepsBy(simulation: Simulation, name: string, process?: string): Step[] {
  return steps(simulation, name).filter((step) => process === undefined || step.process === process);
}

export function sends(simulation: Simulation, type: string, from = 0, until = Number.POSITIVE_INFINITY): Send[] {
  return events(simulation, 'send').filter((send) => send.type === type && send.at >= from && send.at < until);
}

export function brokenClaims({ verdicts }: Pick<Simulation, 'verdicts'>): string[] {
  return verdicts.filter(({ holds }) => holds === false).map(({ claim }) => claim);
}

export function matches(simulation: Simulation, situation: string): Simulation['matches'] {
  return simulation.matches.filter((one) => one.situation === situation);
}
