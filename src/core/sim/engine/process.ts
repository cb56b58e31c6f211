/** Runs a process: starts it, delivers events to it, and resumes it after a pause. */

import { assert, present } from '../../base/assert.ts';
import { Queue } from '../../base/queue.ts';
import type { ProcessId } from '../../model/scenario.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import { FLOOD, haltInFlood, tryTransition } from '../changes/changed-protocol.ts';
import type { MessageInFlight } from '../network/message.ts';
import { recordLoss, recordReceive } from '../network/network.ts';
import { carriesMessage } from '../network/transport/describe.ts';
import { receiveSegment } from '../network/transport/receiving.ts';
import { retransmit } from '../network/transport/sending.ts';
import { type ProcessEvent, start, transition } from '../statechart/actor.ts';
import type { ClockReading, Reaction, Snapshot } from '../statechart/machine.ts';
import { carryOut } from './carry-out.ts';
import { readClock } from './process-clock.ts';
import { inputOf, type ProcessRecord } from './process-record.ts';
import { recordOn, tickOn } from './record.ts';
import { dequeue, enqueue, isFull, mustQueue, resumeService } from './service.ts';
import type { SimulationState } from './simulation-state.ts';
import { cancelTimer, type LocalTimer, refreshNext } from './timers.ts';

/** Starts or restarts a process from its stable storage. */
export function startProcess(state: SimulationState, record: ProcessRecord, cause: EventId): void {
  const input = inputOf(state, record.id, record.stable, record.incarnation, readClock(state, record));
  const [snapshot, effects] = start(record.machine, input);
  record.snapshot = snapshot;
  record.lastEvent = undefined;
  record.hasStarted = true;
  record.isWiped = false;
  record.isHalted = false;
  record.incarnation += 1;
  record.role = undefined;
  recordRole(state, record, cause);
  carryOut(state, record, effects, cause);
}

/** Starts a process that is up but has never started. Faults at time 0 take effect before this. */
export function ensureStarted(state: SimulationState, record: ProcessRecord): void {
  if (record.status !== 'up' || record.hasStarted) return;
  startProcess(state, record, -1);
}

/** After a pause, makes everything that was queued due at once, in its original order, requests first. */
export function resume(state: SimulationState, record: ProcessRecord): void {
  ensureStarted(state, record);
  const { inbox, requests } = record;
  record.inbox = Queue.empty();
  record.requests = Queue.empty();
  for (const message of inbox) state.inFlight.push(message);
  resumeService(state, record);
  if (requests.length > 0)
    state.handovers = state.handovers.push({ kind: 'requests', to: record.lane, indices: requests });
}

/** Gives a client the request with this index in the script. */
export function request(state: SimulationState, record: ProcessRecord, index: number): void {
  dispatch(state, record, { type: 'ask', operation: state.script.requests.operation(index) }, -1);
}

/** Pass `cause` if a `trigger` fault fires the timer. */
export function fireTimer(
  state: SimulationState,
  record: ProcessRecord,
  timer: LocalTimer,
  cause: EventId = timer.cause,
): void {
  cancelTimer(record, timer.id);
  refreshNext(record);
  if (typeof timer.id === 'number') return retransmit(state, record, timer.id, cause);
  tickOn(state, record.lane);
  const id = recordOn(state, 'timer', record, cause, timer.name);
  dispatch(state, record, timer.event, id);
}

/** Adds to the process's last event the messages that it would have sent for `timer` instead. Its state stays. */
export function joinLastEvent(state: SimulationState, record: ProcessRecord, timer: LocalTimer, cause: EventId): void {
  const snapshot = present(record.snapshotBefore, 'state before the last event');
  const [, effects] = transitionOrHalt(state, { ...record, snapshot }, timer.event);
  const sends = effects.filter(({ type }) => type === 'send');
  tickOn(state, record.lane);
  carryOut(state, record, sends, recordOn(state, 'timer', record, cause, timer.name));
}

