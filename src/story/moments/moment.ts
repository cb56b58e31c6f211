/** The sentence for any instant of a run. Where nothing worth a sentence happens, the last one stays. */
import { distinct, fromTrace, type Like, rewritten, type Words } from '#say';
import * as strings from '#strings/moments.ts';
import { atOnce } from '../../core/base/at-once.ts';
import { keptIn, memoize } from '../../core/base/memoize.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { abridged, asSentence, joined } from '../../core/base/words.ts';
import type { ProcessId, Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { EventId, TraceEvent } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { GOAL } from '../../core/sim/goal/goal.ts';
import { isTransportStep } from '../../core/sim/network/transport/steps.ts';
import type { Match } from '../../core/sim/protocol/claims.ts';
import type { Telling, Weight } from '../../core/sim/protocol/telling.ts';
import { handlerOf } from '../find-messages.ts';
import { stagesOf, statedMatches, tellMatch, tellStage } from '../goal.ts';
import { findingOf } from '../standing.ts';
import {
  citedEvents,
  isFirstDifference,
  occasionAt,
  tellBare,
  tellByProtocol,
  tellDifference,
  withDifference,
} from './decision-telling.ts';
import { defaultTelling, defaultTitle } from './default-telling.ts';
import { faultMoment } from './fault-moment.ts';
import { faultOccurrencesAt, isSpareCopy } from './fault-occurrences.ts';
import { fittingAt, isSlide } from './fit.ts';
import { causeText } from './handler-telling.ts';
import { processesIn } from './labels.ts';
import { type Moment, worded } from './moment-type.ts';
import { withSequel } from './overtaken.ts';
import { isOwnCall } from './own-calls.ts';
import { tellFault } from './tell-fault.ts';

export type { Moment };

export const WEIGHTS: readonly Weight[] = ['detail', 'turn', 'key', 'harm'];

/** Events that are read, back from the playhead, before the search gives up. */
const MAX_LOOKED_AT = 4_000;

/** A run is a pure function of its scenario, so the sentence of one of its events never changes. */
const toldEvents = memoize((_: Scenario) => new Map<EventId, Moment | undefined>());

/** The last instant up to `at` that has a sentence; undefined: none so far. */
export function momentAt(simulation: Simulation, at: TrueTime): Moment | undefined {
  return atOnce(latestMoment(simulation, at));
}

/** The last instant up to `at` that has a sentence. In pieces, since each may need a replay. */
export function* latestMoment(simulation: Simulation, at: TrueTime): Pieces<Moment | undefined> {
  const { trace } = simulation;
  const last = trace.countAt(at) - 1;
  for (let event = last; event >= 0 && last - event < MAX_LOOKED_AT; event = trace.countAt(trace.at(event) - 1) - 1) {
    const moment = yield* momentOfInstant(simulation, trace.at(event));
    if (moment !== undefined) return moment;
  }
  return undefined;
}

/** Tells the faults at exactly this time, and of the other events the last one with the greatest weight. */
export function* momentOfInstant(simulation: Simulation, at: TrueTime): Pieces<Moment | undefined> {
  const { trace, scenario, reached } = simulation;
  // A slice can end between two events of one instant, whose world is then not known yet.
  if (at > Math.max(reached, 0)) return undefined;
  const end = trace.countAt(at);
  const occurrences = faultOccurrencesAt(simulation, at);
  const turns: Moment[] = [];
  let best: Moment | undefined;
  for (let event = Math.max(trace.countAt(at - 1), end - MAX_LOOKED_AT); event < end; event += 1) {
    if (occurrences.some(({ events }) => events.includes(event))) continue;
    const isNew = !toldEvents(scenario).has(event);
    const moment = momentOfEvent(simulation, event);
    if (moment && (!best || outranks(simulation, moment, best))) best = moment;
    if (moment && moment.weight !== 'detail') turns.push(moment);
    if (isNew) yield;
  }
  best ??= citedMoment(simulation, at);
  const other = withBrokenClaim(simulation, at, best && withOthers(simulation, best, turns));
  const told =
    occurrences.length === 0
      ? other
      : faultMoment(simulation, occurrences, other, (event) => momentOfEvent(simulation, event));
  return withGoal(simulation, at, told);
}

/** Among equals the later one wins, unless it is only the default sentence for an answer that its process has told. */
function outranks(run: Simulation, moment: Moment, best: Moment): boolean {
  const { event = 0, process } = moment;
  const isTold = process === best.process && best.weight !== 'detail' && isOwnCall(run, event);
  return rankOf(run, moment) >= rankOf(run, best) && !(isTold && !tellByProtocol(run, occasionAt(run, event)));
}

/** The first decision that a changed rule turns gives way only to a harm. */
function rankOf(run: Simulation, { weight, event = -1 }: Moment): number {
  return WEIGHTS.indexOf(weight) + (weight === 'harm' || isFirstDifference(run, event) ? WEIGHTS.length : 0);
}

/** Adds the goal, its stages, or the situations of the code, that this instant reaches. */
function withGoal(run: Simulation, at: TrueTime, told: Moment | undefined): Moment | undefined {
  const { trace } = run;
  const matches = statedMatches(run).filter((one) => one.at === at);
  const match = matches.find(({ situation }) => situation === GOAL) ?? matches[0];
  const stages = stagesOf(run).flatMap((one) => (one.at === at ? tellStage(run, one) : []));
  if (match === undefined && stages.length === 0) return told;
  const event = match?.events.at(-1) ?? trace.countAt(at) - 1;
  if (event < 0) return told;
  const base = told ?? routineMoment(run, event);
  const words = joined([base.said, ...distinct(stages), ...matches.map((one) => tellMatch(run, one))]);
  const weight = told?.weight === 'harm' ? 'harm' : 'key';
  const moment = { ...base, at, ...worded(shortened(words)), weight } as const;
  if (match === undefined) return moment;
  return {
    ...moment,
    title: match.situation === GOAL ? strings.goalReached : abridged(match.situation, 40),
    ...(match.situation === GOAL && { result: told?.result ?? 'fine' }),
  };
}

/** For an event that must be told, although it has no sentence of its own. */
export function routineMoment(run: Simulation, event: EventId): Moment {
  const { trace, protocol } = run;
  const seen = trace.seen(event);
  const process = trace.lanes[trace.lane(event)];
  const text = fromTrace(protocol.sentence(seen) ?? '') || causeText(run, handlerOf(trace, event), process ?? '');
  const title = String(defaultTitle(run, seen));
  return { at: seen.at, event, process, ...worded(asSentence(text ?? '')), title, weight: 'turn' };
}

/** The sentence of the event that reaches a goal. Values tell all of a goal that asks for no event. */
export function reachingSentence(run: Simulation, { events }: Match): Words | undefined {
  const isOfStates = run.protocol.situations.some(({ goal }) => goal?.latches.every(({ event }) => !event));
  const last = events.at(-1);
  return isOfStates || last === undefined ? undefined : sentenceOf(run, last);
}

/** Adds the titles of the instant's other turns, where they speak of a process that the sentence leaves out. */
function withOthers(run: Simulation, best: Moment, turns: readonly Moment[]): Moment {
  if (turns.length < 2 || isSlide(run, best.at)) return best;
  const named = processesIn(run, best.said.data);
  // Each process is named once, with its last step.
  const titles = new Map<ProcessId, string>();
  for (const { process, title } of turns) {
    const [subject] = processesIn(run, [title]);
    if (subject === undefined || named.includes(subject) || process === best.process) continue;
    if (title !== best.title && isClause(title, subject)) titles.set(subject, title);
  }
  if (titles.size === 0) return best;
  return {
    ...best,
    ...worded(fittingAt(run, best.at, [best.said, strings.atSameTime([...titles.values()])], [best.said])),
  };
}

/** Whether a title can be part of a sentence: "S2 times out" can, "Ask S2" cannot. */
function isClause(title: string, subject: ProcessId): boolean {
  return title.startsWith(`${subject} `) && !/[!?…]$/.test(title);
}

function withBrokenClaim(run: Simulation, at: TrueTime, best: Moment | undefined): Moment | undefined {
  const { trace, verdicts } = run;
  const broken = verdicts.find((one) => one.holds === false && one.type === 'safety' && one.at === at);
  if (broken === undefined) return best;
  if (best?.weight === 'harm') return { ...best, result: 'broken' };
  const culprit = broken.events.findLast((id) => trace.at(id) === at);
  // The focus of the sentence that is replaced serves only if it is about the same process.
  const replaced = culprit === undefined || best?.process === trace.lanes[trace.lane(culprit)] ? best : undefined;
  const event = replaced?.event ?? culprit ?? trace.countAt(at) - 1;
  const finding = shortened(fromTrace(findingOf(run, broken)));
  return {
    at,
    event,
    process: trace.lanes[trace.lane(event)],
    ...worded(fittingAt(run, at, [finding, tellDifference(run, event)], [finding])),
    title: strings.claimBreaks,
    focus: { ...replaced?.focus, notes: [] },
    weight: 'harm',
    result: 'broken',
  };
}

/** undefined: the event is routine. */
export function sentenceOf(simulation: Simulation, event: EventId): Words | undefined {
  const occurrence = faultOccurrencesAt(simulation, simulation.trace.at(event)).find((one) => one.event === event);
  return momentOfEvent(simulation, event)?.said ?? (occurrence && tellFault(simulation, occurrence).text);
}

export function momentOfEvent(simulation: Simulation, event: EventId): Moment | undefined {
  const { scenario, reached } = simulation;
  if (reached < 0) return tell(simulation, event);
  return keptIn(toldEvents(scenario), event, () => tell(simulation, event));
}

function tell(simulation: Simulation, id: EventId): Moment | undefined {
  const { trace } = simulation;
  if (isTransportStep(trace, id)) return undefined;
  const at = occasionAt(simulation, id);
  const { event } = at;
  const own = tellByProtocol(simulation, at);
  const telling = withDifference(simulation, event, own ?? defaultTelling(simulation, event));
  return telling && asMoment(simulation, event, own ? withSequel(simulation, id, telling) : telling);
}

/** Under a changed rule, a broken claim may rest on a step that the protocol takes for routine. */
function citedMoment(run: Simulation, at: TrueTime): Moment | undefined {
  const id = citedEvents(run).findLast((one) => run.trace.at(one) === at);
  const event = id === undefined ? undefined : run.trace.seen(id);
  const telling = event && tellBare(run, event);
  return event && telling && asMoment(run, event, telling);
}

function asMoment(simulation: Simulation, event: TraceEvent, telling: Telling): Moment {
  return {
    ...telling,
    at: event.at,
    event: event.id,
    process: event.process,
    ...worded(shortened(telling.text)),
    title: abridged(String(telling.title ?? defaultTitle(simulation, event)), 40),
    weight: telling.weight ?? (isSpareCopy(simulation.trace, event.id) ? 'detail' : 'turn'),
  };
}

/** A word may be a value that appends have made long. Only ASCII is taken for one: Chinese has no spaces. */
export function shortened<Given extends Words>(words: Given): Like<Given> {
  const withShortWords = (text: string) => text.replace(/[!-~]{60,}/g, (word) => abridged(word, 40));
  return rewritten(words, (text) => abridged(withShortWords(text), 800));
}
