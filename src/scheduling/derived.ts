/** Results that need more runs, such as effects and maps: computed once for all views, and cancelled when none is left. */
import { useSyncExternalStore } from 'react';

export interface Job<Value> {
  readonly signal: AbortSignal;
  readonly onPartial: (value: Value) => void;
}

interface Derived<Value> {
  readonly subscribe: (onChange: () => void) => () => void;
  /** The value as far as it is known. Throws what the computation threw. */
  readonly read: () => Value | undefined;
}

/** Arguments are compared by identity. A finished result is kept for as long as its `source` is, so Undo finds it. */
export function derived<Source extends object, Rest extends readonly unknown[], Value>(
  compute: (job: Job<Value>, source: Source, ...rest: Rest) => Promise<Value>,
): (source: Source, ...rest: Rest) => Derived<Value> {
  const cache = new WeakMap<Source, readonly (readonly [Rest, Derived<Value>])[]>();
  return (source, ...rest) => {
    const all = cache.get(source) ?? [];
    const known = all.find(
      ([key]) => key.length === rest.length && key.every((part, index) => part === rest[index]),
    )?.[1];
    const result = known ?? onDemand<Value>((job) => compute(job, source, ...rest));
    if (!known) cache.set(source, [...all, [rest, result]]);
    return result;
  };
}

const NOTHING = { subscribe: () => () => {}, read: () => undefined };

export function useDerived<Value>({ subscribe, read }: Derived<Value> = NOTHING): Value | undefined {
  return useSyncExternalStore(subscribe, read, read);
}

/** Rejects if the job is cancelled meanwhile. */
export async function delay(ms: number, signal: AbortSignal): Promise<void> {
  await new Promise((resolve) => setTimeout(resolve, ms));
  signal.throwIfAborted();
}

function onDemand<Value>(compute: (job: Job<Value>) => Promise<Value>): Derived<Value> {
  const readers = new Set<() => void>();
  let controller: AbortController | undefined;
  let state: { readonly value?: Value; readonly error?: unknown; readonly isDone?: boolean } = {};
  const start = () => {
    controller = new AbortController();
    const { signal } = controller;
    const set = (next: typeof state) => {
      if (signal.aborted || state.isDone || 'error' in state) return;
      state = next;
      for (const reader of readers) reader();
    };
    compute({ signal, onPartial: (value) => set({ value }) }).then(
      (value) => set({ value, isDone: true }),
      (error) => set({ error }),
    );
  };
  const cancelIfUnread = () => {
    if (readers.size > 0 || state.isDone) return;
    controller?.abort();
    controller = undefined;
    state = {};
  };
  return {
    subscribe(reader) {
      readers.add(reader);
      if (!controller) start();
      // Another view may take its place in the same render.
      return () => readers.delete(reader) && queueMicrotask(cancelIfUnread);
    },
    read() {
      if ('error' in state) throw state.error;
      return state.value;
    },
  };
}
