/** Decides whether the closing slide, which shows the run's result, replaces the figure. */

import { create } from 'zustand';
import { goesOn, isPastEnd } from '../../../store/live.ts';
import type { SessionNow } from '../../../store/session/state.ts';
import { isAtEnd } from '../../../story/moments/shown-moment.ts';
import { session, useWithPlayhead } from '../session/session.ts';
import { useUi } from '../session/ui.ts';
import { useVeil } from '../session/veil.ts';
import { useOpen } from './open.ts';
import { usePresenting } from './presenting.ts';

/** True from when the user dismisses the closing slide until the playhead moves or another run opens. */
const useIsDismissed = create(() => false);

/**
 * Whether the run is paused at its planned end, and is either unedited (apart from tries) or presented. Always false in
 * a lesson, a comparison and a run that ends in play by hand. Also false right after a press in a presentation, so that
 * the figure shows its effect.
 */
function isAtResult(state: SessionNow, isPresented: boolean): boolean {
  const { simulation, cursor, playing, pausesAtEnd, isDragging, lastEdit, past } = state;
  // After a reload, only the undo history shows that the user has made edits other than tries.
  const isUntouched = pausesAtEnd && past.every(({ tried }) => tried !== undefined);
  const isPrepared = isUntouched || (isPresented && lastEdit?.pressedAt !== cursor);
  return (
    isPrepared && !playing && !isDragging && isAtEnd(simulation, cursor) && !isPastEnd(simulation) && goesOn(state)
  );
}

export function useShowsClosingSlide(): boolean {
  const isPresented = useOpen((state) => state.isPresenting);
  const hasPen = usePresenting((state) => state.pen);
  const isAtEndOfRun = useWithPlayhead((state) => isAtResult(state, isPresented));
  // While a rule is open, the figure must stay visible, because it shows the values that the rule compares.
  const isFigureAvailable = useUi(({ shownPane, openRule }) => shownPane === 'stage' && openRule === undefined);
  const isDismissed = useIsDismissed();
  return useVeil() === undefined && isAtEndOfRun && isFigureAvailable && !isDismissed && !hasPen;
}

export function dismissClosingSlide(): void {
  if (useIsDismissed.getState()) return;
  useIsDismissed.setState(true, true);
  const { cursor, opening } = session.getState();
  const stop = session.subscribeWithPlayhead(() => {
    const now = session.getState();
    if (now.cursor === cursor && now.opening === opening) return;
    stop();
    useIsDismissed.setState(false, true);
  });
}
