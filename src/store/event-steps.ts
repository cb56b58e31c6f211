/** Moves the playhead and the selection from event to event. */

import { stampOf } from '../core/model/trace/logical-clock.ts';
import type { Trace } from '../core/model/trace/trace.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import type { TimeSpan } from '../story/view/time-span.ts';
import type { SessionStore } from './session/session.ts';
import type { SessionNow } from './session/state.ts';

/** To the next (`1`) or previous (`-1`) event, also within one instant. The playhead stays inside `span`. */
export function stepEvent(session: SessionStore, direction: 1 | -1, span?: TimeSpan): void {
  const state = session.getState();
  const { trace, scenario } = state.simulation;
  const { from, to } = span ?? { from: 0, to: scenario.duration };
  const event = neighbour(state, direction);
  const at = event === undefined ? direction * Infinity : trace.at(event);
  const inSpan = Math.min(Math.max(at, from), to);
  session.pause(inSpan, inSpan === at ? event : undefined);
}

/** Calls `leave` once, when the playhead moves or the run changes. The returned function cancels that. */
export function whenMoved(session: SessionStore, leave: () => void): () => void {
  const { cursor, simulation, opening } = session.getState();
  const stop = session.subscribeWithPlayhead(() => {
    const now = session.getState();
    const isSameRun = now.opening === opening && isSameScenario(now.simulation.scenario, simulation.scenario);
    if (isSameRun && !now.playing && now.cursor === cursor) return;
    stop();
    leave();
  });
  return stop;
}

export function stepBy(session: SessionStore, micros: number): void {
  session.pause(session.getState().cursor + micros);
}

/** The event before or after the selected one in its causal chain: its cause, or the first event it caused. */
export function stepCausal(session: SessionStore, direction: 1 | -1): void {
  const { simulation, selection, cursor } = session.getState();
  const { trace } = simulation;
  const from = selection?.kind === 'event' ? selection.event : Math.max(trace.countAt(cursor) - 1, 0);
  const to = direction < 0 ? trace.cause(from) : firstEffect(trace, from);
  if (to === undefined || to < 0) return;
  session.select({ kind: 'event', event: to });
  session.seek(trace.at(to));
}

function neighbour({ simulation, cursor, steppedTo }: SessionNow, direction: 1 | -1): EventId | undefined {
  const { trace } = simulation;
  const seek = (start: EventId, by: 1 | -1) => {
    for (let id = start; id >= 0 && id < trace.length; id += by) if (!isPartOfStamp(simulation, id)) return id;
    return undefined;
  };
  if (steppedTo !== undefined) return seek(steppedTo + direction, direction);
  if (direction > 0) return seek(trace.countAt(cursor), 1);
  const last = seek(trace.countAt(cursor) - 1, -1);
  return last !== undefined && trace.at(last) === cursor ? seek(last - 1, -1) : last;
}

/** For a protocol's own clock, a prompt, its timer, the timestamp and the send are one event. */
function isPartOfStamp({ trace, protocol }: Simulation, id: EventId): boolean {
  if (protocol.logicalClock === undefined) return false;
  const isPrompt = trace.kind(id) === 'fault' && id + 1 < trace.length && trace.cause(id + 1) === id;
  return (stampOf(trace, isPrompt ? id + 1 : id) ?? id) !== id;
}

function firstEffect(trace: Trace, of: EventId): EventId | undefined {
  for (let id = of + 1; id < trace.length; id += 1)
    if (trace.cause(id) === of && trace.kind(id) !== 'queued') return id;
  return undefined;
}
