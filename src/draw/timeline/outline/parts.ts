/** The parts of a run that compete for the timeline's width: its moments, its faults and epochs, and all the rest. */

import { clamp } from '../../../core/base/geometry.ts';
import { scanned } from '../../../core/model/trace/scan.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isAction } from '../../../story/faults/fault-label.ts';
import { triggerOf } from '../../../story/find-messages.ts';
import type { Moment } from '../../../story/moments/moment-type.ts';
import type { Chapter } from '../../../story/moments/moments.ts';
import { withNames } from '../../../story/names.ts';
import { isRoutine } from '../../../story/notable.ts';
import { promptTitles } from '../../../story/prompt-titles.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { wordsOfMessage } from '../../scene/input/messages.ts';
import { emsOf } from '../axes/plane.ts';
import { clipsOf, placedFaults } from '../faults/fault-clips.ts';
import { labelledSteps } from '../labels/step-labels.ts';
import { stretchesIn } from '../lanes/epochs.ts';
import { firstRolesOf } from '../lanes/first-roles.ts';
import { laneSpansOf, spansIn } from '../lanes/lane-spans.ts';
import { hasArrow } from '../messages/arrow-ends.ts';
import { endingOf, type Flight, firstFrom } from '../messages/endings.ts';
import { flightsIn } from '../messages/flights.ts';
import { type Spotlight, spotlightOf } from '../moment/spotlight.ts';
import type { Need } from './allot.ts';

/** It is drawn whole, or folded. */
export interface Part {
  readonly flights: readonly Flight[];
  /** Besides the ends of the flights, the events whose timestamps, step labels and operations are drawn. */
  readonly events: readonly EventId[];
  readonly needs: readonly Need[];
  readonly moment?: Moment;
}

export interface Story {
  readonly run: Simulation;
  /** The chapter. */
  readonly span: TimeSpan;
  readonly moments: readonly Part[];
  /** Faults, broken claims and the band of epochs, which are never folded. */
  readonly landmarks: readonly Need[];
  readonly roles: readonly Need[];
}

/** In ems. */
const ROOM = { fault: 7, allFaults: 30, led: 6, vacant: 3.5, role: 3.5, wait: 7, crash: 5.5, step: 2 } as const;
/** More messages than these bury a story. */
export const MAX_FLIGHTS = 32;
/** More spans of one kind get no room of their own. */
const MAX_SPANS = 40;
const MAX_FAULTS = 300;

export function readStory(run: Simulation, chapter: Pick<Chapter, 'from' | 'to' | 'moments'>): Story {
  const { trace, scenario, protocol, verdicts } = run;
  const span = { from: chapter.from, to: Math.max(chapter.to, chapter.from + 1) };
  const spans = laneSpansOf(trace, firstRolesOf(run));
  const titles = promptTitles(protocol, scenario);
  const faults = clipsOf(
    placedFaults(scenario.faults, trace).filter((fault) => !isAction(fault, titles)),
    scenario.duration,
  );
  const few = (needs: readonly Need[], limit = MAX_SPANS) => {
    const inside = needs.filter(({ from, to }) => to >= span.from && from <= span.to);
    return inside.length > limit ? [] : inside;
  };
  const stretches = stretchesIn({ trace, protocol, spans, named: run }, span);
  const periods = protocol.periods ? scanned(protocol.periods(scenario), trace, trace.countAt(span.to)) : [];
  const roles = spans.lanes.slice(0, trace.serverCount).flatMap((lane) => spansIn(lane.roles, span.from, span.to));
  return {
    run,
    span,
    moments: chapter.moments.map((moment) => partOf(run, spotlightOf(run, moment), false)),
    landmarks: [
      ...few(
        faults.map(({ from, to, instant }) => ({
          from,
          to,
          room: Math.min(instant ? 1 : ROOM.fault, ROOM.allFaults / faults.length),
        })),
        MAX_FAULTS,
      ),
      ...few(
        stretches.map(({ from, to, kind }) => ({
          from,
          to,
          room: kind === 'led' || kind === 'contested' ? ROOM.led : from === 0 ? 0 : ROOM.vacant,
        })),
      ),
      ...few(
        periods
          .filter(({ tone }) => tone === 'fault')
          .map(({ from, until, wordings: [words = ''] }) => ({
            from,
            to: until,
            room: emsOf(withNames(run, words)) + 1,
          })),
      ),
      ...verdicts.flatMap(({ holds, at }) => (holds === false && at !== null ? [{ from: at, to: at, room: 0 }] : [])),
    ],
    roles: few(roles.map(({ from, to }) => ({ from, to, room: from === 0 ? 0 : ROOM.role }))),
  };
}

