/** Sentences on work that is not done: how much, for how long, and what it waits for. */
import { areSameWords, type Words } from '#say';
import * as strings from '#strings/work.ts';
import { joined, roundedLength } from '../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import { underChanges } from '../../core/sim/changes/assumed-rules.ts';
import { tellObstacles, tellWorstCut, withStatus } from '../../core/sim/define/obstacles.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Wait } from '../../core/sim/protocol/work.ts';
import { type Account, type Entry, lastDoneAt } from './account.ts';

export function tellEntries(entries: readonly Entry[]): Words {
  return joined(entries.map(({ work, tally }) => work.tell(tally)));
}

/** Leaves out the work whose own sentence counts them. */
export function tellUnsent(entries: readonly Entry[]): Words {
  const count = entries
    .filter(({ work, tally }) => areSameWords(work.tell(tally), work.tell({ ...tally, unsent: 0 })))
    .reduce((sum, { tally }) => sum + tally.unsent, 0);
  return count > 0 ? strings.neverSent(count) : '';
}

/** What running on has shown about the jobs that wait at the end. */
export function tellLater(account: Account, entries: readonly Entry[]): Words {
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
  // Ongoing work has no end that more time could reach.
  const still = entries.every(({ work }) => work.isOngoing) ? strings.stillUndone : strings.stillSo;
  return (isSame ? still : strings.partlyLater)(roundedLength(later.reached - run.reached));
}

/** What the process waits for, or else all that is out of order. */
export function tellHindrance(run: Simulation, process: ProcessId | undefined, at: TrueTime): Words {
  const world = passingWorld(run, at);
  const own = process && (tellObstacles(world, undefined, [process]) || tellWait(run, process, at));
  return own || joined([tellObstacles(world, undefined, run.scenario.processes), tellWorstCut(world)]);
}

/** What a process that is up waits for, and which of the processes that it needs are down or out of reach. */
export function tellWait(run: Simulation, process: ProcessId, at: TrueTime): Words | undefined {
  const wait = waitAt(run, process, at);
  return wait && joined([wait.text, tellObstacles(passingWorld(run, at), wait.via ?? process, wait.needs ?? [])]);
}

export function waitAt(run: Simulation, process: ProcessId, at: TrueTime): Wait | undefined {
  const { protocol, scenario, trace } = run;
  const world = passingWorld(run, at);
  if (withStatus(world, 'up', [process]).length === 0) return undefined;
  const past = trace.prefix(trace.countAt(at));
  return underChanges(run, past.length - 1, () => protocol.waitsFor?.(process, world, { scenario, trace: past }));
}