/** A message reaches the end of its way. */
export function arrive(state: SimulationState, message: MessageInFlight): void {
  if (message.dropReason !== undefined) return recordLoss(state, message, message.dropReason);
  const record = present(state.records[message.to], 'receiver');
  if (record.status === 'crashed') return recordLoss(state, message, 'crashed');
  if (record.status === 'paused') {
    record.inbox = record.inbox.push(message);
    return;
  }
  if (mustQueue(state, record) && carriesMessage(message)) return admit(state, record, message);
  if (message.segment === undefined) return receive(state, record, message);
  const ready = receiveSegment(state, record, message, message.segment);
  state.handovers = Queue.of(ready.map((next) => ({ kind: 'message', to: record.lane, message: next })));
  if (ready.length > 0) handOver(state);
}

/** The transport acknowledges what the queue takes, so its sender repeats only what a full queue has dropped. */
function admit(state: SimulationState, record: ProcessRecord, message: MessageInFlight): void {
  if (isFull(state, record)) return recordLoss(state, message, 'overflow');
  if (message.segment === undefined) return enqueue(state, record, message);
  for (const ready of receiveSegment(state, record, message, message.segment)) enqueue(state, record, ready);
}

/** Takes the step that is the process's `next`. */
export function wake(state: SimulationState, record: ProcessRecord): void {
  if (record.next === record.service) receive(state, record, dequeue(state, record));
  else fireTimer(state, record, present(record.timers.first, 'timer that is due'));
}

/**
 * Delivers the first handover. The receiver can be down only if it sent itself a message and then crashed at time 0.
 */
export function handOver(state: SimulationState): void {
  const handover = present(state.handovers.first, 'what is given');
  state.handovers = state.handovers.rest();
  const record = present(state.records[handover.to], 'process that is given it');
  if (handover.kind === 'message')
    return record.status === 'crashed'
      ? recordLoss(state, handover.message, 'crashed')
      : receive(state, record, handover.message);
  assert(handover.kind === 'requests', 'a restart is not handed to a process');
  const { indices } = handover;
  if (indices.length > 1) state.handovers = state.handovers.unshift({ ...handover, indices: indices.rest() });
  request(state, record, present(indices.first, 'request'));
}

/** Delivers a message. The process sees the claimed sender, which may be forged. */
function receive(state: SimulationState, record: ProcessRecord, message: MessageInFlight): void {
  const id = recordReceive(state, record, message);
  const { type, payload } = message;
  const from = state.lanes[message.claimedSender] as ProcessId;
  // Avoids `withReading`: most events are messages, and copying objects of many shapes is slow.
  const event = readsClock(state)
    ? { type, from, payload, reading: readClock(state, record) }
    : { type, from, payload };
  react(state, record, event, id);
}

function readsClock({ protocol }: SimulationState): boolean {
  return protocol.readsClock === true;
}

function dispatch(state: SimulationState, record: ProcessRecord, event: ProcessEvent, cause: EventId): void {
  react(state, record, readsClock(state) ? withReading(event, readClock(state, record)) : event, cause);
}

function withReading(event: ProcessEvent, reading: ClockReading): ProcessEvent {
  return Object.assign({ type: event.type, reading }, event);
}

/** Passes one event to a running process and carries out the effects. */
function react(state: SimulationState, record: ProcessRecord, event: ProcessEvent, cause: EventId): void {
  const [snapshot, effects] =
    state.scenario.rules === undefined
      ? transition(record.machine, record.snapshot, event)
      : transitionOrHalt(state, record, event);
  record.lastEvent = event;
  record.snapshotBefore = record.snapshot;
  if (snapshot !== record.snapshot) {
    record.snapshot = snapshot;
    recordRole(state, record, cause);
  }
  carryOut(state, record, effects, cause);
}

/** Under a changed rule, a machine's failed assumption is a result of the run, and no bug. */
function transitionOrHalt(state: SimulationState, record: ProcessRecord, event: ProcessEvent): Reaction<Snapshot> {
  const { machine, snapshot } = record;
  if (record.isHalted) return [snapshot, []];
  const reaction = state.inFlight.length > FLOOD ? haltInFlood() : tryTransition(machine, snapshot, event);
  record.isHalted = !reaction.ok;
  return reaction.ok ? reaction.value : [snapshot, [reaction.error]];
}

/** Records a role change. It precedes the effects of the same event in the trace. */
function recordRole(state: SimulationState, record: ProcessRecord, cause: EventId): void {
  const role = state.protocol.roleOf?.(record.snapshot, record.role);
  if (role === undefined || role === record.role) return;
  record.role = role;
  tickOn(state, record.lane);
  recordOn(state, 'step', record, cause, 'role', role);
}
