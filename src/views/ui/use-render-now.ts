import { useState, useSyncExternalStore } from 'react';

/**
 * Returns a function that renders the component again before the next paint. React does that for a store, but renders
 * state that is set in a frame only after that frame.
 */
export function useRenderNow(): () => void {
  const [{ subscribe, read, increase }] = useState(createCounter);
  useSyncExternalStore(subscribe, read, read);
  return increase;
}

function createCounter() {
  let count = 0;
  let notify: (() => void) | undefined;
  return {
    read: () => count,
    subscribe(listener: () => void) {
      notify = listener;
      return () => {
        notify = undefined;
      };
    },
    increase() {
      count += 1;
      notify?.();
    },
  };
}
