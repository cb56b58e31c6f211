/** Sentences on work that is not done: how much, for how long, and what it waits for. */
import * as strings from '#strings/work.ts';
import { joined, roundedLength, timeText } from '../../core/base/words.ts';
import { tellObstacles, tellWorstCut, withStatus } from '../../core/sim/define/obstacles.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { ProcessId, TrueTime } from '../../core/sim/scenario.ts';
import { type Account, type Entry, lastDoneAt } from './account.ts';

export function tellEntries(entries: readonly Entry[]): string {
  return joined(entries.map(({ work, tally }) => work.tell(tally)));
}

export function tellUnsent(entries: readonly Entry[]): string {
  const count = entries.flatMap(({ undone }) => [...undone.values()]).filter(({ isUnsent }) => isUnsent).length;
  return count > 0 ? strings.neverSent(count) : '';
}

/** What running on has shown about the jobs that wait at the end. */
export function tellLater(account: Account, entries: readonly Entry[]): string {
  const { run, later } = account;
  if (later === undefined || entries.every(({ tally }) => tally.waiting === 0)) return '';
  const waiting = entries.flatMap(({ jobs }) =>
    [...jobs.values()].filter(({ until = Infinity }) => until > run.reached),
  );
  if (waiting.length === 0) return '';
  if (waiting.every(({ status }) => status === 'done'))
    return strings.doneLater(roundedLength(lastDoneAt({ ...account, entries }) - run.reached));
  if (waiting.some(({ status }) => status === 'refused')) return '';
  const isSame = waiting.every(({ status }) => status === 'waiting' || status === 'abandoned');
  return (isSame ? strings.stillSo : strings.partlyLater)(roundedLength(later.reached - run.reached));
}

/** Why the first job that still waits is not done, or else the first that failed. */
export function tellWhy(run: Simulation, entries: readonly Entry[]): string {
  const jobs = entries.flatMap(({ undone }) => [...undone.values()]);
  const waiting = jobs.find(({ status }) => status === 'waiting');
  const failed = jobs.find(({ status }) => status === 'refused' || status === 'abandoned');
  return (waiting && tellJob(run, waiting)) || (failed && tellJob(run, failed)) || '';
}

function tellJob(run: Simulation, { process, reason, from, until = run.reached }: Job): string {
  if (reason !== undefined) return reason;
  const atEnd = tellHindrance(run, process, run.reached);
  // Just before a job is given up, its process still waits, unless a crash of that process is what ends it.
  const hasCrashed = withStatus(passingWorld(run, until), 'crashed', process ? [process] : []).length > 0;
  for (const at of [hasCrashed || until === run.reached ? until : Math.max(from, until - 1), from]) {
    const text = tellHindrance(run, process, at);
    if (text !== '') return text === atEnd ? text : strings.atTime(timeText(at), text);
  }
  return '';
}

/** What the process waits for, or else all that is out of order. */
export function tellHindrance(run: Simulation, process: ProcessId | undefined, at: TrueTime): string {
  const world = passingWorld(run, at);
  const own = process && (tellObstacles(world, undefined, [process]) || tellWait(run, process, at));
  return own || joined([tellObstacles(world, undefined, run.scenario.processes), tellWorstCut(world)]);
}

/** What a process that is up waits for, and which of the processes that it needs are down or out of reach. */
export function tellWait(run: Simulation, process: ProcessId, at: TrueTime): string | undefined {
  const { protocol, scenario, trace } = run;
  const world = passingWorld(run, at);
  if (withStatus(world, 'up', [process]).length === 0) return undefined;
  const wait = protocol.waitsFor?.(process, world, { scenario, trace: trace.prefix(trace.countAt(at)) });
  return wait && joined([wait.text, tellObstacles(world, wait.via ?? process, wait.needs ?? [])]);
}
