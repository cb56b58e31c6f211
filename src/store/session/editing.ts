/** How an edit changes the session's data. Its effect on playback is in `time-region.ts`. */

import * as strings from '#strings/notices.ts';
import { fail, ok, type Result } from '../../core/base/result.ts';
import { asSentence, joined, timeText } from '../../core/base/words.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import { normalEdit } from '../../core/scenario/normal.ts';
import { rewind, type Simulation } from '../../core/sim/engine/simulation.ts';
import { endOf } from '../../story/view/first-view.ts';
import { clampView, dragHorizon, shownWindow } from '../../story/view/view.ts';
import { placeEdit } from '../copy.ts';
import type { Edit } from '../edits.ts';
import { limitText } from '../in-english.ts';
import { newLineage } from '../lineage.ts';
import { isAtLimit, plannedRun } from '../live.ts';
import { type Notice, nextNotice, OFFER_RESTART, OFFER_UNDO } from '../notice.ts';
import { refusalText } from '../refusal.ts';
import { afterEdit, type StepOptions } from '../undo.ts';
import { mayHide } from './hidden-result.ts';
import { seek } from './moving.ts';
import { beginEagerly, computeEagerly, NOTHING_SELECTED, openedAt, type Subject } from './opening.ts';
import { type Change, type SessionData, shownRun } from './state.ts';

export interface EditOptions extends Omit<StepOptions, 'pressed'> {
  /** False: the edit is part of a drag, which becomes one step of undo. */
  readonly settled?: boolean;
  /** For a press that adds or ends a fault or a request: the time at which it acts. */
  readonly actsAt?: TrueTime | undefined;
  /** For typed or prepared text: the run is not made longer afterwards, and does not play on. */
  readonly isExact?: boolean;
  /** A notice to show in place of the label. false: none, because the change is in view. */
  readonly says?: string | false | undefined;
  /**
   * Clears the selection. `'process'` clears only a selected process, so that a later request does not go to a crashed
   * server unexpectedly.
   */
  readonly deselects?: true | 'process';
}

export interface EditEvent extends EditOptions {
  readonly change: Edit;
  readonly label: string;
}

/**
 * How long to compute synchronously after a drag move or a press, in real ms. It is generous, because a view that is
 * computed in two parts is also drawn twice.
 */
const EAGER_SHOWN_MS = 50;
/** The work between keyframes during a drag, so that a move replays little before the fault. */
const DRAG_KEYFRAME_WORK = 64;
/** If a press takes effect at most this far ahead of the playhead, the playhead moves to it, µs. */
const MAX_PRESS_LEAD = 1000;

/** Applies one move of a drag. A move that would make the scenario invalid is ignored. */
export function drag(state: SessionData, event: EditEvent): Change {
  const changed = changedScenario(state.simulation, event);
  const cursorBeforeDrag = cursorBeforeEdit(state);
  if (!changed.ok) return { draft: shownRun(state), cursorBeforeDrag };
  // Rewind from the previous move's run, whose keyframes are closer to the change.
  const [rewound] = rewind(shownRun(state), changed.value, DRAG_KEYFRAME_WORK);
  const horizon = dragHorizon({ ...state, simulation: rewound });
  return withPlayheadAtPress(state, event, {
    draft: computeEagerly(state, rewound, horizon, EAGER_SHOWN_MS),
    cursorBeforeDrag,
  });
}

/** The playhead's time after the edit. It moves to a press that takes effect just ahead of it. */
function cursorAfterEdit({ cursor }: SessionData, { actsAt = cursor }: EditOptions): TrueTime {
  return actsAt > cursor && actsAt <= cursor + MAX_PRESS_LEAD ? actsAt : cursor;
}

function withPlayheadAtPress(state: SessionData, event: EditOptions, change: Change): Change {
  const at = cursorAfterEdit(state, event);
  return at === state.cursor ? change : { ...change, ...seek({ ...state, ...change }, at) };
}

export function cursorBeforeEdit({ draft, cursor, cursorBeforeDrag }: SessionData): TrueTime {
  return draft === undefined ? cursor : cursorBeforeDrag;
}

