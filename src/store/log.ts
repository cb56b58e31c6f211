/** The imported log: which execution is shown, the view and the selection. It is independent of the session. */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Trace } from '../core/model/trace/trace.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import { CAUSAL_STEP } from '../core/model/trace/trace-event.ts';
import type { ImportedExecution, ImportedLog } from '../interop/logs/imported-log.ts';
import { durationOf, traceOf } from '../interop/logs/log-trace.ts';
import { paired, type Selection } from '../story/view/selection.ts';
import { follow, type TimeSpan } from '../story/view/time-span.ts';

/** The view of one execution of the log. */
export interface LogView {
  readonly execution: ImportedExecution;
  readonly index: number;
  readonly trace: Trace;
  readonly duration: number;
  readonly window: TimeSpan;
  readonly selection: Selection;
  readonly hover: EventId | undefined;
  /** The next selected event is compared with this one. */
  readonly comparing: EventId | undefined;
}

interface OpenLog {
  readonly name: string;
  readonly log: ImportedLog;
  readonly view: LogView;
}

export interface LogState {
  readonly open: OpenLog | undefined;
}

export type LogStore = StoreApi<LogState> & LogActions;

interface LogActions {
  open(log: ImportedLog, name: string): void;
  /** Shows another execution, from its beginning. */
  show(index: number): void;
  setWindow(window: TimeSpan): void;
  /** Also scrolls the selection into view. */
  select(selection: Selection): void;
  compareWithNext(event: EventId | undefined): void;
  hover(event: EventId | undefined): void;
  /** Brings `at` into view. */
  seek(at: number): void;
}

/** Events in the initial view: few enough to tell messages apart. */
const FIRST_EVENTS = 220;
const NARROWEST = 12 * CAUSAL_STEP;

export function createLogStore(): LogStore {
  const store = createStore<LogState>(() => ({ open: undefined }));
  const change = (next: (view: LogView) => Partial<LogView>) =>
    store.setState(({ open }) =>
      open === undefined ? {} : { open: { ...open, view: { ...open.view, ...next(open.view) } } },
    );
  return Object.assign(store, {
    open: (log, name) => store.setState({ open: { name, log, view: viewOf(log, 0) } }),
    show: (index) =>
      store.setState(({ open }) => (open === undefined ? {} : { open: { ...open, view: viewOf(open.log, index) } })),
    setWindow: (window) => change(() => ({ window })),
    select: (chosen) =>
      change((view) => {
        const selection = paired(view.comparing, chosen);
        return { selection, comparing: undefined, window: windowWithSelection(view, selection) };
      }),
    compareWithNext: (comparing) => change(() => ({ comparing })),
    hover: (hover) => change(() => ({ hover })),
    seek: (at) => change((view) => ({ window: windowWith(view, at) })),
  } satisfies LogActions);
}

function viewOf(log: ImportedLog, index: number): LogView {
  const execution = log.executions[index] ?? log.executions[0];
  if (execution === undefined) throw new Error('Lightcone bug: a log without executions');
  const trace = traceOf(log, execution);
  const duration = durationOf(execution);
  const window = { from: 0, to: firstWidth(trace, duration) };
  return { execution, index, trace, duration, window, selection: undefined, hover: undefined, comparing: undefined };
}

function firstWidth(trace: Trace, duration: number): number {
  const end = trace.length > FIRST_EVENTS ? trace.at(FIRST_EVENTS) : duration;
  return Math.min(Math.max(end, NARROWEST), duration);
}

/** The window, moved to contain the selection. */
function windowWithSelection(view: LogView, selection: Selection): TimeSpan {
  return selection?.kind === 'event'
    ? windowWith(view, view.trace.at(selection.other ?? selection.event))
    : view.window;
}

/** The window, centred on `at` if that was outside it. */
function windowWith({ window, duration }: LogView, at: number): TimeSpan {
  return follow(window, at, duration, 1 / 2);
}
