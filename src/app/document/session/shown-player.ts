/** The playhead moves only while a player is on the page and has its figure, so that no moment passes unseen. */
import { useEffect } from 'react';
import { hasUrgentWork } from '../../../scheduling/scheduler.ts';
import { type Player, sessionPlayer } from '../../../store/playback.ts';
import { session } from './session.ts';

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
  return { ...player, move: (elapsedMs) => mounted > 0 && !hasUrgentWork() && player.move(elapsedMs) };
}
