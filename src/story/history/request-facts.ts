/** A history row for each single request with its result, and one for all recurring requests between two faults. */

import * as strings from '#strings/run-history.ts';
import { partitionPoint } from '../../core/base/count-while.ts';
import { memoize } from '../../core/base/memoize.ts';
import { abridged, joined, roundedLength, timeText } from '../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import { operationText, resultText } from '../../core/model/trace/operation-text.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { EventId, OperationInput } from '../../core/model/trace/trace-event.ts';
import type { OperationJob } from '../../core/sim/define/work.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { type Call, callBehind, callsOf } from '../moments/own-calls.ts';
import { holdupOf } from '../why/holdup.ts';
import type { Fact, Fate, RowProgress } from './row.ts';

/** Values are shortened to this length, because appends can make them arbitrarily long. */
const LONGEST_VALUE = 40;

export function singleRequestFacts(run: Simulation): readonly Fact[] {
  return callsOf(run)
    .filter(({ isSingle }) => isSingle)
    .map((call) => {
      const { process: client = '', from, input } = call.job;
      return {
        at: from,
        // A request that is not invoked at once is sorted last within its instant.
        event: call.invoke !== undefined && run.trace.at(call.invoke) === from ? call.invoke : run.trace.countAt(from),
        kind: 'request',
        about: input.op === 'read' ? 'read' : 'write',
        text: tellRequest(client, input),
        processes: [client, ...(input.via === undefined ? [] : [input.via])],
        stop: from,
        growth: (at) => growthOf(call, run, at),
        tells: (event) => callBehind(run, event) === call,
      };
    });
}

function tellRequest(client: ProcessId, input: OperationInput): string {
  const { op, key, value = '', args, via } = input;
  const short = abridged(operationText(input), LONGEST_VALUE);
  const text =
    args !== undefined || op === 'cas'
      ? strings.requests(client, short)
      : op === 'read'
        ? strings.reads(client, key)
        : op === 'write'
          ? strings.writes(client, short)
          : strings.appends(client, abridged(value, LONGEST_VALUE), key);
  return via === undefined ? text : strings.atServer(text, via);
}

/** The times at which the client's timer has made it send again. */
const retriesOf = memoize((call: Call, run: Simulation): readonly TrueTime[] => {
  const { trace } = run;
  const { invoke, job } = call;
  if (invoke === undefined) return [];
  const end = job.until === undefined ? trace.length : trace.countAt(job.until - 1);
  // A message type that is only ever sent from a timer, such as a heartbeat, is not a retry.
  const types = new Set<string>();
  const times = new Set<TrueTime>();
  for (let id = trace.next('send', invoke, end); id < end; id = trace.next('send', id + 1, end)) {
    if (trace.lane(id) !== trace.lane(invoke)) continue;
    if (trace.kind(Math.max(trace.cause(id), 0)) !== 'timer') types.add(trace.word(id));
    else if (types.has(trace.word(id)) && callBehind(run, id) === call) times.add(trace.at(id));
  }
  return [...times];
});

/** Once a request has ended, its row stays as it is. */
const growthOf = memoize(
  (call: Call, run: Simulation, now: TrueTime): RowProgress => {
    const { invoke, job } = call;
    const at = Math.min(now, job.until ?? now);
    const { text, tone } = fateAt(run, call, at);
    const retries = retriesOf(call, run).filter((time) => time <= at);
    const fate = { text: retries.length === 0 ? text : strings.withRetries(text, retries.length), tone };
    if (invoke === undefined || run.trace.at(invoke) > at) return { fate };
    const sentAt = timeText(run.trace.at(invoke));
    const [first, last] = [retries[0], tone !== 'done' || retries.length > 0 ? at : undefined].map((time) =>
      time === undefined ? undefined : holdupOf(run, invoke, time),
    );
    // The first attempt and the latest one may have failed because of different faults.
    const isOther = first && last && String(first.blames) !== String(last.blames);
    // The reason for a retry must not read as the reason for a refusal.
    const isOfRetry = last?.endsTry && job.status === 'refused' && at === job.until;
    const reasons = isOther
      ? [first.text, strings.later(String(last.text))]
      : [isOfRetry ? strings.beforeRetry(String(last.text)) : last?.text];
    return {
      fate,
      note: String(joined([sentAt !== timeText(job.from) && strings.sentOnlyAt(sentAt), ...reasons])) || undefined,
    };
  },
  (call, _run, now) => [call, Math.min(now, call.job.until ?? now)],
);

