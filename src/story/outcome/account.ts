/** The account of a finished run: the work that was planned, done, refused and left waiting (docs/effects.md). */

import type { Words } from '#say';
import { isBroken } from '#strings/moments.ts';
import * as strings from '#strings/work.ts';
import { memoizePieces } from '../../core/base/memoize.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined, lengthText } from '../../core/base/words.ts';
import type { Micros, Scenario, TrueTime } from '../../core/model/scenario.ts';
import { MAX_DURATION } from '../../core/scenario/limits.ts';
import { underChanges } from '../../core/sim/changes/assumed-rules.ts';
import { operationWork } from '../../core/sim/define/work.ts';
import { endOf } from '../../core/sim/engine/script.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { OutcomeTelling } from '../../core/sim/protocol/telling.ts';
import type { Job, Tally, Work } from '../../core/sim/protocol/work.ts';
import { type Allowance, extraRun } from '../extra-run.ts';
import { endsHeld } from '../goal.ts';
import { datedFinding, firstBroken } from '../standing.ts';
import { failedProbe } from './probe.ts';
import { isStillDisturbed, runAhead } from './run-ahead.ts';

export interface Account {
  readonly run: Simulation;
  /** The protocol's own words on the end, or the harm that only `ahead` shows. */
  readonly told: OutcomeTelling | undefined;
  /** The kinds of work that have jobs. */
  readonly entries: readonly Entry[];
  /** `short`: work is refused, abandoned or stuck. `pending`: work waits, and more time would do it. */
  readonly status: 'done' | 'pending' | 'short';
  /** The same run for longer, if something was undecided at the end. */
  readonly later: Simulation | undefined;
  /** The run with more time and work, if this one might end well by luck. */
  readonly ahead?: Simulation | undefined;
}

export interface Entry {
  readonly work: Work;
  /** At the end of the run, without ongoing jobs that are merely under way. */
  readonly tally: Tally;
  /** Each job by its key, as it stands after running on. */
  readonly jobs: ReadonlyMap<string, Job>;
  /** The jobs of the tally that are not done, as they stand at the end of the run. */
  readonly undone: ReadonlyMap<string, Job>;
  readonly status: Account['status'];
}

/** A run goes on for twice its duration, within these bounds: timeouts can be longer than a short run. */
const RUN_ON = { least: 2_000_000, most: 20_000_000 } as const;

export function* accountOf(run: Simulation, allowance?: Allowance): Pieces<Account> {
  const planned = yield* plannedAccountOf(run, allowance);
  return isStillDisturbed(run) ? yield* accountAhead(planned) : planned;
}

/** If only looking ahead shows harm in one run, the other must look ahead too, or it would seem better by luck. */
export function* accountsOf(
  run: Simulation,
  other: Simulation,
  allowance?: Allowance,
): Pieces<readonly [Account, Account]> {
  const both = [yield* accountOf(run), yield* accountOf(other, allowance)] as const;
  const hasHarmAhead = both.some(({ ahead, told }) => ahead !== undefined && told?.result === 'allowed');
  return hasHarmAhead ? [yield* accountAhead(both[0]), yield* accountAhead(both[1])] : both;
}

const accountAhead = memoizePieces(withHarmAhead, ({ run }) => [run]);

/** Cheaper, because it does not ask what more time and work would bring. The entries and the status are the same. */
export const plannedAccountOf = memoizePieces(readAccount);

/** It has its own allowance, so that a run's colour does not depend on who asks first. */
function* withHarmAhead(account: Account): Pieces<Account> {
  const { run, told, status } = account;
  if (status === 'short' || (told && told.result !== 'fine') || firstBroken(run) || endsHeld(run)) return account;
  const ahead = yield* runAhead(run, runOnUntil(run));
  const harm = ahead && (yield* tellHarm(ahead));
  if (!harm) return { ...account, ahead };
  return { ...account, ahead, told: { result: 'allowed', text: strings.ifGoesOnTo(lengthText(ahead.reached), harm) } };
}

/** Empty if the run ends well, or only needs more time. */
function* tellHarm(run: Simulation): Pieces<Words> {
  const broken = firstBroken(run);
  if (broken !== undefined) return isBroken(datedFinding(run, broken));
  const told = toldOutcome(run);
  if (told?.result === 'allowed') return told.text;
  const { entries } = yield* plannedAccountOf(run);
  return joined(entries.map(({ status, work, tally }) => status === 'short' && work.tell(tally)));
}

