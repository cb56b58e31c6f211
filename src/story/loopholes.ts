/** Ways in which a found run meets the letter of a goal, but perhaps not the question behind it. */

import * as strings from '#strings/explore.ts';
import { own } from '../core/base/own.ts';
import type { Pieces } from '../core/base/pieces.ts';
import { asSentence } from '../core/base/words.ts';
import { isComparison } from '../core/language/expression.ts';
import type { ProcessId, TrueTime } from '../core/model/scenario.ts';
import { goalWarning } from '../core/scenario/hints/goal-warning.ts';
import { passingWorld, type Simulation } from '../core/sim/engine/simulation.ts';
import { type GoalExpression, isStage, within } from '../core/sim/goal/goal.ts';
import { firstSnapshot, visibleFields } from '../core/sim/goal/names.ts';
import { needOf, partsOf } from '../core/sim/goal/parts.ts';
import { valueText } from '../core/sim/goal/print-value.ts';
import { pathText, valueOfJson } from '../core/sim/goal/values.ts';
import { saidBy } from '../core/sim/selection/said.ts';
import { factsOf, goalOf, stagesOf, successOf } from './goal.ts';

export interface Loophole {
  readonly text: string;
  /** A condition that closes it, if there is one. */
  readonly part?: string;
}

/** All that qualifies a yes. The found run is a sample too, so a rare word that it has gets no warning. */
export function* doubtsAbout(run: Simulation): Pieces<readonly Loophole[]> {
  const match = successOf(run);
  if (match === undefined || goalOf(run) === undefined) return [];
  const warning = yield* goalWarning(run.scenario, run.protocol);
  return [
    ...(warning === undefined ? [] : [{ text: asSentence(strings.warning(warning)) }]),
    ...loopholesIn(run, match.at),
  ];
}

/** `at` is the time at which the run reaches its goal. */
export function loopholesIn(run: Simulation, at: TrueTime): readonly Loophole[] {
  const atStart =
    at === 0 && !goalOf(run)?.latches.some(({ event }) => event) ? [{ text: strings.trueAtTheStart }] : [];
  const atOnce = isReachedAtOnce(run) ? [{ text: `${strings.trueAtOnce} ${strings.askForAnEvent}` }] : [];
  return [
    ...atStart,
    ...atOnce,
    ...emptyFields(run),
    ...changedStarts(run, at),
    ...twinBallots(run),
    ...renewedFields(run, at),
    ...retriedRequest(run, at),
  ];
}

/** "Can P1 and P2 decide differently?" is not answered by a run in which only one has decided. */
function emptyFields(run: Simulation): readonly Loophole[] {
  const goal = goalOf(run);
  const all = goal === undefined ? [] : within(goal.condition);
  const comparisons = all.flatMap((part) => ('parts' in part && isComparison(part.kind) ? [part] : []));
  const negated = all.flatMap((part) => (part.kind === 'not' ? part.parts : []));
  return factsOf(run)
    .flatMap(({ process, field, value }) => {
      const isField = (side: GoalExpression) =>
        side.kind === 'term' &&
        side.term.kind === 'field' &&
        pathText(side.term.path) === field &&
        (typeof side.term.subject === 'number' || side.term.subject === process);
      const uses = value === null ? comparisons.filter(({ parts }) => parts.some(isField)) : [];
      const isAsked = uses.some(({ parts }) => parts.some((side) => side.kind === 'constant' && side.value === null));
      const mayRestOnIt = uses.some(
        (use) => use.kind === '!=' || negated.includes(use) || use.parts.every(({ kind }) => kind === 'term'),
      );
      const name = `${process}.${field}`;
      return mayRestOnIt && !isAsked ? [{ text: strings.isEmpty(name), part: `${name} != none` }] : [];
    })
    .slice(0, 1);
}

/** A retry can turn one write into two transactions, and the goal's events may then be about different ones. */
function retriedRequest(run: Simulation, at: TrueTime): readonly Loophole[] {
  // The events that an ordinal counts are meant to differ.
  if (goalOf(run)?.latches.some(({ isCounting }) => isCounting)) return [];
  const { trace } = run;
  const client = retryingClient(run, at);
  const tested = goalOf(run)?.latches.flatMap(({ event }) => event?.tests.map(({ path }) => path[0]) ?? []) ?? [];
  const events = successOf(run)?.events.filter((id) => trace.word(id) !== 'role') ?? [];
  const numbers = events.flatMap((id) =>
    Object.entries(Object(saidBy(trace.event(id), trace).data)).filter(
      ([field, value]) => typeof value === 'number' && !tested.includes(field),
    ),
  );
  for (const [field] of numbers) {
    const values = [...new Set(numbers.flatMap(([name, value]) => (name === field ? [String(value)] : [])))];
    if (client !== undefined && values.length > 1) return [{ text: strings.requestWasRetried(client, field, values) }];
  }
  return [];
}

