/**
 * The session: the current scenario, the playhead, the selection and the undo history. Everything else is derived from
 * the simulation, which is derived from the scenario.
 */

import { createStore, type StoreApi } from 'zustand/vanilla';
import * as strings from '#strings/notices.ts';
import { asSentence, joined, timeText } from '../core/base/words.ts';
import type { Micros, Scenario, TrueTime } from '../core/model/scenario.ts';
import type { EventId } from '../core/model/trace/trace-event.ts';
import { normalEdit } from '../core/scenario/normal.ts';
import { begin, furthestOf, rewind, type Simulation } from '../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import { isSameScenario } from '../core/sim/staging/written.ts';
import { endOf, FIRST_VIEW, fitted } from '../story/view/first-view.ts';
import { paired, type Selection } from '../story/view/selection.ts';
import { revealing } from '../story/view/time-span.ts';
import {
  choosing,
  clampCursor,
  clampView,
  dragHorizon,
  firstView,
  following,
  shownWindow,
  type ViewState,
} from '../story/view/view.ts';
import { advanceFor, type Stopwatch } from './advance.ts';
import { type CopyState, placeEdit } from './copy.ts';
import type { Edit } from './edits.ts';
import { limitText } from './in-english.ts';
import type { LastEdit } from './last-edit.ts';
import { type Lineage, newLineage } from './lineage.ts';
import { goesOn, isPastEnd, type LiveState, plannedRun, watchedAt } from './live.ts';
import { type Notice, nextNotice } from './notice.ts';
import { FIRST_PLAY_STATE, PAUSED, type PlayState, SPEEDS } from './play-state.ts';
import type { Recording } from './recording.ts';
import { refusalText } from './refusal.ts';
import type { EditOptions, SessionActions } from './session-actions.ts';
import type { Told } from './told.ts';
import { afterEdit, runOf, type StepOptions, type UndoEntry, undoEntryOf, withinMemory } from './undo.ts';
import { type Reference, referenceOf, restoreReference } from './what-if.ts';

export interface Session extends LiveState, ViewState, PlayState, CopyState {
  /** The page is about a run of this length, as a lesson is. Opening a run does not change it. */
  readonly keepsEnd: boolean;
  /** Increases with each run that is opened, and not with edits. */
  readonly opening: number;
  /** An edit keeps it, unless it names another. Undo restores it. */
  readonly lineage: Lineage;
  /** The playhead. If it is beyond the computed part, the run is computed up to it. */
  readonly cursor: TrueTime;
  readonly selection: Selection;
  /** The next event that is selected is compared with this one. */
  readonly comparing: EventId | undefined;
  readonly hover: EventId | undefined;
  readonly past: readonly UndoEntry[];
  readonly future: readonly UndoEntry[];
  /** The simulation when the current drag began; undefined: there is no drag. */
  readonly dragBase: Simulation | undefined;
  /** The old run, while a comparison is open. */
  readonly reference: Reference | undefined;
  readonly notice: Notice | undefined;
  /** The scenario whose computation the user has stopped. An edit makes another scenario, which is computed again. */
  readonly stoppedScenario: Scenario | undefined;
  /** The page follows it with more time, and plays it. */
  readonly lastEdit?: LastEdit | undefined;
  readonly recording?: Recording | undefined;
  readonly told?: Told | undefined;
  /** A press, a try or a famous failure has not yet played to its result, so its answer is not computed. */
  readonly isResultHidden?: boolean | undefined;
}

/** Real ms of synchronous computing after an edit, so that the next frame already shows the new run. */
const EAGER_MS = 8;
/** The same for a drag or a press. It is longer, because a view that is computed in two parts is also drawn twice. */
const EAGER_SHOWN_MS = 50;
/** The work between keyframes during a drag, so that a move replays little before the fault. */
const DRAG_KEYFRAME_WORK = 64;
/** A playhead this close to the end counts as at the end, µs. */
const END_TOLERANCE = 1;

export type SessionStore = StoreApi<Session> & SessionActions;

