/** What the figure shows: the state of each replica after each entry, and whether anybody had another after the same log. */
import type { EventId, ProcessId, Scan, Trace } from '../../sim/define.ts';
import { stepAt } from './messages.ts';

export interface StateCell {
  readonly index: number;
  readonly event: EventId;
  /** The command applied there, by name. */
  readonly command: string;
  /** Digest of the state after it. */
  readonly state: string;
  readonly effective: boolean;
  readonly replayed: boolean;
  /** Somebody, or this replica before a crash, was in another state after the same log. */
  readonly differs: boolean;
}

/** By replica, what it has applied since its last start. */
export function scanStates(): Scan<ReadonlyMap<ProcessId, readonly StateCell[]>> {
  const states = new Map<ProcessId, StateCell[]>();
  const firsts = new Map<string, string>();
  const read = (trace: Trace, event: EventId) => {
    const kind = trace.kind(event);
    const process = trace.lanes[trace.lane(event)] ?? '';
    if (kind === 'crash') states.delete(process);
    const step = stepAt(trace, event);
    if (step?.name !== 'apply') return;
    const { index, command, effective, replayed, log, state } = step.detail;
    const first = firsts.get(log);
    if (first === undefined) firsts.set(log, state);
    const differs = first !== undefined && first !== state;
    const cells = states.get(process) ?? [];
    cells.push({ index, event, command, state, effective, replayed, differs });
    states.set(process, cells);
  };
  return { read, result: () => states };
}
