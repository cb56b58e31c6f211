/** What the trace shows of one transaction. Three-phase commit shares it. */

import type { FoundStep, ProcessId, RunSoFar, Scenario, Trace, TrueTime } from '../../core/sim/define.ts';
import { receivedSince } from '../common/past-events.ts';

import { payloadAt, stepsIn } from './messages.ts';
import { isCoordinator } from './options.ts';

/** A transaction's start is looked for among so many. */
const RECENT = 32;

export function databasesOf({ processes }: Scenario): readonly ProcessId[] {
  return processes.filter((id) => !isCoordinator(id));
}

function startOf(txn: number, trace: Trace): TrueTime {
  return stepsIn('begin', trace, { latest: RECENT }).findLast(({ detail }) => detail.txn === txn)?.at ?? 0;
}

export function stepsOf(txn: number, { trace }: RunSoFar) {
  const since = startOf(txn, trace);
  const isOwn = ({ at, detail }: FoundStep<{ readonly txn: number }>) => at >= since && detail.txn === txn;
  return {
    votes: stepsIn('vote', trace, { since }).filter(isOwn),
    decisions: stepsIn('decide', trace, { since }).filter(isOwn),
  };
}

/** The databases whose vote has not reached the coordinator. */
export function missingVotes(coordinator: ProcessId, txn: number, { scenario, trace }: RunSoFar): readonly ProcessId[] {
  const votes = receivedSince(trace, coordinator, 'Vote', startOf(txn, trace)).filter(
    ({ id }) => payloadAt('Vote', trace, id)?.txn === txn,
  );
  return databasesOf(scenario).filter((id) => !votes.some(({ from }) => from === id));
}
