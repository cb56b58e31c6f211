/** Relates requests to their events: when each is sent and answered, and which steps it causes. */

import { memoize } from '../../core/base/memoize.ts';
import type { Request, TrueTime } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { type OperationJob, operationJobs } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { sendsOf } from '../find-messages.ts';
import { originOf } from '../origin.ts';

export interface Call {
  readonly job: OperationJob;
  /** Undefined if the client has not started the request. */
  readonly invoke: EventId | undefined;
  readonly answer: EventId | undefined;
  /** The request is scheduled once, by its own scenario line. Other requests are recurring. */
  readonly isSingle: boolean;
  /**
   * The user's own request: a single request that was added to a gallery run, names its server, or is in a run that is
   * not from the gallery.
   */
  readonly isOwn: boolean;
}

/** Single requests beyond this number are treated as a workload, not as individual user actions. */
const MAX_SINGLE = 100;
/** A step is traced back to its request through at most this many causes. */
const MAX_CAUSES = 200;

/** The requests that are due in the computed part of the run, in the order of time. */
export const callsOf = memoize(findCalls);

const callsByEvent = memoize(
  (run: Simulation) =>
    new Map(callsOf(run).flatMap((call) => [[call.invoke, call] as const, [call.answer, call] as const])),
);

/** The request that this event sends or answers. */
export function callAt(run: Simulation, event: EventId): Call | undefined {
  return ['invoke', 'respond'].includes(run.trace.kind(event)) ? callsByEvent(run).get(event) : undefined;
}

export function isOwnCall(run: Simulation, event: EventId): boolean {
  return callAt(run, event)?.isOwn === true;
}

/**
 * The request that caused an event. The search stops at a server's timer, which starts new work, but passes through a
 * client's timer, which only retries.
 */
export function callBehind(run: Simulation, event: EventId): Call | undefined {
  const { trace } = run;
  for (let id = event, left = MAX_CAUSES; id >= 0 && left > 0; id = trace.cause(id), left -= 1) {
    if (trace.kind(id) === 'invoke' || (id === event && trace.kind(id) === 'respond')) return callAt(run, id);
    if (trace.kind(id) === 'timer' && trace.lane(id) < trace.serverCount) break;
  }
  return answeredWith(run, event);
}

/**
 * If the step sends exactly one message to a client, that client's open request. This covers replies that something
 * else triggers, such as a heartbeat's ack.
 */
function answeredWith(run: Simulation, event: EventId): Call | undefined {
  const { trace } = run;
  if (trace.kind(event) !== 'step') return undefined;
  const at = trace.at(event);
  const [send, ...more] = sendsOf(trace, event).filter((id) => trace.to(id) >= trace.serverCount);
  if (send === undefined || more.length > 0) return undefined;
  const client = trace.lanes[trace.to(send)];
  return callsOf(run).findLast(
    ({ invoke = event, job }) => job.process === client && invoke < event && (job.until ?? Infinity) > at,
  );
}

function findCalls(run: Simulation): readonly Call[] {
  const { trace, scenario } = run;
  const reached = Math.max(run.reached, 0);
  if (scenario.workload.length + trace.operations.length === 0) return [];
  const singles = Map.groupBy(
    singleRequests(scenario.workload, reached),
    ({ client, when }) => `${client} ${timeOf(when)}`,
  );
  const { gallery, ownRequests } = originOf(run);
  const events = eventsByOperation(trace);
  // At one instant, single requests come after the recurring ones, since edits add them later.
  const calls = operationJobs(run)
    .filter(({ from }) => from <= reached)
    .toReversed()
    .map((job): Call => {
      const due = singles.get(`${job.process} ${job.from}`) ?? [];
      const place = due.findLastIndex(({ op, key }) => op === job.input.op && key === job.input.key);
      const [request] = place < 0 ? [] : due.splice(place, 1);
      const [invoke, answer] = events.get(job.operation) ?? [];
      const isOwn = request !== undefined && (!gallery || request.via !== undefined || ownRequests.includes(request));
      return { job, invoke, answer, isSingle: request !== undefined, isOwn };
    });
  return calls.reverse();
}

function singleRequests(workload: readonly Request[], until: TrueTime): readonly Request[] {
  return workload
    .filter(({ when }) => timeOf(when) <= until)
    .sort((a, b) => timeOf(a.when) - timeOf(b.when))
    .slice(0, MAX_SINGLE);
}

function timeOf(when: Request['when']): TrueTime {
  return 'at' in when ? when.at : Number.POSITIVE_INFINITY;
}

function eventsByOperation(trace: Trace): ReadonlyMap<OperationJob['operation'], readonly EventId[]> {
  const { operations } = trace;
  return Map.groupBy(trace.calls(), (id) => operations[trace.subject(id)]);
}
