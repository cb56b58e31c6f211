/** The session's events that change its data but not the statechart's state. Each function returns the change. */

import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { paired, type Selection } from '../../story/view/selection.ts';
import { revealing, type TimeSpan } from '../../story/view/time-span.ts';
import { choosing, type ViewState } from '../../story/view/view.ts';
import { plannedRun, watchedAt } from '../live.ts';
import { nextNotice } from '../notice.ts';
import type { Recording } from '../recording.ts';
import { firstToldTime } from '../shown-history.ts';
import { SPEEDS } from '../speeds.ts';
import { compute, computeReference } from './moving.ts';
import type { Change, SessionData, Stretch } from './state.ts';

type State = SessionData;

export const UPDATES = {
  setSpeed: (_: State, speed: number): Change => ({ speed: Math.min(Math.max(speed, SPEEDS.min), SPEEDS.max) }),
  /** Switches between adaptive and constant speed. */
  follow: (_: State, follows: boolean): Change => ({ follows, speed: SPEEDS.usual }),
  /**
   * Playback pauses at the end of `stretch`. While a question is open, the playhead cannot pass that end, and Play
   * there restarts the stretch.
   */
  limitTo: (_: State, stretch: Stretch | undefined): Change => ({ stretch }),

  /** Sets the timeline's window. With undefined, the window is chosen automatically again. */
  setWindow: (state: State, window: TimeSpan | undefined): Change => choosing(state, window),
  /** Brings a span into view, unless the user has chosen the window or is dragging a fault. */
  reveal: ({ window, simulation, isWindowChosen, draft }: State, span: TimeSpan): Change =>
    isWindowChosen || draft ? {} : { window: revealing(window, simulation.scenario.duration, span) },
  /**
   * Switches between drawing every message in true time, and folding routine messages. A window that the user chose
   * stays.
   */
  showTrueTime: (_: State, isTrueTime: boolean): Change => ({ isTrueTime }),
  /** The timeline reports how it has folded time. */
  setAxis: (_: State, axis: ViewState['axis']): Change => ({ axis }),
  /** Sets the playhead and the window without any adjustment, for example to restore them when a view closes. */
  setView: (_: State, view: Partial<Pick<State, 'cursor' | 'window' | 'isWindowChosen' | 'isTrueTime'>>): Change =>
    view,

  select: ({ comparing }: State, selection: Selection): Change => ({
    selection: paired(comparing, selection),
    comparing: undefined,
  }),
  /** The next selected event is compared with `event`; undefined cancels that. */
  compareWithNext: (_: State, event: EventId | undefined): Change => ({ comparing: event }),
  hover: (_: State, event: EventId | undefined): Change => ({ hover: event }),
  /** undefined takes the notice away. */
  tell: ({ notice }: State, text: string | undefined): Change => ({
    notice: text === undefined ? undefined : nextNotice(notice, text),
  }),

  /** Ends the comparison and keeps the new run. */
  keepNew: (): Change => ({ reference: undefined }),
  restoreUndo: (_: State, stacks: Pick<State, 'past' | 'future'>): Change => stacks,
  /** The fault track shows `draft` until its run is recorded. */
  draftRecording: ({ recording }: State, draft: Recording['draft']): Change => ({
    recording: recording && { ...recording, draft },
  }),

  compute,
  computeReference,
  resumeComputing: (): Change => ({ stoppedScenario: undefined }),
  /** Stores the run that was extended for the last edit. */
  takeRoom: (state: State, run: Simulation): Change => ({
    lastEdit: state.lastEdit && { ...state.lastEdit, needsRoom: false },
    ...(run !== plannedRun(state) && watchedAt(run, state.cursor)),
  }),
  /** Stores a run that continues past the planned end. */
  takeLongerRun: (state: State, simulation: Simulation): Change => {
    const planned = plannedRun(state);
    return { simulation, planned, cursor: Math.max(state.cursor, planned.reached + 1) };
  },
  /** Stores what the narrator has computed. */
  takeTold: (_: State, told: Partial<Pick<State, 'told' | 'chapter' | 'history' | 'heldSentence'>>): Change => told,
  /** Requests the chapter of the history that precedes the rows shown. */
  showEarlier: ({ history, cursor }: State): Change => {
    const from = firstToldTime(history, cursor);
    return history && from ? { history: { ...history, wantedAt: from - 1 } } : {};
  },
} as const;

export type Updates = typeof UPDATES;
