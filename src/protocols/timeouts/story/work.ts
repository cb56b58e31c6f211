/** The requests of a run: which were answered, which timed out, and what had really happened to those. */

import { joined } from '../../../core/base/words.ts';
import {
  type EndedRun,
  type EventId,
  eventsOfKind,
  type Job,
  type Measure,
  type OutcomeTelling,
  operationJobs,
  type ProcessId,
  type RunSoFar,
  stateIn,
  type Tally,
  type Trace,
  type TrueTime,
  type Wait,
  type Work,
  type World,
  withStatus,
} from '../../../core/sim/define.ts';
import { client } from '../algorithm/client.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import * as strings from '../strings.ts';

/** With more requests than this, the totals say more than any one timeout. */
const MANY = 20;

interface Timeout {
  readonly at: TrueTime;
  /** The index of its operation. */
  readonly operation: number;
  readonly isExecuted: boolean;
  readonly reason: string | undefined;
}

export function work(_world: World, run: EndedRun): readonly Work[] {
  const timeouts = timeoutsIn(run.trace);
  const byOperation = new Map(timeouts.map((one) => [run.trace.operations[one.operation], one]));
  const jobs = operationJobs(run).map((job): Job => {
    const timeout = byOperation.get(job.operation);
    return timeout ? { ...job, status: 'abandoned', until: timeout.at, reason: timeout.reason } : job;
  });
  const executed = timeouts.filter(({ isExecuted }) => isExecuted).length;
  const tell = ({ planned, done }: Tally) => {
    const others = planned - done - timeouts.length;
    if (timeouts.length === 0) return others === 0 ? strings.allInTime() : strings.unanswered(others, planned);
    return joined([
      strings.endTimeouts(timeouts.length, planned, executed),
      others > 0 && strings.moreUnanswered(others),
    ]);
  };
  return [{ id: 'requests', jobs, tell, wait: strings.waitForOne }];
}

export function outcome(world: World, { scenario, trace, verdicts }: EndedRun): OutcomeTelling {
  const { operations } = trace;
  if (operations.length === 0) return { result: 'open', text: strings.noRequest };
  const isStuck = scenario.flaws.includes('wait-for-ever') && verdicts.some(({ holds }) => holds === false);
  const stuck =
    isStuck && withStatus(world, 'up', scenario.clients).find((id) => waitsFor(id, world, { scenario, trace }));
  if (stuck) {
    const since = trace.at(eventsOfKind(trace, 'invoke').findLast((id) => trace.lanes[trace.lane(id)] === stuck) ?? 0);
    const also = [
      { type: 'Request', from: stuck, since },
      { type: 'Reply', to: stuck, since },
    ];
    return { result: 'harm', text: strings.endWaiting(stuck), focus: { also }, isKey: true };
  }
  const failed = timeoutsIn(trace).filter(({ operation }) => operations[operation]?.status === 'fail');
  const wrong = failed.filter(({ isExecuted }) => isExecuted).length;
  if (wrong > 1) return { result: 'harm', text: strings.endFalseFailures(wrong, failed.length) };
  const hasTimeout = stepsIn('report', trace, { latest: 1 }).length > 0;
  return {
    result: 'fine',
    text: strings.allInTime(),
    safe: hasTimeout ? strings.timeoutTellsNothing : undefined,
    isKey: operations.length > MANY || (!hasTimeout && operations.some(({ status }) => status === 'unknown')),
  };
}

export function measures(_world: World, { trace }: EndedRun): readonly Measure[] {
  const wrong = timeoutsIn(trace).filter(
    ({ isExecuted, operation }) => isExecuted && trace.operations[operation]?.status === 'fail',
  ).length;
  return [
    { name: strings.falseFailureCount, text: String(wrong), cost: { value: wrong, kind: 'harm' } },
    { name: strings.executionCount, text: String(stepsIn('apply', trace).length) },
  ];
}

export function waitsFor(process: ProcessId, world: World, { scenario }: RunSoFar): Wait | undefined {
  const state = stateIn(client, world, process);
  const value = world.processes.find(({ id }) => id === process)?.snapshot.value ?? {};
  const isWaiting = Object.values(value).some((one) => one === 'waiting' || one === 'probing');
  if (!state || !isWaiting) return undefined;
  const flaw = scenario.flaws.includes('wait-for-ever') && strings.hasNoTimeout;
  return { text: joined([strings.awaitsReply(process, state.request), flaw]), needs: [state.server] };
}

function timeoutsIn(trace: Trace): readonly Timeout[] {
  const received = new Set(eventsOfKind(trace, 'receive').map((id) => trace.cause(id)));
  const losses = new Map(eventsOfKind(trace, 'lost').map((id) => [trace.cause(id), trace.word(id)]));
  const replies = repliesIn(trace);
  const invokes = eventsOfKind(trace, 'invoke');
  return stepsIn('report', trace).map(({ id, at, process, detail: { request } }) => {
    const invoke = invokes.findLast((one) => one < id && trace.lane(one) === trace.lane(id)) ?? 0;
    const send = trace.next('send', invoke);
    const reply = replies.get(send);
    const explain = () => {
      if (received.has(reply ?? send)) return reply === undefined ? undefined : strings.whyReplyLate(request, process);
      if (!losses.has(reply ?? send)) return undefined;
      if (reply !== undefined) return strings.whyReplyLost(request, process);
      const server = trace.lanes[trace.to(send)] ?? '';
      return losses.get(send) === 'crashed'
        ? strings.whyDown(request, process, server)
        : strings.whyRequestLost(request, process);
    };
    return { at, operation: trace.subject(invoke), isExecuted: reply !== undefined, reason: explain() };
  });
}

/** The send of the reply, by the send of its request. */
function repliesIn(trace: Trace): ReadonlyMap<EventId | undefined, EventId> {
  const requests = new Map<string, EventId>();
  const replies = new Map<EventId | undefined, EventId>();
  for (const id of eventsOfKind(trace, 'send')) {
    const request = payloadAt('Request', trace, id)?.request;
    if (request !== undefined) requests.set(`${trace.from(id)} ${request}`, id);
    else replies.set(requests.get(`${trace.to(id)} ${payloadAt('Reply', trace, id)?.request}`), id);
  }
  return replies;
}
