/** The playhead moves only while a player is on the page and has its figure, so that no moment passes unseen. */
import { useEffect } from 'react';
import { hasUrgentWork } from '../../../scheduling/scheduler.ts';
import { type Player, sessionPlayer } from '../../../store/playback.ts';
import { shownStaticPage } from '../../base/browser/static-page.ts';
import { session } from './session.ts';
import { useUi } from './ui.ts';

let mounted = 0;

export function useShownPlayer(): void {
  useEffect(() => {
    mounted += 1;
    return () => {
      mounted -= 1;
    };
  }, []);
}

export function shownPlayer(): Player {
  const player = sessionPlayer(session);
  return { ...player, move: (elapsedMs) => isWatched() && player.move(elapsedMs) };
}

/** Time also waits for an open menu, so that its action happens in the state that was pressed. */
function isWatched(): boolean {
  return mounted > 0 && !shownStaticPage() && !hasUrgentWork() && useUi.getState().popover === undefined;
}
