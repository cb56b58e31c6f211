/** Two runs under one playhead. A side can be replaced, but not edited in place. */

import { createStore, type StoreApi } from 'zustand/vanilla';
import type { Scenario, TrueTime } from '../core/model/scenario.ts';
import { begin, type Simulation } from '../core/sim/engine/simulation.ts';
import type { ProtocolDefinition } from '../core/sim/protocol.ts';
import type { TimeSpan } from '../story/view/time-span.ts';
import { advanceFor } from './advance.ts';
import type { Player } from './playback.ts';
import { SPEEDS } from './speeds.ts';

export type SideName = 'left' | 'right';

export interface SideBySide {
  readonly left: Simulation;
  readonly right: Simulation;
  /** µs of true time, the same in both. */
  readonly cursor: TrueTime;
  readonly window: TimeSpan;
  readonly playing: boolean;
  /** Virtual time per unit of real time. */
  readonly speed: number;
  /** The user has stopped the computation. */
  readonly stopped: boolean;
}

export type SideBySideStore = StoreApi<SideBySide>;

/** The widest initial view, µs. */
const FIRST_VIEW = 2_000_000;

export interface Subject {
  readonly scenario: Scenario;
  readonly protocol: ProtocolDefinition;
  /** Its run, if part of it is already computed. */
  readonly simulation?: Simulation | undefined;
}

function runOf({ simulation, scenario, protocol }: Subject): Simulation {
  return simulation ?? begin(scenario, protocol);
}

/** Starts paused, with the playhead at `at`. */
export function createSideBySide(left: Subject, right: Subject, at: TrueTime): SideBySideStore {
  return createStore<SideBySide>(() => {
    const sides = { left: runOf(left), right: runOf(right) };
    const cursor = Math.min(Math.max(at, 0), durationOf(sides));
    return {
      ...sides,
      cursor,
      window: windowAt(cursor, durationOf(sides)),
      playing: false,
      speed: SPEEDS.usual,
      stopped: false,
    };
  });
}

/** The longer of the two, µs. */
export function durationOf({ left, right }: Pick<SideBySide, SideName>): TrueTime {
  return Math.max(left.scenario.duration, right.scenario.duration);
}

/** Replaces one run; the playhead stays. */
export function replaceSide(store: SideBySideStore, side: SideName, subject: Subject): void {
  store.setState((state) => {
    const sides = { left: state.left, right: state.right, [side]: runOf(subject) };
    const duration = durationOf(sides);
    const to = Math.min(state.window.to, duration);
    return {
      [side]: sides[side],
      stopped: false,
      cursor: Math.min(state.cursor, duration),
      window: { from: Math.max(Math.min(state.window.from, to - 1000), 0), to },
    };
  });
}

export function seek(store: SideBySideStore, at: TrueTime): void {
  store.setState((state) => {
    const cursor = Math.min(Math.max(Math.round(at), 0), durationOf(state));
    const inView = cursor >= state.window.from && cursor <= state.window.to;
    return { cursor, window: inView ? state.window : windowAt(cursor, durationOf(state)) };
  });
}

export function play(store: SideBySideStore, playing: boolean): void {
  store.setState((state) => ({
    playing,
    ...(playing && state.cursor >= durationOf(state) ? { cursor: 0, window: windowAt(0, durationOf(state)) } : {}),
  }));
}

export function sideBySidePlayer(store: SideBySideStore): Player {
  return {
    subscribe: store.subscribe,
    isPlaying: () => store.getState().playing,
    move: (elapsedMs) => move(store, elapsedMs),
    needsComputing: () => sideToCompute(store.getState()) !== undefined,
    compute: (ms) => {
      const state = store.getState();
      const side = sideToCompute(state);
      if (side !== undefined) store.setState({ [side]: advanceFor(state[side], state[side].scenario.duration, ms) });
    },
  };
}

/** Stops computing both runs. The playhead moves back into the part that both have computed. */
export function stopComputing(store: SideBySideStore): void {
  const { cursor, left, right } = store.getState();
  store.setState({ stopped: true, playing: false });
  seek(store, Math.min(cursor, computedUntil(left), computedUntil(right)));
}

/** Whether the user has stopped the computation. Playing, or a seek beyond the computed part, overrides that while it lasts. */
export function isStopped({ stopped, playing, cursor, left, right }: SideBySide): boolean {
  return stopped && !playing && cursor <= Math.min(computedUntil(left), computedUntil(right));
}

/** The unfinished run that is further behind. */
function sideToCompute(state: SideBySide): SideName | undefined {
  const side = computedUntil(state.left) <= computedUntil(state.right) ? 'left' : 'right';
  return state[side].status === 'running' && !isStopped(state) ? side : undefined;
}

/** The playhead stays within the part that both runs have computed. */
function move(store: SideBySideStore, elapsedMs: number): void {
  const state = store.getState();
  if (!state.playing) return;
  const duration = durationOf(state);
  const next = Math.min(
    state.cursor + elapsedMs * 1000 * state.speed,
    duration,
    computedUntil(state.left),
    computedUntil(state.right),
  );
  seek(store, next);
  if (next >= duration) store.setState({ playing: false });
}

/** A finished run does not hold the playhead back, however long the other one is. */
function computedUntil({ status, reached }: Simulation): TrueTime {
  return status === 'running' ? Math.max(reached, 0) : Number.POSITIVE_INFINITY;
}

function windowAt(cursor: TrueTime, duration: TrueTime): TimeSpan {
  const width = Math.min(FIRST_VIEW, duration);
  const from = Math.min(Math.max(cursor - width / 8, 0), duration - width);
  return { from, to: from + width };
}
