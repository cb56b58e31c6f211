/** Moves the playhead to the next arrival or loss of a message that is not routine. */

import * as strings from '#strings/notices.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { isRoutine } from '../story/notable.ts';
import type { TimeSpan } from '../story/view/time-span.ts';
import { goesOn, isAtLimit, longerRun } from './live.ts';
import type { SessionStore } from './session/session.ts';
import { isUntouched, PIECE_MS } from './stepping.ts';

/** Plays up to that event. If a step is already playing, it jumps instead. The playhead stays inside `span`. */
export function* stepMessage(session: SessionStore, span?: TimeSpan): Pieces {
  const { goal, isStepping } = session.getState();
  session.pause(isStepping ? goal?.at : undefined);
  const start = session.getState();
  let run = start.simulation;
  let event = nextArrivalOrLoss(run, start.cursor);
  while (event === undefined && run.status === 'running') {
    const searched = Math.max(run.reached - 1, start.cursor);
    session.compute(Number.POSITIVE_INFINITY, PIECE_MS);
    yield;
    if (!isUntouched(session.getState(), start)) return;
    run = session.getState().simulation;
    event = nextArrivalOrLoss(run, searched);
  }
  if (event === undefined && span === undefined && goesOn(start) && !isAtLimit(run)) {
    run = yield* longerRun(run);
    if (!isUntouched(session.getState(), start)) return;
    event = nextArrivalOrLoss(run, start.cursor);
    if (event !== undefined) session.takeLongerRun(run);
  }
  const at = event === undefined ? undefined : run.trace.at(event);
  if (at === undefined || at > (span?.to ?? at)) return session.tell(strings.noMoreMessages);
  if (start.allowsMotion && !isStepping) session.step({ at, event });
  else session.pause(at, event);
}

/** The first arrival or loss after `after`. A message that has waited in a queue counts once it is taken. */
function nextArrivalOrLoss(run: Simulation, after: TrueTime): EventId | undefined {
  const { trace } = run;
  for (let id = trace.countAt(after); id < trace.length; id += 1) {
    const kind = trace.kind(id);
    if (kind === 'receive' && !isRoutine(run, id)) return id;
    if (kind === 'lost' && !isRoutine(run, sendOf(run, id))) return id;
  }
  return undefined;
}

function sendOf({ trace }: Simulation, loss: EventId): EventId {
  let id = loss;
  while (trace.kind(id) !== 'send' && trace.cause(id) >= 0) id = trace.cause(id);
  return id;
}
