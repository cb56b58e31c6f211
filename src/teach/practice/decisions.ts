/** Be the process: questions about one step. The key is what the process did, and a mistake's answer what it does with it. */

import * as strings from '#strings/practice.ts';
import { present } from '../../core/base/assert.ts';
import { isSame } from '../../core/base/is-same.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { joined } from '../../core/base/words.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { DecisionKind, Given, Outcome } from '../../core/questions/practice.ts';
import { printValue } from '../../core/rules/print-rule.ts';
import { versionOf } from '../../core/rules/rule.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { withNames } from '../../story/names.ts';
import type { Case, Source } from './case.ts';
import { isReadable, letteredEvents, pastOf } from './lettered-events.ts';
import type { Card, Form, Picture, Posed } from './question.ts';
import { releasedTraps, type Trap } from './traps.ts';
import { decidesOtherwise, listed, reasonsFrom, type UsualMistake, usualMistakes, wordsOf } from './usual-mistakes.ts';
import { type Step, watch } from './watch.ts';

/** A step with only the uses of the question's rules. */
interface Found extends Step {
  readonly kind: DecisionKind;
  readonly protocol: ProtocolDefinition;
  readonly scenario: Scenario;
  readonly trace: Trace;
}

export function decisionSource(protocol: ProtocolDefinition, kind: DecisionKind): Source {
  const rules = kind.rules.map(({ definition }) => definition);
  const mistakes = usualMistakes(protocol, rules);
  const traps = releasedTraps(protocol, kind) ?? mistakes;
  const choices = choicesOf(kind);
  const isConstant = rules.every((rule) => versionOf(rule).expression.kind === 'constant');
  const casesAt = (found: Found): readonly Case[] => {
    const answer = isAskable(found) ? answerAt(found) : undefined;
    if (answer === undefined) return [];
    const differing = traps.filter((trap) => decidesOtherwise(trap, found.uses));
    const outcome = kind.balances ? String(kind.balances(outcomeOf(found))) : answer;
    return [
      {
        outcome,
        pattern: patternOf(found, differing),
        traps: differing.length + Number(isRepeat(found)),
        wrongAnswers: () => wrongAnswersAt(found, answer, traps),
        question: () => questionAt(found, answer, mistakes),
      },
    ];
  };
  return {
    outcomes: kind.balances ? ['true', 'false'] : isConstant ? [] : Object.keys(choices ?? {}),
    *casesIn(scenario) {
      const { trace, steps } = yield* watch(scenario, protocol);
      return steps
        .filter(({ event }) => (kind.on ?? event.type) === event.type)
        .flatMap((step) => casesAt(withOwnUses({ ...step, kind, protocol, scenario, trace })));
    },
  };
}

function choicesOf({ takes }: DecisionKind): Readonly<Record<string, string>> | undefined {
  return typeof takes === 'string' ? undefined : (takes ?? { yes: strings.yes, no: strings.no });
}

/** A guard and its action may ask the same, which counts once. */
function withOwnUses(found: Found): Found {
  const uses = found.uses.filter(
    (use, place) =>
      found.kind.rules.some(({ definition }) => definition === use.rule) &&
      !found.uses.slice(0, place).some((one) => one.rule === use.rule && isSame(one.facts, use.facts)),
  );
  return { ...found, uses };
}

/** The step is the first of its instant, so that a link to that time shows it. */
function isAskable(found: Found): boolean {
  const { trace, first, end, uses, kind, protocol } = found;
  if (uses.length === 0 || !['receive', 'timer'].includes(trace.kind(first))) return false;
  // The facts of two uses do not fit on one card.
  if (kind.knows === undefined && uses.length > 1) return false;
  if (trace.at(first - 1) === trace.at(first) || kind.where?.(outcomeOf(found)) === false) return false;
  return protocol.logicalClock === undefined || isReadable(trace, pastOf(trace, end - 1));
}

function outcomeOf({ trace, first, end, before, after, event, uses }: Found): Outcome<unknown, unknown> {
  const events = Array.from({ length: end - first }, (_, place) => trace.seen(first + place));
  const facts = Object.assign({}, ...uses.map((use) => use.facts));
  return { before, after, event, events, facts };
}

/** undefined if it is none of the question's choices. */
function answerAt(found: Found): string | undefined {
  const { kind, uses, isHalted } = found;
  if (isHalted && kind.answer) return undefined;
  const value = kind.answer ? kind.answer(outcomeOf(found)) : uses.at(-1)?.result;
  if (typeof value === 'boolean') return value ? 'yes' : 'no';
  if (value === undefined) return undefined;
  const answer = kind.takes === 'time' ? wordsOf(value, 'time') : printValue(value);
  return typeof kind.takes === 'object' && !Object.hasOwn(kind.takes, answer) ? undefined : answer;
}