/** Applies an edit as one undo step. The error is a notice that says why the edit is refused. */
export function edit(state: SessionData, event: EditEvent): Result<Change, Notice> {
  const { label, actsAt, isExact = false, says, deselects } = event;
  const { cursor, reference } = state;
  const base = isExact ? plannedRun(state) : state.simulation;
  if (actsAt !== undefined && isAtLimit(base) && Math.min(actsAt, cursor) >= endOf(base))
    return fail(nextNotice(state.notice, strings.nothingAfterLimit(timeText(endOf(base))), OFFER_RESTART));
  const changed = changedScenario(base, event);
  if (!changed.ok) return fail(nextNotice(state.notice, changed.error));
  const { scenario, lineage, openCopy } = placeEdit(state, base, changed.value, event.tried !== undefined);
  const [rewound, unchangedUntil] = rewind(base, scenario);
  const isNow = isPressAtPlayhead(state, event);
  const simulation = isNow
    ? computeEagerly(state, rewound, Math.min(actsAt ?? 0, cursor + MAX_PRESS_LEAD), EAGER_SHOWN_MS)
    : computeEagerly(state, rewound, Math.max(cursor, shownWindow(state).to));
  // In a comparison the old run shows what was replaced, so the notice need not.
  const replacedFrom = reference === undefined && unchangedUntil < base.reached ? unchangedUntil + 1 : undefined;
  const pressed = isActing(state, event)
    ? { before: cursor, after: cursorAfterEdit(state, event), hides: mayHide({ ...state, simulation }) }
    : undefined;
  const edited: Change = {
    simulation,
    draft: undefined,
    openCopy,
    steppedTo: undefined,
    lastEdit: isExact
      ? undefined
      : { before: base.scenario, pressedAt: actsAt === undefined ? undefined : cursor, needsRoom: true },
    pausesAtEnd: isExact,
    ...afterEdit(state, simulation, label, { ...event, pressed, lineage: event.lineage ?? lineage }),
    ...clampView(simulation, state),
    notice:
      says === undefined ? editNotice(state.notice, simulation, label, replacedFrom) : customNotice(state.notice, says),
    ...((deselects === true || (deselects && state.selection?.kind === deselects)) && NOTHING_SELECTED),
  };
  return ok(withPlayheadAtPress(state, event, edited));
}

export function isPressAtPlayhead({ draft, cursor }: SessionData, { actsAt }: EditOptions): boolean {
  return actsAt !== undefined && draft === undefined && actsAt >= cursor;
}

/**
 * Whether the edit is a press that intervenes in the run. A drag is not, and neither is a fault that is added in the
 * past while the playhead is at the end: those count as setting up a different run.
 */
function isActing({ draft, cursor, simulation }: SessionData, { actsAt }: EditOptions): boolean {
  return actsAt !== undefined && draft === undefined && (actsAt >= cursor || cursor < simulation.scenario.duration);
}

/** Each edit is normalized, so that it round-trips through the scenario text. */
function changedScenario({ scenario, protocol }: Simulation, { change, label }: EditEvent): Result<Scenario, string> {
  const wanted = change(scenario);
  const normal = normalEdit(scenario, wanted, protocol);
  return normal.ok ? normal : fail(refusalText(normal.error, wanted, label));
}

function customNotice(last: Notice | undefined, text: string | false): Notice | undefined {
  return text === false ? undefined : nextNotice(last, text, OFFER_UNDO);
}

function editNotice(last: Notice | undefined, run: Simulation, label: string, replacedFrom?: TrueTime): Notice {
  const text = replacedFrom === undefined ? label : strings.recomputed(label, timeText(replacedFrom));
  const limit = limitText(run);
  return {
    ...nextNotice(last, limit === undefined ? text : joined([asSentence(text), limit]), OFFER_UNDO),
    isSpokenOnly: limit === undefined,
  };
}

/** Replaces the run with another of any protocol, as one undo step. By default it starts a new lineage. */
export function replace(
  state: SessionData,
  run: Subject,
  label: string,
  options: StepOptions & { readonly at?: TrueTime },
): Change {
  const { at = state.cursor, lineage = newLineage() } = options;
  const opened = openedAt(beginEagerly(state, run, at), at);
  return {
    ...opened,
    speed: state.speed,
    ...afterEdit(state, opened.simulation, label, { ...options, lineage }),
    notice: nextNotice(state.notice, label, OFFER_UNDO),
  };
}

/** Applies an already computed run as an edit, as for marks or typed code. The view stays, and there is no notice. */
export function revise(state: SessionData, revised: Simulation, label: string, options: StepOptions): Change {
  const { scenario, lineage, openCopy } = placeEdit(state, state.simulation, revised.scenario, false);
  const isRenamed = options.lineage === undefined && scenario !== revised.scenario;
  const simulation = isRenamed ? rewind(revised, scenario)[0] : revised;
  return {
    simulation,
    draft: undefined,
    openCopy,
    steppedTo: undefined,
    ...afterEdit(state, simulation, label, { ...options, lineage: options.lineage ?? lineage }),
    ...clampView(simulation, state),
    ...NOTHING_SELECTED,
    selection: state.selection?.kind === 'process' ? state.selection : undefined,
  };
}
