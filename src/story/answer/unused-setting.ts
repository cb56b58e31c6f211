/** Explains why changing a setting or a rule had no effect on a run. */

import * as strings from '#strings/effects.ts';
import { partitionPoint } from '../../core/base/count-while.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { asSentence, firstSentences, joined, roundedLength, timeText } from '../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { rulesOf } from '../../core/rules/listing.ts';
import { printValue, reasonOf } from '../../core/rules/print-rule.ts';
import { type RuleDefinition, type RuleUse, usesIn, versionOf } from '../../core/rules/rule.ts';
import { ruleLacks } from '../../core/scenario/sections-off.ts';
import { ceilingOf, unmetNeed } from '../../core/scenario/validate/option-fit.ts';
import { changesIn } from '../../core/sim/changes/rule-changes.ts';
import { advance, begin, passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { OptionDefinition } from '../../core/sim/protocol/options.ts';
import type { Flaw } from '../../core/sim/protocol/syntax.ts';
import { originOf } from '../origin.ts';
import { harmfulFlaws } from '../outcome/doubt.ts';
import { timerWords } from '../path/message-words.ts';

/** Runs with more events than this are not replayed for an explanation. */
const MAX_EVENTS = 10_000;
/** The number of instants at which the timers of the two runs are compared. */
const SAMPLES = 40;

function changedSetting(
  { scenario, protocol }: Simulation,
  { scenario: before }: Simulation,
): { flaw: Flaw | undefined; option: OptionDefinition | undefined } {
  return {
    flaw: protocol.flaws.find(({ id }) => scenario.flaws.includes(id) !== before.flaws.includes(id)),
    option: protocol.options.find(({ id }) => !isSame(scenario.options[id], before.options[id])),
  };
}

interface RuleEdit {
  readonly rule: RuleDefinition;
  /** undefined: the edit is for all processes. */
  readonly process: ProcessId | undefined;
  readonly oldText: string | undefined;
}

function changedRule({ scenario, protocol }: Simulation, before: Simulation): RuleEdit | undefined {
  for (const process of [undefined, ...scenario.processes, ...scenario.clients]) {
    const texts = changesIn(scenario, protocol, process);
    const oldTexts = changesIn(before.scenario, protocol, process);
    const rule = rulesOf(protocol).find(({ id }) => texts[id] !== oldTexts[id]);
    if (rule !== undefined) return { rule, process, oldText: oldTexts[rule.id] };
  }
  return undefined;
}

export function* whyUnused(run: Simulation, before: Simulation): Pieces<string | undefined> {
  const { scenario, protocol, trace } = run;
  if (trace.length > MAX_EVENTS) return undefined;
  const change = changedRule(run, before);
  const { flaw, option } = changedSetting(run, before);
  const title = /^title "(.*)"/m.exec(protocol.gallery.find(({ path }) => path === flaw?.exposedBy)?.text ?? '')?.[1];
  const elsewhere = title !== undefined && originOf(run).gallery?.path !== flaw?.exposedBy && strings.mattersIn(title);
  // The outcome already quotes the rule that an added flaw leaves out, so do not quote it again.
  if (flaw && scenario.flaws.includes(flaw.id) && isSame(harmfulFlaws(run, undefined), [flaw]))
    return joined([strings.ruleIsNotNeeded, elsewhere]);
  if (change !== undefined) return joined([yield* whyRuleUnused(run, change), elsewhere]);
  if (flaw !== undefined) return joined([strings.ruleNotNeeded(asSentence(flaw.rule)), elsewhere]);

  if (option?.id === 'maxTries' && trace.calls().length > 0 && trace.operations.every(({ status }) => status === 'ok'))
    return strings.nobodyGivesUp;
  const limit = option && ceilingOf(option, scenario.processes);
  if (limit && [run, before].every((one) => Number(one.scenario.options[option.id] ?? option.fallback) >= limit))
    return strings.optionIsCapped(limit);
  const need = option && unmetNeed(option, scenario, protocol);
  return (
    option &&
    (need
      ? strings.optionNeeds(need)
      : ((yield* whyTimerUnused(run, before)) ?? strings.optionNotNeeded(firstSentences(option.hint, 1))))
  );
}

function* whyRuleUnused({ scenario, protocol }: Simulation, { rule, process, oldText }: RuleEdit): Pieces<string> {
  const need = ruleLacks(rule, scenario, protocol);
  if (need !== undefined) return strings.ruleNeeds(need);
  const text = changesIn(scenario, protocol, process)[rule.id];
  const allUses: RuleUse[] = [];
  let replay: Simulation | undefined;
  while (replay?.status !== 'finished') {
    const all = usesIn(() => {
      replay = advance(replay ?? begin(scenario, protocol), scenario.duration, 256);
    });
    allUses.push(...all.filter((one) => one.rule.id === rule.id && one.rule.source === rule.source));
    yield;
  }
  const section = protocol.listing?.find(({ lines }) => lines.includes(rule));
  if (allUses.length === 0) return strings.ruleNotAsked(rule.says, section?.heading ?? '');
  // Keep only the uses of this version of the rule, since other processes may have a different one.
  const uses = allUses.filter(({ change }) => change === text);
  const last = uses.at(-1);
  if (last === undefined) return strings.ruleOnlyOfOthers;
  if (process !== undefined && text === changesIn(scenario, protocol)[rule.id]) return '';
  const { evaluate, expression } = versionOf(rule, oldText);
  if (uses.some(({ facts, result }) => !isSame(evaluate(facts), result))) return strings.ruleDoesNotShow;
  const reason =
    rule.gives === 'condition' &&
    uses.every(({ result }) => result === last.result) &&
    reasonOf({ ...last, expression });
  const old = oldText ?? rule.is;
  return reason
    ? strings.ruleAlwaysSays(old, last.result === true, reason)
    : strings.ruleAgrees(old, printValue(last.result, rule.gives));
}

function* whyTimerUnused(run: Simulation, before: Simulation): Pieces<string | undefined> {
  const { trace } = run;
  const timersAt = (one: Simulation, event: EventId) =>
    passingWorld(one, trace.at(event)).processes.flatMap(({ id, timers }) => timers.map((timer) => ({ ...timer, id })));
  const spread = Array.from({ length: Math.min(SAMPLES, trace.length) }, (_, index) =>
    Math.floor((index * trace.length) / SAMPLES),
  );
  for (const event of [...trace.calls().slice(0, 1), ...spread]) {
    const usual = timersAt(before, event);
    for (const timer of timersAt(run, event)) {
      const { id, name, setAt, dueAt } = timer;
      const isIt = (one: typeof timer) => one.id === id && one.name === name && one.setAt === setAt;
      const peer = usual.find(isIt);
      if (peer === undefined || usual.some((one) => isIt(one) && one.dueAt === dueAt)) continue;
      const end = partitionPoint(trace.length, (other) => other <= event || timersAt(run, other).some(isIt));
      const lengthTo = (at: TrueTime) => roundedLength(at - setAt);
      return joined([
        strings.timerIsSet(timeText(setAt), id, timerWords(run, name), lengthTo(dueAt), lengthTo(peer.dueAt)),
        end === trace.length
          ? strings.timerOutlastsRun
          : trace.at(end) <= Math.min(dueAt, peer.dueAt) && strings.timerIsStopped(lengthTo(trace.at(end))),
      ]);
    }
    yield;
  }
  return undefined;
}
