/** Extends the run after an edit, so that the edit's consequences have time to happen. */

import { isSame } from '../core/base/is-same.ts';
import type { Pieces } from '../core/base/pieces.ts';
import { holdAt } from '../core/hand/play.ts';
import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import { sendsHitBy } from '../core/model/trace/fault-hits.ts';
import { asWritten } from '../core/sim/as-written.ts';
import { sameGlobalFields } from '../core/sim/engine/difference.ts';
import { endOf } from '../core/sim/engine/script.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { type Line, withTimes } from '../core/sim/staging/lines.ts';
import { isSameLine, isUnresolved, plannedTimeOf, sourceOf } from '../core/sim/staging/written.ts';
import { settledRun } from '../story/go-on.ts';
import { isAction } from '../story/origin.ts';

/** The first and the last time at which the faults and requests that an edit added or changed take effect. */
export interface EditSpan {
  readonly at: TrueTime;
  readonly last: TrueTime;
  /** The edit adds no failure and no request, only prompts such as drawn events and messages. */
  readonly isDrawing: boolean;
}

/** undefined: the edit changes settings, only removes lines, is a move by hand, or waits for a condition. */
export function editSpan(before: Scenario, run: Simulation): EditSpan | undefined {
  const { scenario } = run;
  const isNew = (old: readonly Line[]) => (line: Line, index: number) =>
    !isSameLine(old[index], line) && !old.some((one) => isSameLine(one, line));
  // A new client is written into earlier partitions, but does nothing before its first request.
  const faults = isSame(before.clients, scenario.clients) ? scenario.faults.filter(isNew(before.faults)) : [];
  const requests = scenario.workload.filter(isNew(before.workload));
  const times = faults.flatMap((fault) => {
    if (isUnresolved(fault)) return plannedTimeOf(fault) ?? [];
    const end = endOf(fault);
    const isEnded =
      end !== undefined &&
      before.faults.some((one) =>
        isSameLine(withTimes(one, [one.at, Infinity]), withTimes(fault, [fault.at, Infinity])),
      );
    if (isEnded) return [end];
    const [hit] = fault.staged?.messages ? sendsHitBy(run.trace, scenario.faults.indexOf(fault)) : [];
    const at = hit === undefined ? fault.at : run.trace.at(hit);
    return [at, end ?? at];
  });
  times.push(...requests.flatMap((request) => plannedTimeOf(request) ?? []));
  const at = Math.min(...times);
  const isByHand = faults.some(({ kind }) => kind === 'hold') || holdAt(scenario, at) !== undefined;
  if (times.length === 0 || isByHand || !isSame(before.processes, scenario.processes)) return undefined;
  const isDrawing = requests.length === 0 && faults.every((fault) => isAction(run, fault));
  return { at, last: Math.max(...times), isDrawing };
}

/**
 * Extends a finished run as far as the edit from `before` needs. If `isTask`, the run belongs to a lesson's task: its
 * workload is never extended, and its duration only for an edit at its very end.
 */
export function* runAfterEdit(simulation: Simulation, before: Scenario, isTask = false): Pieces<Simulation> {
  const { scenario, reached, status } = simulation;
  const span = editSpan(before, simulation);
  // An action may have extended the run to wait for its target. If it finds the target late, its fault still ends after
  // the run does.
  const outlasts = scenario.duration > before.duration && (span?.last ?? 0) > reached;
  if (status !== 'finished' || (scenario.duration !== before.duration && !outlasts)) return simulation;
  if (span === undefined && sameGlobalFields(before, scenario)) return simulation;
  const { at = 0, last = 0, isDrawing = false } = span ?? {};
  if (isTask && at < reached) return simulation;
  // Do not extend the workload if the edit changed it, because that would overwrite the user's request.
  const extendsWorkload = !isTask && isSame(asWritten(before).workload, asWritten(scenario).workload);
  // Do not extend the run for a drawing inside it, because the diagram would change its scale while the user draws.
  return yield* settledRun(
    simulation,
    at,
    isDrawing && at < reached ? 0 : last,
    extendsWorkload,
    sourceOf(before).duration,
  );
}
