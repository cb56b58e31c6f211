/** Applies the start and the end of each kind of fault. */

import { present, unreachable } from '../../base/assert.ts';
import { Queue } from '../../base/queue.ts';
import type { Fault, Micros, ProcessId } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { linksCutBy, withCuts, withDegrades } from '../network/links.ts';
import { loseSendsAfter, recordLoss } from '../network/network.ts';
import { afterCrash } from '../network/transport/state.ts';
import { promptNamed, promptsOf } from '../protocol/runtime.ts';
import { isUnresolved, plannedTimeOf } from '../staging/written.ts';
import { canMove, carryOutMove, changeHolds, noteWaiting } from './by-hand.ts';
import { carryOut } from './carry-out.ts';
import { drifting, skewed } from './clock.ts';
import { applyFaultEvent } from './lifecycle.ts';
import { ensureStarted, fireTimer, joinLastEvent, resume, startProcess } from './process.ts';
import { setClock } from './process-clock.ts';
import { type ProcessRecord, unreadBy, unstartedSnapshot } from './process-record.ts';
import { recordOn, recordWorld } from './record.ts';
import { aimedAt } from './script.ts';
import type { Handover, SimulationState } from './simulation-state.ts';
import { TimerQueue } from './timer-queue.ts';
import { type LocalTimer, refreshNext } from './timers.ts';

export function beginFault(state: SimulationState, index: number): void {
  const fault = present(state.scenario.faults[index], 'fault');
  if (fault.kind === 'trigger' && !isUnresolved(fault)) ensureStarted(state, recordOf(state, fault.process));
  if (isUnresolved(fault) || !hasTarget(state, fault)) {
    recordWorld(state, 'moot', -1, { subject: index, word: 'begin' });
    return;
  }
  state.appliedFaults = new Set([...state.appliedFaults, index]);
  const cause = recordWorld(state, 'fault', -1, { subject: index, word: 'begin' });
  switch (fault.kind) {
    case 'cut':
    case 'partition':
    case 'isolate':
      return cutLinks(state, fault, index);
    case 'degrade':
      return degrade(state, [...state.links.degrading, index]);
    case 'pause':
      return pause(state, recordOf(state, fault.process), index, cause);
    case 'crash':
      return crash(state, recordOf(state, fault.process), index, cause);
    case 'slow':
      recordOf(state, fault.process).slowness += fault.by;
      return;
    case 'restart':
      return start(state, recordOf(state, fault.process), 'restart', index, cause);
    case 'wipe':
      return wipe(state, recordOf(state, fault.process), index, cause);
    case 'skew':
      return skew(state, recordOf(state, fault.process), fault.by, cause);
    case 'drift':
      return beginDrift(state, recordOf(state, fault.process), index, cause);
    case 'snooze':
      return snooze(recordOf(state, fault.process), 1);
    case 'trigger':
      return trigger(state, fault, index, cause);
    case 'hold':
      return changeHolds(state, 1);
    case 'deliver':
    case 'lose':
      return carryOutMove(state, fault, cause);
    case 'drop':
    case 'duplicate':
    case 'delay':
      return; // applied when the message is sent, in `message-faults.ts`
    case 'corrupt':
      return corrupt(recordOf(state, fault.process), (others) => [...others, index]);
    default:
      unreachable(fault);
  }
}

export function endFault(state: SimulationState, index: number): void {
  const fault = present(state.scenario.faults[index], 'fault');
  if (!state.appliedFaults.has(index)) {
    recordWorld(state, 'moot', -1, { subject: index, word: 'end' });
    return;
  }
  const cause = recordWorld(state, 'fault', -1, { subject: index, word: 'end' });
  switch (fault.kind) {
    case 'cut':
    case 'partition':
    case 'isolate':
      state.links = withCuts(state.links, linksCutBy(fault, state.lanes), 'heal', index);
      return;
    case 'degrade':
      return degrade(
        state,
        state.links.degrading.filter((other) => other !== index),
      );
    case 'pause':
      return endPause(state, recordOf(state, fault.process), index, cause);
    case 'crash':
      if (state.scenario.model.process !== 'crash-stop')
        start(state, recordOf(state, fault.process), 'recover', index, cause);
      return;
    case 'snooze':
      return snooze(recordOf(state, fault.process), -1);
    case 'slow':
      recordOf(state, fault.process).slowness -= fault.by;
      return;
    case 'hold':
      noteWaiting(state);
      return changeHolds(state, -1);
    case 'drift':
      return endDrift(state, recordOf(state, fault.process), index, cause);
    case 'corrupt':
      return corrupt(recordOf(state, fault.process), (others) => others.filter((other) => other !== index));
    default:
      return; // the other kinds have no duration
  }
}

