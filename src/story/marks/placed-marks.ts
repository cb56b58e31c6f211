/** Finds the events of a run's marks. */

import { assert } from '../../core/base/assert.ts';
import { own } from '../../core/base/own.ts';
import { parseExactText } from '../../core/scenario/exact-text.ts';
import { eventOf } from '../../core/scenario/query/find-events.ts';
import { readEvent } from '../../core/scenario/query/read-events.ts';
import type { Simulation } from '../../core/sim/engine/handle.ts';
import { type Mark, namesProcess } from '../../core/sim/mark.ts';
import type { ProcessId, Scenario, TrueTime } from '../../core/sim/scenario.ts';
import type { EventId } from '../../core/sim/trace/trace-event.ts';
import { originOf } from '../origin.ts';

export interface PlacedMark extends Pick<Mark, 'kind' | 'view'> {
  readonly written: Mark;
  /** False: it comes with the gallery run. */
  readonly isOwn: boolean;
  readonly text: string;
  readonly at: TrueTime;
  /** The event of its moment. The start and the end have none. */
  readonly event: EventId | undefined;
  readonly on: MarkTarget | undefined;
}

/** A process or an event. A send stands for its message. */
export type MarkTarget = ProcessId | EventId;

/** Marks search only this many events of a run, so that no link can block the page. */
export const MARKED_EVENTS = 50_000;

const cache = new WeakMap<Scenario, { readonly extent: string; readonly marks: readonly PlacedMark[] }>();

/** In the order of time. At one time, those of the gallery come before the user's, which overrule them. */
export function placedMarks(run: Simulation): readonly PlacedMark[] {
  const { scenario, trace, status } = run;
  const extent = `${Math.min(trace.length, MARKED_EVENTS)} ${status}`;
  const known = cache.get(scenario);
  if (known?.extent === extent) return known.marks;
  const marks = [...galleryMarks(run), ...(scenario.marks ?? [])]
    .flatMap((mark) => place(run, mark) ?? [])
    .sort((a, b) => a.at - b.at);
  cache.set(scenario, { extent, marks });
  return marks;
}

/** The user's marks whose event or process the finished run lacks. */
export function lostMarks(run: Simulation): readonly Mark[] {
  const isLost = (mark: Mark) => !placedMarks(run).some(({ written }) => written === mark);
  return run.status === 'running' ? [] : (run.scenario.marks ?? []).filter(isLost);
}

/** An edit could make their words false. */
function galleryMarks(run: Simulation): readonly Mark[] {
  const { gallery, isEdited } = originOf(run);
  if (gallery?.marks === undefined || isEdited) return [];
  const read = parseExactText([gallery.text, ...gallery.marks].join('\n'), () => run.protocol);
  assert(read.ok, `the marks of ${gallery.path} can be read`);
  return read.value.marks ?? [];
}

function place(run: Simulation, written: Mark): PlacedMark | undefined {
  const { trace, status, reached } = run;
  const event = findEvent(run, written.at);
  const ends = { start: 0, end: status === 'running' ? undefined : reached };
  const at = event === undefined ? own(ends, written.at) : trace.at(event);
  const on = written.on === undefined ? undefined : findTarget(run, written.on);
  if (at === undefined || (written.on !== undefined && on === undefined)) return undefined;
  // A moment shows only its past.
  if (typeof on === 'number' && trace.at(on) > at) return undefined;
  return {
    ...written,
    written,
    isOwn: run.scenario.marks?.includes(written) === true,
    text: written.text ?? '',
    at,
    event,
    on,
  };
}

export function findTarget(run: Simulation, on: string): MarkTarget | undefined {
  return namesProcess(on) ? run.trace.lanes.find((id) => id === on) : findEvent(run, on);
}

function findEvent(run: Simulation, query: string): EventId | undefined {
  const read = readEvent(query);
  return read.ok ? eventOf(markedPart(run), read.value) : undefined;
}

export function markedPart({ trace, verdicts }: Simulation): Pick<Simulation, 'trace' | 'verdicts'> {
  return { trace: trace.prefix(Math.min(trace.length, MARKED_EVENTS)), verdicts };
}