/** `stopwatch` affects only how much is computed synchronously. */
export function createSession(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  stopwatch: Stopwatch = () => performance.now(),
): SessionStore {
  const computeEagerly = (simulation: Simulation, until: TrueTime, ms = EAGER_MS) =>
    advanceFor(simulation, Math.min(until, simulation.scenario.duration), ms, stopwatch);
  const opened: Context['opened'] = (next, definition, at, shows) => {
    const end = stopwatch() + EAGER_MS;
    const begun = begin(next, definition);
    return openedAt(computeEagerly(begun, at + FIRST_VIEW, end - stopwatch()), at, shows, store.getState().axis);
  };
  const store = createStore<Session>(() => ({
    ...openedAt(begin(scenario, protocol), 0, undefined, undefined),
    opening: 0,
    keepsEnd: false,
    isPresenting: false,
  }));
  const context: Context = { getState: store.getState, setState: store.setState, computeEagerly, opened, stopwatch };
  return Object.assign(store, {
    ...editing(context),
    ...revising(context),
    ...undoing(context),
    ...viewing(context),
    ...computing(context),
  });
}

/** The part of the session that opening a run replaces. */
type OpenedState = Omit<Session, 'opening' | 'keepsEnd' | 'isPresenting'>;

/** What the groups of actions share. */
interface Context extends Pick<StoreApi<Session>, 'getState' | 'setState'> {
  /** Computes as much of a run as fits before the next frame. */
  readonly computeEagerly: (simulation: Simulation, until: TrueTime, ms?: number) => Simulation;
  readonly opened: (scenario: Scenario, protocol: ProtocolDefinition, at: TrueTime, shows?: Micros) => OpenedState;
  readonly stopwatch: Stopwatch;
}

function editing({ getState, setState, computeEagerly, opened }: Context) {
  function edit(change: Edit, label: string, options: EditOptions = {}): void {
    const { settled = true, isExact, isPressed, showsAt } = options;
    const { simulation, dragBase, cursor, notice, reference, recording } = getState();
    if (recording !== undefined) return recording.edit(change, settled);
    const base = isExact ? plannedRun(getState(), dragBase) : (dragBase ?? simulation);
    // Normalize each edit, so that it round-trips through the scenario text.
    const changed = normalEdit(base.scenario, change(base.scenario), base.protocol);
    if (!changed.ok) {
      const why = refusalText(changed.error, change(base.scenario), label);
      if (settled) setState({ simulation: base, dragBase: undefined, notice: nextNotice(notice, why) });
      return;
    }
    // A move continues from the one before, whose keyframes are nearer.
    const { scenario, ...copy } = placeEdit(getState(), base, changed.value, options.tried !== undefined);
    const [rewound, same] = settled ? rewind(base, scenario) : rewind(simulation, changed.value, DRAG_KEYFRAME_WORK);
    const shownUntil = settled ? showsAt : dragHorizon({ ...getState(), simulation: rewound });
    const amended =
      shownUntil === undefined
        ? computeEagerly(rewound, Math.max(cursor, shownWindow(getState()).to))
        : computeEagerly(rewound, shownUntil, EAGER_SHOWN_MS);
    if (!settled) {
      setState({ simulation: amended, dragBase: base });
      return;
    }
    const pressedAt = isPressed ? cursor : undefined;
    setState({
      simulation: amended,
      dragBase: undefined,
      lastEdit: isExact ? undefined : { before: base.scenario, after: amended.scenario, pressedAt },
      pausesAtEnd: isExact === true,
      openCopy: copy.openCopy,
      ...afterEdit(getState(), amended, label, { ...options, lineage: options.lineage ?? copy.lineage }),
      ...clampView(amended, getState()),
      // In a comparison the old run shows what was replaced, so the notice need not.
      notice: editNotice(notice, amended, label, reference === undefined && same < base.reached ? same + 1 : undefined),
    });
  }

  function replace(next: Scenario, definition: ProtocolDefinition, label: string, options?: StepOptions): void {
    const state = opened(next, definition, getState().cursor);
    setState(({ playing, speed, notice }) => ({
      ...state,
      playing,
      speed,
      ...afterEdit(getState(), state.simulation, label, { ...options, lineage: options?.lineage ?? newLineage() }),
      notice: nextNotice(notice, label, true),
    }));
  }

  return { edit, replace } satisfies Partial<SessionActions>;
}

