/** The kernel's state for one process. */

import { PersistentVector } from '../../base/persistent-vector.ts';
import { Queue } from '../../base/queue.ts';
import type { ProcessId, Scenario } from '../../model/scenario.ts';
import { changesIn } from '../changes/rule-changes.ts';
import type { MessageInFlight } from '../network/message.ts';
import { NEW_TRANSPORT, type Transport } from '../network/transport/state.ts';
import { machineFor, type ProtocolRuntime, type RoleDetail } from '../protocol/runtime.ts';
import { start } from '../statechart/actor.ts';
import type { ClockReading, Machine, ProcessEvent, ProcessInput, Snapshot } from '../statechart/machine.ts';
import type { ProcessStatus } from '../world.ts';
import { type Clock, TRUE_CLOCK } from './clock.ts';
import { NEW_PROCESS } from './lifecycle.ts';
import { optionsByProcess, resolveOptions } from './resolve-options.ts';
import { type Due, TimerQueue } from './timer-queue.ts';
import type { LocalTimer } from './timers.ts';

/** The fields are mutable, but their values are immutable, except for `timers`. */
export interface ProcessRecord {
  readonly id: ProcessId;
  readonly lane: number;
  readonly machine: Machine;
  life: Snapshot;
  status: ProcessStatus;
  snapshot: Snapshot;
  /** The last event handled since the process started, and the snapshot before it. */
  lastEvent: ProcessEvent | undefined;
  snapshotBefore: Snapshot | undefined;
  /** The last role recorded since the process started. */
  role: RoleDetail | undefined;
  stable: unknown;
  /** True from a `wipe` fault until the next start. */
  isWiped: boolean;
  /** A changed rule has left it without a next step. It handles nothing until it restarts. */
  isHalted: boolean;
  incarnation: number;
  clock: Clock;
  /** Indices of the active `drift` faults, oldest first. */
  drifting: readonly number[];
  /** The process's own correction to its clock rate, ppm. */
  slew: number;
  /** Indices of the active `corrupt` faults, oldest first. */
  corrupting: readonly number[];
  /** Number of active `snooze` and `hold` faults. */
  snoozes: number;
  /** False until the first start, which a fault at time 0 can postpone. */
  hasStarted: boolean;
  /** Mutated in place, so keyframes must copy it. */
  timers: TimerQueue<LocalTimer>;
  /** The earliest of `service` and the timers that can fire now. */
  next: Due | undefined;
  /** Messages that the process has yet to handle. It works on the first until `service`. */
  queue: Queue<MessageInFlight>;
  service: Due | undefined;
  /** What the active `slow` faults add to each service, µs. */
  slowness: number;
  /** The true time at which the last pause began. */
  pausedAt: number;
  /** Messages that arrived while the process was paused. */
  inbox: Queue<MessageInFlight>;
  /** Requests that arrived while the process was paused, as indices into the script. */
  requests: Queue<number>;
  /** The state of its reliable links. */
  transport: Transport;
  /** For a client: the indices of the operations it has invoked, in order. */
  invoked: PersistentVector<number>;
}

interface Setting {
  readonly scenario: Scenario;
  readonly protocol: ProtocolRuntime;
}

export function inputOf(
  { scenario, protocol }: Setting,
  id: ProcessId,
  stable: unknown,
  incarnation: number,
  reading: ClockReading,
): ProcessInput {
  return {
    id,
    processes: scenario.processes,
    clients: scenario.clients,
    seed: scenario.seed,
    options: resolveOptions(protocol, scenario, id),
    optionsByProcess: optionsByProcess(protocol, scenario),
    flaws: scenario.flaws,
    rules: changesIn(scenario, protocol, id),
    stable,
    incarnation,
    delayBound: scenario.network.delay[1],
    model: scenario.model,
    reading,
  };
}

const ZERO: ClockReading = { wall: 0, monotonic: 0 };

/** A placeholder: `startProcess` starts the machine again and carries out its effects. */
export function unstartedSnapshot(
  setting: Setting,
  machine: Machine,
  id: ProcessId,
  stable: unknown,
  incarnation: number,
): Snapshot {
  return start(machine, inputOf(setting, id, stable, incarnation, ZERO))[0];
}

/** What a process finds on its disk at time 0. */
export function initialStorage({ scenario, protocol }: Setting, id: ProcessId): unknown {
  const initial = scenario.initial[id];
  const stored = initial && protocol.parseInitial(initial, id);
  const stable = stored?.ok ? stored.value : undefined;
  const implied = protocol.impliedStorage?.(id, scenario);
  return implied ? Object.assign({}, stable, implied) : stable;
}

/** A process that has not started yet. */
export function newRecord(scenario: Scenario, protocol: ProtocolRuntime, id: ProcessId, lane: number): ProcessRecord {
  const client = lane >= scenario.processes.length;
  const machine = machineFor(protocol, id, client);
  const stable = initialStorage({ scenario, protocol }, id);
  return {
    id,
    lane,
    machine,
    life: NEW_PROCESS,
    status: 'up',
    snapshot: unstartedSnapshot({ scenario, protocol }, machine, id, stable, 0),
    lastEvent: undefined,
    snapshotBefore: undefined,
    role: undefined,
    stable,
    isWiped: false,
    isHalted: false,
    incarnation: 0,
    clock: TRUE_CLOCK,
    drifting: [],
    slew: 0,
    corrupting: [],
    snoozes: 0,
    hasStarted: false,
    timers: new TimerQueue(),
    next: undefined,
    queue: Queue.empty(),
    service: undefined,
    slowness: 0,
    pausedAt: 0,
    inbox: Queue.empty(),
    requests: Queue.empty(),
    transport: NEW_TRANSPORT,
    invoked: PersistentVector.empty(),
  };
}

/** The messages that have arrived but are not handled yet, oldest first. */
export function unreadBy({ queue, inbox }: Readonly<ProcessRecord>): readonly MessageInFlight[] {
  return [...queue, ...inbox];
}
