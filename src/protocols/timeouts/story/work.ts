/** The requests of a run: which were answered, which timed out, and which of those were executed. */
import type {
  Job,
  Measure,
  ProcessId,
  Risk,
  RunSoFar,
  Scenario,
  Tally,
  Trace,
  Wait,
  Work,
  World,
} from '../../toolkit.ts';
import {
  countMeasure,
  eventsOfKind,
  harmMeasure,
  isOriginal,
  joined,
  msText,
  operationJobs,
  stateIn,
  statesIn,
} from '../../toolkit.ts';
import { client } from '../algorithm/client.ts';
import { payloadAt, stepsIn } from '../algorithm/messages.ts';
import { server } from '../algorithm/server.ts';
import { lateAnswer } from '../claims/claims.ts';
import * as strings from '../strings.ts';

export function work(world: World, run: RunSoFar): readonly Work[] {
  const isUndisturbed = run.scenario.faults.every(({ kind }) => kind === 'crash' || kind === 'skew');
  const tooShort = isUndisturbed ? riskIn(world, run.scenario)?.text : undefined;
  const timeouts = timeoutsIn(run.trace);
  const byOperation = new Map(timeouts.map((one) => [one.operation, one]));
  const jobs = operationJobs(run).map((job): Job => {
    const timeout = byOperation.get(job.operation);
    return timeout
      ? { ...job, status: 'abandoned', until: timeout.at, reason: timeout.reason && (tooShort ?? timeout.reason) }
      : job;
  });
  const executed = timeouts.filter(({ isExecuted }) => isExecuted).length;
  const tell = ({ planned, done }: Tally) => {
    const others = planned - done - timeouts.length;
    if (timeouts.length === 0) return others === 0 ? tellAllAnswered(run.trace) : strings.unanswered(others, planned);
    return joined([
      strings.endTimeouts(timeouts.length, planned, executed),
      others > 0 && strings.moreUnanswered(others),
    ]);
  };
  return [{ id: 'requests', jobs, tell, wait: strings.waitForOne }];
}

/** A client that never gives up also takes an answer after its timeout. */
export function tellAllAnswered(trace: Trace): string {
  return eventsOfKind(trace, 'timer').some((id) => trace.word(id) === 'timeout')
    ? strings.allAnswered
    : strings.allInTime();
}

export function measures(_world: World, { trace }: RunSoFar): readonly Measure[] {
  const wrong = timeoutsIn(trace).filter(({ isExecuted, isFailed }) => isExecuted && isFailed).length;
  return [
    harmMeasure('false-failures', strings.falseFailureCount, wrong),
    countMeasure('executions', strings.executionCount, stepsIn('apply', trace).length),
  ];
}

export function waitsFor(process: ProcessId, world: World): Wait | undefined {
  const state = stateIn(client, world, process);
  const { snapshot, timers = [] } = world.processes.find(({ id }) => id === process) ?? {};
  const isWaiting = Object.values(snapshot?.value ?? {}).some((one) => one === 'waiting' || one === 'probing');
  if (!state || !isWaiting) return undefined;
  const forEver = timers.every(({ name }) => name !== 'timeout') && strings.hasNoTimeout;
  return { text: joined([strings.awaitsReply(process, state.request), forEver]), needs: [state.server] };
}

export function timeoutsIn(trace: Trace) {
  const executions = new Map(
    stepsIn('apply', trace).map(({ id, detail }) => [`${detail.client} ${detail.request}`, id]),
  );
  const replies = new Map(
    eventsOfKind(trace, 'receive').map((id) => [
      `${trace.lanes[trace.lane(id)]} ${payloadAt('Reply', trace, id)?.request}`,
      id,
    ]),
  );
  const invokes = eventsOfKind(trace, 'invoke');
  return stepsIn('report', trace).map(({ id, at, process, detail: { request, outcome } }) => {
    const invoke = invokes.findLast((one) => one < id && trace.lane(one) === trace.lane(id)) ?? 0;
    const key = `${process} ${request}`;
    return {
      at,
      operation: trace.operations[trace.subject(invoke)],
      isExecuted: (executions.get(key) ?? -1) > invoke,
      isFailed: outcome === 'failed',
      reason: (replies.get(key) ?? -1) > id ? strings.whyReplyLate(request, process) : undefined,
    };
  });
}

export function riskIn(world: World, scenario: Scenario): Risk | undefined {
  if (!isOriginal(scenario)) return undefined;
  const { network } = scenario;
  const timeout = timeoutIn(world);
  const longest = 2 * network.delay[1] + Math.max(...statesIn(server, world).map(({ work }) => work[1]));
  return longest > timeout
    ? { text: strings.timeoutTooShort(msText(timeout), msText(longest)), damage: lateAnswer.id }
    : undefined;
}

export function timeoutIn(world: World): number {
  return statesIn(client, world)[0]?.timeout ?? 0;
}
