/** Scans a run for its scene's space requirements (`Room`): card contents, links in use, and timers worth showing. */

import type { Pieces } from '../../core/base/pieces.ts';
import { advance, furthestOf, passingWorld, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { ProcessId, TrueTime } from '../../core/sim/scenario.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { momentOfInstant } from '../../story/moments/moment.ts';
import { unjudgedMoments } from '../../story/moments/moments.ts';
import { isNotable, isRoutine } from '../../story/notable.ts';
import { FONTS, textWidth } from '../text.ts';
import { contentOf } from './content.ts';
import { type FocusArrow, focusArrows } from './focus-arrows.ts';
import { wordsOfMessage } from './messages.ts';
import type { FormOf } from './picture.ts';
import { addPair, mergeRooms, NO_ROOM, type PairRoom, type Room, roomOf, withActive, withTimers } from './room.ts';
import { roomFor } from './room-for.ts';

/** Only this many events are scanned. If later content needs more space, the room grows when it is shown. */
const MAX_EVENTS = 20_000;
/** After the start and after each fault, this many notable times are all sampled. Then sampling gets sparser. */
const DENSE_SAMPLES = { usual: 30, steady: 3 };
const EVENTS_PER_YIELD = 128;

interface Survey {
  readonly formOf: FormOf;
  readonly protocol: Simulation['protocol'];
  readonly figure: string | undefined;
  readonly room: Room;
}

/** Finished surveys, so that a figure that is shown again does not replay the run. */
const surveys = new WeakMap<Simulation['scenario'], readonly Survey[]>();

export function knownSurvey(formOf: FormOf, { scenario, protocol }: Simulation, figure?: string): Room | undefined {
  return surveys
    .get(scenario)
    ?.find((one) => one.figure === figure && one.formOf === formOf && one.protocol === protocol)?.room;
}

export function* surveyWith(formOf: FormOf, run: Simulation, figure?: string): Pieces<Room> {
  const { scenario, protocol } = run;
  const known = knownSurvey(formOf, run, figure);
  if (known !== undefined) return known;
  const room = yield* scan(formOf, yield* runForSurvey(run), figure, true);
  surveys.set(scenario, [...(surveys.get(scenario) ?? []), { formOf, protocol, figure, room }]);
  return room;
}

/**
 * For a scene that has its places already. The moments cost more than all the rest, and tell little about a steady
 * crowd or a long run.
 */
export function* surveyDetail(formOf: FormOf, run: Simulation, figure?: string): Pieces<Room> {
  const simulation = yield* runForSurvey(run);
  const { crowd } = contentOf(simulation, passingWorld(simulation, 0), figure).scene;
  if (!crowd?.steady && simulation.trace.length < MAX_EVENTS) return yield* surveyWith(formOf, run, figure);
  return knownSurvey(formOf, run, figure) ?? (yield* scan(formOf, simulation, figure, false));
}

function* scan(formOf: FormOf, simulation: Simulation, figure: string | undefined, withMoments: boolean): Pieces<Room> {
  const { trace, scenario } = simulation;
  const pairs = new Map<string, PairRoom>();
  const timers = new Map<string, Firings>();
  const end = Math.min(trace.length, MAX_EVENTS);
  const first = contentOf(simulation, passingWorld(simulation, 0), figure);
  const atStart = first.cards.map((card) => JSON.stringify(card));
  const changed = new Set<ProcessId>();
  const sample = (at: TrueTime) => {
    const content = contentOf(simulation, passingWorld(simulation, at), figure);
    for (const [lane, card] of content.cards.entries())
      if (!changed.has(card.id) && JSON.stringify(card) !== atStart[lane]) changed.add(card.id);
    return roomFor(formOf, content);
  };
  const dense = DENSE_SAMPLES[!withMoments && first.scene.crowd?.steady ? 'steady' : 'usual'];
  let room = sample(0);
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
    room = mergeRooms(room, sample(sampledAt));
    yield;
  }
  for (const fault of scenario.faults) if (fault.kind === 'cut') addPair(pairs, fault.from, fault.to, 0);
  room = mergeRooms(room, sample(Math.max(0, end < trace.length ? trace.at(end) : simulation.reached)));
  room = withActive(room, [...changed]);
  const focuses: (readonly FocusArrow[])[] = [];
  for (const moment of withMoments ? yield* unjudgedMoments(simulation) : []) {
    const before = contentOf(simulation, passingWorld(simulation, Math.max(0, moment.at - 1)), figure);
    const world = passingWorld(simulation, moment.at);
    const content = contentOf(simulation, world, figure);
    room = mergeRooms(mergeRooms(room, roomFor(formOf, content)), roomOf(content, before));
    room = withActive(
      room,
      moment.text.split(/\W/).filter((word) => trace.lanes.includes(word)),
    );
    focuses.push(focusArrows(simulation, content.named, moment, world));
    yield;
  }
  for (const { from, to, words } of focuses.flat()) addPair(pairs, from, to, textWidth(words, FONTS.strong));
  room = withActive(
    room,
    focuses.flat().flatMap(({ from, to, weight }) => (weight === 'sibling' ? [] : [from, to])),
    true,
  );
  return withTimers(mergeRooms(room, { ...NO_ROOM, pairs, focuses }), notableTimers(timers));
}

export function* runForSurvey(given: Simulation, maxEvents = MAX_EVENTS): Pieces<Simulation> {
  const isShort = ({ status, trace }: Simulation) =>
    status === 'running' && trace.length < Math.min(maxEvents, MAX_EVENTS);
  let simulation = furthestOf(given);
  while (isShort(simulation)) {
    yield;
    simulation = advance(furthestOf(simulation), simulation.scenario.duration, EVENTS_PER_YIELD);
  }
  return simulation;
}

function notePair(simulation: Simulation, id: EventId, pairs: Map<string, PairRoom>): void {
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
