/** Saves and restores the simulation state. Edits and seeks resume from a keyframe. */

import type { TraceWriter } from '../../model/trace/trace.ts';
import { EventQueue } from '../network/event-queue.ts';
import type { MessageInFlight } from '../network/message.ts';
import type { ProcessRecord } from './process-record.ts';
import { writeScript } from './script.ts';
import { newVectors, type Progress, type SimulationState } from './simulation-state.ts';

export interface Keyframe {
  readonly progress: Readonly<Progress>;
  readonly records: readonly Readonly<ProcessRecord>[];
  readonly sent: Int32Array;
  /** Only FIFO links write to it. Otherwise all keyframes of a run share one array. */
  readonly lastArrival: Float64Array;
  readonly inFlight: readonly MessageInFlight[];
}

export function freeze(state: SimulationState): Keyframe {
  const { now, sequence, events, steps, effort, phases, requests, operations, handovers } = state;
  const { weight, links, holds, appliedFaults, fixedSends, counted, furtherHits } = state;
  return {
    progress: {
      now,
      sequence,
      events,
      steps,
      effort,
      weight,
      phases,
      requests: requests,
      operations,
      handovers: handovers,
      links,
      holds,
      appliedFaults,
      fixedSends,
      counted,
      furtherHits,
    },
    records: state.records.map(copyRecord),
    sent: state.sent.slice(),
    lastArrival: state.scenario.network.fifo ? state.lastArrival.slice() : state.lastArrival,
    inFlight: state.inFlight.copy(),
  };
}

/**
 * Restores a state from a keyframe. The scenario in `base` must agree with the original up to that point. Logical
 * clocks start at zero; the caller restores them from the trace.
 */
export function thaw(
  keyframe: Keyframe,
  base: Pick<SimulationState, 'scenario' | 'protocol' | 'lanes' | 'laneOf'>,
  writer: TraceWriter | undefined,
): SimulationState {
  return {
    scenario: base.scenario,
    protocol: base.protocol,
    lanes: base.lanes,
    laneOf: base.laneOf,
    script: writeScript(base.scenario),
    resolver: undefined,
    ...keyframe.progress,
    records: keyframe.records.map(copyRecord),
    sent: keyframe.sent.slice(),
    lastArrival: keyframe.lastArrival.slice(),
    inFlight: new EventQueue(keyframe.inFlight),
    lamports: new Int32Array(base.lanes.length),
    vectors: newVectors(base.lanes.length),
    lastPayloads: new Map(),
    lastDetails: new Map(),
    writer,
  };
}

function copyRecord(record: Readonly<ProcessRecord>): ProcessRecord {
  return { ...record, timers: record.timers.copy() };
}
