/** Keyboard shortcuts of the log page. They mirror the workbench's keys for stepping and for the timeline. */
import { own } from '../../../core/base/own.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { LogView } from '../../../store/log.ts';
import { useUi } from '../../document/session/ui.ts';
import { logStore, panLog, plainStore, showWholeLog, zoomLog } from './current-log.ts';

/** In widths of the view: beyond the end of any log. */
const FAR = 1e7;

const KEYS: Readonly<Record<string, () => void>> = {
  ArrowRight: () => step('lines', 1, (_, event) => event + 1),
  ArrowLeft: () => step('lines', -1, (_, event) => event - 1),
  '[': () => step('roles', -1, causeOf),
  ']': () => step('roles', 1, effectOf),
  a: () => panLog(-0.25),
  d: () => panLog(0.25),
  w: () => zoomLog(0.6),
  s: () => zoomLog(1 / 0.6),
  f: showWholeLog,
  Home: () => panLog(-FAR),
  End: () => panLog(FAR),
  Escape: () => {
    logStore.select(undefined);
    plainStore.select(undefined);
  },
};

const HAS_OWN_KEYS = 'input, textarea, select, [role="listbox"], [role="menu"], [role="dialog"]';

export function onLogKey(event: KeyboardEvent): void {
  const { dialog, letterKeys } = useUi.getState();
  const act = own(KEYS, event.key.length === 1 ? event.key.toLowerCase() : event.key);
  if (act === undefined || dialog !== undefined || event.defaultPrevented) return;
  if (event.altKey || event.ctrlKey || event.metaKey || (event.key.length === 1 && !letterKeys)) return;
  if (event.target instanceof Element && event.target.closest(HAS_OWN_KEYS) !== null) return;
  event.preventDefault();
  act();
}

/** A log without clocks steps `among` its lines, and one with clocks to the `next` event. */
function step(among: 'lines' | 'roles', by: 1 | -1, next: (view: LogView, event: EventId) => EventId): void {
  const view = logStore.getState().open?.view;
  if (view === undefined) plainStore.step(among, by);
  else choose(view, next(view, selected(view)));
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
