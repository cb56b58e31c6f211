/** Scans a run for its scene's `SpaceNeeds`: card contents, links in use, and timers worth showing. */

import { memoize } from '../core/base/memoize.ts';
import type { Pieces } from '../core/base/pieces.ts';
import type { ProcessId, TrueTime } from '../core/model/scenario.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import { advance, furthestOf, passingWorld, type Simulation } from '../core/sim/engine/simulation.ts';
import { cutsOneLink } from '../core/sim/network/links.ts';
import { sourceOf } from '../core/sim/staging/written.ts';
import { contentOf } from '../draw/scene/input/content.ts';
import { type FocusArrow, focusArrows, wordsOfArrow } from '../draw/scene/input/focus-arrows.ts';
import { wordsOfMessage } from '../draw/scene/input/messages.ts';
import { needsFor } from '../draw/scene/needs/needs-for.ts';
import {
  addPair,
  mergeNeeds,
  NO_NEEDS,
  needsOf,
  type PairNeeds,
  type SpaceNeeds,
  withActive,
  withTimers,
} from '../draw/scene/needs/space-needs.ts';
import type { FormOf } from '../draw/scene/picture.ts';
import { FONTS, textWidth } from '../draw/text.ts';
import { aboutOf } from '../story/moments/about.ts';
import { momentOfInstant } from '../story/moments/moment.ts';
import { unjudgedMoments } from '../story/moments/moments.ts';
import { isNotable, isRoutine } from '../story/notable.ts';

/** Only this many events are scanned. If later content needs more space, the needs grow when it is shown. */
const MAX_EVENTS = 20_000;
/** After the start and after each fault, this many notable times are all sampled. Then sampling gets sparser. */
const DENSE_SAMPLES = { usual: 30, steady: 3 };
const EVENTS_PER_YIELD = 128;

interface Measurement {
  readonly formOf: FormOf;
  readonly protocol: Simulation['protocol'];
  readonly figure: string | undefined;
  readonly needs: SpaceNeeds;
}

/** Finished measurements, so that a figure that is shown again does not replay the run. */
const measurementsOf = memoize(
  (_: Simulation): Measurement[] => [],
  ({ scenario }) => [sourceOf(scenario)],
);

function cachedNeeds(formOf: FormOf, run: Simulation, figure?: string): SpaceNeeds | undefined {
  return measurementsOf(run).find(
    (one) => one.figure === figure && one.formOf === formOf && one.protocol === run.protocol,
  )?.needs;
}

export function* measureWith(formOf: FormOf, run: Simulation, figure?: string): Pieces<SpaceNeeds> {
  const known = cachedNeeds(formOf, run, figure);
  if (known !== undefined) return known;
  const needs = yield* scan(formOf, yield* runToMeasure(run), figure, true);
  measurementsOf(run).push({ formOf, protocol: run.protocol, figure, needs });
  return needs;
}

/**
 * For a scene that has its places already. The moments cost more than all the rest, and tell little about a steady
 * crowd or a long run.
 */
export function* measureDetail(formOf: FormOf, run: Simulation, figure?: string): Pieces<SpaceNeeds> {
  const simulation = yield* runToMeasure(run);
  const { crowd } = contentOf(simulation, passingWorld(simulation, 0), figure).scene;
  if (!crowd?.steady && simulation.trace.length < MAX_EVENTS) return yield* measureWith(formOf, run, figure);
  return cachedNeeds(formOf, run, figure) ?? (yield* scan(formOf, simulation, figure, false));
}

