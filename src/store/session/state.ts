/** What the session holds: the data of its statechart, and the modes that the statechart is in. */

import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../core/sim/staging/written.ts';
import type { Moment } from '../../story/moments/moment.ts';
import type { Selection } from '../../story/view/selection.ts';
import type { ViewState } from '../../story/view/view.ts';
import type { Stopwatch } from '../advance.ts';
import type { KnownChapter } from '../chapter.ts';
import type { CopyState } from '../copy.ts';
import type { LiveState } from '../live.ts';
import type { Notice } from '../notice.ts';
import type { Recording } from '../recording.ts';
import type { Told, ToldHistory } from '../told.ts';
import type { UndoEntry } from '../undo.ts';
import type { Reference } from '../what-if.ts';

/** The state of the page that affects how the session behaves. Opening a run does not change it. */
export interface Surroundings {
  /** The run must not continue past its planned end, as in a lesson. */
  readonly keepsEnd: boolean;
  readonly isPresenting: boolean;
  /** A presentation shows the run only up to the playhead, and waits after an edit. */
  readonly isStepwise: boolean;
  /** The lesson editor is open. It records the playhead with each step, so an edit must not start playback. */
  readonly isWriting: boolean;
  /** The current step of a lesson has a task. */
  readonly hasTask: boolean;
  /** A lesson has asked about the run. `event`: the learner must pick one, and so has to see them all. */
  readonly asks: 'event' | 'other' | undefined;
  /** A tool is open that is about the whole run, such as a fault map. */
  readonly looksAhead: boolean;
  /** False if the user's system asks for reduced motion. Then nothing plays automatically. */
  readonly allowsMotion: boolean;
}

/** Where playback stops. If `event` is set, the sentence then describes that event. */
export interface Goal {
  readonly at: TrueTime;
  readonly event?: EventId | undefined;
}

/** The part of a run that a lesson's step plays. */
export interface Stretch {
  readonly from: TrueTime;
  readonly until: TrueTime;
}

export interface LastEdit {
  readonly before: Scenario;
  /**
   * The playhead's time, if the edit was a press that added or ended a fault or a request. The edit itself may take
   * effect earlier: a dropped message is dropped when it is sent.
   */
  readonly pressedAt?: TrueTime | undefined;
  /** The run may still have to be extended, so that the edit's consequences fit. */
  readonly needsRoom: boolean;
}

/** The part of the data that opening a run replaces. */
export interface RunData extends LiveState, ViewState, Omit<CopyState, 'isPresenting'> {
  /** The playhead. If it is beyond the computed part, the run is computed up to it. */
  readonly cursor: TrueTime;
  /** Where the playhead was when the last drag began. */
  readonly cursorBeforeDrag: TrueTime;
  readonly goal: Goal | undefined;
  readonly stretch: Stretch | undefined;
  /** The run is shown as it was prepared, so playing pauses at its result. */
  readonly pausesAtEnd: boolean;
  /** Virtual time per unit of real time. */
  readonly speed: number;
  /** The speed adapts to what happens (`tempo.ts`), scaled by `speed` relative to the usual speed. */
  readonly follows: boolean;
  /** How long the static page showed the opening sentence before playback began, in real ms. */
  readonly readMs: number;

  readonly selection: Selection;
  /** The next event that is selected is compared with this one. */
  readonly comparing: EventId | undefined;
  readonly hover: EventId | undefined;
  readonly notice: Notice | undefined;

  readonly past: readonly UndoEntry[];
  readonly future: readonly UndoEntry[];
  readonly lastEdit: LastEdit | undefined;
  /** The old run, while a comparison is open. */
  readonly reference: Reference | undefined;
  readonly recording: Recording | undefined;
  /** The scenario whose computation the user has stopped. An edit makes another scenario, which is computed again. */
  readonly stoppedScenario: Scenario | undefined;

  /**
   * A hidden result is revealed only after the playhead has left `from`. If `decidedAt` is set, it is revealed there.
   */
  readonly hiding: { readonly from: TrueTime; readonly decidedAt?: TrueTime | undefined };
  /** The link that opened the run had `hide=result`, which says that the run contains the sender's presses. */
  readonly wasOpenedWithPress: boolean;

  readonly told: Told | undefined;
  /** The last moments found. They stay during a drag, and after an edit until the new ones are known. */
  readonly chapter: KnownChapter | undefined;
  /** Like `chapter`, it is kept during a drag, and after an edit until the new one is known. */
  readonly history: ToldHistory | undefined;
  /**
   * After the last moment, sentences could change too fast to read. This one is shown until there was time to read it.
   */
  readonly heldSentence: Moment | undefined;
}

/** The statechart's context. */
export interface SessionData extends RunData, Surroundings {
  /** Increases with each run that is opened, and not with edits. */
  readonly opening: number;
  /** It affects only how much is computed before the next frame. */
  readonly stopwatch: Stopwatch;
}

export type Change = Partial<SessionData>;

/** The states of the chart, as views ask for them. Each is true while a state with that tag is active. */
export interface Modes {
  readonly playing: boolean;
  /** The user has paused or stepped, so a press does not resume playback. */
  readonly isPausedByUser: boolean;
  /** Playing waits at a moment, so that its sentence can be read. */
  readonly isResting: boolean;
  /** Playback runs faster, and only up to the next stop. */
  readonly isStepping: boolean;
  readonly isDragging: boolean;
  /** The playhead is in a part that is played by hand. */
  readonly isHeld: boolean;
  /** A press, a try or a famous failure has not yet played to its result, so its answer is not computed. */
  readonly isResultHidden: boolean;
  /** The result is hidden for the question of a link. */
  readonly isAsked: boolean;
  /** A press has not been painted yet. Until then, only the parts of the page that show it are rendered. */
  readonly awaitsPaint: boolean;
}

/** The session with its playhead. */
export interface SessionNow extends SessionData, Modes {}

/** The session without its playhead, which has a store of its own. */
export type Session = Omit<SessionNow, 'cursor'>;

/** The run to show. During a drag, this is the draft. */
export function shownRun({ draft, simulation }: LiveState): Simulation {
  return draft ?? simulation;
}

/** Whether the playhead is beyond the computed part of the run. */
export function isCatchingUp(state: LiveState & Pick<SessionData, 'cursor'>): boolean {
  const { status, reached } = shownRun(state);
  return status === 'running' && state.cursor > Math.max(reached, 0);
}

/**
 * Whether the user has stopped the computation. It is false during playback, and while the playhead is beyond the
 * computed part.
 */
export function isStopped(state: SessionNow): boolean {
  return isSameScenario(state.stoppedScenario, shownRun(state).scenario) && !state.playing && !isCatchingUp(state);
}