/** Which conditions were met, and which mistakes differ. */
function patternOf(found: Found, differing: readonly Trap[]): string {
  const conditions = found.uses.flatMap(({ rule, result }) =>
    typeof result === 'boolean' ? `${rule.id} ${result}` : [],
  );
  return JSON.stringify([[...new Set(conditions)], differing.map(({ rule, text }) => [rule, text]), isRepeat(found)]);
}

function isRepeat({ kind, before, event }: Found): boolean {
  return kind.counted?.(before).some((sender) => sender === event.from) === true;
}

function whyOf(found: Found, answer: string): string {
  const { why } = found.kind;
  const text = typeof why === 'function' ? why(outcomeOf(found)) : typeof why === 'string' ? why : why[answer];
  const repeat = isRepeat(found) && strings.isCountedAlready(withNames(found, String(found.event.from)));
  return joined([repeat, present(text, `reason for ${answer}`)]);
}

/** The mistakes that give another answer in this step, each with that answer. */
function* wrongAnswersAt<One extends Trap>(
  found: Found,
  answer: string,
  mistakes: readonly One[],
): Pieces<readonly (One & { readonly answer: string })[]> {
  const { protocol, scenario, first, uses } = found;
  const wrong: (One & { readonly answer: string })[] = [];
  for (const mistake of mistakes.filter((one) => decidesOtherwise(one, uses))) {
    const run = yield* watch(scenario, protocol, { first, changes: { [mistake.rule]: mistake.text } });
    const step = run.steps.find((one) => one.first === first);
    const mistaken = step && answerAt(withOwnUses({ ...found, ...step, trace: run.trace }));
    if (mistaken !== undefined && mistaken !== answer) wrong.push({ ...mistake, answer: mistaken });
  }
  return wrong;
}

function* questionAt(found: Found, answer: string, usual: readonly UsualMistake[]): Pieces<Posed> {
  const { kind, protocol, scenario, trace, first, process, uses } = found;
  const mistakes = yield* wrongAnswersAt(found, answer, usual);
  return {
    id: `${scenario.seed}.${first}`,
    scenario,
    protocol,
    at: trace.at(first),
    picture: pictureOf(found),
    situation: withNames(found, (protocol.logicalClock ? strings.youPlayAtEvent : strings.youPlay)(process)),
    cards: cardsOf(found),
    note: kind.note,
    asks: withNames(found, kind.asks(process)),
    form: formOf(found),
    answer,
    mistakes,
    reasons: [{ says: whyOf(found, answer) }, ...reasonsFrom(found, uses)],
  };
}

function pictureOf({ protocol, trace, end }: Found): Picture {
  if (protocol.logicalClock === undefined) return { kind: 'cards' };
  const events = letteredEvents(trace, pastOf(trace, end - 1));
  return { kind: 'events', events, marked: events.at(-1)?.letter, showsStamps: true };
}

function cardsOf(found: Found): readonly Card[] {
  const { kind, trace, first, process } = found;
  const event = trace.seen(first);
  const outcome = outcomeOf(found);
  const card = (title: string, given: Given = {}): Card => ({
    title: withNames(found, title),
    rows: Object.entries(given).map(([label, value]) => ({
      label: withNames(found, label),
      value: value instanceof Object && 'cells' in value ? value : withNames(found, wordsOf(value)),
    })),
  });
  if (kind.knows === undefined) return [card(process, factsByMeaning(found))];
  const own = card(process, kind.knows(outcome));
  if (event.kind === 'receive') return [card(strings.from(event.type, event.from), kind.carries?.(outcome)), own];
  return found.protocol.logicalClock ? [own] : [card(strings.timeout), own];
}

function factsByMeaning({ protocol, uses }: Found): Given {
  const { rule, facts } = present(uses[0], 'use of a rule');
  return Object.fromEntries(
    listed(protocol, rule).facts.map(({ name, type, meaning }) => [meaning, wordsOf(facts[name], type)]),
  );
}

function formOf({ kind, protocol, scenario }: Found): Form {
  const length = protocol.logicalClock === 'vector' ? scenario.processes.length : undefined;
  if (typeof kind.takes === 'string') return { kind: kind.takes, labels: [''], length };
  return { kind: 'choice', choices: Object.entries(choicesOf(kind) ?? {}).map(([id, words]) => ({ id, words })) };
}
