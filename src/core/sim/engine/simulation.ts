import { type Overflow, overflowIn } from '../../base/overflow.ts';
import type { Scenario, TrueTime } from '../../model/scenario.ts';
import { Trace, type TraceWriter } from '../../model/trace/trace.ts';
import { protocolFor } from '../changes/changed-protocol.ts';
import { departuresAfter } from '../changes/first-departures.ts';
import type { ProtocolDefinition } from '../protocol.ts';
import { attachResolver } from '../staging/resolver.ts';
import { withUnresolvedLines } from '../staging/written.ts';
import type { World } from '../world.ts';
import { firstDifference } from './difference.ts';
import { concludeFaults } from './fault.ts';
import {
  type Checkpoint,
  checkpointOf,
  createHandle,
  type Engine,
  engineOf,
  type Family,
  isLive,
  lastCheckpoint,
  restoreClocks,
  type Simulation,
  stateAtEnd,
  withScenario,
} from './handle.ts';
import { freeze, type Keyframe, thaw } from './keyframe.ts';
import { KEYFRAME_WORK, keyframeCost, nextCheckpointWork, workOf } from './keyframe-spacing.ts';
import { limitOf } from './limits.ts';
import { liveWorld } from './live-world.ts';
import { newState, type SimulationState } from './simulation-state.ts';
import { nextAt, startAll, step } from './step.ts';
import {
  conclude,
  copyFindings,
  type Findings,
  judgeInitial,
  noFindings,
  type Observers,
  observe,
  stopJudging,
  watchOf,
} from './watch.ts';
import { describeWorld } from './world-view.ts';

export type { Family, Simulation };

/** `spacing` is the work between keyframes. It affects speed and memory only. `observers` replace the protocol's. */
export function begin(
  scenario: Scenario,
  given: ProtocolDefinition,
  spacing = KEYFRAME_WORK,
  observers?: Observers,
  family: Family = { kind: 'family' },
): Simulation {
  const protocol = protocolFor(scenario, given);
  const writer = Trace.empty(scenario.processes, scenario.clients).extend();
  const state = newState(withUnresolvedLines(scenario), protocol, writer);
  attachResolver(state, protocol);
  const watch = watchOf(observers ?? protocol);
  const findings = noFindings(watch);
  const world = liveWorld(state, writer);
  stopJudging(watch, findings, world, perform(startAll, state, findings));
  if (Object.keys(scenario.initial).length > 0) judgeInitial(watch, findings, world);
  observe(watch, findings, world, writer, 0);
  const checkpoints = [checkpointOf(state, findings)];
  return createHandle(state, writer.done(), -1, 'running', {
    protocol,
    spacing,
    watch,
    checkpoints,
    checkpointCount: 1,
    findings,
    live: { state, steps: state.steps },
    replay: {},
    furthest: {},
    family,
  });
}

/** Notes the step's use of changed rules, and returns the limit that it meets. */
function perform(
  act: (state: SimulationState) => void,
  state: SimulationState,
  findings: Findings,
): Overflow | undefined {
  const { rules } = state.scenario;
  if (rules === undefined) return overflowIn(act, state);
  let overflow: Overflow | undefined;
  const watched = () => {
    overflow = overflowIn(act, state);
  };
  findings.departures = departuresAfter(watched, rules, findings.departures, state.events);
  return overflow;
}

/** The amount of work after which a slice ends, or a function that returns true, after any step, to end it. */
export type Budget = number | (() => boolean);

/**
 * Computes the run up to `until`, or until the budget is spent. Steps, events and the protocol's `effort` count as
 * work.
 */
export function advance(
  simulation: Simulation,
  until: TrueTime,
  budget: Budget = Number.POSITIVE_INFINITY,
): Simulation {
  if (simulation.status !== 'running' || until <= simulation.reached) return simulation;
  const engine = engineOf(simulation);
  const state = stateAtEnd(simulation, engine);
  const before = workOf(state);
  return runSlice(state, engine, until, typeof budget === 'number' ? () => workOf(state) - before >= budget : budget);
}

