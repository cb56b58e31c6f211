/** The complete state of a run. `step` mutates it, and it never leaves the kernel. */

import { Queue } from '../../base/queue.ts';
import type { Json, ProcessId, Scenario, TrueTime } from '../../model/scenario.ts';
import type { TraceWriter } from '../../model/trace/trace.ts';
import type { EventId } from '../../model/trace/trace-event.ts';
import type { GoalMemory } from '../goal/judge-goal.ts';
import { EventQueue } from '../network/event-queue.ts';
import { type Links, newLinks } from '../network/links.ts';
import type { MessageInFlight } from '../network/message.ts';
import type { FaultedState } from '../network/message-faults.ts';
import type { ProtocolRuntime } from '../protocol/runtime.ts';
import type { Line } from '../staging/lines.ts';
import { newRecord, type ProcessRecord } from './process-record.ts';
import { type Script, writeScript } from './script.ts';

/**
 * Input that a process must get before anything else happens, one item per step: a message that is ready, queued
 * requests (as indices), or the restart after a `wipe`.
 */
export type Handover =
  | { readonly kind: 'restart'; readonly to: number; readonly fault: number; readonly cause: EventId }
  | { readonly kind: 'message'; readonly to: number; readonly message: MessageInFlight }
  | { readonly kind: 'requests'; readonly to: number; readonly indices: Queue<number> };

/** The counters and immutable values that a keyframe copies as they are. */
export interface Progress {
  now: TrueTime;
  sequence: number;
  /** Number of events so far, which is also the next id. */
  events: number;
  /** Number of steps so far. Some steps record no event. */
  steps: number;
  /** Extra work of expensive handlers and claims, in the same unit as events and steps. */
  effort: number;
  /** Total bytes that processes have reported through `weigh`. */
  weight: number;
  /** How many of the script's fault phases and requests are done. */
  phases: number;
  requests: number;
  operations: number;
  /** Processed one per step, so that monitors see the world after each. */
  handovers: Queue<Handover>;
  links: Links;
  /** Number of active `hold` faults. */
  holds: number;
  /** Indices of the faults that were applied, and so are not moot. */
  appliedFaults: ReadonlySet<number>;
  /** The number of messages sent with a fixed delay, by link. */
  fixedSends: ReadonlyMap<number, number>;
  /** For each fault on the nth message of a kind: how many such messages were sent. */
  counted: ReadonlyMap<number, number>;
  /** The messages that faults on a kind of message have hit after their first. */
  furtherHits: number;
}

/** Replaces the state's scenario and script as it resolves their lines (`staging/resolver.ts`). */
export interface Resolver extends NonNullable<FaultedState['resolver']> {
  begin(line: Line): void;
  afterStep(): void;
  memories(): ReadonlyMap<string | number, GoalMemory>;
}

export interface SimulationState extends Progress {
  scenario: Scenario;
  readonly protocol: ProtocolRuntime;
  readonly lanes: readonly ProcessId[];
  readonly laneOf: ReadonlyMap<ProcessId, number>;
  script: Script;
  /** undefined during a replay, and if all lines are plain. */
  resolver: Resolver | undefined;
  readonly records: ProcessRecord[];
  /** Number of messages sent on each link, indexed by `from × lanes + to`. */
  readonly sent: Int32Array;
  /** The latest scheduled arrival on each link. On FIFO links, no later message may arrive before it. */
  readonly lastArrival: Float64Array;
  readonly inFlight: EventQueue;
  readonly lamports: Int32Array;
  readonly vectors: readonly Int32Array[];
  /** The last payload of each message type and the last detail of each step name, so that repeats share memory. */
  readonly lastPayloads: Map<string, Json>;
  readonly lastDetails: Map<string, Json>;
  /** undefined during a replay. */
  writer: TraceWriter | undefined;
}

/** The initial state, before any process has started. */
export function newState(
  scenario: Scenario,
  protocol: ProtocolRuntime,
  writer: TraceWriter | undefined,
): SimulationState {
  const lanes = [...scenario.processes, ...scenario.clients];
  return {
    scenario,
    protocol,
    lanes,
    laneOf: new Map(lanes.map((id, lane) => [id, lane])),
    script: writeScript(scenario),
    resolver: undefined,
    now: 0,
    sequence: 0,
    events: 0,
    steps: 0,
    effort: 0,
    weight: 0,
    phases: 0,
    requests: 0,
    operations: 0,
    handovers: Queue.empty(),
    links: newLinks(lanes, scenario.network),
    holds: 0,
    appliedFaults: new Set(),
    fixedSends: new Map(),
    counted: new Map(),
    furtherHits: 0,
    records: lanes.map((id, lane) => newRecord(scenario, protocol, id, lane)),
    sent: new Int32Array(lanes.length ** 2),
    lastArrival: new Float64Array(lanes.length ** 2),
    inFlight: new EventQueue(),
    lamports: new Int32Array(lanes.length),
    vectors: newVectors(lanes.length),
    lastPayloads: new Map(),
    lastDetails: new Map(),
    writer,
  };
}

/** A vector clock for each lane, all in one buffer (see `newChunk` for why). */
export function newVectors(lanes: number): Int32Array[] {
  const all = new Int32Array(lanes * lanes);
  return Array.from({ length: lanes }, (_, lane) => all.subarray(lane * lanes, (lane + 1) * lanes));
}

/** A copy of the parts of the state that views need, unaffected by later steps. */
export interface PastState
  extends Pick<SimulationState, 'scenario' | 'protocol' | 'lanes' | 'links' | 'holds' | 'events' | 'sent'> {
  readonly records: readonly Readonly<ProcessRecord>[];
  readonly inFlight: readonly MessageInFlight[];
}

export function pastState(state: SimulationState): PastState {
  const { scenario, protocol, lanes, links, holds, events } = state;
  const records = state.records.map((record) => ({ ...record, timers: record.timers.copy() }));
  return {
    scenario,
    protocol,
    lanes,
    links,
    holds,
    events,
    sent: state.sent.slice(),
    records,
    inFlight: state.inFlight.copy(),
  };
}

/** Counts messages on the wire, at paused or busy processes, and queued behind send windows. */
export function countWaiting({ inFlight, records }: SimulationState): number {
  return records.reduce(
    (sum, { inbox, queue, transport }) =>
      Object.values(transport.sending).reduce(
        (more, { waiting }) => more + waiting.length,
        sum + inbox.length + queue.length,
      ),
    inFlight.length,
  );
}
