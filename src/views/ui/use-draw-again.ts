/** For what is drawn in several goes. */
import { useRef, useSyncExternalStore } from 'react';

/** While it `isBehind`, the component is drawn again after `restMs`, in a task of its own. */
export function useDrawAgain(isBehind: boolean, restMs = 0): void {
  const goes = useRef(0);
  const wait = (draw: () => void) => {
    const again = () => {
      goes.current += 1;
      draw();
    };
    const timer = isBehind ? setTimeout(again, restMs) : undefined;
    return () => clearTimeout(timer);
  };
  const count = () => goes.current;
  // Not a state: React would put that off, and draw it in the task of the run's next slice.
  useSyncExternalStore(wait, count, count);
}