function fateAt({ trace }: Simulation, { job, invoke }: Call, at: TrueTime): Fate {
  const { status, until = Number.POSITIVE_INFINITY, operation, from } = job;
  const isSent = invoke !== undefined && trace.at(invoke) <= at;
  if (until > at) return { text: isSent ? strings.waits : strings.notSentYet, tone: 'open' };
  if (status === 'refused') return { text: strings.failed, tone: 'failed' };
  if (status !== 'done' || operation === undefined)
    return { text: isSent ? strings.unknown : strings.neverSent, tone: 'failed' };
  const wait = roundedLength(until - from);
  if (operation.result === null)
    return { text: (operation.op === 'read' ? strings.getsNothing : strings.doneIn)(wait), tone: 'done' };
  return { text: strings.gets(abridged(resultText(operation.result), LONGEST_VALUE), wait), tone: 'done' };
}

/** `faults` has the first event of each fault row, in ascending order. */
export function recurringRequestFacts(run: Simulation, faults: readonly EventId[]): readonly Fact[] {
  const { trace } = run;
  const stretchOf = (invoke: EventId) => partitionPoint(faults.length, (index) => (faults[index] ?? 0) < invoke);
  const begun = callsOf(run).flatMap(({ isSingle, invoke, job }) =>
    isSingle || invoke === undefined ? [] : { invoke, job },
  );
  const stretches = Map.groupBy(
    begun.toSorted((a, b) => a.invoke - b.invoke),
    ({ invoke }) => stretchOf(invoke),
  );
  return [...stretches].map(([stretch, calls]): Fact => {
    const event = calls[0]?.invoke ?? 0;
    const at = trace.at(event);
    const ends = (status: string) =>
      calls.flatMap(({ job }) => (job.status === status ? (job.until ?? []) : [])).sort((a, b) => a - b);
    const times = [calls.map(({ invoke }) => trace.at(invoke)), ends('done'), ends('refused'), ends('abandoned')];
    const done = calls.flatMap(({ job }) => (job.status === 'done' ? job : []));
    const { text, processes } = tellLoad(run, event);
    return {
      at,
      event,
      kind: 'requests',
      text,
      processes,
      stop: at,
      growth: (now) => ({
        fate: tally(times.map((all) => partitionPoint(all.length, (index) => (all[index] ?? 0) <= now))),
        note: tellLateness(done, now, trace, faults[stretch]),
      }),
      tells: (one) => {
        const { isSingle = true, invoke = 0 } = callBehind(run, one) ?? {};
        return !isSingle && stretchOf(invoke) === stretch;
      },
    };
  });
}

/**
 * Gives the time of the last answer if it came after the `next` fault row, since the count alone would suggest
 * otherwise.
 */
function tellLateness(done: readonly OperationJob[], now: TrueTime, trace: Trace, next?: EventId): string | undefined {
  const last = done.reduce((latest, { until = 0 }) => (until <= now ? Math.max(latest, until) : latest), 0);
  return next !== undefined && last > trace.at(next) ? strings.lastAnswerAt(timeText(last)) : undefined;
}

/**
 * Describes the load from the scenario's lines instead of the trace, so that the row does not change as the run grows.
 */
function tellLoad(run: Simulation, first: EventId): Pick<Fact, 'text' | 'processes'> {
  const { scenario, trace } = run;
  const lines = [...scenario.workload.filter(({ when }) => 'every' in when), trace.asked(trace.subject(first))];
  const clients = scenario.clients.filter((id) => lines.some(({ client }) => client === id));
  const only = (op: string) => lines.every((line) => line.op === op);
  const what = only('read') ? 'reads' : only('write') ? 'writes' : 'requests';
  return { text: strings.keepSending(clients, clients.length, what), processes: clients };
}

function tally([sent = 0, done = 0, failed = 0, unknown = 0]: readonly number[]): Fate {
  const waiting = sent - done - failed - unknown;
  const parts = [
    done > 0 && strings.countDone(done),
    failed > 0 && strings.countFailed(failed),
    unknown > 0 && strings.countUnknown(unknown),
    waiting > 0 && strings.countWaiting(waiting),
  ];
  return { text: parts.filter(Boolean).join(', '), tone: failed + unknown > 0 ? 'failed' : done > 0 ? 'done' : 'open' };
}
