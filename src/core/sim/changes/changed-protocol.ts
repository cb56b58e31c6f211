/** A protocol whose scenario changes a rule: its processes may halt, and it gains a claim that they do not. */

import { bilingual } from '#language';
import * as strings from '#strings/decisions.ts';
import { noteOverflow } from '../../base/overflow.ts';
import { fail, ok, type Result } from '../../base/result.ts';
import type { Scenario } from '../../model/scenario.ts';
import { step } from '../define/effects.ts';
import { broken } from '../define/finding.ts';
import { withGoal, withoutGoal } from '../goal/goal-situation.ts';
import type { Monitor } from '../protocol/claims.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { transition } from '../statechart/actor.ts';
import type { Effect, Machine, ProcessEvent, Reaction, Snapshot } from '../statechart/machine.ts';

/** The step of a process that a changed rule has led into a state that its machine does not handle. */
const HALT = 'halt';

/** More messages in flight than this are a flood. A run ends at three times as many. */
export const FLOOD = 10_000;

export function haltInFlood(): Result<never, Effect> {
  noteOverflow('flood');
  return fail(step(HALT, { flood: FLOOD }));
}

/** Fails with the step that says why the process halts. */
export function tryTransition(
  machine: Machine,
  snapshot: Snapshot,
  event: ProcessEvent,
): Result<Reaction<Snapshot>, Effect> {
  try {
    return ok(transition(machine, snapshot, event));
  } catch (error) {
    // Only the words of `present` are the same in every engine.
    const missing = /Lightcone bug: no (.*)/.exec(String(error))?.[1];
    return fail(step(HALT, missing === undefined ? {} : { missing }));
  }
}

export const canGoOn: Monitor<null> = {
  id: 'can-go-on',
  claim: strings.canGoOn,
  type: 'safety',
  source: 'Lightcone',
  isAboutErrors: true,
  on: [HALT],
  start: null,
  observe(_, __, event) {
    const { id, process = '' } = event;
    const { missing } = event.kind === 'step' ? event.detail : {};
    if (missing !== undefined) return [null, broken([id], bilingual(strings.lacks, process, String(missing)))];
    return [null, broken([id], bilingual(strings.cannotGoOn, process))];
  },
};

const twins = new WeakMap<ProtocolDefinition, ProtocolDefinition>();

/** The protocol to run this scenario with. It takes any form. */
export function protocolFor(scenario: Scenario, protocol: ProtocolDefinition): ProtocolDefinition {
  return withGoal(scenario, withRulesOf(scenario, withoutGoal(protocol)));
}

function withRulesOf({ rules }: Pick<Scenario, 'rules'>, protocol: ProtocolDefinition): ProtocolDefinition {
  if (protocol.monitors.includes(canGoOn) === (rules !== undefined)) return protocol;
  const twin = twins.get(protocol) ?? changed(protocol);
  twins.set(protocol, twin).set(twin, protocol);
  return twin;
}

/** Which states no run can reach depends on all the rules. */
function changed(protocol: ProtocolDefinition): ProtocolDefinition {
  const { whyImpossibleStart: _, ...rest } = protocol;
  return { ...rest, monitors: [...protocol.monitors, canGoOn] };
}

/** Whether runs are told by the protocol's own sentences, and not by the default ones. */
export function isNarrated({ tell }: ProtocolDefinition): boolean {
  return tell !== undefined;
}
