/** The current exercise: remembers its original claims and checks the learner's work against them. */

import * as strings from '#strings/code.ts';
import { backToYourRun, showTheRunThatFails } from '#strings/pages.ts';
import { ok, type Result } from '../../../core/base/result.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { printSettings, printText } from '../../../core/scenario/text/print.ts';
import { parseScenario } from '../../../core/scenario/text-or-json.ts';
import { isSameLine, isSameScenario } from '../../../core/sim/staging/written.ts';
import { loaded } from '../../../protocols/loading.ts';
import { newLineage } from '../../../store/lineage.ts';
import { answerOf, type Exercise, exerciseOf } from '../../../teach/grade/exercise.ts';
import type { Grade, GradingProgress } from '../../../teach/grade/grade-answer.ts';
import { writeWork } from '../../base/browser/storage.ts';
import { createJob } from '../../base/workers/job.ts';
import { subjectOf } from '../../document/catalog/read-subject.ts';
import { workOf } from '../../document/saving/edited.ts';
import { savedIds } from '../../document/saving/runs-database.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { EXERCISES, keptExercises } from './answering.ts';
import { startGrader } from './grader.ts';

/** So many exercises are remembered although no saved run answers them, since they may be open in other tabs. */
const MAX_UNANSWERED = 20;

export interface Check {
  readonly grading?: GradingProgress;
  /** `of` is the scenario that the grade applies to. Any later edit makes the grade stale. */
  readonly graded?: { readonly grade: Grade; readonly of: Scenario };
}

export const useCheck = createJob<Check>({});

/** The failing run on display (`as`) and the learner's own scenario that it replaced (`own`). */
let shown: ShownFailure | undefined;

interface ShownFailure {
  readonly as: Scenario;
  readonly own: Scenario;
  readonly opening: number;
  /** The model checker found the failing run. */
  readonly isOrder: boolean;
}

/** The current exercise, if any, and the id of the run that answers it. */
let opened: { readonly opening: number; readonly run: string; readonly exercise: Exercise | undefined } | undefined;

/**
 * The exercise as it was first opened. Later edits to its claims are ignored, and it still applies if the learner
 * deletes the task from the code.
 */
export function currentExercise(): Result<Exercise, string> {
  const { simulation, opening, lineage } = session.getState();
  const run = workOf(lineage).id;
  const own = exerciseOf(simulation.scenario);
  if (opened?.opening !== opening) opened = { opening, run, exercise: keptExercise(run) };
  const { exercise } = opened;
  const isOther = own.ok && own.value.task.text !== exercise?.task.text;
  if (isOther) setExercise();
  // The run has a new id if it has replaced another, or if another tab has taken over its record.
  else if (exercise !== undefined && opened.run !== run) rememberExercise(run, exercise);
  return opened.exercise === undefined ? own : ok(opened.exercise);
}

function rememberExercise(run: string, exercise: Exercise): void {
  opened = { opening: session.getState().opening, run, exercise };
  const text = printText(exercise.scenario, exercise.protocol);
  writeWork(EXERCISES, () => [{ run, text }, ...keptExercises().filter((one) => one.run !== run)], { asks: false });
  if (keptExercises().length > MAX_UNANSWERED) savedIds().then(forgetUnanswered, () => {});
}

/** Opening an exercise stores it, and most are only looked at. */
function forgetUnanswered(saved: ReadonlySet<string>): void {
  const needed = () => keptExercises().filter(({ run }, age) => age < MAX_UNANSWERED || saved.has(run));
  writeWork(EXERCISES, needed, { asks: false });
}

function keptExercise(run: string): Exercise | undefined {
  const known = keptExercises().find((one) => one.run === run);
  const scenario = known && parseScenario(known.text, loaded);
  const exercise = scenario?.ok ? exerciseOf(scenario.value) : undefined;
  return exercise?.ok ? exercise.value : undefined;
}

/** For exercise authors: makes the claims in the editor the exercise's claims. */
export function setExercise(): void {
  const { simulation, lineage } = session.getState();
  const exercise = exerciseOf(simulation.scenario);
  if (exercise.ok) rememberExercise(workOf(lineage).id, exercise.value);
  useCheck.reset();
}

export function startAgain(): void {
  const exercise = currentExercise();
  if (!exercise.ok) return;
  shown = undefined;
  session.replace(exercise.value.scenario, exercise.value.protocol, strings.startTheExerciseAgain);
  useCheck.reset();
}

