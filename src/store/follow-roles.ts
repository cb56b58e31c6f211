/** Before a run is repeated under other seeds, the faults that the user has added get roles in place of ids. */

import * as strings from '#strings/staging.ts';
import { isSameLine } from '../core/sim/staging/written.ts';
import { rootOf } from './lineage.ts';
import { plannedRun } from './live.ts';
import type { SessionStore } from './session/session.ts';
import type { Session } from './session/state.ts';
import { canFollow, eventFor, following } from './stage-edit.ts';

/** A fault this soon after an event was made at that event, µs. */
const SAME_PLACE = 1_000;

/** One step of undo, with a notice. It leaves this run as it is, and the lines that the run was opened with. */
export function followRoles(session: SessionStore): void {
  const state = session.getState();
  if (state.recording !== undefined || state.isDragging) return;
  const run = plannedRun(state);
  const opened = openedScenario(state).faults;
  const faults = run.scenario.faults.map((fault, index) => {
    if (fault.staged || !canFollow(run, fault) || opened.some((one) => isSameLine(one, fault))) return fault;
    const event = eventFor(run, fault, SAME_PLACE);
    const byEvent = event === undefined ? undefined : following(run, index, { roles: true, event });
    return byEvent ?? following(run, index, { roles: true }) ?? fault;
  });
  if (faults.every((fault, index) => fault === run.scenario.faults[index])) return;
  session.edit((scenario) => ({ ...scenario, faults }), strings.followRolesAndEvents, {
    isExact: true,
    says: strings.nowFollow,
  });
}

function openedScenario({ past, lineage, simulation }: Session) {
  const start = past.findLastIndex((entry) => rootOf(entry.lineage) !== rootOf(lineage) || entry.isReplaced) + 1;
  return (past[start] ?? simulation).scenario;
}
