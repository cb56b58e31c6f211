/** The choices on the timeline that links and pictures keep. */

import type { Micros } from '../../core/model/scenario.ts';
import type { ShownClock } from '../../core/model/trace/logical-clock.ts';
import type { LinkView } from '../../core/scenario/link/link-view.ts';
import type { Selection } from './selection.ts';
import type { TimeSpan } from './time-span.ts';

/** What a reader has chosen on the timeline. */
export interface TimelineView {
  /** Defaults to the chapter, or in true time to as much around the moment as can be read. */
  readonly window?: TimeSpan | undefined;
  readonly isTrueTime?: boolean | undefined;
  readonly clocks?: ShownClock | 'none' | undefined;
  readonly selection?: Selection;
}

/** A window that begins after the run is ignored. */
export function timelineViewOf(
  { window, isTrueTime, clocks, events: [event, other] = [] }: LinkView,
  duration: Micros,
): TimelineView {
  return {
    window: window && window.from < duration ? { from: window.from, to: Math.min(window.to, duration) } : undefined,
    isTrueTime,
    clocks,
    selection: event === undefined ? undefined : { kind: 'event', event, ...(other !== undefined && { other }) },
  };
}

export function linkViewOf({ window, isTrueTime, clocks, selection }: TimelineView): LinkView {
  return {
    ...(window && { window: { from: Math.max(Math.floor(window.from), 0), to: Math.ceil(window.to) } }),
    ...(isTrueTime && { isTrueTime }),
    ...(clocks && { clocks }),
    ...(selection?.kind === 'event' && { events: [selection.event, selection.other ?? []].flat() }),
  };
}
