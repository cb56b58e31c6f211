/** Faults that the system model excludes: why, in plain words, and how long they may last instead. */

import * as strings from '#strings/faults.ts';
import { lengthText } from '../core/base/words.ts';
import type { Fault, Scenario } from '../core/model/scenario.ts';
import { FAULT_SYNTAX } from '../core/scenario/fault-syntax.ts';
import { boundedFrom, exclusionsOf, MAX_DRIFT_PPM } from '../core/scenario/validate/check-model.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';

interface ExcludedFault {
  readonly fault: Fault;
  readonly reason: string;
}

/** The first one, if the scenario has any. With `protocol`, the delays of drawn messages count too. */
export function excludedFault(scenario: Scenario, protocol?: ProtocolDefinition): ExcludedFault | undefined {
  const [first] = exclusionsOf(scenario, protocol);
  const fault = first && scenario.faults.find((_, index) => first.path.startsWith(`faults[${index}]`));
  return fault && { fault, reason: reasonFor(fault, scenario) };
}

/** Why this fault cannot be added; undefined if it can. */
export function whyExcluded(fault: Fault, scenario: Scenario): string | undefined {
  return excludedFault({ ...scenario, faults: [...scenario.faults, fault] })?.reason;
}

/** Ends a new fault as late as the timing model allows, if it would otherwise be excluded. */
export function fittedToModel(fault: Fault, scenario: Scenario): Fault {
  if (fault.staged || !FAULT_SYNTAX[fault.kind].lasting || whyExcluded(fault, scenario) === undefined) return fault;
  const bounded = boundedFrom(scenario.model);
  const until = fault.kind === 'pause' && fault.at >= bounded ? fault.at + scenario.network.delay[1] : bounded;
  const shorter = { ...fault, until };
  return until > fault.at && whyExcluded(shorter, scenario) === undefined ? shorter : fault;
}

function reasonFor({ kind }: Fault, { model, network }: Scenario): string {
  if (kind === 'restart' || kind === 'wipe') return strings.crashesAreFinal;
  if (kind === 'corrupt') return strings.nobodyLies;
  const from = boundedFrom(model);
  const rule = timingRule(kind, lengthText(network.delay[1]));
  return from === 0 ? strings.inSynchronousRun(rule) : strings.synchronousFrom(lengthText(from), rule);
}

function timingRule(kind: Fault['kind'], bound: string): string {
  if (kind === 'pause') return strings.pausesAreBounded(bound);
  if (kind === 'skew') return strings.jumpsAreBounded(bound);
  if (kind === 'drift') return strings.driftIsBounded(MAX_DRIFT_PPM);
  return kind === 'snooze' ? strings.timersAreOnTime : strings.delaysAreBounded(bound);
}
