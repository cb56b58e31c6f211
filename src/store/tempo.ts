/**
 * Adaptive playback speed: slow while important messages travel, and fast through idle stretches. So an election of 20
 * ms and a lease of 10 s can both be watched without changing the speed.
 */

import type { TrueTime } from '../core/model/scenario.ts';
import { payloadOf } from '../core/model/trace/payload.ts';
import type { Trace } from '../core/model/trace/trace.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import type { Simulation } from '../core/sim/engine/simulation.ts';
import { originOf } from '../story/origin.ts';
import type { TimeSpan } from '../story/view/time-span.ts';
import { usualDelay } from '../story/view/usual-delay.ts';
import { currentChapter } from './chapter.ts';
import { comesToRest, goesOn, isPastEnd } from './live.ts';
import type { SessionNow } from './session/state.ts';
import { SPEEDS } from './speeds.ts';

/** Real µs for the flight of an important message, when its type is first seen. */
const FLIGHT_TIME = 1_200_000;
/** Each repetition of a type adds this much of the slowest speed. */
const SPEED_UP = 1;
/** The playhead slows down so that it reaches the next important event in about this many real µs. */
const APPROACH_TIME = 450_000;
/** How many events are searched: backwards for messages in flight, forwards for the next important event. */
const LOOK_BACK = 600;
const LOOK_AHEAD = 400;
/** While a message travels, crossing the view takes at least this many real µs. */
const MIN_CROSSING_TIME = 1_000_000;
/** An uneventful rest of the run is crossed in this many real µs. */
const REST_TIME = 1_500_000;

/** Between two moments, the distance to the nearer one takes at most this many real µs, however busy the run is. */
const EASING_TIME = 600_000;
/**
 * Real µs in an idle system: for a message's flight, to approach the next event, and to pass as much time as its
 * prepared run has. Otherwise it runs no faster than real time, so that its limit is ten minutes away.
 */
const IDLE = { flight: 700_000, approach: 300_000, longestPass: 150_000_000, shortestPass: 20_000_000 } as const;
/** Next plays this many times faster. */
const STEP_FACTOR = 3;

/** The time to read a sentence grows with its length, real ms. */
const READING = { least: 900, perLetter: 22, most: 3400 } as const;

export function readingMs({ length }: string, speed: number): number {
  return Math.min(READING.least + length * READING.perLetter, READING.most) / Math.max(speed / SPEEDS.usual, 0.5);
}

/** After time 0, as far as the run is computed. */
export function firstEventAt({ trace, reached }: Simulation): TrueTime {
  const id = trace.countAt(0);
  return id < trace.length ? trace.at(id) : Math.max(reached, 0) + 1;
}

/** Virtual µs per real µs. */
export function rateOf(state: SessionNow): number {
  const { simulation, cursor, speed, follows, window, goal, isStepping } = state;
  if (!follows && !isStepping) return speed;
  if (goal === undefined && isIdle(state)) return (idleTempo(simulation, cursor) * speed) / SPEEDS.usual;
  const tempo = Math.max(tempoAt(simulation, cursor, window), distanceToMoment(state) / EASING_TIME);
  return isStepping ? tempo * STEP_FACTOR : Math.min((tempo * speed) / SPEEDS.usual, openingRate(state));
}

/** Whether playing has passed the last moment, and has no result to stop at. */
export function isAfterMoments(state: SessionNow): boolean {
  const { simulation, cursor, pausesAtEnd } = state;
  if (isPastEnd(simulation)) return true;
  const chapter = pausesAtEnd || !goesOn(state) ? undefined : currentChapter(state);
  if (chapter === undefined || chapter.to < simulation.scenario.duration) return false;
  return chapter.moments.every(({ at, event }) => at <= cursor || event === undefined);
}

/** Whether the system only ticks. */
function isIdle(state: SessionNow): boolean {
  const { simulation, cursor } = state;
  if (!isAfterMoments(state)) return false;
  return isPastEnd(simulation) || (!comesToRest(simulation) && nextImportant(simulation, cursor) === undefined);
}