function runSlice(state: SimulationState, engine: Engine, until: TrueTime, isSpent: () => boolean): Simulation {
  const { watch, checkpointCount } = engine;
  const writer = state.writer as TraceWriter; // the live state always has a writer
  const world = liveWorld(state, writer);
  const { duration } = state.scenario;
  const stop = Math.min(until, duration);
  const { steps } = state;
  const findings = copyFindings(engine.findings);
  const taken: Checkpoint[] = [];
  let effort = state.protocol.effort?.() ?? 0;
  let nextCheckpoint = nextCheckpointWork(
    (engine.checkpoints[checkpointCount - 1] as Checkpoint).keyframe,
    engine,
    duration,
  ); // `begin` takes the first
  let due = nextAt(state);
  for (; ; due = nextAt(state)) {
    // Checked before the exit test, so that a slice also ends with a checkpoint after an expensive step.
    if (workOf(state) >= nextCheckpoint) {
      const checkpoint = checkpointOf(state, copyFindings(findings));
      taken.push(checkpoint);
      nextCheckpoint = nextCheckpointWork(checkpoint.keyframe, engine, duration);
    }
    if (due > stop || (state.steps > steps && isSpent()) || limitOf(state) !== undefined) break;
    const firstEvent = state.events;
    stopJudging(watch, findings, world, perform(step, state, findings));
    observe(watch, findings, world, writer, firstEvent);
    const totalEffort = state.protocol.effort?.() ?? 0;
    state.effort += totalEffort - effort;
    effort = totalEffort;
  }
  const finished = due > stop && stop === duration;
  if (finished) {
    state.steps += 1;
    state.now = duration;
    concludeFaults(state);
    conclude(watch, findings, world);
  }
  const checkpoints =
    engine.checkpoints.length === checkpointCount ? engine.checkpoints : engine.checkpoints.slice(0, checkpointCount);
  for (const checkpoint of taken) checkpoints.push(checkpoint);
  const status = finished ? 'finished' : due <= stop && limitOf(state) !== undefined ? 'exhausted' : 'running';
  return createHandle(state, writer.done(), due > stop ? stop : due - 1, status, {
    ...engine,
    checkpoints,
    checkpointCount: checkpoints.length,
    findings,
    due,
    live: { state, steps: state.steps },
  });
}

/**
 * The same run, as far as any of its holders has computed it. Those who need all of a run advance this one, so that
 * it is computed once.
 */
export function furthestOf(simulation: Simulation): Simulation {
  return engineOf(simulation).furthest.simulation ?? simulation;
}

export function familyOf(simulation: Simulation): Family {
  return engineOf(simulation).family;
}

/** The steps, events and effort that the run has taken so far, with those that it shares with another. */
export function workDone(simulation: Simulation): number {
  return engineOf(simulation).work ?? 0;
}

/** When the next message, timer or request is due after a finished run's end. Infinity: none is. */
export function dueAfterEnd(simulation: Simulation): TrueTime {
  return engineOf(simulation).due ?? Number.POSITIVE_INFINITY;
}

export function runToEnd(scenario: Scenario, protocol: ProtocolDefinition): Simulation {
  return advance(begin(scenario, protocol), scenario.duration);
}

/** The run of an edited scenario, computed up to the first difference. It reuses the keyframes before that point. */
export function amend(simulation: Simulation, scenario: Scenario): Simulation {
  return advance(...rewind(simulation, scenario));
}

/**
 * Like `amend`, but stops at the last keyframe before the difference. Also returns the time up to which both runs are
 * identical, or −1. `fixedSpacing` is the work between the new keyframes, for a run that is soon rewound again.
 */
export function rewind(
  simulation: Simulation,
  scenario: Scenario,
  fixedSpacing?: number,
): readonly [run: Simulation, same: TrueTime] {
  const engine = { ...engineOf(simulation), fixedSpacing };
  const difference = firstDifference(simulation, scenario);
  const same = Math.min(difference - 1, simulation.reached);
  if (difference === Number.POSITIVE_INFINITY)
    return [withScenario(simulation, withUnresolvedLines(scenario, simulation.scenario), engine), same];
  const kept = lastCheckpoint(engine, ({ now }) => now < difference);
  if (kept < 0) return [begin(scenario, simulation.protocol, engine.spacing, undefined, engine.family), -1];
  const { keyframe, findings, memories, scenario: past } = engine.checkpoints[kept] as Checkpoint;
  const before = simulation.trace.prefix(keyframe.progress.events);
  const writer = before.extend();
  const state = thaw(keyframe, { ...engine.live.state, scenario: withUnresolvedLines(scenario, past) }, writer);
  attachResolver(state, engine.protocol, memories);
  restoreClocks(state, before);
  const amended = createHandle(state, writer.done(), keyframe.progress.now - 1, 'running', {
    ...engine,
    checkpoints: engine.checkpoints.slice(0, kept + 1),
    checkpointCount: kept + 1,
    findings,
    live: { state, steps: state.steps },
    replay: {},
    furthest: {},
  });
  return [amended, same];
}

