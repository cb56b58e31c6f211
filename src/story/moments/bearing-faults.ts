/** Finds the faults that bear on a moment's sentence, so that its picture can show them. */

import type { Fault, ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isShown } from './fault-messages.ts';
import type { Moment } from './moment-type.ts';

export interface BearingFault {
  /** In the scenario's faults. */
  readonly index: number;
  readonly fault: Fault;
  /** At the moment. One that is `over` has left its traces, as a lost disk or an earlier crash has. */
  readonly phase: 'begins' | 'lasts' | 'ends' | 'over';
}

/** These change what a process knows, also after their end. */
const WITH_TRACES: readonly Fault['kind'][] = ['crash', 'restart', 'wipe'];
/** These have no length. A clock that has jumped stays wrong, so a skew lasts. */
const INSTANT: readonly Fault['kind'][] = [
  'restart',
  'wipe',
  'trigger',
  'drop',
  'delay',
  'duplicate',
  'deliver',
  'lose',
];

/** Those that begin or end at the moment, and the earlier ones that affect its process or one of the `involved`. */
export function bearingFaults(
  run: Pick<Simulation, 'protocol' | 'scenario' | 'trace'>,
  moment: Moment,
  involved: readonly ProcessId[],
): readonly BearingFault[] {
  const { scenario, trace } = run;
  if (scenario.faults.length === 0) return [];
  const isInvolved = (id: ProcessId) => id === '*' || id === moment.process || involved.includes(id);
  return [...timesOfFaults(trace, moment.at)].flatMap(([index, { begin, end }]): readonly BearingFault[] => {
    const fault = scenario.faults[index];
    if (fault === undefined || ('message' in fault && !isShown(run, moment, index))) return [];
    // A dropped message is told when it is lost, and not when it is sent.
    if ((begin === moment.at && !('message' in fault)) || moment.faults?.includes(index))
      return [{ index, fault, phase: 'begins' }];
    if (end === moment.at) return [{ index, fault, phase: 'ends' }];
    const isOver = end !== undefined || INSTANT.includes(fault.kind);
    if (isOver && !WITH_TRACES.includes(fault.kind)) return [];
    // Most algorithms rely on their disks, so a lost one bears on any harm.
    const isCause = fault.kind === 'wipe' && (moment.weight === 'harm' || moment.result === 'broken');
    return isCause || affected(fault).some(isInvolved) ? [{ index, fault, phase: isOver ? 'over' : 'lasts' }] : [];
  });
}

/** By index, for the faults that have found a target up to `at`. */
function timesOfFaults(trace: Trace, at: TrueTime) {
  const times = new Map<number, { readonly begin: TrueTime; readonly end?: TrueTime }>();
  const last = trace.countAt(at);
  for (let id = trace.next('fault', 0, last); id < last; id = trace.next('fault', id + 1, last)) {
    const known = times.get(trace.subject(id));
    if (trace.word(id) === 'begin') times.set(trace.subject(id), known ?? { begin: trace.at(id) });
    else if (known !== undefined) times.set(trace.subject(id), { ...known, end: trace.at(id) });
  }
  return times;
}

function affected(fault: Fault): readonly ProcessId[] {
  if (fault.kind === 'partition') return fault.groups.flat();
  return 'process' in fault ? [fault.process] : 'from' in fault ? [fault.from, fault.to] : [];
}
