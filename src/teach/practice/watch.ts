/** Runs a scenario without its claims, and notes each step in which a process uses rules. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { ProcessId, Scenario } from '../../core/model/scenario.ts';
import { Trace } from '../../core/model/trace/trace.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { type RuleChanges, type RuleUse, usesIn } from '../../core/rules/rule.ts';
import { newState } from '../../core/sim/engine/simulation-state.ts';
import { nextAt, startAll, step } from '../../core/sim/engine/step.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { attachResolver } from '../../core/sim/staging/resolver.ts';
import { withUnresolvedLines } from '../../core/sim/staging/written.ts';
import type { ProcessEvent } from '../../core/sim/statechart/machine.ts';

export interface Step {
  /** Its events are those from `first` to before `end`. */
  readonly first: EventId;
  readonly end: EventId;
  readonly process: ProcessId;
  readonly event: ProcessEvent;
  /** The machine's state. */
  readonly before: unknown;
  readonly after: unknown;
  readonly uses: readonly RuleUse[];
  /** A mistake has left the process without a next step. */
  readonly isHalted: boolean;
}

export interface Watched {
  readonly trace: Trace;
  readonly steps: readonly Step[];
}

/** The run ends with the step that begins at the event `first`, and that step alone has the changed rules. */
interface Mistaken {
  readonly first: EventId;
  readonly changes: RuleChanges;
}

const STEPS_PER_PIECE = 200;

export function* watch(scenario: Scenario, protocol: ProtocolDefinition, mistaken?: Mistaken): Pieces<Watched> {
  const writer = Trace.empty(scenario.processes, scenario.clients).extend();
  // In a scenario with `rules`, a process that a mistake leaves without a next step halts.
  const state = newState(withUnresolvedLines(mistaken ? { ...scenario, rules: {} } : scenario), protocol, writer);
  attachResolver(state, protocol);
  const steps: Step[] = [];
  startAll(state);
  while (nextAt(state) <= scenario.duration && state.events <= (mistaken?.first ?? Infinity)) {
    const first = state.events;
    const handled = state.records.map(({ lastEvent }) => lastEvent);
    const uses = usesIn(() => step(state), { changes: first === mistaken?.first ? mistaken.changes : undefined });
    const record = uses.length > 0 ? state.records.find((one) => one.lastEvent !== handled[one.lane]) : undefined;
    if (record?.lastEvent !== undefined) {
      const { id, lastEvent, snapshotBefore, snapshot, isHalted } = record;
      const states = { before: snapshotBefore?.context, after: snapshot.context };
      steps.push({ first, end: state.events, process: id, event: lastEvent, ...states, uses, isHalted });
    }
    if (state.steps % STEPS_PER_PIECE === 0) yield;
  }
  return { trace: writer.done(), steps };
}
