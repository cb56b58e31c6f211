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

/** What the page around the run demands of it. Opening a run does not change it. */
export interface Surroundings {
  /** The page is about a run of this length, as a lesson is. */
  readonly keepsEnd: boolean;
  readonly isPresenting: boolean;
  /** A presentation shows the run only up to the playhead, and waits after an edit. */
  readonly isStepwise: boolean;
  /** A lesson's author records the playhead with each step. */
  readonly isWriting: boolean;
  /** The run is set by a lesson's task. */
  readonly hasTask: boolean;
  /** A lesson has asked about the run. `event`: the learner must pick one, and so has to see them all. */
  readonly asks: 'event' | 'other' | undefined;
  /** A tool is open that is about the whole run, such as a fault map. */
  readonly looksAhead: boolean;
  /** False if the user's system asks for reduced motion. Then nothing plays unasked. */
  readonly allowsMotion: boolean;
}

/** Where playing stops. `event` is then the one that the sentence tells. */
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
  /** The playhead, if a press added or ended a fault or a request. It may act earlier, as a drop does at its send. */
  readonly pressedAt?: TrueTime | undefined;
  /** The run has not yet been given the time that the edit's consequences need. */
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
  /** A static page has shown the opening sentence for so long before the run began to play, real ms. */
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

  /** A hidden result shows only once the playhead has left `from`, and at `decidedAt` if a guess is decided there. */
  readonly hiding: { readonly from: TrueTime; readonly decidedAt?: TrueTime | undefined };
  /** The link that opened the run said that it has presses. */
  readonly wasOpenedWithPress: boolean;

  readonly told: Told | undefined;
  /** The last moments found. They stay during a drag, and after an edit until the new ones are known. */
  readonly chapter: KnownChapter | undefined;
  /** It stays like the chapter. */
  readonly history: ToldHistory | undefined;
  /** After the last moment, sentences may pass too fast to be read. This one stays for now. */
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
  /** The user has paused or stepped, so no press plays on. */
  readonly isPausedByUser: boolean;
  /** Playing waits at a moment, so that its sentence can be read. */
  readonly isResting: boolean;
  /** It plays only up to the next stop, and faster. */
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

/** The run in the picture: during a drag, the one that letting go would give. */
export function shownRun({ draft, simulation }: LiveState): Simulation {
  return draft ?? simulation;
}

/** Whether the playhead is beyond the computed part of the run. */
export function isCatchingUp(state: LiveState & Pick<SessionData, 'cursor'>): boolean {
  const { status, reached } = shownRun(state);
  return status === 'running' && state.cursor > Math.max(reached, 0);
}

/** Whether the user has stopped the computation. Playing, or a seek beyond the computed part, overrides that while it lasts. */
export function isStopped(state: SessionNow): boolean {
  return isSameScenario(state.stoppedScenario, shownRun(state).scenario) && !state.playing && !isCatchingUp(state);
}
