/** The stores for a log with clocks and for one without. At most one of them has a log. */
import { useStore } from 'zustand';
import { CAUSAL_STEP } from '../../../core/model/trace/trace-event.ts';
import { rowOfEntry } from '../../../interop/logs/filter-lines.ts';
import { createLogStore, type LogState } from '../../../store/log.ts';
import { createPlainLogStore, type PlainView } from '../../../store/plain-log.ts';
import { pan, type TimeSpan, fit as whole, zoom } from '../../../story/view/time-span.ts';

export const logStore = createLogStore();
export const plainStore = createPlainLogStore();

export function useLog<Value>(select: (state: LogState) => Value): Value {
  return useStore(logStore, select);
}

export function usePlainLog<Value>(select: (view: PlainView) => Value): Value | undefined {
  return useStore(plainStore, ({ open }) => open && select(open));
}

/** A selected line in view stays in its place. */
export function zoomLog(factor: number): void {
  const plain = plainStore.getState().open;
  const at = ((plain && rowOfEntry(plain.shown, plain.selected)) ?? -1) * CAUSAL_STEP;
  moveWindow(({ from, to }, duration) =>
    zoom({ from, to }, factor, from <= at && at <= to ? at : (from + to) / 2, duration),
  );
}

export function panLog(factor: number): void {
  moveWindow((window, duration) => pan(window, factor, duration));
}

export function showWholeLog(): void {
  moveWindow((_, duration) => whole(duration));
}

function moveWindow(move: (window: TimeSpan, duration: number) => TimeSpan): void {
  const clocked = logStore.getState().open?.view;
  const plain = plainStore.getState().open;
  if (clocked) logStore.setWindow(move(clocked.window, clocked.duration));
  if (plain) plainStore.setWindow(move(plain.window, plain.shown.duration));
}
