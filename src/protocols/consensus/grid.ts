import type { EventId, ProcessId, Scan, Trace } from '../../sim/define.ts';
import { majorityOf, partOf } from './cast.ts';
import { type Ballot, ballotStartedBy, ballotText, compareBallots, type Proposal, stepAt } from './messages.ts';

export interface GridCell {
  readonly state: 'promised' | 'accepted' | 'refused';
  /** The step that made it so. */
  readonly event: EventId;
  /** What the acceptor had accepted before, and told with its promise. */
  readonly reported: Proposal | null;
}

export interface GridColumn {
  readonly ballot: Ballot;
  /** What was proposed in it; null: nothing so far. */
  readonly value: string | null;
  readonly cells: Readonly<Record<ProcessId, GridCell>>;
  /** A majority of acceptors has accepted. */
  readonly chosen: boolean;
}

const STATES = { promise: 'promised', accept: 'accepted', refuse: 'refused' } as const;

/** Every ballot that has begun, in order. */
export function scanGrid(processes: readonly ProcessId[]): Scan<readonly GridColumn[]> {
  const acceptors = processes.filter((id) => partOf(id) === 'acceptor');
  const columns = new Map<string, { ballot: Ballot; value: string | null; cells: Record<ProcessId, GridCell> }>();
  const columnOf = (ballot: Ballot) => {
    const column = columns.get(ballotText(ballot)) ?? { ballot, value: null, cells: {} };
    columns.set(ballotText(ballot), column);
    return column;
  };
  const read = (trace: Trace, event: EventId) => {
    if (trace.kind(event) !== 'step') return;
    const started = trace.word(event) === 'role' ? ballotStartedBy(trace.event(event)) : undefined;
    if (started !== undefined) columnOf(started);
    const step = stepAt(trace, event);
    if (step?.name === 'propose') columnOf(step.detail.ballot).value = step.detail.value;
    if (step?.name !== 'promise' && step?.name !== 'accept' && step?.name !== 'refuse') return;
    const { process, name, detail } = step;
    const [column, state] = [columnOf(detail.ballot), STATES[name]];
    const accepted = name === 'promise' ? detail.accepted : null;
    const before = column.cells[process];
    // A second copy of what was accepted may come too late and be refused; it stays accepted.
    if (state === 'refused' && before?.state === 'accepted') return;
    column.cells[process] = { state, event, reported: accepted ?? before?.reported ?? null };
  };
  const result = () => {
    return [...columns.values()]
      .sort((a, b) => compareBallots(a.ballot, b.ballot))
      .map((column) => {
        const accepted = acceptors.filter((process) => column.cells[process]?.state === 'accepted');
        return { ...column, chosen: accepted.length >= majorityOf(acceptors.length) };
      });
  };
  return { read, result };
}

/** The latest that there is room for, and always the first ballot in which a value was chosen. */
export function latestOf(all: readonly GridColumn[], room: number): readonly GridColumn[] {
  const latest = all.slice(-room);
  const first = all.find(({ chosen }) => chosen);
  return first === undefined || latest.includes(first) ? latest : [first, ...latest.slice(1)];
}
