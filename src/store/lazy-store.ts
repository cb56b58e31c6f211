/** A store whose first state costs something. */
import { createStore, type StoreApi } from 'zustand/vanilla';

/** `make` is called when somebody first looks, or never, where a whole state is set before that. */
export function createLazyStore<State extends object>(make: () => State): StoreApi<State> {
  let made = false;
  const store = createStore<State>(() => ({}) as State); // seen by nobody: each way to it makes it first
  const ready = () => {
    if (!made) {
      made = true;
      store.setState(make(), true);
    }
    return store;
  };
  return {
    getState: () => ready().getState(),
    getInitialState: () => ready().getState(),
    subscribe: (listener) => ready().subscribe(listener),
    setState: (next: State | Partial<State> | ((state: State) => State | Partial<State>), replace?: boolean) => {
      if (replace === true && typeof next !== 'function') made = true;
      ready().setState(next as State, replace as true); // as zustand types them
    },
  };
}
