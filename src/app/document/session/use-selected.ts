/**
 * The hook with which components subscribe to a store. After a press, the components that show its effect render first,
 * and the others wait until that frame is painted (docs/dev/adr/responsiveness.md).
 */

import { createContext, use, useCallback, useSyncExternalStore } from 'react';
import { session } from './the-session.ts';

/**
 * True in components that render immediately after a press: the picture, its sentence, the history and the menu that
 * was pressed.
 */
export const ShowsPress = createContext(false);

interface Source<State> {
  readonly getState: () => State;
  readonly subscribe: (listener: () => void) => () => void;
}

/** Unlike Zustand's hook, this reads the current state when rendered to text, as tests do. */
export function useSelected<State, Value>(store: Source<State>, select: (state: State) => Value): Value {
  const showsPress = use(ShowsPress);
  const subscribe = useCallback(
    (onChange: () => void) => (showsPress ? store.subscribe(onChange) : subscribeAfterPaint(store, onChange)),
    [store, showsPress],
  );
  const read = () => select(store.getState());
  return useSyncExternalStore(subscribe, read, read);
}

function subscribeAfterPaint(store: Source<unknown>, onChange: () => void): () => void {
  const unsubscribeStore = store.subscribe(() => session.getState().awaitsPaint || onChange());
  if (store === session) return unsubscribeStore;
  const unsubscribePaint = session.subscribe((now, before) => before.awaitsPaint && !now.awaitsPaint && onChange());
  return () => {
    unsubscribeStore();
    unsubscribePaint();
  };
}
