/** What the trace shows of one transaction. Three-phase commit shares it. */

import { receivedSince } from '../../common/recent-history.ts';
import type { EventId, FoundStep, Occasion, ProcessId, RunSoFar, Scenario, Trace, TrueTime } from '../../toolkit.ts';
import { EARLIER_WRITE, progressAtStart } from '../algorithm/initial.ts';
import { lastStep, payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';

export function databasesOf({ processes }: Scenario): readonly ProcessId[] {
  return processes.filter((id) => !isCoordinator(id));
}

function startOf(txn: number, trace: Trace): TrueTime {
  return lastStep('begin', trace, ({ detail }) => detail.txn === txn)?.at ?? 0;
}

/** The votes and decisions of the run, after those of the initial state, which count as each process's first event. */
export function votesAndDecisions(
  { scenario, trace }: RunSoFar,
  among: { readonly since?: TrueTime; readonly latest?: number } = {},
) {
  const { txn } = EARLIER_WRITE;
  const earlier = progressAtStart(scenario).map((one) => ({ ...one, id: firstEventOf(one.process, trace), at: 0 }));
  const votes = earlier.flatMap(({ yes, ...step }) =>
    yes === undefined || isCoordinator(step.process) ? [] : { ...step, detail: { txn, yes } },
  );
  const decisions = earlier.flatMap(({ outcome, ...step }) => (outcome ? { ...step, detail: { txn, outcome } } : []));
  return {
    votes: [...votes, ...stepsIn('vote', trace, among)],
    decisions: [...decisions, ...stepsIn('decide', trace, among)],
  };
}

function firstEventOf(process: ProcessId, trace: Trace): EventId {
  for (let id = 0; id < trace.length && trace.at(id) === 0; id += 1)
    if (trace.lanes[trace.lane(id)] === process) return id;
  return 0;
}

export function stepsOf(txn: number, { scenario, past }: Occasion) {
  const since = startOf(txn, past);
  const isOwn = ({ at, detail }: FoundStep<{ readonly txn: number }>) => at >= since && detail.txn === txn;
  const { votes, decisions } = votesAndDecisions({ scenario, trace: past }, { since });
  return { votes: votes.filter(isOwn), decisions: decisions.filter(isOwn) };
}

/** The databases whose vote has not reached the coordinator. */
export function missingVotes(coordinator: ProcessId, txn: number, { scenario, trace }: RunSoFar): readonly ProcessId[] {
  // A commit of the initial state had all its votes.
  if (txn === EARLIER_WRITE.txn && progressAtStart(scenario).some(({ outcome }) => outcome === 'commit')) return [];
  const votes = receivedSince(trace, coordinator, 'Vote', startOf(txn, trace)).filter(
    ({ id }) => payloadAt('Vote', trace, id)?.txn === txn,
  );
  return databasesOf(scenario).filter((id) => !votes.some(({ from }) => from === id));
}

/** Whether this database has not voted, and a call for its vote was lost. */
export function hasLostPrepare(txn: number, at: Occasion): boolean {
  const { who, past } = at;
  if (stepsOf(txn, at).votes.some(({ process }) => process === who)) return false;
  const first = past.countAt(startOf(txn, past) - 1);
  for (let id = past.next('lost', first); id < past.length; id = past.next('lost', id + 1)) {
    const send = past.cause(id);
    if (payloadAt('Prepare', past, send)?.txn === txn && past.lanes[past.to(send)] === who) return true;
  }
  return false;
}

/** The transactions that the coordinator never decided, although it has begun a later one. */
export function forgottenTransactions(trace: Trace): readonly number[] {
  const decisions = stepsIn('decide', trace).filter(({ process }) => isCoordinator(process));
  const decided = new Set(decisions.map(({ detail }) => detail.txn));
  const begun = stepsIn('begin', trace).map(({ detail }) => detail.txn);
  return begun.slice(0, -1).filter((txn) => !decided.has(txn));
}