/** At the end of the run, marks faults as moot if their message was never sent, or their condition never true. */
export function concludeFaults(state: SimulationState): void {
  if (state.holds > 0) noteWaiting(state);
  for (const [index, fault] of state.scenario.faults.entries()) {
    const hasWaited = aimedAt(fault) !== undefined || plannedTimeOf(fault) === undefined;
    if (hasWaited && !state.appliedFaults.has(index)) recordWorld(state, 'moot', -1, { subject: index, word: 'begin' });
  }
}

/** Whether the fault can be applied now. If not, it is moot. */
function hasTarget(state: SimulationState, fault: Fault): boolean {
  switch (fault.kind) {
    case 'pause':
      return recordOf(state, fault.process).status !== 'crashed';
    case 'restart':
      return recordOf(state, fault.process).status === 'crashed';
    case 'trigger':
      return recordOf(state, fault.process).status === 'up' && timerOf(state, fault) !== undefined;
    case 'deliver':
    case 'lose':
      return canMove(state, fault);
    default:
      return true;
  }
}

/** Cutting a link also drops the messages in flight on it. */
function cutLinks(state: SimulationState, fault: Fault, index: number): void {
  const cut = linksCutBy(fault, state.lanes);
  state.links = withCuts(state.links, cut, 'cut', index);
  const affected = new Set(cut);
  const lost = state.inFlight.remove(
    (message) => message.dropReason === undefined && affected.has(message.from * state.lanes.length + message.to),
  );
  for (const lostMessage of lost) recordLoss(state, lostMessage, 'cut');
}

function degrade(state: SimulationState, degrading: readonly number[]): void {
  state.links = withDegrades(state.links, degrading, state.scenario.faults, state.scenario.network, state.lanes);
}

function pause(state: SimulationState, record: ProcessRecord, by: number, cause: EventId): void {
  const previous = record.status;
  updateLifecycle(record, 'pause', by);
  if (previous !== 'up') return;
  record.pausedAt = state.now;
  recordOn(state, 'pause', record, cause);
}

function endPause(state: SimulationState, record: ProcessRecord, by: number, cause: EventId): void {
  const previous = record.status;
  updateLifecycle(record, 'resume', by);
  if (previous !== 'paused' || record.status !== 'up') return;
  recordOn(state, 'resume', record, cause);
  resume(state, record);
}

/**
 * Discards memory, timers and queued input, and keeps stable storage. With overlapping crashes, the process stays down
 * until the last one ends.
 */
function crash(state: SimulationState, record: ProcessRecord, by: number, cause: EventId): void {
  if (record.status === 'crashed') return updateLifecycle(record, 'crash', by);
  if (record.hasStarted) {
    record.stable = state.protocol.stable(record.snapshot);
    carryOut(state, record, state.protocol.sendsAtCrash?.(record.snapshot) ?? [], cause);
  }
  record.timers = new TimerQueue();
  record.transport = afterCrash(record.transport);
  if (record.slew !== 0) {
    const clock = drifting(record.clock, record.clock.drift - record.slew, state.now);
    record.slew = 0;
    setClock(state, record, clock, 'ntp', cause);
  }
  updateLifecycle(record, 'crash', by);
  recordOn(state, 'crash', record, cause);
  const unread = unreadBy(record);
  record.queue = Queue.empty();
  record.service = undefined;
  record.inbox = Queue.empty();
  record.requests = Queue.empty();
  for (const message of unread) recordLoss(state, message, 'crashed');
  const { afterEvent } = present(state.scenario.faults[by], 'fault');
  if (afterEvent !== undefined) loseSendsAfter(state, record.lane, afterEvent);
}

function start(
  state: SimulationState,
  record: ProcessRecord,
  how: 'recover' | 'restart',
  by: number,
  cause: EventId,
): void {
  const previous = record.status;
  updateLifecycle(record, how, by);
  if (previous !== 'crashed' || record.status !== 'up') return;
  const id = recordOn(state, 'restart', record, cause, record.isWiped ? 'wiped' : '');
  startProcess(state, record, id);
}

/**
 * The incarnation and the transport's stream positions survive: they stand for a fresh boot id and a new connection
 * (docs/dev/adr/transport.md).
 */
