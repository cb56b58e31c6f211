/**
 * The session: its statechart, and the two Zustand stores that the chart's snapshots feed. Each function here sends one
 * event. That makes one transition, and one write to each store that it changes.
 */

import { createActor, type SnapshotFrom } from 'xstate';
import { shallow } from 'zustand/shallow';
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Micros, Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { begin, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../../core/sim/protocol.ts';
import { inertScope } from '../../core/sim/statechart/actor.ts';
import type { Stopwatch } from '../advance.ts';
import type { Edit } from '../edits.ts';
import type { Recording } from '../recording.ts';
import type { StepOptions } from '../undo.ts';
import { sessionChart } from './chart.ts';
import type { EditOptions } from './editing.ts';
import type { SessionEvent, StartOptions } from './events.ts';
import { openedAt } from './opening.ts';
import type { Change, Goal, Session, SessionData, SessionNow, Surroundings } from './state.ts';
import { UPDATES, type Updates } from './updates.ts';

/** A store that others can read and follow, but not write. */
export type Readable<State> = Pick<StoreApi<State>, 'getState' | 'subscribe'>;

export type SessionStore = ReturnType<typeof createSession>;
type Snapshot = SnapshotFrom<typeof sessionChart>;
type Send = (event: SessionEvent) => void;

export interface SessionAside {
  readonly state: SessionNow;
  readonly snapshot: Snapshot;
}

export const NO_SURROUNDINGS: Surroundings = {
  keepsEnd: false,
  isPresenting: false,
  isStepwise: false,
  isWriting: false,
  hasTask: false,
  asks: undefined,
  looksAhead: false,
  allowsMotion: false,
};

export function createSession(
  scenario: Scenario,
  protocol: ProtocolDefinition,
  stopwatch: Stopwatch = () => performance.now(),
) {
  const run = openedAt(begin(scenario, protocol), 0);
  const input: SessionData = { ...run, ...NO_SURROUNDINGS, axis: undefined, opening: 0, stopwatch };
  const actor = createActor(sessionChart, { input });
  // A running actor would stop for good at an error, such as one in a user's algorithm.
  const scope = inertScope(actor, () => {});
  let snapshot = actor.getSnapshot();
  let now = sessionOf(snapshot);
  const store = createStore<Session>(() => now);
  const playhead = createStore<TrueTime>(() => now.cursor);
  const publish = (next: Snapshot) => {
    const before = now;
    snapshot = next;
    now = sessionOf(next);
    if (!shallow({ ...before, cursor: now.cursor }, now)) store.setState(now, true);
    playhead.setState(now.cursor, true);
  };
  const send: Send = (event) => publish(sessionChart.transition(snapshot, event, scope));
  const getState = (): SessionNow => now;
  return {
    getState,
    /** The listener is not called when only the playhead moves. */
    subscribe: store.subscribe,
    playhead: playhead as Readable<TrueTime>, // hides `setState`
    /** The listener is called for the playhead too. The returned function stops that. */
    subscribeWithPlayhead: (listener: () => void): (() => void) => {
      const stops = [store.subscribe(listener), playhead.subscribe(listener)];
      return () => {
        for (const stop of stops) stop();
      };
    },
    setAside: (): SessionAside => ({ state: now, snapshot }),
    /** Restores a session that was set aside, with the page's current surroundings. */
    restore: ({ snapshot: { value, context } }: SessionAside, surroundings: Surroundings): void =>
      publish(
        sessionChart.resolveState({
          value: { ...value, paint: 'painted' },
          context: { ...context, ...surroundings, notice: undefined },
        }),
      ),
    ...runEvents(send, getState),
    ...timeEvents(send),
    ...resultEvents(send),
    ...updateEvents(send),
  };
}

function sessionOf({ context, tags }: Snapshot): SessionNow {
  return {
    ...context,
    playing: tags.has('playing'),
    isPausedByUser: tags.has('isPausedByUser'),
    isResting: tags.has('isResting'),
    isStepping: tags.has('isStepping'),
    isDragging: tags.has('isDragging'),
    isHeld: tags.has('isHeld'),
    isResultHidden: tags.has('isResultHidden'),
    isAsked: tags.has('isAsked'),
    awaitsPaint: tags.has('awaitsPaint'),
  };
}

function runEvents(send: Send, getState: () => Session) {
  return {
    /** `shows`: the length of time in the first view, µs. Defaults to the longest that is still readable. */
    open: (scenario: Scenario, protocol: ProtocolDefinition, at: TrueTime = 0, shows?: Micros): void =>
      send({ type: 'open', run: { scenario, protocol }, at, shows }),
    /** Opens a run that is computed already. */
    show: (run: Simulation, at: TrueTime, recording?: Recording): void => send({ type: 'open', run, at, recording }),
    /** Rounds the result to what scenario text can express, or refuses it with a notice. */
    edit: (change: Edit, label: string, { settled = true, ...options }: EditOptions = {}): void => {
      const { recording } = getState();
      if (recording !== undefined) recording.edit(change, settled);
      else send({ ...options, type: settled ? 'edit' : 'drag', change, label });
    },
    /**
     * Replaces the run with another of any protocol, as one undo step. By default it starts a new lineage, and the
     * playhead stays.
     */
    replace: (
      scenario: Scenario,
      protocol: ProtocolDefinition,
      label: string,
      options: StepOptions & { readonly at?: TrueTime } = {},
    ): void => send({ type: 'replace', run: { scenario, protocol }, label, options }),
    /**
     * Applies an already computed run as an edit, as for marks or typed code. The view stays, and there is no notice.
     */
    revise: (run: Simulation, label: string, options: StepOptions = {}): void =>
      send({ type: 'revise', run, label, options }),
    undo: (): void => send({ type: 'undo', side: 'past' }),
    redo: (): void => send({ type: 'undo', side: 'future' }),
    /** Starts a comparison with the run before the last edit, or else with the current run. */
    fork: (): void => send({ type: 'fork' }),
    /** Ends the comparison and returns to the whole old run. Undo brings the new one back. */
    backToOld: (): void => send({ type: 'backToOld' }),
    stopComputing: (): void => send({ type: 'stopComputing' }),
    surround: (surroundings: Surroundings): void => send({ type: 'surround', surroundings }),
    painted: (): void => send({ type: 'painted' }),
  };
}

function timeEvents(send: Send) {
  return {
    /** Plays. At the end of a run that cannot continue, it restarts from the beginning. */
    play: (goal?: Goal): void => send({ type: 'play', goal }),
    /**
     * Starts playing a run that the user has just opened. It does not play in a presentation, or with reduced motion.
     */
    start: (options: StartOptions = {}): void => send({ type: 'start', options }),
    /** Moves the playhead to `at`, and plays unless the user has paused. */
    playFrom: (at: TrueTime): void => send({ type: 'playFrom', at }),
    /** Plays quickly to the goal, and pauses there. */
    step: (goal: Goal): void => send({ type: 'step', goal }),
    /**
     * A pause by the user, optionally at time `at` and at one `event` of that time. A press does not resume playback.
     */
    pause: (at?: TrueTime, event?: EventId): void => send({ type: 'pause', at, event }),
    /**
     * An automatic pause, as for a link or a tool. A press resumes playback. `at` may be past the planned end, if the
     * run is allowed to continue.
     */
    stop: (at?: TrueTime): void => send({ type: 'stop', at }),
    /** An automatic pause at the planned end, where the result is shown. */
    showEnd: (): void => send({ type: 'showEnd' }),
    /** An automatic pause at a moment. `shows` is the length of time that the timeline shows. */
    arrive: (at: TrueTime, shows?: Micros): void => send({ type: 'arrive', at, shows }),
    /** The user moves the playhead. A run that plays goes on from there. */
    seek: (at: TrueTime): void => send({ type: 'seek', at }),
    /** Playback has advanced the playhead by one frame. */
    frame: (to: TrueTime): void => send({ type: 'frame', to }),
    /** Halts a run that plays. `resume` lets it go on, unless anything else has paused or moved it meanwhile. */
    suspend: (): void => send({ type: 'suspend' }),
    resume: (): void => send({ type: 'resume' }),
  };
}

function resultEvents(send: Send) {
  return {
    /**
     * Hides the result of a try or a famous failure. `decidedAt`: the time that decides the user's guess and reveals
     * the result.
     */
    hideResult: (decidedAt?: TrueTime): void => send({ type: 'hide', reason: 'try', decidedAt }),
    /** Hides the run after `at`, for a link that asks a question about that time. */
    ask: (at: TrueTime): void => send({ type: 'hide', reason: 'question', decidedAt: at + 1 }),
    /**
     * Hides the result of an opened run that contains presses. `saysSo`: its link has `hide=result`, so links that are
     * made from it must have that too.
     */
    hideOpened: (saysSo: boolean): void => send({ type: 'hideOpened', saysSo }),
    showResult: (): void => send({ type: 'showResult' }),
  };
}

type UpdateEvents = {
  readonly [Name in keyof Updates]: Updates[Name] extends (state: SessionData, ...values: infer Values) => Change
    ? (...values: Values) => void
    : never;
};

function updateEvents(send: Send): UpdateEvents {
  const entries: [string, (state: SessionData, ...values: never[]) => Change][] = Object.entries(UPDATES);
  const events = entries.map(([name, update]) => [
    name,
    (...values: never[]) => send({ type: 'update', change: (state) => update(state, ...values) }),
  ]);
  return Object.fromEntries(events);
}
