/** How components follow a store. A press is painted before the rest of the page follows it (docs/dev/adr/responsiveness.md). */

import { createContext, use, useCallback, useSyncExternalStore } from 'react';
import { session } from './the-session.ts';

/** True in the parts that show a press in its own frame: the picture, its sentence, the history and the pressed menu. */
export const ShowsPress = createContext(false);

interface Source<State> {
  readonly getState: () => State;
  readonly subscribe: (listener: () => void) => () => void;
}

/** Unlike Zustand's hook, this reads the current state when rendered to text, as tests do. */
export function useSelected<State, Value>(store: Source<State>, select: (state: State) => Value): Value {
  const showsPress = use(ShowsPress);
  const subscribe = useCallback(
    (follow: () => void) => (showsPress ? store.subscribe(follow) : followOncePainted(store, follow)),
    [store, showsPress],
  );
  const read = () => select(store.getState());
  return useSyncExternalStore(subscribe, read, read);
}

function followOncePainted(store: Source<unknown>, follow: () => void): () => void {
  const stopFollowing = store.subscribe(() => session.getState().awaitsPaint || follow());
  if (store === session) return stopFollowing;
  const stopWaiting = session.subscribe((now, before) => before.awaitsPaint && !now.awaitsPaint && follow());
  return () => {
    stopFollowing();
    stopWaiting();
  };
}
