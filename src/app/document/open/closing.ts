/** Whether the closing slide takes the figure's place. */

import { create } from 'zustand';
import { goesOn, isPastEnd } from '../../../store/live.ts';
import type { SessionNow } from '../../../store/session/state.ts';
import { isAtEnd } from '../../../story/moments/shown-moment.ts';
import { session, useWithPlayhead } from '../session/session.ts';
import { useUi } from '../session/ui.ts';
import { useVeil } from '../session/veil.ts';
import { useOpen } from './open.ts';
import { usePresenting } from './presenting.ts';

/** The user has asked for the figure. That holds until the playhead leaves the end. */
const useLeft = create(() => false);

/** A lesson, a comparison and play by hand keep their pictures, and an edit is followed on the figure. */
function isAtResult(state: SessionNow, isPresented: boolean): boolean {
  const { simulation, cursor, playing, pausesAtEnd, isDragging, lastEdit, past } = state;
  // After a reload, only the steps of Undo show that the user has been playing.
  const isUntouched = pausesAtEnd && past.every(({ tried }) => tried !== undefined);
  const isPrepared = isUntouched || (isPresented && lastEdit?.pressedAt !== cursor);
  return (
    isPrepared && !playing && !isDragging && isAtEnd(simulation, cursor) && !isPastEnd(simulation) && goesOn(state)
  );
}

export function useIsClosing(): boolean {
  const isPresented = useOpen((state) => state.isPresenting);
  const hasPen = usePresenting((state) => state.pen);
  const isThere = useWithPlayhead((state) => isAtResult(state, isPresented));
  // The picture shows an open rule's comparison.
  const isFree = useUi(({ shownPane, openRule }) => shownPane === 'stage' && openRule === undefined);
  const hasLeft = useLeft();
  return useVeil() === undefined && isThere && isFree && !hasLeft && !hasPen;
}

export function leaveClosing(): void {
  if (useLeft.getState()) return;
  useLeft.setState(true, true);
  const { cursor, opening } = session.getState();
  const stop = session.subscribeWithPlayhead(() => {
    const now = session.getState();
    if (now.cursor === cursor && now.opening === opening) return;
    stop();
    useLeft.setState(false, true);
  });
}
