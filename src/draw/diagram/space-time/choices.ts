/** What an author has chosen for the plain diagram, read from the run's marks (docs/diagram.md). */

import { isSame } from '../../../core/base/is-same.ts';
import { own } from '../../../core/base/own.ts';
import { DIAGRAM_SWITCHES, isRemark, listedIn, type Mark } from '../../../core/model/mark.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { ClockKind } from '../../../core/model/trace/logical-clock.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import { diagramWords } from '../../../story/marks/diagram-labels.ts';
import { placedMarks } from '../../../story/marks/placed-marks.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';

/** Which messages share a colour, or a kind of dashes. */
export type Grouping = 'none' | 'sender' | 'kind';

export interface Switches {
  readonly isDown: boolean;
  readonly isUp: boolean;
  readonly isToScale: boolean;
  readonly hasRows: boolean;
  readonly stamps: ClockKind | 'none';
  readonly isBlank: boolean;
  readonly hasLetters: boolean;
  readonly hasNumbers: boolean;
  readonly hasWords: boolean;
  readonly hasSteps: boolean;
  readonly hasRoutine: boolean;
  readonly isTex: boolean;
  readonly hasTitle: boolean;
  readonly hasPhases: boolean;
  readonly hasVerdict: boolean;
  readonly coloursBy: Grouping;
  readonly dashesBy: Grouping;
}

export interface DiagramChoices extends Switches, TimeSpan {
  readonly lanes: readonly ProcessId[];
  /** Types of message. */
  readonly omitted: readonly string[];
}

export function diagramChoices(run: Simulation, overrides: Partial<DiagramChoices> = {}): DiagramChoices {
  const last = (kind: Mark['kind']) => placedMarks(run).findLast((mark) => mark.kind === kind);
  const switched = diagramWords(run).map((word) => own(DIAGRAM_SWITCHES, word));
  const chosen: DiagramChoices = {
    ...Object.assign(usualSwitches(run), ...switched),
    from: last('from')?.at ?? 0,
    to: last('until')?.at ?? run.reached,
    lanes: lanesOf(run, last('lanes')?.text),
    omitted: placedMarks(run).flatMap(({ kind, text }) => (kind === 'omit' && text) || []),
    ...overrides,
  };
  const stamps = chosen.isBlank && chosen.stamps === 'none' ? (run.protocol.logicalClock ?? 'lamport') : chosen.stamps;
  return {
    ...chosen,
    stamps,
    isDown: chosen.isDown && !chosen.isUp,
    isToScale: chosen.isToScale && !chosen.hasRows,
    to: Math.max(chosen.from, Math.min(chosen.to, run.reached)),
  };
}

/** The text of the `mark diagram` that gives these switches. */
export function switchesText(run: Simulation, switches: Switches): string {
  const has = (some: Switches, change: Partial<Switches>) => isSame({ ...some, ...change }, some);
  return Object.entries(DIAGRAM_SWITCHES)
    .flatMap(([word, change]) => (has(switches, change) && !has(usualSwitches(run), change) ? word : []))
    .join(' ');
}

function usualSwitches(run: Simulation): Switches {
  const { logicalClock } = run.protocol;
  return {
    isDown: false,
    isUp: false,
    isToScale: false,
    hasRows: needsRows(run),
    stamps: logicalClock ?? 'none',
    isBlank: false,
    hasLetters: false,
    hasNumbers: false,
    // The messages of a clock only repeat their stamps.
    hasWords: logicalClock === undefined,
    hasSteps: true,
    hasRoutine: false,
    isTex: false,
    hasTitle: false,
    hasPhases: false,
    hasVerdict: true,
    coloursBy: 'none',
    dashesBy: 'none',
  };
}

/** Only rows have room for asides and dividers. An imported sequence diagram, which has notes, keeps them for its frames too. */
export function needsRows({ scenario: { marks = [], notes }, protocol }: Simulation): boolean {
  const isImported = notes !== '' && protocol.logicalClock !== undefined;
  return marks.some((mark) => isRemark(mark) && (mark.kind !== 'frame' || isImported));
}

/** By default, clients come first, and a process that is hidden in all views from the start has no lane. */
function lanesOf(run: Simulation, text: string | undefined): readonly ProcessId[] {
  const { lanes, serverCount } = run.trace;
  const all = [...lanes.slice(serverCount), ...lanes.slice(0, serverCount)];
  const isHidden = (id: ProcessId) =>
    placedMarks(run).some(
      ({ kind, on, at, view, isOwn }) => isOwn && kind === 'hide' && on === id && at === 0 && !view,
    );
  const shown = text
    ? [...new Set(listedIn(text))].filter((id) => all.includes(id))
    : all.filter((id) => !isHidden(id));
  return shown.length > 0 ? shown : all;
}
