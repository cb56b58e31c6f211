/** Moves and deletes single requests in the page's session. */
import * as strings from '#strings/faults.ts';
import type { Request, TrueTime } from '../../../core/model/scenario.ts';
import { requestText } from '../../../core/model/trace/operation-text.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { startingAt, timesOf, without } from '../../../core/sim/staging/lines.ts';
import { hasBegun, plannedTimeOf } from '../../../core/sim/staging/written.ts';
import { changeRequest, removeRequest } from '../../../store/setting-edits.ts';
import { withNames } from '../../../story/names.ts';
import { session } from '../../document/session/session.ts';

/** Such as `Bob: read x`. */
export function requestLabel(run: Simulation, request: Request): string {
  return withNames(run, `${request.client}: ${requestText(request)}`);
}

/** The request as the track draws it, with a fixed time inside the run. If its condition is not met, that time is 0. */
export function drawnRequest({ scenario }: Simulation, request: Request): Request {
  const hasServer = hasBegun(request) || request.via === request.staged?.line.via;
  const plain = without(hasServer ? request : without(request, 'via'), 'staged');
  return startingAt(plain, Math.min(plannedTimeOf(request) ?? 0, scenario.duration));
}

/** Moves a request to a fixed time, which replaces its condition. If the time is the same, the request is unchanged. */
export function moveRequest(entry: number, at: TrueTime, settled: boolean): void {
  const { simulation } = session.getState();
  const request = simulation.scenario.workload[entry];
  if (request === undefined) return;
  const drawn = drawnRequest(simulation, request);
  const next = timesOf(drawn)[0] === at ? request : startingAt(drawn, at);
  session.edit(changeRequest(entry, next), strings.move(requestLabel(simulation, request)), { settled });
}

export function dropRequest(entry: number): void {
  const { simulation } = session.getState();
  const request = simulation.scenario.workload[entry];
  if (request === undefined) return;
  session.edit(removeRequest(entry), strings.remove(requestLabel(simulation, request)), { deselects: true });
}