function revising({ getState, setState }: Context) {
  return {
    revise: (revised, label, options) => {
      const before = getState();
      const { scenario, ...copy } = placeEdit(before, before.simulation, revised.scenario, false);
      const isPlaced = options?.lineage === undefined;
      const next = isPlaced && scenario !== revised.scenario ? rewind(revised, scenario)[0] : revised;
      setState(({ selection }) => ({
        simulation: next,
        dragBase: undefined,
        openCopy: copy.openCopy,
        ...afterEdit(before, next, label, { ...options, lineage: options?.lineage ?? copy.lineage }),
        ...clampView(next, getState()),
        selection: selection?.kind === 'process' ? selection : undefined,
        comparing: undefined,
        hover: undefined,
      }));
    },
  } satisfies Partial<SessionActions>;
}

function editNotice(last: Notice | undefined, run: Simulation, label: string, replacedFrom?: TrueTime): Notice {
  const text = replacedFrom === undefined ? label : strings.recomputed(label, timeText(replacedFrom));
  const limit = limitText(run);
  return {
    ...nextNotice(last, limit === undefined ? text : joined([asSentence(text), limit]), true),
    isSpokenOnly: limit === undefined,
  };
}

function undoing({ getState, setState, computeEagerly }: Context) {
  const swap = (from: 'past' | 'future', to: 'past' | 'future') => {
    const state = getState();
    const entry = state[from].at(-1);
    if (entry === undefined) return;
    if (state.isPresenting && !entry.isPresented)
      return setState({ notice: nextNotice(state.notice, strings.preparedRunStays) });
    const cursor = entry.heldAt ?? state.cursor;
    const run = runOf(entry, state.simulation);
    const live = watchedAt(run, goesOn({ ...state, simulation: run }) && !entry.isReplaced ? cursor : 0);
    const simulation = computeEagerly(live.simulation, Math.max(cursor, state.window.to));
    const window = cursor === state.cursor ? state.window : following({ ...state, simulation }, cursor);
    const view = clampView(simulation, { cursor, window });
    const stacks = { past: state.past, future: state.future };
    setState({
      ...live,
      simulation,
      lineage: entry.lineage,
      dragBase: undefined,
      ...withinMemory(simulation, {
        ...stacks,
        [from]: state[from].slice(0, -1),
        [to]: [...state[to], undoEntryOf(state, entry.label, entry)],
      }),
      ...view,
      playing: state.playing && entry.heldAt === undefined,
      // Runs of different protocols have different time scales, so the view is fitted again.
      ...(entry.protocol.id === state.simulation.protocol.id ? {} : firstView(simulation, view.cursor)),
      selection: undefined,
      comparing: undefined,
      hover: undefined,
      notice: nextNotice(state.notice, (from === 'past' ? strings.undone : strings.redone)(entry.label)),
    });
  };

  return {
    undo: () => swap('past', 'future'),
    redo: () => swap('future', 'past'),
  } satisfies Partial<SessionActions>;
}

function viewing({ getState, setState, computeEagerly, opened }: Context) {
  let opening = 0;
  const open = (state: OpenedState) => {
    opening += 1;
    const { keepsEnd, isPresenting } = getState();
    setState({ ...state, opening, keepsEnd, isPresenting }, true);
  };
  const seek = (at: TrueTime) => {
    const state = getState();
    const planned = plannedRun(state);
    const simulation = at <= planned.scenario.duration ? planned : state.simulation;
    const known = at > simulation.reached ? computeEagerly(simulation, at) : simulation;
    const view = clampView(known, { cursor: Math.round(at), window: state.window });
    const limit = known === simulation ? undefined : limitText(known);
    setState({
      cursor: view.cursor,
      simulation: known,
      heldSentence: undefined,
      ...(state.goal?.isStep ? PAUSED : { isResting: false }),
      window: following({ ...state, ...view, simulation: known }, view.cursor),
      ...(limit === undefined ? {} : { notice: nextNotice(state.notice, limit) }),
    });
  };
  return {
    open: (next, definition, at = 0, shows) => open(opened(next, definition, at, shows)),
    show: (simulation, at) => open(openedAt(simulation, at, undefined, getState().axis)),
    fork: () => {
      if (isPastEnd(getState().simulation)) seek(plannedRun(getState()).scenario.duration);
      setState((state) => ({ reference: state.reference ?? referenceOf(state) }));
    },
    keepNew: () => setState({ reference: undefined }),
    backToOld: () => setState(restoreReference),
    seek,
    watchAt: (at) => {
      if (goesOn(getState())) setState(watchedAt(plannedRun(getState()), at));
      seek(at);
    },
    play: (playing, goal) => {
      const { cursor, simulation } = getState();
      const restarts = playing && cursor >= endOf(simulation) - END_TOLERANCE && !goesOn(getState());
      setState({ playing, goal, isResting: false, heldSentence: undefined, ...(restarts && { cursor: 0 }) });
    },
    setSpeed: (speed) => setState({ speed: Math.min(Math.max(speed, SPEEDS.min), SPEEDS.max) }),
    follow: (follows) => setState({ follows, speed: SPEEDS.usual }),
    setWindow: (window) => setState((state) => choosing(state, window)),
    reveal: (span) =>
      setState(({ window, simulation, isWindowChosen, dragBase }) => ({
        window: isWindowChosen || dragBase ? window : revealing(window, simulation.scenario.duration, span),
      })),
    showTrueTime: (isTrueTime) => setState({ isTrueTime }),
    select: (selection) =>
      setState(({ comparing }) => ({ selection: paired(comparing, selection), comparing: undefined })),
    compareWithNext: (event) => setState({ comparing: event }),
    hover: (event) => setState({ hover: event }),
    tell: (text) => setState(({ notice }) => ({ notice: nextNotice(notice, text) })),
  } satisfies Partial<SessionActions>;
}

