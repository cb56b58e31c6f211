/** Makes a playhead from a store, for elements that move in every frame. */
import type { StoreApi } from 'zustand/vanilla';
import type { TrueTime } from '../../../core/model/scenario.ts';

/** The time never exceeds `end`, because one of the compared runs may be shorter, or not yet computed that far. */
export function playheadOf<State extends { readonly cursor: TrueTime }>(
  store: Pick<StoreApi<State>, 'getState' | 'subscribe'>,
  end: (state: State) => TrueTime = () => Number.POSITIVE_INFINITY,
) {
  return {
    now: () => Math.min(store.getState().cursor, end(store.getState())),
    subscribe: (listener: () => void) =>
      store.subscribe((now, before) => {
        if (now.cursor !== before.cursor) listener();
      }),
  };
}
