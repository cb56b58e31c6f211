/** Why a fault costs time, or nothing. Three-phase commit shares it. */
import {
  type EventId,
  eventsOfKind,
  type Fault,
  type FaultedRun,
  type ProcessId,
  tolerated,
} from '../../../core/sim/define.ts';
import type { Why } from '../../../core/sim/protocol/tolerance.ts';
import { wipedAt } from '../../common/past-events.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { isCoordinator } from '../algorithm/options.ts';
import { endings } from './outcome.ts';

export function whyFault(fault: Fault, run: FaultedRun): Why | undefined {
  if (fault.kind === 'wipe') return ofWipe(fault.process, fault.at, run);
  if (fault.kind === 'duplicate') return ofCopy(run);
  if (fault.kind === 'drop' || fault.kind === 'delay') return ofMessage(fault.kind, run);
  return fault.kind === 'crash' ? ofCrash(fault.process, fault.at, run) : undefined;
}

function ofWipe(process: ProcessId, at: number, run: FaultedRun): Why | undefined {
  const { scenario, trace } = run;
  const isEmpty =
    endings(run).splits.length === 0 &&
    scenario.processes.includes(process) &&
    !isCoordinator(process) &&
    scenario.initial[process] === undefined &&
    stepsIn('vote', trace, { process }).every((vote) => vote.at > at || !vote.detail.yes);
  return tolerated(isEmpty && `${process} has not voted yes yet, so its disk holds no promise that it could forget.`);
}

function ofCopy({ trace, hit: [send] }: FaultedRun): Why | undefined {
  if (send === undefined || trace.word(send) !== 'Request') return undefined;
  const arrivals = eventsOfKind(trace, 'receive').filter((id) => trace.cause(id) === send);
  const isOnce = arrivals.length > 1 && trace.steps('begin').length <= trace.operations.length;
  return tolerated(
    isOnce && 'The coordinator knows each request by its number, so the copy starts no second transaction.',
  );
}

function ofMessage(kind: 'drop' | 'delay', run: FaultedRun): Why | undefined {
  const { trace } = run;
  const [send, second] = run.hit;
  if (send === undefined || second !== undefined) return undefined;
  const from = trace.lanes[trace.from(send)] ?? '';
  const to = trace.lanes[trace.to(send)] ?? '';
  const request = payloadAt('Reply', trace, send)?.request;
  if (request !== undefined) {
    const isRepeat = (id: EventId) =>
      trace.cause(id) > send && trace.to(id) === trace.to(send) && payloadAt('Reply', trace, id)?.request === request;
    const isRepeated = kind === 'drop' && eventsOfKind(trace, 'receive').some(isRepeat);
    return tolerated(
      isRepeated && `The decision is already made, and ${from} repeats its answer when ${to} asks again.`,
    );
  }
  const decision = payloadAt('Decision', trace, send);
  if (decision !== undefined) {
    const isOwn = ({ detail }: { readonly detail: { readonly txn: number } }) => detail.txn === decision.txn;
    const end = stepsIn('decide', trace, { process: to }).find(isOwn);
    const hasVoted = stepsIn('vote', trace, { process: to }).some((vote) => isOwn(vote) && vote.detail.yes);
    if (!hasVoted || !keepsPromise(to, run) || decidesAlone(run) || (end !== undefined && end.id < send))
      return undefined;
    const text = `${to} has voted yes, so it keeps its data locked until it knows the decision.`;
    return { text, isTolerated: end !== undefined };
  }
  const { txn } = payloadAt('Prepare', trace, send) ?? payloadAt('Vote', trace, send) ?? {};
  if (txn === undefined) return undefined;
  const no = stepsIn('vote', trace).find(
    ({ process, detail }) => detail.txn === txn && !detail.yes && process !== from && process !== to,
  );
  if (no && !run.scenario.flaws.includes('ignore-a-no')) return ofNo(no.process);
  const isLate = kind === 'delay' && endings(run).commits.includes(txn);
  return tolerated(
    isLate && 'A commit needs every vote, so all wait for the slowest database, which still beats the timeout.',
  );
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
  const text = `${voter} votes no, and one no aborts the transaction, whatever the others vote.`;
  return { text, isTolerated: true, isOnlyIfHarmless: true };
}

function ofCrash(process: ProcessId, at: number, run: FaultedRun): Why | undefined {
  if (isCoordinator(process) || !keepsPromise(process, run) || decidesAlone(run)) return undefined;
  const vote = stepsIn('vote', run.trace, { process }).findLast((one) => one.at <= at);
  if (!vote?.detail.yes) return undefined;
  const { txn } = vote.detail;
  const end = stepsIn('decide', run.trace, { process }).find(({ detail }) => detail.txn === txn);
  if (end === undefined || end.at <= at || endings(run).splits.length > 0) return undefined;
  return tolerated(
    `${process} keeps its yes vote on disk, so after its restart it learns the decision and ${end.detail.outcome}s.`,
  );
}
