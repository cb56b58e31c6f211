/** Changes the plain diagram, by changing the run's marks. */

import * as strings from '#strings/diagram.ts';
import { isSame } from '../../../core/base/is-same.ts';
import { isDiagramMark, type Mark } from '../../../core/model/mark.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { printDuration } from '../../../core/scenario/units.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import type { StrokeLine } from '../../../core/sim/strokes/stroke-lines.ts';
import type { Redrawing } from '../../../core/sim/strokes/strokes.ts';
import { diagramChoices, type Switches, switchesText } from '../../../draw/diagram/space-time/choices.ts';
import type { Dot } from '../../../draw/diagram/space-time/content.ts';
import { drawnPaths } from '../../../draw/diagram/space-time/drawn-paths.ts';
import {
  isLong,
  markableFlights,
  spanOf,
  WHOLE_RUN,
  withFirstPart,
} from '../../../draw/diagram/space-time/first-part.ts';
import type { Layout } from '../../../draw/diagram/space-time/layout.ts';
import { changeFault } from '../../../store/edits.ts';
import { editMarks } from '../../../store/mark-edits.ts';
import { eventQuery } from '../../../story/marks/mark-query.ts';
import { type PlacedMark, placedMarks } from '../../../story/marks/placed-marks.ts';
import type { Joining } from '../../../views/diagram/added-marks.ts';
import type { Sheet } from '../../../views/diagram/sheet-edits.ts';
import { session } from '../../document/session/session.ts';
import { draw } from '../offers/sheet-actions.ts';

/** About as many messages as a slide holds. */
export const SLIDE_MESSAGES = 16;

/** Replaces the user's marks that match, in one step of undo. The marks of a long run's first part become the user's. */
export function replaceMarks(matches: (mark: PlacedMark) => boolean, ...added: readonly (Mark | false)[]): void {
  const { simulation } = session.getState();
  const old = placedMarks(currentRun())
    .filter(matches)
    .map(({ written }) => written);
  const written = simulation.scenario.marks ?? [];
  const suggested = currentRun().scenario.marks?.filter((mark) => !written.includes(mark) && !old.includes(mark)) ?? [];
  const marks = [...suggested, ...added.filter((mark) => mark !== false)];
  const isBare = ![...written.filter((mark) => !old.includes(mark)), ...marks].some(isDiagramMark);
  editMarks(session, strings.change, old, isBare && isLong(simulation) ? [WHOLE_RUN] : marks);
}

export function addTo({ dots }: Layout, { of, from, to }: Joining): void {
  const [start, end] = [dots[from], dots[to]];
  if (start === undefined || end === undefined) return;
  const mark: Mark =
    of === 'pointer'
      ? { ...markAt('arrow', end.event), on: eventQuery(currentRun(), start.event) }
      : { kind: 'frame', at: `${printDuration(start.at)}..${printDuration(Math.max(end.at, start.at + 1))}` };
  replaceMarks(() => false, mark);
}

/** At a send, a mark without a process would be the message's. */
export function markOn(kind: Mark['kind'], dot: Dot, run: Simulation): Mark {
  const { trace } = run;
  const event = dot.events?.find((id) => trace.kind(id) !== 'send');
  return event === undefined
    ? { ...markAt(kind, dot.event, run), on: trace.lanes[trace.lane(dot.event)] ?? '' }
    : markAt(kind, event, run);
}

export function changeLine(line: StrokeLine, change: (line: StrokeLine) => StrokeLine): void {
  const index = currentRun().scenario.faults.findIndex((one) => isSame(one, line));
  if (index >= 0) session.edit(changeFault(index, change(line)), strings.change);
}

/** While an edit is computed, only the `run` that is still shown may have the event. */
export function markAt(kind: Mark['kind'], event: EventId, run = currentRun()): Mark {
  return { kind, at: eventQuery(run, event) };
}

export function setSwitches(change: Partial<Switches>): void {
  const text = switchesText(currentRun(), diagramChoices(currentRun(), change));
  replaceMarks(({ kind }) => kind === 'diagram', text !== '' && { kind: 'diagram', at: 'start', text });
}

export function setLanes(lanes: readonly ProcessId[]): void {
  if (lanes.length > 0)
    replaceMarks(({ kind }) => kind === 'lanes', { kind: 'lanes', at: 'start', text: lanes.join(' ') });
}

export function isSpanMark({ kind }: PlacedMark): boolean {
  return kind === 'from' || kind === 'until';
}

/** Near the end of the run, it takes the last messages. */
export function spanFromPlayhead(): void {
  const run = currentRun();
  const flights = markableFlights(run, diagramChoices(run));
  const earlier = flights.filter(({ send }) => run.trace.at(send) < session.getState().cursor).length;
  const chosen = flights.slice(0, earlier + SLIDE_MESSAGES).slice(-SLIDE_MESSAGES);
  if (chosen.length > 0) replaceMarks(isSpanMark, ...spanOf(run, chosen));
}

/** On an empty sheet the diagram turns to scale, so that events stay where they are put. A history of bars needs no stamps. */
export function drawOn(sheet: Sheet, change: Redrawing | undefined): void {
  if (change === undefined) return;
  if (sheet.layout.dots.length === 0) setSwitches({ isToScale: true, ...(change.bar && { stamps: 'none' }) });
  draw(change, drawnPaths(currentRun(), sheet));
}

export function currentRun(): Simulation {
  return withFirstPart(session.getState().simulation);
}