export function partOf(run: Simulation, spotlight: Spotlight, isCurrent: boolean): Part {
  const { trace, protocol } = run;
  const { moment, messages, notes, wait, evidence } = spotlight;

  const flights = messages
    .map(({ send, end = -1, weight }) => ({ send, end, weight, ending: endingOf(trace, end) }))
    .filter(({ weight }) => weight !== 'sibling');
  // The timestamps of a logical clock need the same room at every moment, so its sheet stands still.
  const needs = flights.map((flight) => needOf(run, flight, isCurrent && !protocol.logicalClock));
  if (isCurrent)
    needs.push(
      ...spotlight.silences.map(({ since, words }) => ({
        from: since,
        to: moment.at,
        room: emsOf(words) + 3,
        isCurrent,
      })),
    );
  for (const event of spotlight.steps ?? [])
    if (event !== undefined) needs.push({ from: trace.at(event), to: trace.at(event), room: ROOM.step, isCurrent });
  for (const at of isCurrent && !protocol.logicalClock ? spotlight.crashes.map((id) => trace.at(id)) : [])
    needs.push({ from: at, to: moment.at, room: ROOM.crash, isCurrent });
  if (isCurrent && wait) needs.push({ ...wait, room: ROOM.wait, isCurrent });
  const events = [moment.event ?? [], isCurrent ? [...notes.map(({ event }) => event), ...evidence] : []].flat();
  // A timestamp would seem to jump without the message that it has merged.
  const merged = partWith(run, protocol.logicalClock ? events.flatMap((id) => triggerOf(trace, id) ?? []) : [], []);
  return { flights: [...flights, ...merged.flights], events, needs: [...needs, ...merged.needs], moment };
}

/** All that is not routine, or with `endsThere` all that also ends in `span`. undefined: too much for one picture. */
export function wholeOf(run: Simulation, span: TimeSpan, endsThere = false): Part | undefined {
  const { trace, protocol } = run;
  const flights = flightsIn(run, span, MAX_FLIGHTS, (send) => !isRoutine(run, send) && hasArrow(trace, send))?.filter(
    ({ end }) => !endsThere || (end >= 0 && trace.at(end) <= span.to),
  );
  if (flights === undefined) return undefined;
  const events = ['stamp', ...labelledSteps(protocol)].flatMap((name) =>
    trace.steps(name, firstFrom(trace, span.from), trace.countAt(span.to)),
  );
  return events.length > 3 * MAX_FLIGHTS
    ? undefined
    : { flights, events, needs: flights.map((one) => needOf(run, one, false)) };
}

/** An arrow slants enough to carry its words. */
export function needOf(run: Simulation, { send, end }: Flight, isCurrent: boolean): Need {
  const words = emsOf(wordsOfMessage(run, run, send));
  const room = isCurrent ? clamp(words + 2, 6, 9) : clamp(0.7 * words + 0.8, 2.8, 5.5);
  return { from: run.trace.at(send), to: end < 0 ? run.reached : run.trace.at(end), room, isBusy: true, isCurrent };
}

export function isKey({ moment }: Part): boolean {
  return moment?.weight === 'key' || moment?.weight === 'harm';
}

export function partWith(run: Simulation, sends: readonly EventId[], events: readonly EventId[]): Part {
  const { trace } = run;
  const flights = sends
    .filter((send) => hasArrow(trace, send))
    .flatMap(
      (send) => flightsIn(run, { from: trace.at(send), to: trace.at(send) }, MAX_FLIGHTS, (one) => one === send) ?? [],
    );
  return { flights, events, needs: flights.map((flight) => needOf(run, flight, false)) };
}
