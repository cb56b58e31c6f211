/** Grades an answer, incrementally: it simulates each run of the exercise, then tries every order if the task says so. */

import { without } from '../../analysis/explore/shrink.ts';
import { present } from '../../core/base/assert.ts';
import type { Scenario, TrueTime } from '../../core/model/scenario.ts';
import type { EventId } from '../../core/model/trace/trace-event.ts';
import { limitMet } from '../../core/scenario/limit-met.ts';
import { advance, begin, runToEnd, type Simulation } from '../../core/sim/engine/simulation.ts';
import type { Verdict } from '../../core/sim/protocol/claims.ts';
import type { Answer, Exercise } from './exercise.ts';
import { runsOf } from './exercise-runs.ts';
import { gradeOrders, type Orders } from './grade-orders.ts';
import { gradePuzzle } from './grade-puzzle.ts';

/** Simulation work between two yields. */
const SLICE = 200;
/** Only this many failures are kept, the smallest first. */
const MAX_FAILURES = 5;

export interface Failure {
  readonly scenario: Scenario;
  readonly claim: string;
  readonly message: string;
  /** undefined if the failure shows only at the end of the run. */
  readonly at: TrueTime | undefined;
  readonly events: readonly EventId[];
}

export interface Grade {
  readonly solved: boolean;
  /** The number of runs in which all claims held. */
  readonly held: number;
  readonly runs: number;
  /** Required situations that never occurred. */
  readonly missing: readonly string[];
  /** The smallest first. */
  readonly failures: readonly Failure[];
  /** Of a solved puzzle: how many moves it took. */
  readonly moves?: number;
  /** What `task.verify` found. The search is made only for an answer that passes all runs. */
  readonly orders?: Orders;
}

export interface GradingProgress {
  /** Runs finished. Equals `runs` while the smallest failure is being shrunk. */
  readonly done: number;
  readonly runs: number;
  /** The states searched so far, once all runs have passed. */
  readonly states?: number;
}

/** Each `next()` does a few milliseconds of work. */
export function* gradeAnswer(exercise: Exercise, answer: Answer): Generator<GradingProgress, Grade> {
  if (exercise.task.puzzle !== undefined) return gradeMoves(exercise, answer);
  const grade = yield* gradeRuns(exercise, answer);
  const { verify } = exercise.task;
  if (verify === undefined || !grade.solved) return grade;
  // The runs decide on situations. Their monitor of errors would only slow the search, or refuse it if they read times.
  const monitors = answer.protocol.monitors.filter(
    ({ id, isAboutErrors, untimed }) => counts(id, exercise) && !(isAboutErrors && untimed !== undefined),
  );
  const search = gradeOrders(answer.scenario, { ...answer.protocol, monitors }, verify);
  let step = search.next();
  for (; step.done !== true; step = search.next()) yield { done: grade.runs, runs: grade.runs, states: step.value };
  const orders = step.value;
  if (orders.kind !== 'broken') return { ...grade, solved: orders.kind === 'hold', orders };
  const run = runToEnd(orders.scenario, answer.protocol);
  const verdict = present(
    run.verdicts.find(({ claim }) => claim === orders.claim),
    'verdict',
  );
  return { ...grade, solved: false, failures: [failureFrom(verdict, run)], orders };
}

function* gradeRuns(exercise: Exercise, answer: Answer): Generator<GradingProgress, Grade> {
  const scenarios = runsOf(exercise, answer);
  const missing = new Set(exercise.task.situations);
  const failures: Failure[] = [];
  const runs = scenarios.length;
  const simulate = function* (scenario: Scenario, done: number): Generator<GradingProgress, Simulation> {
    let simulation = begin(scenario, answer.protocol);
    while (simulation.status === 'running' && failureIn(simulation, exercise) === undefined) {
      yield { done, runs };
      simulation = advance(simulation, scenario.duration, SLICE);
    }
    return simulation;
  };
  for (const [done, scenario] of scenarios.entries()) {
    const simulation = yield* simulate(scenario, done);
    for (const { situation } of simulation.matches) missing.delete(situation);
    const failure = failureIn(simulation, exercise);
    if (failure !== undefined) failures.push(failure);
  }
  failures.sort((a, b) => a.scenario.faults.length - b.scenario.faults.length || atOf(a) - atOf(b));
  const held = runs - failures.length;
  const ownFaults = answer.scenario.faults.length;
  if (failures[0] !== undefined)
    failures[0] = yield* shrinkFailure(failures[0], ownFaults, function* (scenario) {
      return failureIn(yield* simulate(scenario, runs), exercise);
    });
  return {
    solved: failures.length === 0 && missing.size === 0,
    held,
    runs,
    missing: [...missing],
    failures: failures.slice(0, MAX_FAILURES),
  };
}

function gradeMoves(exercise: Exercise, { scenario }: Answer): Grade {
  const moves = gradePuzzle(exercise, scenario);
  const grade = { solved: moves.ok, held: Number(moves.ok), runs: 1, missing: [], failures: [] };
  if (moves.ok) return { ...grade, moves: moves.value };
  return { ...grade, failures: [{ ...moves.error, scenario, claim: '', events: [] }] };
}

/**
 * Removes the random faults that a failure does not need. It keeps the answer's own faults (the first `ownFaults`), and
 * also times, clients and seed: with less time or work, `atEnd` claims would fail even for correct code.
 */
function* shrinkFailure(
  failure: Failure,
  ownFaults: number,
  failureOf: (scenario: Scenario) => Generator<GradingProgress, Failure | undefined>,
): Generator<GradingProgress, Failure> {
  const { scenario, claim } = failure;
  for (const remaining of without(scenario.faults.slice(ownFaults))) {
    const smaller = yield* failureOf({ ...scenario, faults: [...scenario.faults.slice(0, ownFaults), ...remaining] });
    if (smaller?.claim === claim) return yield* shrinkFailure(smaller, ownFaults, failureOf);
  }
  return failure;
}

function atOf({ at, scenario }: Failure): TrueTime {
  return at ?? scenario.duration;
}

/** With a built-in protocol, only the task's claims count, not the protocol's own. */
function counts(claim: string, { scenario, task }: Exercise): boolean {
  return scenario.protocol === 'custom' || task.claims.includes(claim);
}

function failureFrom({ claim, message, at, events, type }: Verdict, { scenario, protocol }: Simulation): Failure {
  const title = protocol.monitors.find(({ id }) => id === claim)?.claim ?? claim;
  return { scenario, claim: title, message, at: type === 'liveness' ? undefined : (at ?? undefined), events };
}

function failureIn(simulation: Simulation, exercise: Exercise): Failure | undefined {
  const { scenario, verdicts, status } = simulation;
  const broken = verdicts.find(({ holds, claim }) => holds === false && counts(claim, exercise));
  if (broken !== undefined) return failureFrom(broken, simulation);
  if (status === 'running') return undefined;
  const limit = limitMet(simulation);
  if (status === 'exhausted')
    return { scenario, claim: 'The run ends', message: limit ?? '', at: undefined, events: [] };
  const open = verdicts.find(({ holds, claim }) => holds === null && exercise.task.claims.includes(claim));
  return open && { scenario, claim: open.claim, message: open.message, at: undefined, events: [] };
}