/** Slow enough to see each message. A run that was prepared for a long time, as for a chart, keeps some pace. */
function idleTempo(run: Simulation, cursor: TrueTime): number {
  const { trace, scenario } = run;
  const next = trace.countAt(cursor);
  const gap = (next < trace.length ? trace.at(next) : scenario.duration) - cursor;
  const prepared = originOf(run).original?.duration ?? 0;
  const slowest = Math.max(usualDelay(run.scenario) / IDLE.flight, prepared / IDLE.longestPass);
  return Math.min(slowest + gap / IDLE.approach, Math.max(1, slowest, prepared / IDLE.shortestPass));
}

/** The way from the start to the next moment lasts until the opening sentence is read. */
function openingRate(state: SessionNow): number {
  const { simulation, cursor, speed, readMs } = state;
  const chapter = currentChapter(state);
  const moments = chapter?.moments;
  const next = moments ? moments.find(({ at }) => at > 0)?.at : firstEventAt(simulation);
  if (next === undefined || cursor >= next || chapter?.from) return Number.POSITIVE_INFINITY;
  const text = moments?.find(({ at }) => at === 0)?.text ?? simulation.protocol.summary;
  return next / (1000 * Math.max(readingMs(text, speed) - readMs, readingMs('', speed)));
}

function distanceToMoment(state: SessionNow): number {
  const moments = currentChapter(state)?.moments ?? [];
  if (moments.length === 0) return 0;
  // Nothing happens at the outcome, so there is no need to slow down before it.
  const times = moments.filter(({ event }) => event !== undefined).map(({ at }) => at);
  return Math.min(...[0, ...times].map((at) => Math.abs(at - state.cursor)));
}

function tempoAt(simulation: Simulation, cursor: TrueTime, window: TimeSpan): number {
  const flight = usualDelay(simulation.scenario);
  const slowest = flight / FLIGHT_TIME;
  const seen = repetitions(simulation, cursor, flight);
  const crossing = (window.to - window.from) / MIN_CROSSING_TIME;
  const within = seen === undefined ? Number.POSITIVE_INFINITY : Math.min(slowest * (1 + SPEED_UP * seen), crossing);
  return Math.min(within, slowest + (nextAt(simulation, cursor) - cursor) / APPROACH_TIME, SPEEDS.max);
}

/** How often the type of the latest important event has occurred before; undefined: no such event is recent. */
function repetitions(simulation: Simulation, cursor: TrueTime, flight: number): number | undefined {
  const { trace } = simulation;
  const last = trace.countAt(cursor) - 1;
  let type: string | undefined;
  let seen = 0;
  let burst = cursor;
  for (let id = last; id >= 0 && id > last - LOOK_BACK; id -= 1) {
    if (type === undefined && trace.at(id) < cursor - 1.5 * flight) return undefined;
    if (!isImportant(simulation, id)) continue;
    const name = nameOf(trace, id);
    if (type === undefined) {
      type = name;
      burst = trace.at(id);
    } else if (name === type && burst - trace.at(id) > flight) {
      seen += 1;
      burst = trace.at(id);
    }
    // A fault resets the count.
    if (trace.kind(id) === 'fault') return seen;
  }
  return type === undefined ? undefined : seen;
}

function nextAt(simulation: Simulation, cursor: TrueTime): TrueTime {
  const { trace, scenario } = simulation;
  const next = nextImportant(simulation, cursor) ?? trace.countAt(cursor) + LOOK_AHEAD;
  return next < trace.length ? trace.at(next) : cursor + ((scenario.duration - cursor) * APPROACH_TIME) / REST_TIME;
}

function nextImportant(simulation: Simulation, cursor: TrueTime): EventId | undefined {
  const first = simulation.trace.countAt(cursor);
  const end = Math.min(simulation.trace.length, first + LOOK_AHEAD);
  for (let id = first; id < end; id += 1) if (isImportant(simulation, id)) return id;
  return undefined;
}

function isImportant({ trace, protocol }: Simulation, id: EventId): boolean {
  switch (trace.kind(id)) {
    case 'send':
      return protocol.isRoutine?.(trace.word(id), payloadOf(trace, id)) !== true;
    case 'fault':
    case 'crash':
    case 'restart':
    case 'lost':
      return true;
    case 'step':
      return trace.word(id) === 'role' && trace.at(id) > 0;
    default:
      return false;
  }
}

function nameOf(trace: Trace, id: EventId): string {
  const kind = trace.kind(id);
  return kind === 'send' || kind === 'step' ? trace.word(id) : kind;
}
