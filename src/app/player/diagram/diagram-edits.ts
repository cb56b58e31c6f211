/** Changes the plain diagram, by changing the run's marks. */

import { range } from 'd3';
import * as strings from '#strings/diagram.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Mark } from '../../../core/model/mark.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import type { StrokeLine } from '../../../core/sim/strokes/stroke-lines.ts';
import type { Redrawing } from '../../../core/sim/strokes/strokes.ts';
import { diagramChoices, type Switches, switchesText } from '../../../draw/diagram/space-time/choices.ts';
import { messageTest } from '../../../draw/diagram/space-time/chosen-events.ts';
import { flightsIn } from '../../../draw/timeline/messages/flights.ts';
import { changeFault } from '../../../store/edits.ts';
import { editMarks } from '../../../store/mark-edits.ts';
import { eventQuery } from '../../../story/marks/mark-query.ts';
import { MARKED_EVENTS, type PlacedMark, placedMarks } from '../../../story/marks/placed-marks.ts';
import type { Sheet } from '../../../views/diagram/sheet-edits.ts';
import { session } from '../../document/session/session.ts';
import { draw } from '../offers/sheet-actions.ts';

/** About as many messages as a slide holds. */
export const SLIDE_MESSAGES = 16;

/** Replaces the user's marks that match, in one step of undo. */
export function replaceMarks(matches: (mark: PlacedMark) => boolean, ...added: readonly (Mark | false)[]): void {
  const old = placedMarks(currentRun())
    .filter(matches)
    .map(({ written }) => written);
  editMarks(
    session,
    strings.change,
    old,
    added.filter((mark) => mark !== false),
  );
}

export function changeLine(line: StrokeLine, change: (line: StrokeLine) => StrokeLine): void {
  const index = currentRun().scenario.faults.findIndex((one) => isSame(one, line));
  if (index >= 0) session.edit(changeFault(index, change(line)), strings.change);
}

export function markAt(kind: Mark['kind'], event: EventId): Mark {
  return { kind, at: eventQuery(currentRun(), event) };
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
  const { trace } = run;
  const choices = diagramChoices(run, { from: 0, to: run.reached });
  const sends = range(Math.min(trace.length, MARKED_EVENTS))
    .filter((id) => trace.kind(id) === 'send')
    .filter(messageTest(run, choices));
  const earlier = sends.filter((id) => trace.at(id) < session.getState().cursor).length;
  const chosen = sends.slice(0, earlier + SLIDE_MESSAGES).slice(-SLIDE_MESSAGES);
  const [first] = chosen;
  const last = chosen.at(-1);
  if (first === undefined || last === undefined) return;
  const [flight] =
    flightsIn(run, { from: trace.at(last), to: trace.at(last) }, SLIDE_MESSAGES, (send) => send === last) ?? [];
  replaceMarks(isSpanMark, markAt('from', first), markAt('until', Math.max(last, flight?.end ?? last)));
}

/** On an empty sheet the diagram turns to scale, so that events stay where they are put. */
export function drawOn({ layout }: Sheet, change: Redrawing | undefined): void {
  if (change === undefined) return;
  if (layout.dots.length === 0) setSwitches({ isToScale: true });
  draw(change);
}

function currentRun(): Simulation {
  return session.getState().simulation;
}
