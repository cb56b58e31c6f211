/** The read-only view of the simulation state that monitors and situations get. */

import type { TraceWriter } from '../../model/trace/trace.ts';
import { linesFor } from '../changes/rule-lines.ts';
import type { LinkParameters } from '../network/links.ts';
import { keepsMessage } from '../network/transport/sending.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import { readClock } from './process-clock.ts';
import type { ProcessRecord } from './process-record.ts';
import { optionReaders } from './resolve-options.ts';
import { mayBeLate } from './service.ts';
import type { SimulationState } from './simulation-state.ts';

/** The view follows `state` as it changes, for as long as `writer` is its writer. */
export function liveWorld(state: SimulationState, writer: TraceWriter): LiveWorld {
  const record = (process: string) => state.records[state.laneOf.get(process) ?? -1];
  const linkOf = (from: string, to: string) =>
    (state.laneOf.get(from) ?? 0) * state.lanes.length + (state.laneOf.get(to) ?? 0);
  return {
    get now() {
      return state.now;
    },
    duration: state.scenario.duration,
    model: state.scenario.model,
    get wasHeld() {
      return state.scenario.faults.some(({ kind, at }) => (kind === 'hold' || kind === 'snooze') && at <= state.now);
    },
    get mayBeLate() {
      return mayBeLate(state.scenario, state.now);
    },
    transport: state.scenario.network.transport,
    delayBound: state.scenario.network.delay[1],
    initial: state.scenario.initial,
    codeLine: state.scenario.code?.line ?? 1,
    processes: state.scenario.processes,
    clients: state.scenario.clients,
    statusOf: (process) => record(process)?.status ?? 'crashed',
    faultKind: (fault) => state.scenario.faults[fault]?.kind,
    isCorrupt: (process) => (record(process)?.corrupting.length ?? 0) > 0,
    snapshotOf: (process) => (record(process) as ProcessRecord).snapshot,
    connected: (from, to) => state.links.open[linkOf(from, to)] ?? false,
    keeps: (message) => keepsMessage(state, message),
    figuresOf: (from, to) => state.links.figures[linkOf(from, to)] as LinkParameters, // lanes are in range
    driftOf: (process) => record(process)?.clock.drift ?? 0,
    ...optionReaders(state.protocol, state.scenario),
    rulesOf: (process) => linesFor(state.scenario, process),
    clockOf: (process) => readClock(state, record(process) as ProcessRecord).wall,
    asked: (operation) => writer.done().asked(operation),
    answered: (operation) => writer.done().answered(operation),
  };
}