function wipe(state: SimulationState, record: ProcessRecord, by: number, cause: EventId): void {
  const isRunning = record.status === 'paused' || (record.status === 'up' && record.hasStarted);
  if (isRunning) crash(state, record, by, cause);
  record.stable = undefined;
  record.isWiped = true;
  if (isRunning) {
    // The restart is a step of its own, so that claims find the process down when they observe its crash.
    state.handovers = state.handovers.push({ kind: 'restart', to: record.lane, fault: by, cause });
    return;
  }
  // Figures and claims read the disk of a process that is down from its snapshot.
  record.snapshot = unstartedSnapshot(state, record.machine, record.id, undefined, record.incarnation);
  record.snapshotBefore = undefined;
  record.lastEvent = undefined;
}

/** Restarts the wiped process. Its restart must be the first entry of `state.handovers`, and is removed from there. */
export function finishWipe(state: SimulationState, { to, fault, cause }: Extract<Handover, { kind: 'restart' }>): void {
  state.handovers = state.handovers.rest();
  start(state, present(state.records[to], 'wiped process'), 'recover', fault, cause);
}

/** If `corrupt` faults overlap, the most recent one applies. */
function corrupt(record: ProcessRecord, change: (others: readonly number[]) => readonly number[]): void {
  record.corrupting = change(record.corrupting);
}

function skew(state: SimulationState, record: ProcessRecord, by: Micros, cause: EventId): void {
  setClock(state, record, skewed(record.clock, by), 'skew', cause);
}

/** If `drift` faults overlap, the most recent one applies, as with `degrade`. */
function beginDrift(state: SimulationState, record: ProcessRecord, index: number, cause: EventId): void {
  record.drifting = [...record.drifting, index];
  setClock(state, record, drifting(record.clock, driftOf(state, record), state.now), 'drift', cause);
}

function endDrift(state: SimulationState, record: ProcessRecord, index: number, cause: EventId): void {
  record.drifting = record.drifting.filter((other) => other !== index);
  const ppm = driftOf(state, record);
  if (ppm !== record.clock.drift) setClock(state, record, drifting(record.clock, ppm, state.now), 'drift', cause);
}

function driftOf({ scenario }: SimulationState, { drifting, slew }: ProcessRecord): number {
  const fault = scenario.faults[drifting.at(-1) ?? -1];
  return (fault?.kind === 'drift' ? fault.ppm : 0) + slew;
}

function snooze(record: ProcessRecord, change: 1 | -1): void {
  record.snoozes += change;
  refreshNext(record);
}

function trigger(
  state: SimulationState,
  fault: Extract<Fault, { kind: 'trigger' }>,
  index: number,
  cause: EventId,
): void {
  const { faults, processes } = state.scenario;
  const record = recordOf(state, fault.process);
  const timer = present(timerOf(state, fault), 'timer');
  const hasJustFired = (other: Fault, place: number) =>
    other.kind === 'trigger' &&
    other.process === record.id &&
    other.at === state.now &&
    place !== index &&
    state.appliedFaults.has(place);
  // Under a hold, each move is an event of its own, as it is for `verify`.
  const joins =
    state.holds === 0 &&
    record.lastEvent?.type === timer.event.type &&
    promptNamed(promptsOf(state.protocol, record.id, processes), fault.timer)?.joins &&
    faults.some(hasJustFired);
  (joins ? joinLastEvent : fireTimer)(state, record, timer, cause);
}

/** The pending timer that a trigger names, or a temporary timer for the prompt with that name. */
function timerOf(state: SimulationState, fault: Extract<Fault, { kind: 'trigger' }>): LocalTimer | undefined {
  const { timer: name, nth = 1 } = fault;
  const record = recordOf(state, fault.process);
  const pending = record.timers.list().filter((timer) => timer.name === name && typeof timer.id === 'string')[nth - 1];
  if (pending !== undefined || nth > 1) return pending;
  const prompt = promptNamed(promptsOf(state.protocol, record.id, state.scenario.processes), name);
  if (prompt === undefined) return undefined;
  const { event } = prompt;
  return { id: '', name, event: event, deadline: 0, setAt: state.now, dueAt: state.now, sequence: 0, cause: -1 };
}

function updateLifecycle(
  record: ProcessRecord,
  type: 'pause' | 'resume' | 'crash' | 'recover' | 'restart',
  by: number,
): void {
  record.life = applyFaultEvent(record.life, type, by);
  record.status = record.life.value as ProcessRecord['status']; // the chart's states are the statuses
  refreshNext(record);
}

function recordOf(state: SimulationState, process: ProcessId): ProcessRecord {
  return present(state.records[present(state.laneOf.get(process), `lane of ${process}`)], process);
}