/** The memory of each of the protocol's monitors, as far as the run is computed. */
export function monitorMemories(simulation: Simulation): readonly unknown[] {
  return engineOf(simulation).findings.memories;
}

export function situationMemories(simulation: Simulation): readonly unknown[] {
  return engineOf(simulation).findings.situationMemories;
}

/** The world at time `at`: processes, clocks, links and messages in flight. */
export function worldAt(simulation: Simulation, at: TrueTime): World {
  const moment = Math.max(0, Math.min(at, simulation.reached));
  // Cached, because many views ask for the playhead's moment.
  const { replay } = engineOf(simulation);
  if (replay.shown?.[0] !== simulation || replay.shown[1].at !== moment)
    replay.shown = [simulation, passingWorld(simulation, moment)];
  return replay.shown[1];
}

/**
 * Like `worldAt`, but leaves the cached world in place. For one-off queries about a moment that is already computed.
 */
export function passingWorld(simulation: Simulation, moment: TrueTime): World {
  // Each event of an instant asks for the same world.
  const { replay } = engineOf(simulation);
  if (replay.passed?.[0] !== simulation || replay.passed[1].at !== moment)
    replay.passed = [simulation, replayedWorld(simulation, moment)];
  return replay.passed[1];
}

function replayedWorld(simulation: Simulation, moment: TrueTime): World {
  // `reached` is −1 before the first slice, when even time 0 must not be replayed.
  const state = stateAt(simulation, Math.min(moment, simulation.reached));
  // The `moot` events at the end of a run come from no step, so a replay does not count them.
  const isEnd = simulation.status === 'finished' && moment === simulation.reached;
  return describeWorld(state, simulation.trace, moment, isEnd ? simulation.trace.length : state.events);
}

/** The result is shared with later calls: read it at once and do not modify it. */
function stateAt(simulation: Simulation, time: TrueTime): SimulationState {
  const engine = engineOf(simulation);
  const { live } = engine;
  // The end of what is computed needs no replay.
  if (isLive(simulation, live) && live.state.now <= time) return live.state;
  const index = Math.max(
    0,
    lastCheckpoint(engine, ({ now }) => now <= time),
  );
  const { keyframe: saved } = engine.checkpoints[index] as Checkpoint;
  const { state: last, near = [] } = engine.replay;
  const nearby = near.filter(({ progress }) => progress.steps > saved.progress.steps && progress.now <= time);
  const keyframe = nearby.at(-1) ?? saved;
  const canContinue =
    last?.scenario === simulation.scenario && last.now <= time && last.steps >= keyframe.progress.steps;
  const state = canContinue ? last : thaw(keyframe, { ...engine.live.state, scenario: simulation.scenario }, undefined);
  replayTo(state, time, nearby);
  // A query for time 0 must not evict a replay that is far along.
  if (time > 0 || last === undefined) Object.assign(engine.replay, { state, near: nearby });
  return state;
}

/** Adds a temporary keyframe whenever half of the remaining time is replayed, so that stepping backwards is cheap. */
function replayTo(state: SimulationState, until: TrueTime, nearby: Keyframe[]): void {
  let { now, steps } = state;
  while (nextAt(state) <= until) {
    step(state);
    const isHalfway = state.now < until && state.now - now >= until - state.now;
    if (!isHalfway || state.steps - steps < keyframeCost(state)) continue;
    nearby.push(freeze(state));
    ({ now, steps } = state);
  }
}

/** A state of one's own to replay from: the last keyframe before this event, or `own` if that is nearer to it. */
export function replayBefore(simulation: Simulation, event: number, own?: SimulationState): SimulationState {
  const engine = engineOf(simulation);
  const index = Math.max(
    0,
    lastCheckpoint(engine, ({ events }) => events <= event),
  );
  const { keyframe } = engine.checkpoints[index] as Checkpoint;
  if (own?.scenario === simulation.scenario && own.events <= event && own.steps >= keyframe.progress.steps) return own;
  return thaw(keyframe, { ...engine.live.state, scenario: simulation.scenario }, undefined);
}
