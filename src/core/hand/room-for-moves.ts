/** Edits that make room in a scenario for the next move by hand. */

import type { Request, Scenario, TrueTime } from '../model/scenario.ts';
import { editWritten } from '../sim/as-written.ts';
import { endOf } from '../sim/engine/script.ts';
import { without } from '../sim/staging/lines.ts';
import { endOfHold, holdAt, movesIn, nextRequest, STEP, TIME_AFTER_HOLD } from './play.ts';
import { firstTimeOf, postponed, splitAt } from './script-times.ts';

/** Undoes the moves after `time`, and ends the hold one step after `next`, the time of the next move. */
export function withRoomForMove(scenario: Scenario, time: TrueTime, next: TrueTime): Scenario {
  const hold = holdAt(scenario, time);
  if (hold === undefined) return scenario;
  // Moves have fixed times, so their hold gets one too.
  const faults = scenario.faults.map((fault) => (fault === hold ? without(fault, 'staged') : fault));
  return editWritten({ ...scenario, faults }, (written) => withMovesUndone(written, time, next));
}

function withMovesUndone(scenario: Scenario, time: TrueTime, next: TrueTime): Scenario {
  const closed = withEnd(scenario, time);
  const hold = holdAt(closed, time);
  if (hold === undefined) return scenario;
  const end = endOfHold(hold);
  const isUndone = (at: TrueTime | undefined) => at !== undefined && at > time && at < end;
  const faults = closed.faults
    .filter(({ at }) => !isUndone(at))
    .map((fault) => (isUndone(endOf(fault)) ? without(fault, 'until') : fault));
  // An undone operation becomes its client's next operation again.
  const isAskedLater = ({ when }: Request) => 'at' in when && isUndone(when.at);
  const undone = closed.workload.filter(isAskedLater).sort((a, b) => firstTimeOf(a) - firstTimeOf(b));
  const workload = [
    ...undone.map((request) => ({ ...request, when: { at: end } })),
    ...closed.workload.filter((request) => !isAskedLater(request)),
  ];
  return postponed({ ...closed, faults, workload }, end, next + STEP - end);
}

/** Ends an open-ended hold after its last move, and extends the run so that it can continue. */
function withEnd(scenario: Scenario, time: TrueTime): Scenario {
  const hold = holdAt(scenario, time);
  if (hold === undefined || hold.until !== undefined) return scenario;
  const until = Math.max(movesIn(scenario, hold).at(-1)?.at ?? 0, time) + STEP;
  return {
    ...scenario,
    duration: Math.max(scenario.duration, until + TIME_AFTER_HOLD),
    faults: scenario.faults.map((fault) => (fault === hold ? { ...hold, until } : fault)),
  };
}

/** Reschedules the client's next request to `at`. */
export function withNextRequestAt(scenario: Scenario, client: string, at: TrueTime): Scenario {
  return editWritten(scenario, (written) => {
    const next = nextRequest(written, client, at);
    if (next === undefined) return written;
    const [now = next, ...rest] = splitAt(next, firstTimeOf(next) + 1);
    const others = written.workload.flatMap((request) => (request === next ? rest : [request]));
    return { ...written, workload: [...others, { ...now, when: { at } }] };
  });
}
