import { flushSync } from 'react-dom';
import { throttle } from '../../store/throttle.ts';
import { createTurns } from '../../store/turns.ts';

export const turns = createTurns(flushSync);

/** The stills of a store for components: a step is drawn by telling them to look at the store again. */
export function stillsOf(store: { readonly setState: (nothing: Record<string, never>) => void }) {
  return throttle(() => flushSync(() => store.setState({})), turns.spentMs);
}
