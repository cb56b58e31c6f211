/** The playhead for marks that move with every frame. */
import type { StoreApi } from 'zustand/vanilla';
import type { TrueTime } from '../../../core/model/scenario.ts';

/** `end` limits it, because a run may be shorter, or computed less far. */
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
