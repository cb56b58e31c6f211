/** A transaction needs everybody. Only its decision can be learned from a peer. */
import { say } from '#say';
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  harmful,
  ifHarmless,
  type ProcessId,
  type Tolerance,
  type Why,
} from '../../../core/sim/define.ts';
import { triggerOf, wipedAt } from '../../common/past-events.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { endings } from './outcome.ts';

export const tolerance: Tolerance = {
  despite: ['forget-vote', 'forget-decision', 'guess-when-in-doubt', 'ignore-a-no'],
  needs: ({ scenario: { processes } }) => [
    {
      among: processes,
      count: processes.length,
      by: processes.filter(isCoordinator),
      noun: 'processes',
      rule: 'a transaction needs the coordinator and every database',
    },
  ],
  ofFault: (fault, run) => ofFollowUp(fault, run) || whyFault(fault, run) || ofVoterCrash(fault, run),
  recoveries: ({ scenario, trace }) =>
    stepsIn('decide', trace).flatMap(({ id, at, process }) => {
      const answer = triggerOf(trace, id);
      if (answer?.kind !== 'receive' || answer.type !== 'Decision' || isCoordinator(answer.from)) return [];
      const text = say`${process} asks the other databases, and learns the decision from ${answer.from}.`;
      return { at, process, without: scenario.processes.filter(isCoordinator), text };
    }),
};

/** Confirmations and inquiries follow the decision, and cannot change it. */
function ofFollowUp(fault: Fault, { scenario: { flaws }, trace, hit }: FaultedRun): Why {
  const waits = !flaws.includes('guess-when-in-doubt');
  if (fault.kind === 'trigger' && fault.timer === 'inquiry')
    return waits && 'At this timeout a database only asks for the decision, and never decides alone.';
  if ((fault.kind !== 'drop' && fault.kind !== 'delay') || hit.length === 0) return undefined;
  const areAll = (type: string) => hit.every((id) => trace.word(id) === type);
  if (areAll('Ack'))
    return (
      !flaws.includes('forget-decision') &&
      'The commit is already final, and “done” only lets the coordinator forget it.'
    );
  const learns = (ask: EventId) => trace.steps('decide').some((id) => id > ask && trace.lane(id) === trace.from(ask));
  return (
    waits &&
    areAll('AskOutcome') &&
    hit.every(learns) &&
    'A database in doubt keeps asking until it learns the decision.'
  );
}

/** The database crashes for good, between its vote and the last decision. */
function ofVoterCrash(fault: Fault, { trace }: FaultedRun): Why {
  if (fault.kind !== 'crash' || fault.until !== undefined) return undefined;
  const last = stepsIn('decide', trace).findLast(({ process }) => isCoordinator(process));
  if (last === undefined || last.at < fault.at) return undefined;
  const hasVoted = eventsOfKind(trace.prefix(last.id), 'receive').some(
    (id) =>
      trace.lanes[trace.from(id)] === fault.process &&
      trace.at(trace.cause(id)) <= fault.at &&
      payloadAt('Vote', trace, id)?.txn === last.detail.txn,
  );
  return (
    hasVoted && ifHarmless(say`${fault.process} has already sent its vote, so ${last.process} can decide without it.`)
  );
}

/** The reasons that three-phase commit shares. */
export function whyFault(fault: Fault, run: FaultedRun): Why {
  if (fault.kind === 'wipe') return ofWipe(fault.process, fault.at, run);
  if (fault.kind === 'drop' || fault.kind === 'delay') return ofMessage(fault.kind, run);
  return fault.kind === 'crash' ? ofCrash(fault.process, fault.at, run) : undefined;
}

function ofWipe(process: ProcessId, at: number, run: FaultedRun): Why {
  const { scenario, trace } = run;
  const isEmpty =
    endings(run).splits.length === 0 &&
    scenario.processes.includes(process) &&
    !isCoordinator(process) &&
    scenario.initial[process] === undefined &&
    stepsIn('vote', trace, { process }).every((vote) => vote.at > at || !vote.detail.yes);
  return isEmpty && say`${process} has not voted yes yet, so its disk holds no promise that it could forget.`;
}

function ofMessage(kind: 'drop' | 'delay', run: FaultedRun): Why {
  const { trace } = run;
  const [send, second] = run.hit;
  if (send === undefined || second !== undefined) return undefined;
  const from = trace.lanes[trace.from(send)] ?? '';
  const to = trace.lanes[trace.to(send)] ?? '';
  const decision = payloadAt('Decision', trace, send);
  if (decision !== undefined) {
    const isOwn = ({ detail }: { readonly detail: { readonly txn: number } }) => detail.txn === decision.txn;
    const end = stepsIn('decide', trace, { process: to }).find(isOwn);
    const hasVoted = stepsIn('vote', trace, { process: to }).some((vote) => isOwn(vote) && vote.detail.yes);
    if (!hasVoted || !keepsPromise(to, run) || decidesAlone(run) || (end !== undefined && end.id < send))
      return undefined;
    const text = say`${to} has voted yes, so it keeps its data locked until it knows the decision.`;
    return end === undefined ? harmful(text) : text;
  }
  const { txn } = payloadAt('Prepare', trace, send) ?? payloadAt('Vote', trace, send) ?? {};
  if (txn === undefined) return undefined;
  const no = stepsIn('vote', trace).find(
    ({ process, detail }) => detail.txn === txn && !detail.yes && process !== from && process !== to,
  );
  if (no && !run.scenario.flaws.includes('ignore-a-no')) return ofNo(no.process);
  const isLate = kind === 'delay' && endings(run).commits.includes(txn);
  return isLate && 'A commit needs every vote, so all wait for the slowest database, which still beats the timeout.';
}

/** The database still has its yes vote after any restart in this run. */
function keepsPromise(process: ProcessId, run: FaultedRun): boolean {
  const { scenario, trace } = run;
  const restarts = eventsOfKind(trace, 'restart').some((id) => trace.lanes[trace.lane(id)] === process);
  return wipedAt(run, process) < 0 && !(restarts && scenario.flaws.includes('forget-vote'));
}

function decidesAlone({ scenario: { flaws } }: FaultedRun): boolean {
  return flaws.includes('guess-when-in-doubt') || flaws.includes('decide-alone');
}

function ofNo(voter: ProcessId): Why {
  return ifHarmless(say`${voter} votes no, and one no aborts the transaction, whatever the others vote.`);
}

function ofCrash(process: ProcessId, at: number, run: FaultedRun): Why {
  if (isCoordinator(process) || !keepsPromise(process, run) || decidesAlone(run)) return undefined;
  const vote = stepsIn('vote', run.trace, { process }).findLast((one) => one.at <= at);
  if (!vote?.detail.yes) return undefined;
  const { txn } = vote.detail;
  const end = stepsIn('decide', run.trace, { process }).find(({ detail }) => detail.txn === txn);
  if (end === undefined || end.at <= at || endings(run).splits.length > 0) return undefined;
  return say`${process} keeps its yes vote on disk, so after its restart it learns the decision and ${end.detail.outcome}s.`;
}
