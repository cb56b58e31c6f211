/** The rule decisions behind a moment, and the sentences for decisions that a changed rule has altered. */

import { fromTrace, type Words } from '#say';
import * as strings from '#strings/decisions.ts';
import { asSentence, joined } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { compare } from '../../core/model/trace/causality.ts';
import type { EventId, TraceEvent } from '../../core/model/trace/trace-event.ts';
import { printValue, reasonOf } from '../../core/rules/print-rule.ts';
import { originalResult, versionOf } from '../../core/rules/rule.ts';
import { underChanges } from '../../core/sim/changes/assumed-rules.ts';
import { hasDeparted } from '../../core/sim/changes/first-departures.ts';
import { isUnchanged } from '../../core/sim/changes/rule-changes.ts';
import { linesFor } from '../../core/sim/changes/rule-lines.ts';
import { type Decision, decisionsAt } from '../../core/sim/engine/decisions.ts';
import { lastDeparture } from '../../core/sim/engine/departures.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Occasion, Telling, Weight } from '../../core/sim/protocol/telling.ts';
import { type Line, timesOf } from '../../core/sim/staging/lines.ts';
import { flawsInForce } from '../departures.ts';
import { handlerOf } from '../find-messages.ts';
import { originOf } from '../origin.ts';
import { stepTexts } from './default-telling.ts';
import { fittingAt, isSlide } from './fit.ts';
import { tellHandler } from './handler-telling.ts';
import type { Moment } from './moment-type.ts';
import { worldOfEvent } from './overtaken.ts';

export function occasionAt(run: Simulation, id: EventId): Occasion {
  const event = run.trace.seen(id);
  // The casts are safe, because a rule is recorded with the facts that it was called with.
  return {
    event,
    who: event.process ?? '',
    scenario: scenarioAt(run, event),
    isOriginal: run.scenario.flaws.length === 0 && !hasDeparted(run),
    past: run.trace.prefix(id + 1),
    world: () => worldOfEvent(run, id),
    decided: ({ definition }, at = id) =>
      decisionsAt(run, at).findLast(({ rule }) => rule.id === definition.id) as never,
    departed: ({ definition }, process) => lastDeparture(run, definition.id, id, process) as never,
  };
}

/** The scenario without the lines that were added for a later time, so that they change no earlier sentence. */
function scenarioAt(run: Simulation, event: TraceEvent): Scenario {
  const { scenario } = run;
  const { original } = originOf(run);
  const subject = event.kind === 'fault' ? event.fault : -1;
  // Events refer to faults by index, so lines can be removed only from the end of a list.
  const known = <One extends Line>(lines: readonly One[], least = 0) =>
    lines.slice(0, Math.max(least, lines.findLastIndex((line) => timesOf(line)[0] <= event.at) + 1));
  const faults = known(scenario.faults, Math.max(original?.faults.length ?? 0, subject + 1));
  const workload = known(scenario.workload, original?.workload.length);
  const isWhole = faults.length === scenario.faults.length && workload.length === scenario.workload.length;
  return isWhole ? scenario : { ...scenario, faults, workload };
}

/**
 * The decision that a moment is about: the one its sentence names, or one that the original rule would make
 * differently.
 */
export function keyDecision(run: Simulation, { event, rule }: Pick<Moment, 'event' | 'rule'>): Decision | undefined {
  if (event === undefined || (rule === undefined && isUnchanged(run.scenario))) return undefined;
  const decisions = decisionsAt(run, event);
  return (
    decisions.findLast((one) => one.rule.id === rule?.definition.id) ??
    decisions.find(({ departs }) => departs) ??
    (rule && lastDeparture(run, rule.definition.id, event))
  );
}

/** The protocol's sentence, if it is still true under the changed rules. Otherwise a plain description of the step. */
export function tellByProtocol(run: Simulation, at: Occasion): Telling | undefined {
  const { protocol } = run;
  const { event } = at;
  if (!hasDeparted(run)) return protocol.tell?.(at);
  const asked: (Decision<unknown, unknown> | undefined)[] = [];
  const noted = <One extends (typeof asked)[number]>(decision: One) => {
    asked.push(decision);
    return decision;
  };
  let offered: Telling | undefined;
  const tell = () => {
    offered = protocol.tell?.({
      ...at,
      decided: (rule, earlier) => noted(at.decided(rule, earlier)),
      departed: (rule, process) => noted(at.departed(rule, process)),
    });
    return offered;
  };
  const restsOn = ({ rule, despite = [] }: Telling) => {
    const turned = [...decisionsAt(run, event.id), ...asked].flatMap((one) => (one?.departs ? one.rule.id : []));
    // A sentence spells out the original formula, so it depends on that rule even if the changed one gives the same
    // value.
    const formula = rule && rule.definition.gives !== 'condition' ? [rule.definition.id] : [];
    return [...turned, ...formula].filter((id) => despite.every(({ definition }) => definition.id !== id));
  };
  return underChanges(run, event.id, tell, restsOn) ?? (offered && tellBare(run, event, offered.weight));
}

