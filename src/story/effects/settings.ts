/** What a changed flaw or option means, and why one of them or a changed rule leaves a run exactly as it was. */

import * as strings from '#strings/effects.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { asSentence, roundedLength, timeText } from '../../core/base/words.ts';
import { rulesOf } from '../../core/rules/listing.ts';
import { type RuleDefinition, type RuleUse, usesIn, versionOf } from '../../core/rules/rule.ts';
import { unmetNeed } from '../../core/scenario/option-fit.ts';
import { changesIn } from '../../core/sim/changes/rule-changes.ts';
import { isSame } from '../../core/sim/engine/difference.ts';
import { advance, begin, passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { OptionDefinition } from '../../core/sim/protocol/options.ts';
import type { Flaw } from '../../core/sim/protocol/syntax.ts';
import { timerWords } from '../path/message-words.ts';

/** A longer run is not replayed for this. */
const MAX_EVENTS = 10_000;
/** The timers are compared at so many instants. */
const SAMPLES = 12;

export function tellSetting(run: Simulation, before: Simulation): string | undefined {
  const { flaw, option } = changedSetting(run, before);
  if (flaw === undefined) return option && strings.optionMeans(option.title, option.hint);
  return (run.scenario.flaws.includes(flaw.id) ? strings.ruleIsOff : strings.ruleIsOn)(asSentence(flaw.rule));
}

function changedSetting(
  { scenario, protocol }: Simulation,
  { scenario: before }: Simulation,
): { flaw: Flaw | undefined; option: OptionDefinition | undefined } {
  return {
    flaw: protocol.flaws.find(({ id }) => scenario.flaws.includes(id) !== before.flaws.includes(id)),
    option: protocol.options.find(({ id }) => !isSame(scenario.options[id], before.options[id])),
  };
}

export function* whyUnused(run: Simulation, before: Simulation): Pieces<string | undefined> {
  const { scenario, protocol, trace } = run;
  if (trace.length > MAX_EVENTS) return undefined;
  const texts = changesIn(scenario, protocol);
  const oldTexts = changesIn(before.scenario, protocol);
  const rule = rulesOf(protocol).find(({ id }) => texts[id] !== oldTexts[id]);
  if (rule !== undefined) return yield* ofRule(run, rule, oldTexts[rule.id]);
  const { flaw, option } = changedSetting(run, before);
  if (flaw !== undefined) return strings.ruleNotNeeded(asSentence(flaw.rule));

  const need = option && unmetNeed(option, scenario, protocol);
  return (
    option &&
    (need ? strings.optionNeeds(need) : ((yield* ofTimers(run, before)) ?? strings.optionNotNeeded(option.hint)))
  );
}

function* ofRule(
  { scenario, protocol }: Simulation,
  rule: RuleDefinition,
  oldText: string | undefined,
): Pieces<string> {
  const uses: RuleUse[] = [];
  let replay: Simulation | undefined;
  while (replay?.status !== 'finished') {
    const all = usesIn(() => {
      replay = advance(replay ?? begin(scenario, protocol), scenario.duration, 256);
    });
    uses.push(...all.filter((one) => one.rule.id === rule.id && one.rule.source === rule.source));
    yield;
  }
  if (uses.length === 0) return strings.ruleNotAsked(rule.says);
  const isAlike = uses.every(({ facts, result }) => isSame(versionOf(rule, oldText).evaluate(facts), result));
  return isAlike ? strings.ruleAgrees : strings.ruleDoesNotShow;
}

function* ofTimers(run: Simulation, before: Simulation): Pieces<string | undefined> {
  const { trace } = run;
  for (let event = 0; event < trace.length; event += Math.ceil(trace.length / SAMPLES)) {
    const timersIn = (one: Simulation) =>
      passingWorld(one, trace.at(event)).processes.flatMap(({ id, timers }) =>
        timers.map((timer) => ({ ...timer, id })),
      );
    const usual = timersIn(before);
    for (const { id, name, setAt, dueAt } of timersIn(run)) {
      const peers = usual.filter((one) => one.id === id && one.name === name && one.setAt === setAt);
      if (peers[0] && peers.every((one) => one.dueAt !== dueAt))
        return strings.timerNeverFires(
          timeText(setAt),
          id,
          timerWords(run, name),
          roundedLength(dueAt - setAt),
          roundedLength(peers[0].dueAt - setAt),
        );
    }
    yield;
  }
  return undefined;
}
