/** The one reason that follows a verdict. */

import { alreadySays, replaced, type Words } from '#say';
import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { firstSentences, joined, timeText, withoutStop } from '../../core/base/words.ts';
import type { TrueTime } from '../../core/model/scenario.ts';
import { tellObstacles } from '../../core/sim/define/obstacles.ts';
import { eventsOfKind, operationJobs } from '../../core/sim/define/work.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Job } from '../../core/sim/protocol/work.ts';
import type { Comparison } from '../effects/compare-runs.ts';
import { isWorse } from '../effects/difference.ts';
import { gainedIn } from '../effects/work-gained-or-failed.ts';
import { nameOfFaults } from '../faults/fault-name.ts';
import { tellMoot } from '../moments/tell-fault.ts';
import { withNames } from '../names.ts';
import { isRoutine } from '../notable.ts';
import { lastDoneAt } from '../outcome/account.ts';
import { causeOf, firstUndone } from '../outcome/cause.ts';
import { PROBE } from '../outcome/probe.ts';
import { tellHindrance } from '../outcome/tell-account.ts';
import { dated, firstBroken } from '../standing.ts';
import { whyOf } from '../why/why.ts';
import { addedFaults } from './edits.ts';
import { reasonFor, tellNoArrival } from './no-effect.ts';
import { beginOf } from './other-lines.ts';
import { endsAlike } from './tell-result.ts';
import { whyUnused } from './unused-setting.ts';

/** For an edit after which every process does the same. */
export function* whyNothing(run: Simulation, before: Simulation, faults: readonly number[]): Pieces<Words | undefined> {
  const [index, second] = faults;
  const fault = run.scenario.faults[index ?? -1];
  if (index === undefined || fault === undefined) {
    const deleted = addedFaults(before, run.scenario);
    if (deleted.length === 0) return yield* whyUnused(run, before);
    const reason = yield* whyNothing(before, run, deleted);
    return reason && strings.didNothing(reason);
  }
  if (second !== undefined) return undefined;
  if (beginOf(run, index) === undefined) return firstSentences(tellMoot(run, fault), 2);
  const own = whyOf(run, before, faults, true)?.text;
  // A protocol knows best what its clocks are for.
  if (own && (fault.kind === 'skew' || (fault.kind === 'drift' && run.protocol.logicalClock))) return own;
  const reason = tellNoArrival(run, before, index) ?? reasonFor(run, index, true);
  return reason ?? (joined([tellEarlierMessages(before, startOf(run, faults)), own]) || undefined);
}

/**
 * `isWorseAtAll`: something has got worse, if too little for a verdict. That enough processes remain then explains
 * nothing. `outcome` is told anyway.
 */
export function whyThisVerdict(
  comparison: Comparison,
  faults: readonly number[],
  isWorseAtAll: boolean,
  outcome: Words,
): Words | undefined {
  const { difference, now, other } = comparison;
  const why = (isTolerated: boolean) => whyOf(now.run, other.run, faults, isTolerated, isWorseAtAll)?.text;
  if (difference === 'better') return undefined;
  if (difference === 'slower') return why(false) ?? why(true);
  if (isWorse(difference)) return why(false) ?? tellNewFailure(comparison, faults, outcome);
  // Beside more damage, that the fault is tolerated would be no reason.
  if (difference === 'same' && !endsAlike(comparison)) return why(false) ?? (isWorseAtAll ? undefined : why(true));
  if (faults.length > 0) return joined([tellEarlierWork(comparison, faults), why(true)]) || undefined;
  if (comparison.changes.some(({ kind }) => kind === 'faster')) return undefined;
  const former = whyOf(other.run, now.run, addedFaults(other.run, now.run.scenario), true, isWorseAtAll)?.text;
  return former && strings.didNoHarm(former);
}

/** Whether the faults do nothing worse, and act only after a claim has broken. */
export function breaksBefore({ now: { run }, difference }: Comparison, faults: readonly number[]): boolean {
  const { at = null, type } = firstBroken(run) ?? {};
  return difference === 'same' && type === 'safety' && at !== null && at < startOf(run, faults);
}