/** Describes the step with its own sentence, which gives no reason. */
export function tellBare({ protocol }: Simulation, event: TraceEvent, weight?: Weight): Telling | undefined {
  const said = event.kind === 'step' ? protocol.sentence(event) : undefined;
  if (said === undefined) return undefined;
  // A protocol's own titles may assume the original rule, so the title is the first clause.
  const title = said.split(/[:;.] |, (?=[a-z]+ )| \(|[，：；（]/)[0]?.replace(/^(?=.{36})(.{1,30}) .*/, '$1…');
  return { text: fromTrace(asSentence(said)), title, weight: weight === 'harm' ? 'key' : weight, focus: { chain: 1 } };
}

/**
 * Adds a note if the original rule would decide differently. Such a step gets a sentence even if the protocol has none.
 */
export function withDifference(run: Simulation, event: TraceEvent, told: Telling | undefined): Telling | undefined {
  const { id, kind, process = '' } = event;
  const isTold = told !== undefined || ['receive', 'timer', 'crash', 'restart', 'invoke'].includes(kind);
  const difference = isTold ? tellDifference(run, id) : undefined;
  if (difference === undefined) return told && withFlaw(run, event, told);
  if (kind === 'crash' || kind === 'restart')
    return {
      text: joined([told?.text ?? (kind === 'crash' ? strings.crashes : strings.restarts)(process), difference]),
      consequence: difference,
      weight: 'key',
    };
  // Give the note only once for a rule that differs at every use, or that the sentence is not about.
  const isAside = ({ rule }: Decision) =>
    rule.facts.length === 0 || told?.despite?.some((one) => one !== told.rule && one.definition.id === rule.id);
  if (told && !isFirstDifference(run, id) && differencesAt(run, id).every(isAside)) return told;
  const said = told ?? { ...tellRoutine(run, event), title: strings.titleDiffers(process), weight: 'detail' };
  const isAbout = differencesAt(run, id).some(({ rule }) => rule.id === told?.rule?.definition.id);
  const note = told && !isAbout ? strings.alsoInStep(difference) : difference;
  return { ...said, text: fittingAt(run, event.at, [said.text, note], [said.plain ?? said.text, note]) };
}

/**
 * Adds a note if a flaw alters a decision in this step. A gallery run's sentences already cover its flaw, so their text
 * is kept.
 */
function withFlaw(run: Simulation, { id, at }: TraceEvent, told: Telling): Telling {
  const flaw = flawsInForce(run).find(
    ({ changes }) => changes && decisionsAt(run, id).some(({ rule, departs }) => departs && rule.id in changes),
  );
  if (flaw === undefined) return told;
  const note = strings.usesFlaw(flaw.title);
  const text = fittingAt(run, at, [told.text, note, strings.isLeftOut(flaw.rule)], [told.text, note]);
  return { ...told, why: joined([told.why, note]), text: isSlide(run, at) ? told.text : text };
}

/**
 * Describes the recorded steps. Messages are described only if there is no step, since the picture already shows them.
 */
function tellRoutine(run: Simulation, event: TraceEvent): Telling {
  const text = joined(stepTexts(run, event));
  return text === '' ? tellHandler(run, event, '') : { text, focus: { chain: 1 } };
}

/** Under a changed rule, the events that the first broken claim cites. */
export function citedEvents(run: Simulation): readonly EventId[] {
  return (hasDeparted(run) && run.verdicts.find(({ holds }) => holds === false)?.events) || [];
}

/**
 * Whether a changed rule decides differently in this event's step, and this instant is the first at which a rule does.
 */
export function isFirstDifference(run: Simulation, event: EventId): boolean {
  const { trace, departures } = run;
  const isNow = (first: EventId) => first < trace.length && trace.at(first) === trace.at(event);
  return Object.values(departures).some(isNow) && differencesAt(run, event).length > 0;
}

/**
 * The number of differences just before a violation that are also told, because the first difference is often harmless.
 */
const LAST_DIFFERENCES = 2;

/**
 * Under a changed rule: the first difference, the moments that a broken claim cites, and the last differences before
 * those.
 */
export function evidenceAmong(run: Simulation, moments: readonly Moment[]): readonly Moment[] {
  if (!hasDeparted(run)) return [];
  const { trace } = run;
  const events = citedEvents(run);
  const end = events.length > 0 ? handlerOf(trace, Math.max(...events)) : -1;
  const differing = moments.filter(({ event = -1 }) => differencesAt(run, event).length > 0);
  const causes = differing.filter(({ event = -1 }) => end >= 0 && compare(trace, event, end) === 'before');
  return [
    ...differing.slice(0, 1),
    ...causes.slice(-LAST_DIFFERENCES),
    ...moments.filter(({ at }) => events.some((event) => trace.at(event) === at)),
  ];
}

/** undefined if the original rules decide the same in this step. */
export function tellDifference(run: Simulation, event: EventId): Words | undefined {
  const [first, ...others] = differencesAt(run, event);
  const second = others.find(({ rule }) => rule !== first?.rule);
  const uses = first ? decisionsAt(run, event).filter(({ rule }) => rule === first.rule).length : 0;
  return (
    first && joined([uses > 1 && strings.oneOfSeveral(uses), differenceText(first), second && differenceText(second)])
  );
}

function differenceText(decision: Decision): Words {
  const { rule, result, change } = decision;
  if (rule.is === 'true') return (change === 'false' ? strings.isLeftOut : strings.doesNotApply)(rule.says);
  const reason = rule.gives === 'condition' && reasonOf({ ...decision, expression: versionOf(rule).expression });
  if (reason) return result ? strings.saysYes(rule.id, reason) : strings.saysNo(rule.id, reason);
  return strings.gives(rule.id, printValue(result, rule.gives), printValue(originalResult(decision), rule.gives));
}

function differencesAt(run: Simulation, event: EventId): readonly Decision[] {
  const { scenario } = run;
  if (scenario.rules === undefined) return [];
  return decisionsAt(run, event).filter((one) => one.departs && one.rule.id in linesFor(scenario, one.process));
}
