/** Of the files that were dropped or chosen last, those that are not UTF-8. It outlasts the navigation that opens them. */
import { createStore } from 'zustand/vanilla';

/** By file name: the first such line, from 1. */
export const notUtf8 = createStore<ReadonlyMap<string, number>>(() => new Map());

export function noteNotUtf8(name: string, line: number): void {
  notUtf8.setState((files) => new Map(files).set(name, line), true);
}

export function clearNotUtf8(): void {
  notUtf8.setState(notUtf8.getInitialState(), true);
}