/** The outcome may be about other damage, or about a job that fails without the edit too. */
function tellNewFailure(
  { now, other, finding }: Comparison,
  faults: readonly number[],
  outcome: Words,
): Words | undefined {
  const fault = now.run.scenario.faults[faults[0] ?? -1];
  const client = finding?.undone?.process ?? '';
  if (fault?.kind === 'crash' && fault.process === client && now.run.scenario.clients.includes(client))
    return strings.clientIsDown(client);
  const cause = finding?.undone && newCauseOf(now.run, other.run, finding.undone, startOf(now.run, faults));
  const isOnlyName = withoutStop(withNames(now.run, cause ?? '')) === nameOfFaults(now.run, faults);
  return cause && !isOnlyName && !alreadySays(outcome, cause) ? cause : undefined;
}

/** What holds the job up at its end, unless that is so without the edit too. Then it is what was in its way at first. */
function newCauseOf(run: Simulation, before: Simulation, job: Job, start: TrueTime): Words {
  const { process, from, until = run.reached } = job;
  const cause = causeOf(run, job);
  const usual = tellHindrance(before, process, until === run.reached ? until : Math.max(from, until - 1));
  if (usual === '' || !alreadySays(cause, usual)) return cause;
  const at = Math.max(from, start);
  const obstaclesIn = (one: Simulation) => tellObstacles(passingWorld(one, at), process, one.scenario.processes);
  const added = replaced(obstaclesIn(run), obstaclesIn(before));
  return added && dated(added, at);
}

/** The planned work, without what is ongoing, such as having a leader. */
function tellEarlierWork({ now, other }: Comparison, faults: readonly number[]): Words | undefined {
  const entries = now.entries.filter(({ work }) => !work.isOngoing && work.id !== PROBE);
  const start = startOf(now.run, faults);
  const at = lastDoneAt({ ...now, entries });
  if (entries.length > 0 && entries.every(({ status }) => status === 'done') && at > 0 && at < start)
    return strings.workIsDoneEarlier(timeText(at));
  const jobs = operationJobs(now.run);
  const last = jobs.reduce(
    (most, { status, until = Infinity }) => Math.max(most, status === 'done' ? until : Infinity),
    0,
  );
  return jobs.length > 0 && last < start
    ? strings.requestsAreDoneEarlier(timeText(last))
    : tellEarlierMessages(now.run, start) && tellEarlierMessages(other.run, start);
}

/** All that is sent from `start` on is routine. */
function tellEarlierMessages(run: Simulation, start: TrueTime): Words | undefined {
  const last = eventsOfKind(run.trace, 'send').findLast((id) => !isRoutine(run, id));
  const at = last === undefined ? start : run.trace.at(last);
  return at < start ? strings.messagesAreSentEarlier(timeText(at)) : undefined;
}

/** For a system with clients, none of which asks for anything while the edit acts. */
export function tellUntested(run: Simulation, faults: readonly number[]): Words | undefined {
  const start = startOf(run, faults);
  const isTested = operationJobs(run).some(({ until = Infinity }) => until >= start);
  return run.scenario.clients.length > 0 && !isTested ? strings.noRequestTests : undefined;
}

/** For an edit after which work gets done that did not before: what held that work up. */
export function tellFormerFailure({ difference, now, other, avoided }: Comparison): Words | undefined {
  const cause = difference === 'better' && !avoided && causeOf(other.run, firstUndone(gainedIn(now, other)));
  return cause ? strings.beforeTheEdit(cause) : undefined;
}

/** When the first of the faults acts; 0 for any other edit. */
function startOf(run: Simulation, faults: readonly number[]): TrueTime {
  const begins = faults.flatMap((index) => beginOf(run, index) ?? []);
  return begins.length > 0 ? run.trace.at(Math.min(...begins)) : 0;
}
