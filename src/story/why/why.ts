/**
 * One sentence on why a run does or does not tolerate its added faults. It reads two finished runs and simulates no
 * others.
 */
import { Said, type Words } from '#say';
import * as strings from '#strings/why.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Fault, FaultKind, TrueTime } from '../../core/model/scenario.ts';
import { sendsHitBy } from '../../core/model/trace/fault-hits.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { timersOnly } from '../../core/sim/define/tolerance.ts';
import { eventsOfKind } from '../../core/sim/define/work.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { FaultedRun, FinishedRun, Reason, Tolerance } from '../../core/sim/protocol/tolerance.ts';
import { isLostTo } from '../moments/fault-occurrences.ts';
import { isRoutine } from '../notable.ts';
import { tellCopy, tellMadeUp, tellNoRepeat } from './messages.ts';
import { hitsLeader, tellEnough, tellShortage } from './needs.ts';
import { periodsOf, tellCatchUp, tellIdle, tellRecovery } from './outages.ts';

/** A bare text, without a `Reason` around it, means that the fault is tolerated. */
type Why = Words | Reason | false | undefined;

const OUTAGES: readonly FaultKind[] = ['crash', 'pause', 'cut', 'partition', 'isolate'];
/**
 * With one of these faults, counting the processes that are up and reachable does not show whether there are enough.
 */
const UNCOUNTABLE: readonly FaultKind[] = ['wipe', 'corrupt', 'hold'];

/**
 * `faults` are the indices of the faults that `before` does not have. A temporary outage can have both a harmful reason
 * (the wait) and a tolerated one (its end); `isTolerated` selects which. `isWorse` means that something got worse, even
 * slightly.
 */
export function whyOf(
  run: Simulation,
  before: Simulation,
  faults: readonly number[],
  isTolerated?: boolean,
  isWorse = false,
): Reason | undefined {
  for (const why of reasonsFor(run, before, faults)) {
    if (!why) continue;
    const reason: Reason = typeof why === 'string' || why instanceof Said ? { text: why, isTolerated: true } : why;
    if (reason.isTolerated === (isTolerated ?? reason.isTolerated) && !(isWorse && reason.isOnlyIfHarmless))
      return reason;
  }
  return undefined;
}

/** Yields candidate reasons, the best first. */
function* reasonsFor(run: Simulation, before: Simulation, added: readonly number[]): Generator<Why> {
  const { scenario, trace, protocol, verdicts } = run;
  const applied = new Set(eventsOfKind(trace, 'fault').map((id) => trace.subject(id)));
  const indices = added.filter((index) => applied.has(index));
  const faults = indices.flatMap((index) => scenario.faults[index] ?? []);
  const [fault] = faults;
  if (fault === undefined || run.status !== 'finished') return;
  const tolerance = toleranceOf(run);
  const needs =
    (!scenario.faults.some(({ kind }) => UNCOUNTABLE.includes(kind)) && tolerance?.needs?.(finished(run))) || [];
  const outages = faults.filter(({ kind }) => OUTAGES.includes(kind));
  const periods = periodsOf(run, before, outages);

  const sends = indices.flatMap((index) => sendsHitBy(trace, index));
  const enough = () => ifHarmless(tellEnough(periods, needs));
  if (faults.length === 1) yield ownReason(run, indices[0] ?? 0);
  // A shortage of processes explains a wait, but not a safety violation.
  const isSafe = verdicts.every((one) => one.type !== 'safety' || one.holds !== false);
  if (isSafe) yield harmful(tellShortage(run, periods, needs));
  if (faults.length > 1) {
    if (outages.length === faults.length) yield enough();
  } else if (outages.length > 0) {
    const recoveries = (one: Simulation) => tolerance?.recoveries?.(finished(one)) ?? [];
    yield tellRecovery(periods, recoveries(run), recoveries(before));
    yield tellIdle(run, before, fault);
    if (!hitsLeader(run, periods, needs)) yield enough();
    const losesWork = fault.kind === 'pause' || messagesHit(run, fault, []).some((id) => !isRoutine(run, id));
    const catchUp = tellCatchUp(run, fault);
    yield losesWork ? catchUp : ifHarmless(catchUp);
  } else if (fault.kind === 'wipe') {
    const diskOf = (one: Simulation, at: TrueTime) =>
      passingWorld(one, at).processes.find(({ id }) => id === fault.process)?.stable ?? {};
    if (scenario.code) return;
    const restarts = eventsOfKind(trace, 'restart').some(
      (id) => trace.at(id) === fault.at && trace.lanes[trace.lane(id)] === fault.process,
    );
    if (restarts && isSame(diskOf(before, before.reached), {})) yield ifHarmless(strings.storesNothing(fault.process));
    if (isSame(diskOf(before, fault.at), diskOf(run, fault.at)))
      yield ifHarmless(strings.diskIsStillEmpty(fault.process));
  } else if (fault.kind === 'skew' || fault.kind === 'drift') {
    // A drift changes how often a process acts, and so what its logical clock counts.
    if (protocol.logicalClock && fault.kind === 'skew') yield strings.countsEvents;
    if (!protocol.readsClock) yield timersOnly({ fault });
  } else {
    const [send, ...more] = sends;
    if (send === undefined || more.length > 0) return;
    if (fault.kind === 'duplicate') yield tellCopy(run, send);
    if (fault.kind === 'drop' || fault.kind === 'delay') yield tellMadeUp(run, send, fault.kind, needs);
    if (fault.kind === 'drop' && isSafe) yield harmful(tellNoRepeat(run, send));
  }
}

/** The first row of the protocol's table that holds for one fault of the run. */
export function ownReason(run: Simulation, index: number): (Reason & { readonly row: number }) | undefined {
  const { scenario, trace } = run;
  const fault = scenario.faults[index];
  const begin = eventsOfKind(trace, 'fault').find((id) => trace.subject(id) === index);
  if (fault === undefined || begin === undefined) return undefined;
  const hit = messagesHit(run, fault, sendsHitBy(trace, index));
  const start = 'message' in fault ? (hit[0] ?? begin) : begin;
  const faulted: FaultedRun = { ...finished(run), fault, start, hit };
  for (const [row, tell] of (toleranceOf(run)?.reasons ?? []).entries()) {
    const reason = tell(faulted);
    if (reason) return { ...reason, row };
  }
  return undefined;
}

function harmful(text: Words | undefined): Why {
  return text && { text, isTolerated: false };
}

function ifHarmless(text: Words | undefined): Why {
  return text && { text, isTolerated: true, isOnlyIfHarmless: true };
}

/** The protocol's tolerance. Undefined if it has none, or if the run's changed rules or flaws invalidate it. */
function toleranceOf({ scenario, protocol: { tolerance } }: Simulation): Tolerance | undefined {
  return !scenario.rules && scenario.flaws.every((id) => tolerance?.despite?.includes(id)) ? tolerance : undefined;
}

function finished(run: Simulation): FinishedRun {
  return { scenario: run.scenario, trace: run.trace, world: passingWorld(run, run.reached) };
}

/** The messages that the fault targets, or that are lost to its crash or cut. */
function messagesHit({ trace }: Simulation, fault: Fault, aimedAt: readonly EventId[]): readonly EventId[] {
  const lost = OUTAGES.includes(fault.kind) ? eventsOfKind(trace, 'lost').filter(isLostTo(trace, fault)) : [];
  return [...aimedAt, ...lost.map((id) => trace.cause(id))];
}
