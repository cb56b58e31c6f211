/**
 * Checks one claim during a run. A claim is checked after whole steps, never between a handler and its own sends, and
 * only when something that it reads has changed.
 */

import type { EventId, TraceEvent } from '../../core/model/trace/trace-event.ts';
import type { LiveWorld } from '../../core/sim/protocol/claims.ts';
import { type ClaimKind, type ClaimResult, READS } from '../shared/calls.ts';
import { type History, NO_HISTORY, withEvent } from './history.ts';
import { isVersion, liveStateIn, type StateAccess, statesIn } from './state-access.ts';

const MS = 1000;
/** The parts of `run` that are sent only if the module names them. */
export const RUN_PARTS = ['now', 'sent', 'steps', 'inFlight', 'operations'];
/** The events at which a state can change. Of faults only a `wipe` counts: it changes a process that is down. */
const STATE_EVENTS = ['receive', 'timer', 'restart', 'crash', 'fault'];
/** How many events of one step are searched for the one that violates a claim. */
const MAX_SUSPECTS = 32;

export interface CodeClaim {
  readonly kind: ClaimKind;
  readonly name: string;
  readonly access: StateAccess;
}

/** An event of the current step, with the history up to it. */
interface PendingEvent {
  readonly event: TraceEvent;
  readonly history: History;
  readonly previous: PendingEvent | undefined;
}

/** What a claim's monitor keeps between events. */
export interface ClaimMemory {
  readonly history: History;
  /** The events since the last step ended, newest first. */
  readonly pending: PendingEvent | undefined;
  /** One value per process that identifies its state at the last check. Empty before the first check. */
  readonly checkedStates: readonly unknown[];
  readonly checkedHistory: History;
  /** Everything that the claim has read so far, as `READS` bits. */
  readonly reads: number;
}

/** The events that a claim must observe. One that reads only states needs few. */
export function eventsFor({ sandbox }: StateAccess): readonly string[] {
  return RUN_PARTS.some((part) => sandbox.mentions(part)) ? ['*'] : STATE_EVENTS;
}

export function initialMemory({ sandbox }: StateAccess): ClaimMemory {
  const history = sandbox.mentions('inFlight') ? { ...NO_HISTORY, inFlight: [] } : NO_HISTORY;
  return { history, pending: undefined, checkedStates: [], checkedHistory: history, reads: 0 };
}

export function recordEvent(
  access: StateAccess,
  memory: ClaimMemory,
  world: LiveWorld,
  event: TraceEvent,
): ClaimMemory {
  if (event.kind === 'fault' && world.faultKind?.(event.fault) !== 'wipe' && eventsFor(access) === STATE_EVENTS)
    return memory;
  const { checkedStates, checkedHistory, reads } = memory;
  const history = withEvent(memory.history, world, event);
  return { history, pending: { event, history, previous: memory.pending }, checkedStates, checkedHistory, reads };
}

/** Call it at the end of a step. There is no result if nothing that the claim reads has changed. */
export function checkIfChanged(
  claim: CodeClaim,
  memory: ClaimMemory,
  world: LiveWorld,
): readonly [ClaimMemory, ClaimResult | undefined] {
  const { access } = claim;
  const { history, checkedHistory, reads } = memory;
  const isFirst = memory.checkedStates.length === 0;
  if (memory.pending === undefined && !isFirst) return [memory, undefined];
  // Remote states are compared as text. That is only worth it for a claim that has read one.
  const comparesStates = isFirst || !access.isRemote || (reads & READS.nodes) !== 0;
  const checkedStates = comparesStates ? identifyStates(world, access, memory.checkedStates) : memory.checkedStates;
  if (checkedStates === memory.checkedStates && !hasRunChanged(memory))
    return [{ history, pending: undefined, checkedStates, checkedHistory, reads }, undefined];
  const result = check(claim, history, world);
  return [{ history, pending: undefined, checkedStates, checkedHistory: history, reads: reads | result.reads }, result];
}

export function check({ kind, name, access }: CodeClaim, history: History, world: LiveWorld): ClaimResult {
  const { sandbox } = access;
  return sandbox.checkClaim(() => {
    const { up, crashed } = statesIn(world, access);
    const run = {
      mentioned: RUN_PARTS.filter((part) => sandbox.mentions(part)),
      now: world.now / MS,
      sent: history.sent,
      stepCount: sandbox.sendSteps(history.steps),
      inFlight: (history.inFlight ?? []).map(({ message }) => message),
      operations: sandbox.mentions('operations') ? history.operations.slice(0) : [],
      crashed,
    };
    return { kind, claim: name, processes: world.processes, up, run };
  });
}

/** The first event of the step at which the claim gives this verdict. Empty if the step had no event. */
export function blamedEvents(
  claim: CodeClaim,
  memory: ClaimMemory,
  world: LiveWorld,
  { verdict }: ClaimResult,
): readonly EventId[] {
  const newestFirst: PendingEvent[] = [];
  for (let pending = memory.pending; pending !== undefined; pending = pending.previous) newestFirst.push(pending);
  const [last] = newestFirst;
  const first = newestFirst
    .slice(-MAX_SUSPECTS)
    .findLast(({ history }) => history === memory.history || check(claim, history, world).verdict === verdict);
  return last === undefined ? [] : [(first ?? last).event.id];
}

function hasRunChanged({ reads, checkedHistory: before, history: now }: ClaimMemory): boolean {
  return (
    (reads & READS.now) !== 0 ||
    ((reads & READS.sent) !== 0 && before.sent !== now.sent) ||
    ((reads & READS.steps) !== 0 && before.steps !== now.steps) ||
    ((reads & READS.inFlight) !== 0 && before.inFlight !== now.inFlight) ||
    ((reads & READS.operations) !== 0 && before.operations !== now.operations)
  );
}

/** Returns `before` itself if no state has changed in a way that claims can see. */
function identifyStates(world: LiveWorld, access: StateAccess, before: readonly unknown[]): readonly unknown[] {
  const { processes } = world;
  let isSame = before.length === processes.length;
  const identities = processes.map((process, index) => {
    const state = liveStateIn(world, access, process);
    const identity = isVersion(state) ? state.revision : (state ?? world.snapshotOf(process));
    if (identity !== before[index]) isSame = false;
    return identity;
  });
  return isSame ? before : identities;
}
