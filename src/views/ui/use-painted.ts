/** Whether a part has had the time to come on the screen: what it can do without at first is drawn after that, in a task of its own. */
import { useCallback, useRef, useSyncExternalStore } from 'react';

/** A slow frame. */
const FRAME_MS = 50;

export function usePainted(ms = FRAME_MS): boolean {
  const painted = useRef(false);
  const wait = useCallback(
    (draw: () => void) => {
      const timer = setTimeout(() => {
        painted.current = true;
        draw();
      }, ms);
      return () => clearTimeout(timer);
    },
    [ms],
  );
  const look = () => painted.current;
  // Not a state: React would put that off, and draw it in the task of the run's next step.
  return useSyncExternalStore(wait, look, look);
}
