/** Names the other faults of a run. Without one fault, their roles and conditions may give another result. */

import * as strings from '#strings/effects.ts';
import { present } from '../../core/base/assert.ts';
import { timeText } from '../../core/base/words.ts';
import { findSend } from '../../core/model/trace/find-send.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { printFaultLine, printOperation } from '../../core/scenario/text/print.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { processesIn } from '../../core/sim/staging/lines.ts';
import { isUnresolved } from '../../core/sim/staging/written.ts';
import { tellFault } from '../moments/tell-fault.ts';
import { isAction } from '../origin.ts';
import { captionOf } from '../path/message-words.ts';

/** A fault that does not begin in this run is named by its line. */
function labelOf(run: Simulation, index: number): string {
  const fault = present(run.scenario.faults[index], 'fault');
  if (isUnresolved(fault)) return `“${printFaultLine(fault)}”`;
  const event = beginOf(run, index) ?? 0;
  const { title } = tellFault(run, {
    index,
    fault,
    phase: 'begin',
    start: event,
    event: ['crash', 'pause', 'restart'].includes(fault.kind) ? event + 1 : event,
    events: [],
  });
  return strings.faultAt(String(title), timeText(event > 0 ? run.trace.at(event) : fault.at));
}

/** The first staged line that acts in only one of the two runs, or on other processes. */
export function tellOtherLine(run: Simulation, without: Simulation, removed: readonly number[]): string | undefined {
  for (const [index, fault] of run.scenario.faults.entries()) {
    if (fault.staged === undefined || removed.includes(index)) continue;
    const other = index - removed.filter((one) => one < index).length;
    const acts = beginOf(run, index) !== undefined;
    if (acts !== (beginOf(without, other) !== undefined))
      return acts ? strings.bringsFault(labelOf(run, index)) : strings.preventsFault(labelOf(without, other));
    const usual = present(without.scenario.faults[other], 'fault');
    const [instead] = processesIn(usual).filter((id, place) => id !== processesIn(fault)[place]);
    if (acts && instead !== undefined) return strings.redirectsFault(labelOf(run, index), instead);
  }
  for (const [index, request] of run.scenario.workload.entries())
    if (isUnresolved(request) !== isUnresolved(without.scenario.workload[index] ?? request)) {
      const { via: _, staged: __, ...operation } = request;
      const tell = isUnresolved(request) ? strings.preventsRequest : strings.bringsRequest;
      return tell(request.client, printOperation(operation));
    }
  return undefined;
}

/** undefined: the fault does not act in this run. */
export function beginOf({ trace }: Simulation, index: number): EventId | undefined {
  return eventsOfKind(trace, 'fault').find((id) => trace.subject(id) === index);
}

/** A fault on the nth message of a link hits another one if more or fewer are sent before it. */
export function tellOtherMessage(run: Simulation, without: Simulation, removed: readonly number[]): string | undefined {
  for (const [index, fault] of run.scenario.faults.entries()) {
    if (!('message' in fault) || fault.staged || removed.includes(index) || isAction(run, fault)) continue;
    const [now, usual] = [run, without].map((one) => {
      const send = findSend(one.trace, fault.message);
      return send === undefined ? undefined : captionOf(one, send);
    });
    if (now && usual && now !== usual) return strings.hitsOtherMessage(now, usual);
  }
  return undefined;
}
