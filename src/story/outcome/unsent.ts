/** The requests that a finished run has not sent, each with its reason. */
import type { Words } from '#say';
import * as strings from '#strings/world.ts';
import { memoize } from '../../core/base/memoize.ts';
import { timeText } from '../../core/base/words.ts';
import type { Request } from '../../core/model/scenario.ts';
import { operationJobs } from '../../core/sim/define/work.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { timesOf } from '../../core/sim/staging/lines.ts';
import { plannedTimeOf } from '../../core/sim/staging/written.ts';
import { endsHeld } from '../goal.ts';
import { originOf } from '../origin.ts';
import { whyStagedLineFailed } from '../staging/tell-staged.ts';

export interface Unsent {
  /** Its index in the workload. */
  readonly entry: number;
  readonly request: Request;
  readonly reason: Words;
}

/**
 * Covers single requests only. A gallery run's original requests are listed only if, after an edit, their condition is
 * never met or their role is vacant.
 */
export const unsentRequests = memoize(findUnsent);

function findUnsent(run: Simulation): readonly Unsent[] {
  const { gallery, isEdited, ownRequests } = originOf(run);
  // In a run that is played by hand, a request may still come.
  if (run.status !== 'finished' || (gallery && !isEdited) || endsHeld(run)) return [];
  let jobs: ReturnType<typeof operationJobs> | undefined;
  return run.scenario.workload.flatMap((request, entry) => {
    if (!('at' in request.when)) return [];
    const { client, op, key, when } = request;
    const found = (reason: Words | undefined) => (reason ? { entry, request, reason } : []);
    const isOwn = gallery === undefined || ownRequests.includes(request);
    const due = plannedTimeOf(request);
    if (due === undefined) return found(strings.eventNeverComes);
    if (due > run.reached) return found(isOwn ? strings.comesTooLate : undefined);
    const unresolved = whyStagedLineFailed(run, request);
    if (unresolved !== undefined || !isOwn) return found(unresolved);
    if (isSentAtOnce(run, request)) return [];
    jobs ??= operationJobs(run);
    const own = jobs.filter(({ process }) => process === client);
    const job = own.find(
      ({ isUnsent, from, input }) => isUnsent && from === when.at && input.op === op && input.key === key,
    );
    if (job === undefined) return [];
    const isBusy = own.some(({ isUnsent, status }) => !isUnsent && status === 'waiting');
    return found(job.until === undefined ? whyWaiting(run, request, isBusy) : whyForgotten(request, job.until));
  });
}

/** A fast check for the usual case. It avoids computing `operationJobs` for a long run. */
function isSentAtOnce({ scenario, trace }: Simulation, request: Request): boolean {
  const [at] = timesOf(request);
  const lane = trace.lanes.indexOf(request.client);
  const calls = trace.calls(trace.countAt(at - 1), trace.countAt(at));
  const begun = calls.filter((id) => trace.lane(id) === lane && trace.kind(id) === 'invoke');
  const due = scenario.workload.filter((one) => one.client === request.client && timesOf(one)[0] === at);
  return begun.length >= due.length;
}

function whyForgotten(request: Request, at: number): Words {
  return at > timesOf(request)[0]
    ? strings.crashesFirst(request.client)
    : strings.isDownAt(request.client, timeText(at));
}

/** Undefined if nothing blocks the client. It has then accepted the request without recording an operation. */
function whyWaiting(run: Simulation, { client }: Request, isBusy: boolean): Words | undefined {
  const status = passingWorld(run, run.reached).processes.find(({ id }) => id === client)?.status;
  if (status === 'paused') return strings.isPausedToTheEnd(client);
  return isBusy ? strings.isBusyToTheEnd(client) : undefined;
}
