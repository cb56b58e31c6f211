/** Questions about a whole diagram of events: fill in all timestamps, and say which events are concurrent. */

import { list } from '#language';
import * as strings from '#strings/practice.ts';
import { present } from '../../core/base/assert.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import type { Scenario } from '../../core/model/scenario.ts';
import { compare, type Order } from '../../core/model/trace/causality.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { PictureKind } from '../../core/questions/practice.ts';
import type { RuleUse } from '../../core/rules/rule.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { joinChoices, joinFields } from './answers.ts';
import type { Source } from './case.ts';
import { byLetter, firstStamps, letteredEvents } from './lettered-events.ts';
import type { LetteredEvent, Posed } from './question.ts';
import { releasedTraps, type Trap } from './traps.ts';
import { decidesOtherwise, reasonsFrom, type UsualMistake, usualMistakes } from './usual-mistakes.ts';
import { type Watched, watch } from './watch.ts';

/** More do not fit a phone. */
const EVENT_COUNTS = [7, 8, 9];
const MIN_MESSAGES = 2;

interface Diagram extends Watched {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  readonly events: readonly LetteredEvent[];
}

/** A diagram counts as a trap only if every usual mistake shows in it. */
export function timestampsSource(protocol: ProtocolDefinition, kind: PictureKind): Source {
  return {
    outcomes: [],
    *casesIn(scenario) {
      const diagrams = yield* diagramsOf(scenario, protocol);
      return diagrams.map((one) => ({
        outcome: '',
        pattern: '',
        traps: Number(trapsIn(one, kind).every((trap) => decidesOtherwise(trap, usesIn(one)))),
        wrongAnswers: () => wrongAnswersIn(one, trapsIn(one, kind)),
        question: () => askTimestamps(one, kind),
      }));
    },
  };
}

export function concurrentSource(protocol: ProtocolDefinition, kind: PictureKind): Source {
  return {
    outcomes: [],
    *casesIn(scenario) {
      const diagrams = yield* diagramsOf(scenario, protocol);
      return diagrams.flatMap((diagram) =>
        diagram.events
          .filter((marked) => isWorthAsking(diagram, marked))
          .map((marked) => ({
            outcome: '',
            pattern: '',
            traps: 0,
            question: () => askConcurrent(diagram, marked, kind),
          })),
      );
    },
  };
}

/** The beginnings of the run in which every process has an event, and every message has arrived. */
function* diagramsOf(scenario: Scenario, protocol: ProtocolDefinition): Pieces<readonly Diagram[]> {
  const watched = yield* watch(scenario, protocol);
  return EVENT_COUNTS.flatMap((count) => {
    const events = letteredEvents(watched.trace, firstStamps(watched.trace, count));
    const received = events.filter(({ from }) => from !== undefined).length;
    const sent = events.filter(({ to }) => to !== undefined).length;
    const lanes = new Set(events.map(({ lane }) => lane)).size;
    const isWhole = events.length === count && received === sent && lanes === scenario.processes.length;
    return isWhole && sent >= MIN_MESSAGES ? [{ ...watched, scenario, protocol, events }] : [];
  });
}

function usesAt({ steps }: Diagram, { event }: LetteredEvent): readonly RuleUse[] {
  return steps.find(({ end }) => event < end)?.uses ?? [];
}

function usesIn(diagram: Diagram): readonly RuleUse[] {
  return diagram.events.flatMap((event) => usesAt(diagram, event));
}

function mistakesIn(diagram: Diagram): readonly UsualMistake[] {
  return usualMistakes(diagram.protocol, [...new Set(usesIn(diagram).map(({ rule }) => rule))]);
}

function trapsIn(diagram: Diagram, kind: PictureKind): readonly Trap[] {
  const used = usesIn(diagram).map(({ rule }) => rule.id);
  return releasedTraps(diagram.protocol, kind)?.filter(({ rule }) => used.includes(rule)) ?? mistakesIn(diagram);
}

function commonParts({ scenario, protocol, trace, events }: Diagram, kind: PictureKind, marked?: string) {
  const last = present(events.at(-1), 'event').event;
  return {
    id: `${scenario.seed}.${last}${marked ?? ''}`,
    scenario,
    protocol,
    at: trace.at(last),
    situation: strings.diagramShows,
    cards: [],
    note: kind.note,
    picture: { kind: 'events', events, marked, showsStamps: false } as const,
  };
}

function timestampsIn(trace: Trace, { events }: Diagram): string {
  return joinFields(
    byLetter(events).map(({ letter }) => letter),
    byLetter(letteredEvents(trace, firstStamps(trace, events.length))).map(({ stamp }) => stamp),
  );
}

/** The mistakes that give other timestamps, each with those. */
function* wrongAnswersIn<One extends Trap>(
  diagram: Diagram,
  mistakes: readonly One[],
): Pieces<readonly (One & { readonly answer: string })[]> {
  const wrong: (One & { readonly answer: string })[] = [];
  for (const mistake of mistakes) {
    const { trace } = yield* watch({ ...diagram.scenario, rules: { [mistake.rule]: mistake.text } }, diagram.protocol);
    const answer = timestampsIn(trace, diagram);
    if (answer !== timestampsIn(diagram.trace, diagram)) wrong.push({ ...mistake, answer });
  }
  return wrong;
}

function* askTimestamps(diagram: Diagram, kind: PictureKind): Pieces<Posed> {
  const { scenario, protocol, events } = diagram;
  const labels = byLetter(events).map(({ letter }) => letter);
  const answer = timestampsIn(diagram.trace, diagram);
  const mistakes = yield* wrongAnswersIn(diagram, mistakesIn(diagram));
  const reasons = events.flatMap((event) =>
    reasonsFrom(diagram, usesAt(diagram, event).slice(0, 1)).map((one) => ({
      ...one,
      says: `${event.letter}: ${one.says}`,
      isRule: false,
      legend: '',
    })),
  );
  const form =
    protocol.logicalClock === 'vector'
      ? ({ kind: 'list', labels, length: scenario.processes.length } as const)
      : ({ kind: 'number', labels } as const);
  return { ...commonParts(diagram, kind), asks: strings.whichTimestamps, form, answer, reasons, mistakes };
}

function lettersThatAre(order: Order, { trace, events }: Diagram, marked: LetteredEvent): readonly string[] {
  return byLetter(events)
    .filter(({ event }) => compare(trace, event, marked.event) === order)
    .map(({ letter }) => letter);
}

/** Some events of other processes are concurrent with it, and some are not. */
function isWorthAsking(diagram: Diagram, marked: LetteredEvent): boolean {
  const { length } = lettersThatAre('concurrent', diagram, marked);
  return length > 0 && length < diagram.events.filter(({ lane }) => lane !== marked.lane).length;
}

function* askConcurrent(diagram: Diagram, marked: LetteredEvent, kind: PictureKind): Pieces<Posed> {
  const { letter } = marked;
  const others = byLetter(diagram.events).filter((one) => one !== marked);
  const orders = [
    ['before', strings.areBefore],
    ['after', strings.areAfter],
    ['concurrent', strings.areConcurrent],
  ] as const;
  return {
    ...commonParts(diagram, kind, letter),
    asks: strings.whichConcurrent(letter),
    form: { kind: 'several', choices: others.map((one) => ({ id: one.letter, words: one.letter })) },
    answer: joinChoices(lettersThatAre('concurrent', diagram, marked)),
    reasons: orders.flatMap(([order, say]) => {
      const letters = lettersThatAre(order, diagram, marked);
      return letters.length === 0 ? [] : [{ says: say(letter, list(letters)) }];
    }),
    mistakes: [],
  };
}
