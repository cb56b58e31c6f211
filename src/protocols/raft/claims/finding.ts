/** What the monitors share: how a step and a process are read. */
import type { EventId, LiveWorld, ProcessId, TraceEvent } from '../../toolkit.ts';
import { detailOf } from '../algorithm/messages.ts';
import type { RaftContext } from '../algorithm/state.ts';

/** The process and term of a `role` step that says that somebody is elected; undefined for every other event. */
export function electionIn(event: TraceEvent): { readonly process: ProcessId; readonly term: number } | undefined {
  const taken = detailOf('role', event);
  return taken?.role === 'leader' && event.process ? { process: event.process, term: taken.term } : undefined;
}

/** What one of Raft's servers knows now, or knew when it crashed. */
export function contextOf(world: LiveWorld, process: ProcessId): RaftContext {
  return world.snapshotOf(process).context as RaftContext; // `processes` are Raft's servers, clients are apart
}

export function leads(world: LiveWorld, process: ProcessId): boolean {
  return world.snapshotOf(process).value === 'leader';
}

/** The two events that conflict, or only the later one if it conflicts with the initial state. */
export function evidence({ event }: { readonly event?: EventId }, later: EventId): readonly EventId[] {
  return event === undefined ? [later] : [event, later];
}