/** A client that has sent the same message to the same process twice. */
function retryingClient({ trace, scenario }: Simulation, at: TrueTime): ProcessId | undefined {
  const sent = new Set<string>();
  for (let id = 0, end = trace.countAt(at); id < end; id += 1) {
    if (trace.kind(id) !== 'send' || trace.lane(id) < scenario.processes.length) continue;
    const message = JSON.stringify([trace.lane(id), trace.to(id), trace.word(id), trace.extra(id)]);
    if (sent.has(message)) return trace.lanes[trace.lane(id)];
    sent.add(message);
  }
  return undefined;
}

/** "Can S1 win with this log?" is not answered by a run in which it first gets another. */
function changedStarts(run: Simulation, at: TrueTime): readonly Loophole[] {
  const { scenario, protocol } = run;
  const reads = goalOf(run)?.reads;
  return [...new Set(factsOf(run).map(({ process }) => process))].flatMap((id) => {
    const snapshot = passingWorld(run, at).processes[scenario.processes.indexOf(id)]?.snapshot;
    const first = visibleFields(protocol, firstSnapshot(scenario, protocol, id), true);
    const last = snapshot === undefined ? first : visibleFields(protocol, snapshot, true);
    return Object.keys(own(scenario.initial, id) ?? {}).flatMap((name) => {
      const value = valueOfJson(own(first, name) ?? null);
      // Terms, ballots and votes change in every run.
      const isContent = Array.isArray(value) || (typeof value === 'string' && !scenario.processes.includes(value));
      const [was, is] = [valueText(value), valueText(valueOfJson(own(last, name) ?? null))];
      if (!isContent || was === is || reads?.get(id)?.has(name)) return [];
      return [{ text: strings.changedOnTheWay(`${id}.${name}`, was, is), part: `${id}.${name} = ${was}` }];
    });
  });
}

/** With a second transaction, a `decision` before and one after `then` may be about different ones. */
function renewedFields(run: Simulation, at: TrueTime): readonly Loophole[] {
  const { protocol, scenario, trace } = run;
  const requests = Array.from({ length: trace.countAt(at) }, (_, id) => id).filter((id) => trace.kind(id) === 'invoke');
  const client = requests.length < 2 ? retryingClient(run, at) : undefined;
  const facts = [...stagesOf(run).flatMap((stage) => stage.facts), ...factsOf(run)];
  return Object.entries(protocol.fieldNotes ?? {}).flatMap(([name, note]) => {
    if ((requests.length < 2 && client === undefined) || !facts.some(({ field }) => field === name)) return [];
    const hadValue = new Set<number>();
    for (let id = 0; id < trace.countAt(at); id += 1) {
      const lane = trace.lane(id);
      const state = trace.kind(id) === 'step' ? passingWorld(run, trace.at(id)).processes[lane] : undefined;
      if (state === undefined || state.client) continue;
      if ((own(visibleFields(protocol, state.snapshot, true), name) ?? null) !== null) hadValue.add(lane);
      else if (hadValue.has(lane)) {
        const field = `${scenario.processes[lane]}.${name}`;
        return [
          {
            text: client
              ? strings.startsAnewByRetry(field, note, client)
              : strings.startsAnew(field, note, requests.length),
          },
        ];
      }
    }
    return [];
  });
}

/** In a textbook, proposal 2 is one ballot. In a goal, 2 matches round 2 of any proposer. */
function twinBallots(run: Simulation): readonly Loophole[] {
  const goal = goalOf(run);
  const tests = goal === undefined ? [] : partsOf(needOf(goal.condition)).flatMap(({ test }) => test ?? []);
  const ballots = factsOf(run).flatMap(({ process, field, value: json }) => {
    const value = valueOfJson(json);
    if (typeof value !== 'object' || value === null || !('round' in value)) return [];
    const isByNumber = tests.some((test) => test.by === '=' && test.path[0] === field && test.value === value.round);
    return isByNumber ? [{ name: `${process}.${field}`, round: value.round, text: valueText(value) }] : [];
  });
  const twins = ballots.flatMap((one, place) =>
    ballots
      .slice(place + 1)
      .filter(({ round, text }) => round === one.round && text !== one.text)
      .map((other) => ({ text: strings.differentBallots(one.text, other.text), part: `${one.name} = ${other.name}` })),
  );
  return twins.slice(0, 1);
}

/** Whether what follows the last `then` of a reached goal was true as soon as what stands before it. */
export function isReachedAtOnce(run: Simulation): boolean {
  const { condition, latches = [] } = goalOf(run) ?? {};
  const [first, second] = condition?.kind === 'and' ? condition.parts : [];
  const latch = first?.kind === 'term' && first.term.kind === 'latch' ? first.term.latch : undefined;
  const stage = latch === undefined ? 0 : latches.filter(isStage).indexOf(latch) + 1;
  const needsEvent = second !== undefined && partsOf(needOf(second)).some(({ kind }) => kind !== 'state');
  return (
    stage > 0 &&
    !needsEvent &&
    /\bthen\b/i.test(run.scenario.goal ?? '') &&
    !stagesOf(run).some(({ number }) => number === stage)
  );
}
