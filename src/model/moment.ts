/**
 * The sentence of the moment: who does what now, and why, computed from the run. It follows the playhead; where nothing
 * worth a sentence happens the last one stays.
 */
import type { ProtocolDefinition } from '../sim/protocol.ts';
import type { Scenario, TrueTime } from '../sim/scenario.ts';
import { type Simulation, worldAt } from '../sim/simulation.ts';
import type { EventId, TraceEvent } from '../sim/trace-event.ts';
import { isTransportStep } from '../sim/transport/steps.ts';
import { tellWorld } from './tell.ts';

export interface Moment {
  readonly event: EventId;
  readonly at: TrueTime;
  readonly text: string;
}

/** Events looked at, back from the playhead, before the start of the run is told of instead. */
const MOST_LOOKED_AT = 4_000;
/** So many at first, and more the further back the search has come. */
const TOLD_IN_ORDER = 50;

/** A run is a pure function of its scenario, so the sentence of one of its events never changes. */
const told = new WeakMap<Scenario, Map<EventId, string | undefined>>();

/** The last event up to `at` that is worth a sentence; undefined: none so far. */
export function momentAt(simulation: Simulation, at: TrueTime): Moment | undefined {
  const { trace } = simulation;
  const last = trace.countAt(at) - 1;
  for (let event = last; event >= 0 && event > last - MOST_LOOKED_AT; event -= 1) {
    let replays = false;
    const text = sentenceOf(simulation, event, () => {
      replays = true;
    });
    // A run is replayed forwards only: where routine events ask for their worlds, those before are told in their order.
    if (text === undefined && replays)
      for (let id = Math.max(0, event - TOLD_IN_ORDER - (last - event)); id < event; id += 1)
        sentenceOf(simulation, id);
    if (text !== undefined) return { event, at: trace.at(event), text };
  }
  return undefined;
}

/** The next moment worth a sentence after `at`, or the last one before it; undefined: there is none. */
export function momentFrom(simulation: Simulation, at: TrueTime, direction: 1 | -1): Moment | undefined {
  const { trace } = simulation;
  const first = direction > 0 ? trace.countAt(at) : trace.countAt(at - 1) - 1;
  for (let looked = 0; looked < MOST_LOOKED_AT; looked += 1) {
    const event = first + looked * direction;
    if (event < 0 || event >= trace.length) return undefined;
    const text = sentenceOf(simulation, event);
    if (text !== undefined) return { event, at: trace.at(event), text };
  }
  return undefined;
}

/** The event as a sentence of the moment; undefined: it is routine. */
export function sentenceOf(simulation: Simulation, event: EventId, onReplay?: () => void): string | undefined {
  const { scenario } = simulation;
  const known = told.get(scenario) ?? new Map<EventId, string | undefined>();
  told.set(scenario, known);
  if (!known.has(event)) known.set(event, tell(simulation, event, onReplay));
  return known.get(event);
}

function tell(simulation: Simulation, id: EventId, onReplay?: () => void): string | undefined {
  const { trace, scenario, protocol } = simulation;
  if (isTransportStep(trace, id)) return undefined;
  const event = trace.seen(id);
  const world = () => {
    onReplay?.();
    return worldAt(simulation, event.at);
  };
  return protocol.tell?.(event, world) ?? tellWorld(event, scenario) ?? step(event, protocol);
}

/** Protocols without sentences of their own: their steps, but not each change of a role. */
function step(event: TraceEvent, protocol: ProtocolDefinition): string | undefined {
  if (protocol.tell !== undefined || event.kind !== 'step') return undefined;
  const sentence = protocol.sentence(event);
  return sentence === undefined ? undefined : `${sentence}.`;
}
