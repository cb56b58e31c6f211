/** The decisions behind a moment, and the sentence for one that a changed rule has turned. */

import * as strings from '#strings/decisions.ts';
import { asSentence, joined } from '../../core/base/words.ts';
import { printValue, reasonOf } from '../../core/rules/print-rule.ts';
import { versionOf } from '../../core/rules/rule.ts';
import { isUnchanged } from '../../core/sim/changes/rule-changes.ts';
import { type Decision, decisionsAt, originalResult } from '../../core/sim/engine/decisions.ts';
import { lastDeparture } from '../../core/sim/engine/departures.ts';
import { passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import type { Occasion, Telling } from '../../core/sim/protocol/telling.ts';
import { compare } from '../../core/sim/trace/causality.ts';
import type { EventId, TraceEvent } from '../../core/sim/trace/trace-event.ts';
import { handlerOf } from '../find-messages.ts';
import { takesLead } from './default-telling.ts';
import { tellHandler } from './handler-telling.ts';
import type { Moment } from './moment-type.ts';

export function occasionAt(run: Simulation, id: EventId): Occasion {
  const event = run.trace.seen(id);
  // The casts are safe, because a rule is recorded with the facts that it was called with.
  return {
    event,
    who: event.process ?? '',
    scenario: run.scenario,
    past: run.trace.prefix(id + 1),
    world: () => passingWorld(run, event.at),
    decided: ({ definition }, at = id) =>
      decisionsAt(run, at).findLast(({ rule }) => rule.id === definition.id) as never,
    departed: ({ definition }, process) => lastDeparture(run, definition.id, id, process) as never,
  };
}

/** The decision that a moment is about: the one that its sentence names, or one that the original rule makes otherwise. */
export function keyDecision(run: Simulation, { event, rule }: Pick<Moment, 'event' | 'rule'>): Decision | undefined {
  if (event === undefined || (rule === undefined && isUnchanged(run.scenario))) return undefined;
  const decisions = decisionsAt(run, event);
  return (
    decisions.findLast((one) => one.rule.id === rule?.definition.id) ??
    decisions.find(({ departs }) => departs) ??
    (rule && lastDeparture(run, rule.definition.id, event))
  );
}

/**
 * Under a changed rule, each handler is told once, at its first event: what the process does, and whether
 * the original rule would decide otherwise. None of that rests on a rule.
 */
export function tellChangedHandler(run: Simulation, event: TraceEvent): Telling | undefined {
  const { trace, protocol, scenario } = run;
  if (scenario.rules === undefined || !['receive', 'timer', 'crash', 'invoke'].includes(event.kind)) return undefined;
  const { id, process = '' } = event;
  const steps: TraceEvent[] = [];
  for (let next = id + 1; next < trace.length && handlerOf(trace, next) === id; next += 1)
    if (trace.kind(next) === 'step' && !isTransportStep(trace, next)) steps.push(trace.seen(next));
  const difference = tellDifference(run, id);
  if (event.kind === 'crash')
    return difference === undefined
      ? undefined
      : { text: joined([strings.crashes(process), difference]), consequence: difference, weight: 'key' };
  const lead = steps.find((one) => takesLead(protocol, one));
  const main = steps.find((one) => trace.word(one.id) !== 'role') ?? steps[0];
  const said = main && protocol.sentence(main);
  if (difference === undefined && said === undefined) return undefined;
  // The picture shows the messages, so they are told only where the process records no step.
  const { text, focus } = said ? { text: asSentence(said), focus: { chain: 1 } } : tellHandler(run, event, '');
  if (difference !== undefined)
    return { text: joined([text, difference]), title: strings.titleDiffers(process), weight: 'key', focus };
  // A protocol's own titles may assume the original rule, so the title is the first clause of the step's sentence.
  const title = said?.split(/[,:;.] | \(|[，：；（]/)[0]?.replace(/^(?=.{36})(.{1,30}) .*/, '$1…');
  return { text, title, weight: lead ? 'key' : 'turn', focus };
}

/** The first difference of a run is often harmless. These many, counted back from a violation, are told too. */
const LAST_DIFFERENCES = 2;

/** Under a changed rule: the moments that the outcome's claim cites, and the last differences that happened before it broke. */
export function evidenceAmong(run: Simulation, moments: readonly Moment[]): readonly Moment[] {
  const { scenario, trace, verdicts } = run;
  const { events = [] } = verdicts.find(({ holds }) => holds === false) ?? {};
  if (scenario.rules === undefined || events.length === 0) return [];
  const end = handlerOf(trace, Math.max(...events));
  const isCause = (event: EventId) =>
    end >= 0 && compare(trace, event, end) === 'before' && differencesAt(run, event).length > 0;
  const causes = moments.filter(({ event, weight }) => event !== undefined && weight === 'key' && isCause(event));
  return [
    ...causes.slice(-LAST_DIFFERENCES),
    ...moments.filter(({ at }) => events.some((event) => trace.at(event) === at)),
  ];
}

/** undefined if the original rules decide the same in this step. */
export function tellDifference(run: Simulation, event: EventId): string | undefined {
  const [first, ...others] = differencesAt(run, event);
  const second = others.find(({ rule }) => rule !== first?.rule);
  return first && joined([differenceText(first), second && differenceText(second)]);
}

function differenceText(decision: Decision): string {
  const { rule, result } = decision;
  if (rule.is === 'true') return strings.isLeftOut(rule.says);
  const reason = rule.gives === 'condition' && reasonOf({ ...decision, expression: versionOf(rule).expression });
  if (reason) return result ? strings.saysYes(reason) : strings.saysNo(reason);
  return strings.gives(rule.id, printValue(result, rule.gives), printValue(originalResult(decision), rule.gives));
}

function differencesAt(run: Simulation, event: EventId): readonly Decision[] {
  const { rules } = run.scenario;
  return rules ? decisionsAt(run, event).filter((one) => one.rule.id in rules && one.departs) : [];
}
