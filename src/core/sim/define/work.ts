/** The usual kinds of work: clients' operations, and a service that should always be there. */
import type { Words } from '#say';
import * as strings from '#strings/work.ts';
import { countWhile } from '../../base/count-while.ts';
import type { Micros, ProcessId, TrueTime } from '../../model/scenario.ts';
import type { Trace } from '../../model/trace/trace.ts';
import type { EventId, EventKind, Operation, OperationInput } from '../../model/trace/trace-event.ts';
import type { ClientRequest } from '../engine/requests.ts';
import { writeScript } from '../engine/script.ts';
import type { RunSoFar } from '../protocol/presentation.ts';
import type { Job, Tally, Work } from '../protocol/work.ts';

export interface OperationJob extends Job {
  readonly input: OperationInput;
  /** undefined: the client never began it. */
  readonly operation: Operation | undefined;
}

/** A client may skip requests. An operation's own request is looked for among this many. */
const LOOK_AHEAD = 8;

/** The default work of a protocol: writes and reads, or operations if there are other kinds. */
export function operationWork(run: RunSoFar, jobs: readonly OperationJob[] = operationJobs(run)): readonly Work[] {
  // With custom operations, count all together: a reader takes "3 operations" to include writes and reads.
  const isMixed = jobs.some(({ input }) => input.args !== undefined);
  return (['write', 'read', 'operation'] as const).map((id) => ({
    id,
    jobs: jobs.filter(({ input: { op } }) => id === (isMixed ? 'operation' : op === 'read' ? op : 'write')),
    tell: (tally) => tellOperations(id, tally),
    wait: strings.waitForOne(id),
  }));
}

function tellOperations(noun: string, { planned, done, refused }: Tally): Words {
  const unanswered = planned - done - refused;
  if (done === planned) return strings.allAnswered(noun, planned);
  if (unanswered === planned) return strings.noneAnswered(noun, planned);
  if (refused === 0) return strings.someUnanswered(noun, unanswered, planned);
  if (unanswered === 0) return strings.someFailed(noun, refused, planned);
  return strings.failedAndUnanswered(noun, refused, unanswered, planned);
}

/** A job for each planned request of a finished run, also for those that waited behind another and never began. */
export function operationJobs({ scenario, trace }: RunSoFar): readonly OperationJob[] {
  const { requests } = writeScript(scenario);
  const planned: ClientRequest[] = [];
  for (let next = requests.get(0); next && next.at <= scenario.duration; next = requests.get(planned.length))
    planned.push(next);
  const { operations } = trace;
  const jobs = trace.lanes.flatMap((id) => {
    const [asked, begun] = [planned.filter((one) => one.client === id), operations.filter((one) => one.client === id)];
    return asked.length + begun.length === 0 ? [] : jobsOfClient(trace, id, asked, begun);
  });
  return jobs.sort((a, b) => a.from - b.from);
}

/** The steps with which a client stops waiting. `report` tells its user of a timeout. */
const GIVING_UP = ['give-up', 'report'];

function jobsOfClient(
  trace: Trace,
  process: ProcessId,
  requests: readonly ClientRequest[],
  operations: readonly Operation[],
): readonly OperationJob[] {
  const timesOf = (events: readonly EventId[]) =>
    events.filter((id) => trace.lanes[trace.lane(id)] === process).map((id) => trace.at(id));
  const crashes = timesOf(eventsOfKind(trace, 'crash'));
  const restarts = timesOf(eventsOfKind(trace, 'restart'));
  const stops = [...crashes, ...GIVING_UP.flatMap((name) => timesOf(trace.steps(name)))].sort((a, b) => a - b);
  /** When a crash makes the client forget a request that was due at `at`. */
  const forgottenAt = (at: TrueTime) =>
    Math.max(at, crashes[restarts.filter((one) => one <= at).length] ?? Number.POSITIVE_INFINITY);
  const begun = new Set<ClientRequest | undefined>();
  let first = 0;
  let freeAt = 0;
  const jobs = operations.map((operation): OperationJob => {
    const { invoke, status, op, key } = operation;
    const isGone = (one: ClientRequest | undefined) => one && (begun.has(one) || forgottenAt(one.at) <= invoke);
    while (isGone(requests[first])) first += 1;
    const due = requests.slice(first, first + LOOK_AHEAD).filter((one) => one.at <= invoke && !begun.has(one));
    const request = due.find((one) => one.op === op && one.key === key) ?? due[0];
    begun.add(request);
    const from = request?.at ?? invoke;
    const job = { process, from, readyAt: Math.min(Math.max(from, freeAt), invoke), input: operation, operation };
    const until = operation.return ?? stops[countWhile(stops, (at) => at <= invoke)];
    freeAt = until ?? invoke;
    if (status === 'unknown') return { ...job, until, status: until === undefined ? 'waiting' : 'abandoned' };
    return { ...job, until, status: status === 'ok' ? 'done' : 'refused' };
  });
  const rest = requests
    .filter((one) => !begun.has(one))
    .map((input): OperationJob => {
      const job = { process, from: input.at, input, operation: undefined, isUnsent: true };
      const until = forgottenAt(input.at);
      return Number.isFinite(until) ? { ...job, status: 'abandoned', until } : { ...job, status: 'waiting' };
    });
  return [...jobs, ...rest];
}

/** The wait that outcomes and effects tell. Zero unless the job is done. */
export function waitOf({ status, from, readyAt = from, until = readyAt }: Job): Micros {
  return status === 'done' ? until - readyAt : 0;
}

export function longestWait(jobs: readonly Job[]): Micros {
  return jobs.reduce((most, job) => Math.max(most, waitOf(job)), 0);
}

/** Ongoing work that should happen again and again: a job for each gap between two `times`, and one after the last. */
export function recurringJobs(times: readonly TrueTime[], process: ProcessId | undefined): readonly Job[] {
  return [0, ...times].map((from, index) => ({
    id: String(index),
    process,
    from,
    until: times[index],
    status: index < times.length ? 'done' : 'waiting',
  }));
}

export function eventsOfKind(trace: Trace, kind: EventKind): readonly EventId[] {
  const found: EventId[] = [];
  for (let id = trace.next(kind, 0); id < trace.length; id = trace.next(kind, id + 1)) found.push(id);
  return found;
}
