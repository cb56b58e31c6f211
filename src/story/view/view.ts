/** The part of a run that the timeline shows: how it is fitted, and how it follows the playhead, in either spacing. */

import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { Micros, TrueTime } from '../../core/sim/scenario.ts';
import { endOf, fitted } from './first-view.ts';
import { changeView, GAP, placeOf, revealing, type Spacing, spacingOf, timeOf } from './spacing.ts';
import { clamp, follow, type TimeSpan } from './time-span.ts';

/** The moments that a timeline of a desktop has room for, with the words of their messages. */
export const USUAL_ROOM = 36;
/** A run with up to this many times the moments that there is room for is still shown whole. */
const SQUEEZE = 1.3;

/** What the session keeps of it. */
export interface ViewState {
  readonly window: TimeSpan;
  /** The window is provisional: it is fitted again when more of the run is computed. */
  readonly fitting: boolean;
  /** The user has panned or zoomed since the run was opened. */
  readonly isWindowChosen: boolean;
  /** The timeline has even spacing, and not true time. */
  readonly isEven: boolean;
  /** How many evenly spaced moments the timeline has room for. */
  readonly room: number;
  /** The run from before the user began to draw. Its spacing is kept, so that everything stays where it was put. */
  readonly spacedAs?: Simulation | undefined;
}

interface TimelineView extends Pick<ViewState, 'window' | 'isEven' | 'room' | 'spacedAs'> {
  readonly simulation: Simulation;
  readonly dragBase?: Simulation | undefined;
  readonly reference?: unknown;
}

/**
 * The run whose moments are spaced evenly; undefined: true time. During a drag it is the run from before, so that
 * nothing moves under the pointer. The two runs of a what-if are aligned by true time.
 */
export function spacedRun({
  simulation,
  isEven,
  dragBase,
  reference,
  spacedAs,
}: Omit<TimelineView, 'window' | 'room'>) {
  if (!isEven || reference !== undefined) return undefined;
  return spacedAs?.scenario.duration === simulation.scenario.duration ? spacedAs : (dragBase ?? simulation);
}

export function spacingIn(view: Omit<TimelineView, 'window' | 'room'>): Spacing | undefined {
  const run = spacedRun(view);
  return run && spacingOf(run);
}

/** The spacing that the protocol asks for, and a window that fits it. */
export function firstView(simulation: Simulation, cursor: TrueTime, shows: Micros | undefined, room: number) {
  const isEven = simulation.protocol.trueTime !== true;
  return {
    isEven,
    room,
    isWindowChosen: false,
    spacedAs: undefined,
    ...fittedView({ simulation, isEven, room }, cursor, shows),
  };
}

/** Like `fitted`. With even spacing the view holds as many moments as have room, two thirds of them before `cursor`. */
export function fittedView(
  view: Omit<TimelineView, 'window'>,
  cursor: TrueTime,
  shows?: Micros,
): ReturnType<typeof fitted> {
  const { simulation, room } = view;
  const spacing = spacingIn(view);
  if (spacing === undefined) return fitted(simulation, cursor, shows);
  const width = (spacing.count <= room * SQUEEZE ? spacing.count : room) * GAP;
  const place = placeOf(spacing, cursor);
  const from = place < width * 0.8 ? 0 : place - (width * 2) / 3;
  const window = changeView(spacing, { from: 0, to: 0 }, spacing.duration, (_, length) =>
    clamp({ from, to: from + width }, length),
  );
  return isKnown(simulation, window) ? { window, fitting: false } : { ...fitted(simulation, cursor), fitting: true };
}

/** For a still: the view that the page would open at `at`, given the timeline's room. */
export function viewAt(
  simulation: Simulation,
  at: TrueTime,
  isEven = simulation.protocol.trueTime !== true,
  shows?: Micros,
) {
  const view = { simulation, isEven };
  return (room: number) => ({ window: fittedView({ ...view, room }, at, shows).window, spacing: spacingIn(view) });
}

/** The window, moved where `at` is outside it. It keeps the width that it has on the screen. */
export function following(view: Omit<TimelineView, 'room'>, at: TrueTime): TimeSpan {
  const { simulation, window } = view;
  if (at >= window.from && at <= window.to) return window;
  const { duration } = simulation.scenario;
  const spacing = spacingIn(view);
  const moved = changeView(spacing, window, duration, (span, length) => follow(span, placeOf(spacing, at), length));
  return isKnown(simulation, moved) ? moved : follow(window, at, duration);
}

export function revealed(view: TimelineView & ViewState, span: TimeSpan): TimeSpan {
  const { window, simulation, isWindowChosen, dragBase } = view;
  return isWindowChosen || dragBase ? window : revealing(spacingIn(view), window, simulation.scenario.duration, span);
}

/** How long a new fault lasts where the view has room for it, µs. */
const USUAL_FAULT = 500_000;
const MS = 1000;

/** The end of a fault that is added at `at`, in whole ms: in half a second, or after a quarter of a narrower view. */
export function endOfNewFault(view: Omit<TimelineView, 'room'>, at: TrueTime): TrueTime {
  const { window, simulation } = view;
  if (at + USUAL_FAULT <= window.to) return at + USUAL_FAULT;
  const spacing = spacingIn(view);
  const quarter = (placeOf(spacing, window.to) - placeOf(spacing, window.from)) / 4;
  const end = Math.min(timeOf(spacing, placeOf(spacing, at) + quarter), at + USUAL_FAULT, simulation.scenario.duration);
  return Math.max(Math.round(end / MS) * MS, at + MS);
}

/** The window, moved so that `span` begins after its first quarter, if a part of `span` is outside it. */
export function showing(view: Omit<TimelineView, 'room'>, span: TimeSpan): TimeSpan {
  const { window, simulation } = view;
  if (span.from >= window.from && span.to <= window.to) return window;
  const spacing = spacingIn(view);
  return changeView(spacing, window, simulation.scenario.duration, ({ from, to }, length) => {
    const start = placeOf(spacing, span.from) - (to - from) / 4;
    return clamp({ from: start, to: start + to - from }, length);
  });
}

export function clampCursor(simulation: Simulation, cursor: TrueTime): TrueTime {
  return Math.min(Math.max(cursor, 0), endOf(simulation));
}

/** Clamps the playhead and the window to a run that has become shorter. */
export function clampView(
  simulation: Simulation,
  { cursor, window }: { readonly cursor: TrueTime; readonly window: TimeSpan },
) {
  const { duration } = simulation.scenario;
  return { cursor: clampCursor(simulation, cursor), window: window.to > duration ? clamp(window, duration) : window };
}

/** Whether the moments in `span` are all computed. */
function isKnown({ status, reached }: Simulation, span: TimeSpan): boolean {
  return status !== 'running' || span.to <= reached;
}
