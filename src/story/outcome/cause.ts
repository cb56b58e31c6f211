/** Traces work that is not done to its cause: a stopped process, a lost message or a late answer. */

import { areSameWords, asSaid, type Words } from '#say';
import * as strings from '#strings/work.ts';
import { present } from '../../core/base/assert.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined, timeText } from '../../core/base/words.ts';
import type { Fault, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { tellObstacles, tellWorstCut } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import { extraRun, RUN_WORK } from '../extra-run.ts';
import { endsOf, fateOf } from '../find-messages.ts';
import { processesIn } from '../moments/labels.ts';
import { isRoutine } from '../notable.ts';
import { isAction } from '../origin.ts';
import { tellLost } from '../path/message-words.ts';
import { dated } from '../standing.ts';
import type { Setback } from '../why/setback.ts';
import { exchangeOf, setbacksOf } from '../why/waits.ts';
import { type Entry, plannedAccountOf } from './account.ts';
import { tellLateAnswer } from './late-answer.ts';
import { tellHindrance, tellWait } from './tell-account.ts';

/** The earliest job that still waits, or else the earliest that failed. */
export function firstUndone(entries: readonly Entry[]): Job | undefined {
  const jobs = entries.flatMap(({ undone }) => [...undone.values()]);
  return jobs.find(({ status }) => status === 'waiting') ?? jobs[0];
}

/**
 * The cause of the first undone job. A fault may hit work that had already failed, so this reruns the scenario without
 * the later faults to rule them out. The sentence still describes only this run.
 */
export function* firstCauseOf(run: Simulation, entries: readonly Entry[]): Pieces<Words> {
  const { scenario } = run;
  const job = firstUndone(entries);
  const entry = entries.find(({ undone }) => job && [...undone.values()].includes(job));
  if (job === undefined || entry === undefined || job.reason !== undefined) return causeOf(run, job);
  const isSameJob = ({ from, process, status }: Job) =>
    from === job.from && status === job.status && (entry.work.isOngoing || process === job.process);
  const outages = scenario.faults
    .filter((fault) => fault.at > job.from && isOutageAt(fault, job.until ?? run.reached))
    .sort((a, b) => b.at - a.at);
  const allowance = { left: RUN_WORK };
  function* failsWithoutFaultsFrom(at: TrueTime): Pieces<boolean> {
    const faults = scenario.faults.filter((fault) => fault.at < at || isAction(run, fault));
    if (faults.length === scenario.faults.length) return false;
    const fewer = yield* extraRun(run, { ...scenario, faults }, allowance);
    const peer =
      fewer && (yield* plannedAccountOf(fewer, allowance)).entries.find(({ work }) => work.id === entry?.work.id);
    return peer?.status === entry?.status && [...(peer?.undone.values() ?? [])].some(isSameJob);
  }
  if (yield* failsWithoutFaultsFrom(0))
    return tellLateAnswer(run, job) || (job.process && tellWait(run, job.process, job.until ?? run.reached)) || '';
  let before: TrueTime | undefined;
  for (const { at } of outages) {
    if (!(yield* failsWithoutFaultsFrom(at))) break;
    before = at;
  }
  if (before === undefined) return causeOf(run, job);
  // Prefer the obstacle at the end of the run, unless it is one of the faults that came too late to matter.
  const latest = causeOf(run, job);
  const named = processesIn(run, asSaid(latest).data);
  const isNamed = (fault: Fault) => (fault.kind !== 'crash' && fault.kind !== 'pause') || named.includes(fault.process);
  return outages.some((fault) => fault.at >= before && isNamed(fault)) ? causeOf(run, job, before) : latest;
}

function isOutageAt(fault: Fault, at: TrueTime): boolean {
  return (
    ['crash', 'pause', 'cut', 'partition', 'isolate'].includes(fault.kind) &&
    fault.at <= at &&
    at <= (endOf(fault) ?? at)
  );
}

/** Outages that start at or after `before` are not considered as causes. */
export function causeOf(run: Simulation, job: Job | undefined, before?: TrueTime): Words {
  if (job === undefined) return '';
  const { trace, reached } = run;
  const { process, reason, from, status } = job;
  const until = before === undefined ? (job.until ?? reached) : before - 1;
  const isWaiting = until === reached;
  const end = isWaiting ? until : Math.max(from, until - 1);
  const stopped = (at: TrueTime) => tellObstacles(passingWorld(run, at), undefined, process ? [process] : []);
  const isBlocked = tellHindrance(run, undefined, end) !== '' || stopped(until) !== '';
  const late = isBlocked || status === 'refused' ? '' : tellLateAnswer(run, { ...job, until });
  if (late !== '' || reason !== undefined) return joined([late, reason]);

  const setbacks = status === 'refused' ? [] : setbacksOfJob(run, job);
  const isInForce = (index: number) => isOutageAt(present(run.scenario.faults[index], 'fault'), end);
  const blocked = setbacks.flatMap(({ send, blames }) => (blames.some(isInForce) ? (send ?? []) : []));
  const losses = setbacks
    .flatMap(({ send }) => (send === undefined ? [] : (fateOf(trace, send) ?? [])))
    .filter((id) => trace.kind(id) === 'lost' && (trace.at(id) <= until || trace.word(id) === 'dropped'));
  const lost = losses.find((id) => endsOf(trace, id).to === process) ?? losses[0];
  const meetsCut = eventsOfKind(trace, 'lost').some((id) => trace.word(id) === 'cut' && trace.at(id) >= from);
  const hindrance = (at: TrueTime) => {
    const text = tellHindrance(run, process, at);
    return !meetsCut && areSameWords(text, tellWorstCut(passingWorld(run, at))) ? '' : text;
  };
  const wait = hindrance(end);
  const tellAt = before === undefined ? strings.atTime : strings.beforeTime;
  const datedWait = wait === '' || areSameWords(wait, hindrance(reached)) ? wait : dated(wait, before ?? end, tellAt);
  // Blame the lost message, not an outage at the end of the run that the operation never ran into.
  if (
    lost !== undefined &&
    blocked.length === 0 &&
    (!isBlocked ||
      ('operation' in job && Object.values(endsOf(trace, lost)).some((id) => id === process) && stopped(until) === ''))
  )
    return joined([tellLost(run, lost), !isBlocked && isWaiting && wait]);

  const obstacles = tellBlockers(
    run,
    blocked.filter((send) => stopped(until) === '' || endsOf(trace, send).to !== process),
    end,
  );
  if (process && !isWaiting && !areSameWords(stopped(until), stopped(end)))
    return joined([
      obstacles && dated(obstacles, until, strings.beforeTime),
      strings.forgetsIt(process, timeText(until)),
    ]);
  if (stopped(end) !== '') return joined([obstacles, datedWait]);
  return joined([datedWait, isWaiting && !namesTrouble(run, wait, end) && obstacles]);
}

/**
 * The setbacks of the messages that a job waits for: those sent when it became due, and those that its process sends
 * from timers.
 */
function setbacksOfJob(run: Simulation, { process, from, until = run.reached, isUnsent }: Job): readonly Setback[] {
  const trace = run.trace.prefix(run.trace.countAt(until));
  const first = trace.countAt(from - 1);
  const lane = trace.lanes.indexOf(process ?? '');
  const isFirst = (send: EventId) =>
    !isRoutine(run, send) &&
    (trace.at(send) === from
      ? lane < trace.serverCount || trace.from(send) === lane
      : trace.from(send) === lane && trace.kind(Math.max(0, trace.cause(send))) !== 'receive');
  const past = { trace, scenario: run.scenario, now: until };
  return isUnsent ? [] : setbacksOf(past, exchangeOf(trace, first, isFirst), lane, true);
}

/** Describes the receivers that the sender of the first of these messages cannot reach. */
function tellBlockers(run: Simulation, blocked: readonly EventId[], at: TrueTime): Words {
  const links = blocked.map((send) => endsOf(run.trace, send));
  return tellObstacles(
    passingWorld(run, at),
    links[0]?.from,
    links.map(({ to }) => to),
  );
}

/** Whether a sentence names a process that is stopped, or both ends of a cut link. */
function namesTrouble(run: Simulation, words: Words, at: TrueTime): boolean {
  const { processes, links } = passingWorld(run, at);
  const named = processesIn(run, asSaid(words).data);
  return (
    processes.some(({ id, status }) => status !== 'up' && named.includes(id)) ||
    links.some(({ cut, from, to }) => cut && named.includes(from) && named.includes(to))
  );
}
