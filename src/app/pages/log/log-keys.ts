/** Keyboard shortcuts of the log page. They mirror the workbench's keys for stepping and for the timeline. */
import { own } from '../../../core/base/own.ts';
import type { EventId } from '../../../core/sim/trace/trace-event.ts';
import type { LogView } from '../../../store/log.ts';
import { pan, fit as whole, zoom } from '../../../story/view/time-span.ts';
import { useUi } from '../../document/session/ui.ts';
import { logStore } from './current-log.ts';

type Act = (view: LogView) => void;

const KEYS: Readonly<Record<string, Act>> = {
  ArrowRight: (view) => choose(view, selected(view) + 1),
  ArrowLeft: (view) => choose(view, selected(view) - 1),
  '[': (view) => choose(view, causeOf(view, selected(view))),
  ']': (view) => choose(view, effectOf(view, selected(view))),
  a: ({ window, duration }) => logStore.setWindow(pan(window, -0.25, duration)),
  d: ({ window, duration }) => logStore.setWindow(pan(window, 0.25, duration)),
  w: ({ window, duration }) => logStore.setWindow(zoom(window, 0.6, middle(window), duration)),
  s: ({ window, duration }) => logStore.setWindow(zoom(window, 1 / 0.6, middle(window), duration)),
  f: ({ duration }) => logStore.setWindow(whole(duration)),
  Home: ({ window, duration }) => logStore.setWindow(pan(window, -duration, duration)),
  End: ({ window, duration }) => logStore.setWindow(pan(window, duration, duration)),
  Escape: () => logStore.select(undefined),
};

/** Starts listening; the returned function stops it. */
export function listenForLogKeys(): () => void {
  const onKey = (event: KeyboardEvent) => {
    const { dialog, letterKeys } = useUi.getState();
    const view = logStore.getState().open?.view;
    const act = own(KEYS, event.key.length === 1 ? event.key.toLowerCase() : event.key);
    if (view === undefined || act === undefined || dialog !== undefined || event.defaultPrevented) return;
    if (event.altKey || event.ctrlKey || event.metaKey || (event.key.length === 1 && !letterKeys)) return;
    if (event.target instanceof Element && event.target.closest('input, textarea, select, [role="listbox"]') !== null)
      return;
    event.preventDefault();
    act(view);
  };
  addEventListener('keydown', onKey);
  return () => removeEventListener('keydown', onKey);
}

/** The selected event, or -1. */
function selected({ selection }: LogView): EventId {
  return selection?.kind === 'event' ? (selection.other ?? selection.event) : -1;
}

function choose({ trace }: LogView, event: EventId): void {
  if (event >= 0 && event < trace.length) logStore.select({ kind: 'event', event });
}

/** The matching send, or else the previous event on the same lane. */
function causeOf({ trace }: LogView, event: EventId): EventId {
  if (event < 0 || trace.cause(event) >= 0) return event < 0 ? -1 : trace.cause(event);
  const lane = trace.lane(event);
  const own = trace.vector(event, lane);
  return own > 1 ? trace.tick(lane, own - 1) : -1;
}

/** The first matching receive, or else the next event on the same lane. */
function effectOf({ trace }: LogView, event: EventId): EventId {
  if (event < 0) return -1;
  const lane = trace.lane(event);
  const own = trace.vector(event, lane);
  const end = trace.countAt(trace.at(event) + trace.longestFlight);
  for (let id = event + 1; id < end; id += 1) if (trace.cause(id) === event) return id;
  return own < trace.tickCount(lane) ? trace.tick(lane, own + 1) : -1;
}

function middle({ from, to }: { readonly from: number; readonly to: number }): number {
  return (from + to) / 2;
}
