/** A browser tab for tests in Node: an address, a history with states, and a fresh copy of the page's code in each. */
import { vi } from 'vitest';

interface Entry {
  state: unknown;
  url: URL;
}

const HOME = 'http://localhost/';

/** `localStorage` or `sessionStorage`. */
export class FakeStorage {
  [key: string]: unknown;
  getItem(key: string) {
    return this[key] ?? null;
  }
  setItem(key: string, value: string) {
    this[key] = value;
  }
  removeItem(key: string) {
    delete this[key];
  }
}

export interface Tab {
  readonly entries: Entry[];
  readonly globals: Readonly<Record<string, unknown>>;
  /** Tells the page of an event, e.g. `pagehide`. */
  fire(event: string, fields?: object): void;
  /** Runs each of its page's intervals once. */
  tick(): Promise<unknown>;
  /** Its page is gone, and what that held. */
  unload(): void;
}

/** `taken`: the locks of the browser, for all of its tabs. `like`: a duplicate, with the same history. */
export function createTab(taken: Set<string>, like?: Tab): Tab {
  const entries = like === undefined ? [{ state: null, url: new URL(HOME) }] : structuredCloneEntries(like.entries);
  const top = () => entries.at(-1) as Entry;
  const enter = (state: unknown, address: string): Entry => ({ state, url: new URL(address, top().url) });
  const location = {
    get href() {
      return top().url.href;
    },
    get hash() {
      return top().url.hash;
    },
    get search() {
      return top().url.search;
    },
    pathname: '/',
    origin: 'http://localhost',
  };
  const history = {
    get state() {
      return top().state;
    },
    pushState: (state: unknown, _: string, address: string) => void entries.push(enter(state, address)),
    replaceState: (state: unknown, _: string, address: string) => {
      entries[entries.length - 1] = enter(state, address);
    },
  };
  const own = new Set<string>();
  const request = async (name: string, _: unknown, act: (lock: object | null) => Promise<void> | undefined) => {
    if (taken.has(name)) return act(null);
    taken.add(name);
    own.add(name);
    await act({});
    taken.delete(name);
  };
  const nothing = () => {};
  const listeners = new Map<string, readonly ((fields: object) => void)[]>();
  const fire = (event: string, fields: object = {}) => {
    for (const listener of listeners.get(event) ?? []) listener(fields);
  };
  const intervals = new Set<() => unknown>();
  const globals = {
    setInterval: (act: () => unknown) => intervals.add(act) && act,
    clearInterval: (act: () => unknown) => intervals.delete(act),
    location,
    history,
    addEventListener: (event: string, listener: () => void) =>
      void listeners.set(event, [...(listeners.get(event) ?? []), listener]),
    dispatchEvent: (event: Event) => fire(event.type, event),
    removeEventListener: nothing,
    navigator: { locks: { request } },
    sessionStorage: new FakeStorage(),
    matchMedia: () => ({ matches: true, addEventListener: nothing }),
    document: {
      documentElement: { dataset: {}, hasAttribute: () => false },
      getElementById: () => null,
      querySelector: () => null,
      activeElement: null,
      body: null,
    },
  };
  return {
    entries,
    globals,
    fire,
    tick: () => Promise.all([...intervals].map((act) => act())),
    unload: () => {
      intervals.clear();
      listeners.clear();
      for (const name of own) taken.delete(name);
    },
  };
}

/** From here on the page's code runs in this tab. */
export function lookAt(tab: Tab): void {
  for (const [name, value] of Object.entries(tab.globals)) vi.stubGlobal(name, value);
}

/** As a person types an address, or follows a link. */
export function goTo(tab: Tab, hash: string): void {
  tab.entries.push({ state: null, url: new URL(hash, HOME) });
}

function structuredCloneEntries(entries: readonly Entry[]): Entry[] {
  return entries.map(({ state, url }) => ({ state: structuredClone(state), url: new URL(url) }));
}
