/** Keeps marks on the events of their strokes when a sheet is redrawn. */

import type { Mark } from '../core/model/mark.ts';
import type { Scenario } from '../core/model/scenario.ts';
import type { Trace } from '../core/model/trace/trace.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import { runToEnd, type Simulation } from '../core/sim/engine/simulation.ts';
import { isSameSpot, type Redrawing, strokesOf, type TracedStroke } from '../core/sim/strokes/strokes.ts';
import { eventQuery } from '../story/marks/mark-query.ts';
import { findEvent } from '../story/marks/placed-marks.ts';

/** A mark whose event is erased goes with it. `oldIndices` has, for each line of `edited`, its index before the change. */
export function withFollowingMarks(
  run: Simulation,
  change: Redrawing,
  edited: Scenario,
  oldIndices: readonly number[],
): Scenario {
  const { marks: written, ...unmarked } = edited;
  if (written === undefined) return edited;
  const next = runToEnd(unmarked, run.protocol);
  const moves = movesOf(run, next, change, oldIndices);
  const follow = (query: string) => {
    const event = findEvent(run, query);
    if (event === undefined || !moves.has(event)) return query;
    const moved = moves.get(event);
    return moved === undefined ? undefined : eventQuery(next, moved);
  };
  const marks = written.flatMap((mark): readonly Mark[] => {
    const at = follow(mark.at);
    const on = mark.on && follow(mark.on);
    return at === undefined || (mark.on && !on) ? [] : [{ ...mark, at, ...(on && { on }) }];
  });
  return marks.length > 0 ? { ...unmarked, marks } : unmarked;
}

/** For each event of a stroke, its number after the change. undefined: it is gone. */
function movesOf(
  run: Simulation,
  next: Simulation,
  { erased, stroke }: Redrawing,
  oldIndices: readonly number[],
): ReadonlyMap<EventId, EventId | undefined> {
  const successors = new Map(strokesOf(next).map((one) => [oldIndices[one.fault], eventsOf(next.trace, one)]));
  const drawn = successors.get(erased[0]);
  const moves = new Map<EventId, EventId | undefined>();
  // The stamp of a broadcast lasts as long as one of its strokes.
  const move = (events: Events, to: Events = []) => {
    for (const [index, event] of events.entries())
      if (event !== undefined) moves.set(event, moves.get(event) ?? to[index]);
  };
  for (const old of strokesOf(run)) {
    const { from, to, message } = eventsOf(run.trace, old);
    const successor = successors.get(old.fault);
    const isAbsorbed = old.to === undefined && erased.includes(old.fault);
    const end = (['from', 'to'] as const).find((one) => isAbsorbed && isSameSpot(old.from, stroke?.[one]));
    move(from, end ? drawn?.[end] : successor?.from);
    move(to, successor?.to);
    move(message, successor?.message);
  }
  return moves;
}

type Events = readonly (EventId | undefined)[];

/** The lists of both ends correspond, because a local event can become a receipt. */
function eventsOf(trace: Trace, { timer, stamps, send }: TracedStroke): Record<'from' | 'to' | 'message', Events> {
  const receive = stamps.to === undefined ? undefined : trace.cause(stamps.to);
  return {
    from: [trace.cause(timer), timer, stamps.from],
    to: [receive, receive, stamps.to],
    message: send === undefined ? [] : [send, lossOf(trace, send)],
  };
}

function lossOf(trace: Trace, send: EventId): EventId | undefined {
  for (let id = trace.next('lost', send); id < trace.length; id = trace.next('lost', id + 1))
    if (trace.cause(id) === send) return id;
  return undefined;
}
