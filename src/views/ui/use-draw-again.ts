/** For what is drawn in several goes. */
import { useEffect, useReducer } from 'react';
import { flushSync } from 'react-dom';

/** While it `isBehind`, the component is drawn again after `restMs`, in a task of its own. */
export function useDrawAgain(isBehind: boolean, restMs = 0): void {
  const [, drawAgain] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    if (!isBehind) return;
    // Else React would put it off, and draw it in the task of the run's next slice.
    const timer = setTimeout(() => flushSync(drawAgain), restMs);
    return () => clearTimeout(timer);
  });
}
