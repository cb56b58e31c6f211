/** Traces work that is not done to its cause: a stopped process, a lost message or a late answer. */

import * as strings from '#strings/work.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined, timeText } from '../../core/base/words.ts';
import { isCut, tellObstacles, tellWorstCut } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { Fault, TrueTime } from '../../core/sim/scenario.ts';
import { extraRun, RUN_WORK } from '../extra-run.ts';
import { endsOf } from '../find-messages.ts';
import { isAction } from '../origin.ts';
import { tellLost } from '../path/message-words.ts';
import { accountOf, type Entry } from './account.ts';
import { tellLateAnswer } from './late-answer.ts';
import { type MissingMessage, missingMessages } from './missing-messages.ts';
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

/**
 * Faults may hit work that has failed already. If it also fails without them, that run shows the cause.
 * `kept`: faults that are known to matter.
 */
export function* firstCauseOf(
  run: Simulation,
  entries: readonly Entry[],
  job = firstUndone(entries),
  kept: readonly number[] = [],
): Pieces<Cause> {
  const { scenario } = run;
  const own = causeOf(run, job);
  const entry = entries.find(({ undone }) => job && [...undone.values()].includes(job));
  if (job === undefined || entry === undefined || own.text === '') return own;
  const since = Math.max(job.from, ...kept.map((index) => scenario.faults[index]?.at ?? 0));
  const outages = scenario.faults
    .filter((fault) => fault.at > since && isOutageAt(fault, job.until ?? run.reached))
    .sort((a, b) => a.at - b.at);
  const allowance = { left: RUN_WORK };
  const { work } = entry;
  function* causeWith(isKept: (fault: Fault) => boolean): Pieces<Cause | undefined> {
    const faults = scenario.faults.filter((fault) => isKept(fault) || isAction(run, fault));
    const fewer =
      faults.length < scenario.faults.length ? yield* extraRun(run, { ...scenario, faults }, allowance) : undefined;
    const peer =
      fewer &&
      (yield* accountOf(fewer, allowance)).entries.find((one) => one.work.id === work.id && one.status !== 'done');
    const same = [...(peer?.undone.values() ?? [])].find(
      ({ from, process }) => from === job?.from && (work.isOngoing || process === job.process),
    );
    return fewer && same && peer?.status === entry?.status ? causeOf(fewer, same) : undefined;
  }
  const supposed = ({ text, wait }: Cause, tell: (text: string) => string): Cause =>
    text !== '' && own.text.startsWith(text)
      ? own
      : { ...own, text: tell(text), wait: own.wait.startsWith(wait) ? wait : tell(wait) };

  const faultless = kept.length === 0 ? yield* causeWith(() => false) : undefined;
  if (faultless !== undefined) return supposed(faultless, (text) => joined([strings.notDueToFaults, text]));
  let cause = own;
  for (const [index, { at }] of [...outages.entries()].reverse()) {
    const earlier = yield* causeWith((fault) => fault.at <= at && !outages.includes(fault, index));
    if (!earlier?.text) break;
    cause = supposed(earlier, (text) => strings.evenWithout(timeText(at), text));
  }
  return cause;
}

export function isOutageAt(fault: Fault, at: TrueTime): boolean {
  return (
    ['crash', 'pause', 'cut', 'partition', 'isolate'].includes(fault.kind) &&
    fault.at <= at &&
    at <= (endOf(fault) ?? at)
  );
}

export function causeOf(run: Simulation, job: Job | undefined): Cause {
  if (job === undefined) return { text: '', wait: '' };
  const { trace, reached } = run;
  const { process, reason, from, until = reached, status } = job;
  const isWaiting = until === reached;
  const plain = (text: string): Cause => ({ text, wait: text, isWaiting });
  const end = isWaiting ? until : Math.max(from, until - 1);
  const stopped = (at: TrueTime) => tellObstacles(passingWorld(run, at), undefined, process ? [process] : []);
  const isBlocked = tellHindrance(run, undefined, end) !== '' || stopped(until) !== '';
  const late = isBlocked || status === 'refused' ? '' : tellLateAnswer(run, job);
  if (late !== '' || reason !== undefined) return plain(joined([late, reason]));

  const missing = status === 'refused' ? [] : missingMessages(run, job);
  const blocked = missing.filter((one) => isStillBlocked(run, one, end));
  const losses = missing.flatMap(({ loss }) => loss ?? []);
  const lost = losses.find((id) => endsOf(trace, id).to === process) ?? losses[0];
  const meetsCut = eventsOfKind(trace, 'lost').some((id) => trace.word(id) === 'cut' && trace.at(id) >= from);
  const hindrance = (at: TrueTime) => {
    const text = tellHindrance(run, process, at);
    return !meetsCut && text === tellWorstCut(passingWorld(run, at)) ? '' : text;
  };
  const dated = (at: TrueTime) =>
    ['', hindrance(reached)].includes(hindrance(at)) ? hindrance(at) : strings.atTime(timeText(at), hindrance(at));
  // What is out of order at the end is no cause of an operation that never met it.
  if (
    lost !== undefined &&
    blocked.length === 0 &&
    (!isBlocked ||
      ('operation' in job && Object.values(endsOf(trace, lost)).some((id) => id === process) && stopped(until) === ''))
  ) {
    const wait = isBlocked || !isWaiting ? '' : hindrance(end);
    return { text: joined([tellLost(run, lost), wait]), wait, isWaiting };
  }

  const obstacles = tellBlockers(
    run,
    blocked.filter(({ send }) => stopped(until) === '' || endsOf(trace, send).to !== process),
    end,
  );
  if (process && !isWaiting && stopped(until) !== stopped(end))
    return plain(joined([obstacles, strings.forgetsIt(process, timeText(until))]));
  if (stopped(end) !== '') return plain(joined([obstacles, dated(end)]));
  const wait = dated(end) || (run.scenario.rules === undefined ? dated(from) : '');
  return plain(joined([wait, isWaiting && !namesTrouble(run, wait, end) && obstacles]));
}

function isStillBlocked(run: Simulation, { send, loss }: MissingMessage, at: TrueTime): boolean {
  const world = passingWorld(run, at);
  const { from, to } = endsOf(run.trace, send);
  const reason = loss === undefined ? 'paused' : run.trace.word(loss);
  return reason === 'cut'
    ? isCut(world, from, to)
    : world.processes.some(({ id, status }) => id === to && status === reason);
}

/** The receivers that the first sender of these messages cannot reach. */
function tellBlockers(run: Simulation, blocked: readonly MissingMessage[], at: TrueTime): string {
  const links = blocked.map(({ send }) => endsOf(run.trace, send));
  return tellObstacles(
    passingWorld(run, at),
    links[0]?.from,
    links.map(({ to }) => to),
  );
}

/** Whether a sentence names a process that is stopped, or both ends of a cut link. */
export function namesTrouble(run: Simulation, text: string, at: TrueTime): boolean {
  const { processes, links } = passingWorld(run, at);
  const words = new Set(text.match(/\w+/g));
  return (
    processes.some(({ id, status }) => status !== 'up' && words.has(id)) ||
    links.some(({ cut, from, to }) => cut && words.has(from) && words.has(to))
  );
}
