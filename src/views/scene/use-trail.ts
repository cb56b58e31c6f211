/** A press on a moving message aims at where the user saw it a moment ago. */
import { useEffect, useRef } from 'react';
import type { TrueTime } from '../../core/model/scenario.ts';
import type { Playhead } from '../ui/motion.ts';

const REACTION_MS = 110;

/** Gives the positions of the playhead within the reaction time before a press, the newest first. */
export function useTrail(playhead: Playhead | undefined): (pressedAt: number) => readonly TrueTime[] {
  const trail = useRef<readonly Position[]>([]);
  useEffect(
    () =>
      playhead?.subscribe(() => {
        const drawnAt = performance.now();
        trail.current = [{ drawnAt, at: playhead.now() }, ...recent(trail.current, drawnAt)];
      }),
    [playhead],
  );
  return (pressedAt) => recent(trail.current, pressedAt).map(({ at }) => at);
}

interface Position {
  readonly drawnAt: number;
  readonly at: TrueTime;
}

function recent(trail: readonly Position[], now: number): readonly Position[] {
  return trail.filter(({ drawnAt }) => now - drawnAt < REACTION_MS);
}