function* readAccount(run: Simulation, allowance?: Allowance): Pieces<Account> {
  const { scenario, reached } = run;
  const works = yield* workOf(run);
  const told = toldOutcome(run);
  const isOpen = told?.result === 'open' || works.some(({ jobs }) => jobs.some(({ status }) => status === 'waiting'));
  const duration = runOnUntil(run);
  const goesOn = isOpen && duration > reached && !endsHeld(run);
  const later = goesOn ? yield* extraRun(run, { ...scenario, duration }, allowance) : undefined;
  const laterWorks = later && (yield* workOf(later));
  const entries = works
    .map((work) => entryOf(run, work, laterWorks && (laterWorks.find(({ id }) => id === work.id)?.jobs ?? [])))
    .filter(({ tally }) => tally.planned > 0);
  const isProbed = duration > reached && !endsHeld(run) && entries.every(({ status }) => status === 'done');
  const probe = isProbed ? yield* failedProbe(run, duration, allowance) : undefined;
  if (probe !== undefined) entries.push(entryOf(run, probe, undefined));
  const status = (['short', 'pending'] as const).find((one) => entries.some((entry) => entry.status === one));
  return { run, told, entries, later, status: status ?? 'done' };
}

export function runOnUntil({ reached }: Simulation): TrueTime {
  return Math.min(reached + Math.min(Math.max(2 * reached, RUN_ON.least), RUN_ON.most), MAX_DURATION);
}

export function toldOutcome(run: Simulation): OutcomeTelling | undefined {
  const tell = () => run.protocol.outcome?.(passingWorld(run, run.reached), run);
  return underChanges(run, run.trace.length, tell);
}

function* workOf(run: Simulation): Pieces<readonly Work[]> {
  // A recording has been judged by its own checker.
  if (run.protocol.momentTimes !== undefined) return [];
  yield* run.trace.readOperations();
  const works = worksOf(run);
  yield;
  return works;
}

export function worksOf(run: Simulation): readonly Work[] {
  return run.protocol.work?.(passingWorld(run, run.reached), run) ?? operationWork(run);
}

function entryOf(run: Simulation, work: Work, laterJobs: readonly Job[] | undefined): Entry {
  const { scenario, reached } = run;
  const later = byKey(laterJobs ?? []);
  const usual = longestSinceDue(work.jobs);
  const isLong = (wait: Micros) => isClearlyLonger(scenario, wait, usual);
  const lastsToEnd = scenario.faults.some((fault) => fault.at < reached && (endOf(fault) ?? 0) >= reached);
  const jobs = new Map<string, Job>();
  const undone = new Map<string, Job>();
  const tally = { planned: 0, done: 0, refused: 0, abandoned: 0, waiting: 0, unsent: 0 };
  let isShort = false;
  for (const [key, job] of byKey(work.jobs)) {
    const final = job.status === 'waiting' ? (later.get(key) ?? job) : job;
    if (job.status === 'waiting') {
      const isStuck = later.has(key) && final.status !== 'done';
      if (work.isOngoing && !isStuck && !isLong((final.until ?? reached) - job.from)) continue;
      // Without a look ahead, or if help comes only after the end, a long wait is an outage.
      isShort ||= isStuck || (!endsHeld(run) && (lastsToEnd || !laterJobs) && isLong(reached - job.from));
    } else isShort ||= job.status !== 'done';
    jobs.set(key, final);
    if (job.status !== 'done') undone.set(key, job);
    tally.planned += 1;
    tally[job.status] += 1;
    if (job.isUnsent && job.status !== 'done') tally.unsent += 1;
  }
  return { work, tally, jobs, undone, status: isShort ? 'short' : tally.waiting > 0 ? 'pending' : 'done' };
}

function byKey(jobs: readonly Job[]): ReadonlyMap<string, Job> {
  const counts = new Map<string, number>();
  return new Map(
    jobs.map((job) => {
      const name = job.id ?? `${job.process} ${job.from}`;
      counts.set(name, (counts.get(name) ?? 0) + 1);
      return [`${name} ${counts.get(name)}`, job];
    }),
  );
}

/** With the time behind the client's earlier operations, which `waitOf` leaves out. */
export function longestSinceDue(jobs: readonly Job[]): Micros {
  return jobs.reduce(
    (most, { status, from, until = from }) => (status === 'done' ? Math.max(most, until - from) : most),
    0,
  );
}

/** By more than a third, and by more than chance can add to two round trips. */
export function isClearlyLonger({ network: { delay } }: Scenario, wait: Micros, usual: Micros): boolean {
  return wait - usual > Math.max(usual / 3, 4 * (delay[1] - delay[0]), delay[1]);
}

/** When the last job is done, which may be after the end of the run. */
export function lastDoneAt({ entries }: Account): number {
  return entries
    .flatMap(({ jobs }) => [...jobs.values()])
    .reduce((last, { status, until = 0 }) => (status === 'done' ? Math.max(last, until) : last), 0);
}