function* scan(
  formOf: FormOf,
  simulation: Simulation,
  figure: string | undefined,
  withMoments: boolean,
): Pieces<SpaceNeeds> {
  const { trace, scenario } = simulation;
  const pairs = new Map<string, PairNeeds>();
  const timers = new Map<string, Firings>();
  const end = Math.min(trace.length, MAX_EVENTS);
  const first = contentOf(simulation, passingWorld(simulation, 0), figure);
  const atStart = first.cards.map((card) => JSON.stringify(card));
  const changed = new Set<ProcessId>();
  const sample = (at: TrueTime) => {
    const content = contentOf(simulation, passingWorld(simulation, at), figure);
    for (const [lane, card] of content.cards.entries())
      if (!changed.has(card.id) && JSON.stringify(card) !== atStart[lane]) changed.add(card.id);
    return needsFor(formOf, content);
  };
  const dense = DENSE_SAMPLES[!withMoments && first.scene.crowd?.steady ? 'steady' : 'usual'];
  let needs = sample(0);
  let sampledAt = 0;
  let sinceFault = 0;
  let skipped = 0;
  for (let id = 0; id < end; id += 1) {
    if (id % EVENTS_PER_YIELD === 0) yield;
    notePair(simulation, id, pairs);
    noteTimer(simulation, id, timers);
    // The moments are needed below. Telling them now lets one replay serve them and the samples.
    if (withMoments && trace.at(id) !== trace.at(Math.max(id - 1, 0))) yield* momentOfInstant(simulation, trace.at(id));
    if (trace.kind(id) === 'fault') sinceFault = 0;
    if (trace.at(id) === sampledAt || trace.at(id) > simulation.reached || !isNotable(simulation, id)) continue;
    skipped += 1;
    if (skipped < sinceFault / dense) continue;
    [sampledAt, sinceFault, skipped] = [trace.at(id), sinceFault + skipped, 0];
    needs = mergeNeeds(needs, sample(sampledAt));
    yield;
  }
  for (const fault of scenario.faults)
    if (fault.kind === 'cut' && cutsOneLink(fault)) addPair(pairs, fault.from, fault.to, 0);
  needs = mergeNeeds(needs, sample(Math.max(0, end < trace.length ? trace.at(end) : simulation.reached)));
  needs = withActive(needs, [...changed]);
  const focuses: (readonly FocusArrow[])[] = [];
  for (const moment of withMoments ? yield* unjudgedMoments(simulation) : []) {
    const before = contentOf(simulation, passingWorld(simulation, Math.max(0, moment.at - 1)), figure);
    const world = passingWorld(simulation, moment.at);
    const content = contentOf(simulation, world, figure);
    needs = mergeNeeds(mergeNeeds(needs, needsFor(formOf, content)), needsOf(content, before));
    needs = withActive(needs, aboutOf(simulation, moment).processes);
    focuses.push(focusArrows(simulation, content.named, moment, world));
    yield;
  }
  for (const arrow of focuses.flat())
    addPair(pairs, arrow.from, arrow.to, textWidth(arrow.mark ? wordsOfArrow(arrow) : arrow.words, FONTS.strong));
  needs = withActive(
    needs,
    focuses.flat().flatMap(({ from, to, weight }) => (weight === 'sibling' ? [] : [from, to])),
    true,
  );
  return withTimers(mergeNeeds(needs, { ...NO_NEEDS, pairs, focuses }), notableTimers(timers));
}

function* runToMeasure(given: Simulation): Pieces<Simulation> {
  const isShort = ({ status, trace }: Simulation) => status === 'running' && trace.length < MAX_EVENTS;
  let simulation = furthestOf(given);
  while (isShort(simulation)) {
    yield;
    simulation = advance(furthestOf(simulation), simulation.scenario.duration, EVENTS_PER_YIELD);
  }
  return simulation;
}

function notePair(simulation: Simulation, id: EventId, pairs: Map<string, PairNeeds>): void {
  const { trace } = simulation;
  if (trace.kind(id) !== 'send') return;
  const words = isRoutine(simulation, id) ? 0 : textWidth(wordsOfMessage(simulation, simulation, id), FONTS.strong);
  addPair(pairs, trace.lanes[trace.from(id)] ?? '', trace.lanes[trace.to(id)] ?? '', words);
}

interface Firings {
  readonly process: ProcessId;
  readonly name: string;
  /** The number of firings with a notable effect, minus the number without. */
  readonly balance: number;
}

function noteTimer(simulation: Simulation, id: EventId, timers: Map<string, Firings>): void {
  const { trace } = simulation;
  if (trace.kind(id) !== 'timer') return;
  const [process = '', name] = [trace.lanes[trace.lane(id)], trace.word(id)];
  const key = `${process} ${name}`;
  let next = id + 1;
  while (next < trace.length && trace.cause(next) === id && !isNotable(simulation, next)) next += 1;
  const hasEffect = next < trace.length && trace.cause(next) === id;
  timers.set(key, { process, name, balance: (timers.get(key)?.balance ?? 0) + (hasEffect ? 1 : -1) });
}

/** The timers worth showing, by process: those whose firings mostly cause more than routine traffic. */
function notableTimers(timers: ReadonlyMap<string, Firings>): ReadonlyMap<ProcessId, readonly string[]> {
  const names = new Map<ProcessId, readonly string[]>();
  for (const { process, name, balance } of timers.values())
    if (balance > 0) names.set(process, [...(names.get(process) ?? []), name]);
  return names;
}