function computing({ getState, setState, stopwatch }: Context) {
  return {
    compute: (until, ms) => {
      const state = getState();
      const { simulation, reference } = state;
      const planned = plannedRun(state);
      if (planned !== simulation && planned.status === 'running')
        return setState({ planned: advanceFor(furthestOf(planned), until, ms, stopwatch) });
      const further = advanceFor(furthestOf(simulation), until, ms, stopwatch);
      if (further === simulation) return;
      const limit = limitText(further);
      const { past, future } = withinMemory(further, state);
      const fit = state.fitting ? fitted(further, state.cursor) : undefined;
      setState({
        simulation: further,
        past,
        future,
        cursor: clampCursor(further, state.cursor),
        ...(reference?.simulation === simulation ? { reference: { ...reference, simulation: further } } : {}),
        // Only when the width is final: a new window object redraws everything, even with equal values.
        ...(fit?.fitting === false ? fit : {}),
        ...(limit === undefined ? {} : { notice: nextNotice(state.notice, limit) }),
      });
    },
    computeReference: (ms) => {
      const { reference } = getState();
      if (reference === undefined) return;
      const { simulation } = reference;
      const further = advanceFor(simulation, simulation.scenario.duration, ms, stopwatch);
      if (further !== simulation) setState({ reference: { ...reference, simulation: further } });
    },
    stopComputing: () =>
      setState((state) => {
        const { scenario, reached } = state.simulation;
        const at = Math.min(state.cursor, Math.max(reached, 0));
        return { stoppedScenario: scenario, playing: false, cursor: at, window: following(state, at) };
      }),
    resumeComputing: () => setState({ stoppedScenario: undefined }),
  } satisfies Partial<SessionActions>;
}

/** Whether the playhead is beyond the computed part of the run. */
export function isCatchingUp({ cursor, simulation }: Pick<Session, 'cursor' | 'simulation'>): boolean {
  return simulation.status === 'running' && cursor > Math.max(simulation.reached, 0);
}

/** Whether the user has stopped the computation. Playing, or a seek beyond the computed part, overrides that while it lasts. */
export function isStopped(state: Session): boolean {
  return isSameScenario(state.stoppedScenario, state.simulation.scenario) && !state.playing && !isCatchingUp(state);
}

function openedAt(simulation: Simulation, at: TrueTime, shows: Micros | undefined, axis: Session['axis']): OpenedState {
  const cursor = clampCursor(simulation, at);
  const limit = limitText(simulation);
  return {
    simulation,
    planned: undefined,
    lineage: newLineage(),
    openCopy: undefined,
    cursor,
    ...firstView(simulation, cursor, shows),
    axis,
    selection: undefined,
    comparing: undefined,
    hover: undefined,
    ...FIRST_PLAY_STATE,
    past: [],
    future: [],
    dragBase: undefined,
    reference: undefined,
    notice: limit === undefined ? undefined : nextNotice(undefined, limit),
    stoppedScenario: undefined,
  };
}
