/**
 * Records which of the files last dropped or chosen are not valid UTF-8. It survives the navigation that opens them.
 */
import { createStore } from 'zustand/vanilla';

/** Maps a file name to the number of its first invalid line, counted from 1. */
export const notUtf8 = createStore<ReadonlyMap<string, number>>(() => new Map());

export function noteNotUtf8(name: string, line: number): void {
  notUtf8.setState((files) => new Map(files).set(name, line), true);
}

export function clearNotUtf8(): void {
  notUtf8.setState(notUtf8.getInitialState(), true);
}
