/**
 * A run without trace, keyframes or claims. No step is ever repeated, so its processes may have side effects
 * (docs/dev/adr/programs.md).
 */

import { assert, present } from '../../base/assert.ts';
import type { Fault, Json, ProcessId, Scenario, TrueTime } from '../../model/scenario.ts';
import type { ProtocolRuntime } from '../protocol/runtime.ts';
import type { Effect } from '../statechart/machine.ts';
import type { ProcessStatus } from '../world.ts';
import { carryOut } from './carry-out.ts';
import { type Limit, limitOf } from './limits.ts';
import type { ProcessRecord } from './process-record.ts';
import { unreadBy } from './process-record.ts';
import { recordOn } from './record.ts';
import { writeScript } from './script.ts';
import { newState, type SimulationState } from './simulation-state.ts';
import { nextAt, startAll, step } from './step.ts';

export class ForwardRun {
  private state: SimulationState;

  constructor(scenario: Scenario, protocol: ProtocolRuntime) {
    this.state = newState(scenario, protocol, undefined);
    startAll(this.state);
  }

  /** The time of the last step. */
  get now(): TrueTime {
    return this.state.now;
  }

  get nextAt(): TrueTime {
    return nextAt(this.state);
  }

  get events(): number {
    return this.state.events;
  }

  get limit(): Limit | undefined {
    return limitOf(this.state);
  }

  /** Returns whether the step began or ended a fault. */
  step(): boolean {
    const { phases } = this.state;
    step(this.state);
    return this.state.phases > phases;
  }

  /** Takes the step that a timer would take. No other step may have the same time, so that no tie is to be broken. */
  act(process: ProcessId, at: TrueTime, effects: readonly Effect[]): void {
    const { state } = this;
    const record = this.recordOf(process);
    assert(record.status === 'up' && state.now < at && at < this.nextAt, 'a running process acts between two steps');
    state.steps += 1;
    state.now = at;
    carryOut(state, record, effects, recordOn(state, 'timer', record, -1));
  }

  /** Replaces the scenario's faults. Call it between steps. */
  setFaults(faults: readonly Fault[]): void {
    assert(this.state.phases === 0, 'no timed fault has begun');
    const scenario = { ...this.state.scenario, faults };
    this.state = { ...this.state, scenario, script: writeScript(scenario), appliedFaults: new Set() };
  }

  statusOf(process: ProcessId): ProcessStatus {
    return this.recordOf(process).status;
  }

  /** The payloads that are in flight, or wait for their receiver. */
  waiting(): readonly Json[] {
    const { inFlight, records } = this.state;
    return [...inFlight.copy(), ...records.flatMap(unreadBy)].map(({ payload }) => payload);
  }

  private recordOf(process: ProcessId): ProcessRecord {
    return present(this.state.records[this.state.laneOf.get(process) ?? -1], process);
  }
}
