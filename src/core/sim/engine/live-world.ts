/** The read-only view of the simulation state that monitors and situations get. */

import type { OptionValue, Scenario } from '../../model/scenario.ts';
import type { TraceWriter } from '../../model/trace/trace.ts';
import { NO_CHANGES } from '../changes/rule-changes.ts';
import type { Figures } from '../network/links.ts';
import { keepsMessage } from '../network/transport/sending.ts';
import type { LiveWorld } from '../protocol/claims.ts';
import { readClock } from './process-clock.ts';
import type { ProcessRecord } from './process-record.ts';
import { resolveOptions } from './resolve-options.ts';
import { mayBeLate } from './service.ts';
import type { SimulationState } from './simulation-state.ts';

const resolved = new WeakMap<Scenario, Readonly<Record<string, OptionValue>>>();

function optionsOf({ protocol, scenario }: SimulationState): Readonly<Record<string, OptionValue>> {
  const options = resolved.get(scenario) ?? resolveOptions(protocol, scenario);
  resolved.set(scenario, options);
  return options;
}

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
    rules: state.scenario.rules ?? NO_CHANGES,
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
    figuresOf: (from, to) => state.links.figures[linkOf(from, to)] as Figures, // lanes are in range
    driftOf: (process) => record(process)?.clock.drift ?? 0,
    option: (id) => optionsOf(state)[id] as OptionValue,
    clockOf: (process) => readClock(state, record(process) as ProcessRecord).wall,
    asked: (operation) => writer.done().asked(operation),
    answered: (operation) => writer.done().answered(operation),
  };
}
