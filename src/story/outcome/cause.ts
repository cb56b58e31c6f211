/** Traces work that is not done to its cause, from the run alone: a stopped process, a lost message or a late answer. */

import * as strings from '#strings/work.ts';
import { joined, timeText } from '../../core/base/words.ts';
import { isCut, tellObstacles, withStatus } from '../../core/sim/define/obstacles.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { endsOf } from '../find-messages.ts';
import { isRoutine } from '../notable.ts';
import { tellLost } from '../path/message-words.ts';
import { type Entry, longestWait } from './account.ts';
import { tellLateAnswer } from './late-answer.ts';
import { tellHindrance } from './tell-account.ts';

export interface Cause {
  readonly text: string;
  /** The part of `text` that says what the job waits for. */
  readonly wait: string;
  /** It still waits at the end of the run. */
  readonly isWaiting?: boolean;
}

/** The earliest job that still waits, or else the earliest that failed. */
export function firstUndone(entries: readonly Entry[]): Job | undefined {
  const jobs = entries.flatMap(({ undone }) => [...undone.values()]);
  return jobs.find(({ status }) => status === 'waiting') ?? jobs[0];
}

export function causeOf(run: Simulation, entries: readonly Entry[], job = firstUndone(entries)): Cause {
  if (job === undefined) return { text: '', wait: '' };
  const { trace, reached } = run;
  const { process, reason, from, until = reached } = job;
  const own = process === undefined ? [] : [process];
  // Just before a job is given up, its process still waits, unless a crash of that process is what ends it.
  const hasCrashed = withStatus(passingWorld(run, until), 'crashed', own).length > 0;
  const end = hasCrashed || until === reached ? until : Math.max(from, until - 1);
  const lost = reason === undefined && job.status !== 'refused' ? finalLoss(run, job) : undefined;
  const usual = longestWait(entries.find(({ undone }) => [...undone.values()].includes(job))?.work.jobs ?? []);
  const onset = Math.min(end, lost === undefined ? (usual > 0 ? from + 2 * usual : end) : trace.at(lost));
  const dated = (at: TrueTime) => {
    const text = tellHindrance(run, process, at);
    return text === '' || text === tellHindrance(run, process, reached) ? text : strings.atTime(timeText(at), text);
  };
  const [before, after] = [onset, end].map((at) => tellHindrance(run, undefined, at));
  const isBlocked = after !== '' || tellObstacles(passingWorld(run, end), undefined, own) !== '';
  // What is out of order at the end is the cause only if it was so when the job began to fail.
  if (lost !== undefined && !isStillLost(run, lost, end)) {
    const wait = isBlocked || end < reached ? '' : dated(end);
    return { text: joined([tellLost(run, lost), wait]), wait, isWaiting: end === reached };
  }
  const atOnset = lost === undefined && before !== '' && before !== after && isStillSo(run, onset, end);
  const late = !isBlocked && job.status !== 'refused' ? tellLateAnswer(run, job) : '';
  const wait = late ? joined([late, reason]) : (reason ?? (dated(atOnset ? onset : end) || dated(from)));
  return { text: wait, wait, isWaiting: end === reached };
}

/** The first message that is sent for the job and lost, while no later one of its type arrives from that sender. */
function finalLoss(run: Simulation, { process, from, until = run.reached, isUnsent }: Job): EventId | undefined {
  const { trace } = run;
  const first = trace.countAt(from - 1);
  const end = isUnsent ? first : trace.countAt(until);
  const lane = trace.lanes.indexOf(process ?? '');
  const invoke = trace.calls(first, end).find((id) => trace.kind(id) === 'invoke' && trace.lane(id) === lane);
  const caused = new Set([invoke]);
  const losses = new Map<string, EventId>();
  for (let id = first; id < end; id += 1) {
    const cause = trace.cause(id);
    if (caused.has(cause) || (invoke === undefined && trace.at(id) === from)) caused.add(id);
    const kind = trace.kind(id);
    if (kind !== 'lost' && kind !== 'receive') continue;
    const key = `${trace.from(id) === lane && invoke !== undefined ? '' : trace.subject(id)} ${trace.word(cause)}`;
    if (kind === 'receive' && trace.at(cause) > trace.at(trace.cause(losses.get(key) ?? id))) losses.delete(key);
    else if (kind === 'lost' && caused.has(id) && !losses.has(key) && !isRoutine(run, cause)) losses.set(key, id);
  }
  const all = [...losses.values()];
  return all.find((id) => trace.to(id) === lane) ?? all[0];
}

function isStillLost(run: Simulation, lost: EventId, at: TrueTime): boolean {
  const world = passingWorld(run, at);
  const { from, to } = endsOf(run.trace, lost);
  const reason = run.trace.word(lost);
  return reason === 'cut'
    ? isCut(world, from, to)
    : reason === 'crashed' && withStatus(world, 'crashed', [to]).length > 0;
}

/** Whether each process and link that is out of order at the first time still is at the second. */
function isStillSo(run: Simulation, first: TrueTime, second: TrueTime): boolean {
  const [before = [], after = []] = [first, second].map((at) => {
    const { processes, links } = passingWorld(run, at);
    return [...processes.map(({ status }) => status !== 'up'), ...links.map(({ cut }) => cut)];
  });
  return before.every((isOut, index) => !isOut || after[index]);
}