/** The learner's answer, even while a failing run is displayed instead. */
export function ownWork(): Scenario {
  const { simulation, opening } = session.getState();
  const { scenario } = simulation;
  const failing = shown?.opening === opening ? shown : undefined;
  const before = hasHold(scenario) ? beforeMoves(failing) : undefined;
  if (before !== undefined) {
    // An order from the search has only the operations that it needs, and ends after its last move.
    const { seed, faults, workload, duration, model, notes } = before;
    return { ...scenario, seed, faults, workload, duration, model, notes };
  }
  if (failing === undefined || !isSameRun(scenario, failing.as)) return scenario;
  return { ...scenario, seed: failing.own.seed, faults: failing.own.faults };
}

/**
 * The scenario that the displayed moves replaced, or undefined if the moves are the learner's answer. `failing` is lost
 * on reload.
 */
function beforeMoves(failing: ShownFailure | undefined): Scenario | undefined {
  if (failing?.isOrder) return failing.own;
  const exercise = currentExercise();
  if (!exercise.ok || exercise.value.task.verify === undefined) return undefined;
  const { task, scenario } = exercise.value;
  return task.may.includes('faults') || hasHold(scenario) ? undefined : scenario;
}

function hasHold({ faults }: Scenario): boolean {
  return faults.some(({ kind }) => kind === 'hold');
}

function isSameRun(a: Scenario, b: Scenario): boolean {
  return (
    a.seed === b.seed &&
    a.faults.length === b.faults.length &&
    a.faults.every((one, index) => isSameLine(one, b.faults[index]))
  );
}

export function checkWork(): Promise<void> {
  const own = ownWork();
  const exercise = currentExercise();
  return useCheck.start(async (signal, report) => {
    if (!exercise.ok) throw new Error(exercise.error);
    const answer = answerOf(exercise.value, own);
    if (!answer.ok) throw new Error(answer.error);
    const { simulation, opening } = session.getState();
    const unsubscribe = session.subscribe((state) => state.opening !== opening && useCheck.reset());
    signal.addEventListener('abort', unsubscribe);
    const onProgress = (grading: GradingProgress) => report({ grading });
    onProgress({ done: 0, runs: exercise.value.task.runs?.seeds ?? 1 });
    const grade = await startGrader(exercise.value, { signal, onProgress })(answer.value);
    // If the learner typed during the check, keep that edit on screen. The grade applies to the earlier version.
    const isEdited = !isSameScenario(session.getState().simulation.scenario, simulation.scenario);
    if (!isEdited) showGrade(grade, own);
    const { scenario } = isEdited ? simulation : session.getState().simulation;
    report({ graded: { grade, of: scenario } });
  });
}

/** Shows the failing run with the learner's code, or restores the learner's run if nothing failed. Undoable. */
export function showGrade({ failures: [failure], orders }: Grade, own: Scenario): void {
  const { simulation, opening, lineage } = session.getState();
  const { protocol } = subjectOf(own);
  if (failure === undefined) {
    if (!isSameScenario(own, simulation.scenario))
      session.replace(own, protocol, backToYourRun, { lineage, isReplaced: true });
    shown = undefined;
    return;
  }
  const { code: _, ...run } = failure.scenario;
  const scenario: Scenario = { ...run, ...(own.code === undefined ? {} : { code: own.code }) };
  // The code goes on in the failing run. A record for every check would crowd the list of saved runs.
  const losesWork = hasOwnSettings(simulation.scenario, shown?.opening === opening ? shown.as : undefined);
  shown = { as: scenario, own, opening, isOrder: orders?.kind === 'broken' };
  session.replace(scenario, protocol, showTheRunThatFails, {
    lineage: losesWork ? newLineage() : lineage,
    isReplaced: true,
  });
  session.stop(failure.at ?? scenario.duration);
  // The moves of an order add a tab, which must not replace the task and its verdict.
  if (shown.isOrder) useUi.setState({ tab: 'code' });
}

/** Whether the learner has changed more than the code, in the exercise's run or in a `failing` one. */
function hasOwnSettings(own: Scenario, failing: Scenario | undefined): boolean {
  const exercise = currentExercise();
  if (!exercise.ok) return true;
  const { scenario, protocol } = exercise.value;
  return [scenario, failing ?? scenario].every(
    (given) => printSettings(own, protocol) !== printSettings(given, protocol),
  );
}
