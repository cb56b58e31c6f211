/** Pans and zooms the timeline. */
import { changeView, placeOf } from '../../../story/view/spacing.ts';
import { type TimeSpan, zoom } from '../../../story/view/time-span.ts';
import { shownWindow } from '../../../story/view/view.ts';
import { session } from './session.ts';

export function moveWindow(change: (window: TimeSpan, duration: number) => TimeSpan): void {
  const state = session.getState();
  session.setWindow(changeView(state.axis?.spacing, shownWindow(state), state.simulation.scenario.duration, change));
}

export function zoomBy(factor: number): void {
  const state = session.getState();
  const cursor = placeOf(state.axis?.spacing, state.cursor);
  moveWindow((window, duration) => zoom(window, factor, Math.min(Math.max(cursor, window.from), window.to), duration));
}
