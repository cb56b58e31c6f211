/** Drives a lesson: moves between steps, checks answers, and opens each step's run in the session. */

import * as strings from '#strings/lessons.ts';
import { present } from '../../../core/base/assert.ts';
import { isSame } from '../../../core/base/is-same.ts';
import type { Scenario } from '../../../core/model/scenario.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { newLineage } from '../../../store/lineage.ts';
import { keyOfStep } from '../../../teach/lesson/ids.ts';
import { idOfStep, placeOfStep, stepIds } from '../../../teach/lesson/step-ids.ts';
import { originOf } from '../../../teach/lesson/step-run.ts';
import { questionTimeOf, startOf } from '../../../teach/lesson/step-times.ts';
import { truthOf } from '../../../teach/lesson/truth.ts';
import { subjectOf } from '../../document/catalog/read-subject.ts';
import { isBegun, mergeProgress, NO_PROGRESS, type Progress } from '../../document/open/lesson-progress.ts';
import { getOpen, showLesson } from '../../document/open/open.ts';
import type { Answering, FoundLesson, OpenLesson } from '../../document/open/open-lesson.ts';
import { replaceAddress } from '../../document/open/replace-address.ts';
import { session } from '../../document/session/session.ts';
import { closePopover, useUi } from '../../document/session/ui.ts';
import { whenWhole } from '../../document/session/when-whole.ts';
import { isInCourse } from '../lms/in-course.ts';
import { addressOf } from './lesson-address.ts';
import { sameAnswer, targetOf } from './picked-answer.ts';
import { endStretch, playStretch } from './play-stretch.ts';
import { pointTo } from './point-to.ts';
import { isTaskOpen, questionsIn, type Revealed, withRevealed } from './reveal.ts';
import { laterQuestion, spotlightOf, whatIfChoice } from './spotlight.ts';
import { stepScenario } from './step-scenario.ts';
import {
  attemptKey,
  attemptsAt,
  chooseAttempt,
  currentAttempt,
  readAttempts,
  writeProgress,
} from './stored-progress.ts';

/**
 * Opens a lesson at `step` (from 0) or where the learner left off, or returns an error message. Its protocols must be
 * loaded. `known` is progress that a host page, such as an LMS, has stored.
 */
export function openLesson(found: FoundLesson, step?: number, known?: Progress): string | undefined {
  return showAttempt({ ...found, attempt: currentAttempt(found.name) }, step, known);
}

type Attempt = FoundLesson & Pick<OpenLesson, 'attempt'>;

function showAttempt(found: Attempt, step?: number, known?: Progress): string | undefined {
  const progress = known ?? storedProgress(found) ?? NO_PROGRESS;
  const resumeAt = progress === NO_PROGRESS ? 0 : placeOfStep(stepIds(found.lesson), progress.step + 1);
  return showStep(found, progress, step ?? resumeAt);
}

/** Opens the first step with no answers. Those given so far stay stored as an attempt of their own. */
export function startAgain(): void {
  const open = getOpen().lesson;
  if (open === undefined) return;
  const next = Math.max(open.attempt, ...attemptsAt(open.name).map(({ attempt }) => attempt)) + 1;
  const attempt = isBegun(refreshProgress(open)) ? next : open.attempt;
  writeProgress(open.name, NO_PROGRESS, attempt);
  goToAttempt(attempt);
}

/** Continues an attempt at the open lesson where it was left. */
export function goToAttempt(attempt: number): void {
  const open = getOpen().lesson;
  if (open === undefined) return;
  chooseAttempt(open.name, attempt);
  showError(showAttempt({ ...open, attempt }));
  replaceAddress(addressOf(open.name, idOfStep(open.lesson, getOpen().lesson?.step ?? 0)));
}

/** Going past the last step finishes the lesson. Later steps tell the answers of the questions that are passed. */
export function goToStep(step: number): void {
  const open = getOpen().lesson;
  if (open === undefined) return;
  const isOver = step >= open.lesson.steps.length;
  const id = idOfStep(open.lesson, Math.min(step, open.lesson.steps.length - 1));
  const progress = changeProgress(open, (before) => ({
    ...withRevealed(before, open.lesson, questionsIn(open.step, step)),
    finished: before.finished || isOver,
    step: id - 1,
  }));
  if (isOver) goToPlace('end');
  else showError(showStep(open, progress, step));
  replaceAddress(addressOf(open.name, id));
}

export function goToPlace(place: OpenLesson['place']): void {
  closePopover();
  update({ place });
}

/** Restores the step's original run. */
export function restoreStep(): void {
  const open = getOpen().lesson;
  if (open !== undefined) showStep(open, open.progress, open.step, open.place);
}

/** Only the first answer is saved, and none while presenting. */
export function answer(given: string): void {
  const open = getOpen().lesson;
  if (open === undefined) return;
  const key = keyOfStep(open.lesson, open.step);
  if (!getOpen().isPresenting)
    changeProgress(open, (before) =>
      Object.hasOwn(before.answers, key) ? before : { ...before, answers: { ...before.answers, [key]: given } },
    );
  check(given, false);
}

/** Reveals the correct answer and plays it. */
export function showAnswer(): void {
  check(getOpen().lesson?.answering.given, true);
}

export function tryAgain(): void {
  const open = getOpen().lesson;
  const question = open?.lesson.steps[open.step]?.question;
  awaitAnswer({ status: 'waiting' });
  if (question !== undefined && 'pick' in question) session.select(undefined);
}

/** Restores the step's run if it was replaced, and pauses it at the question. */
function awaitAnswer(answering: Answering): void {
  const open = getOpen().lesson;
  const shown = open?.lesson.steps[open.step];
  if (open === undefined || shown === undefined) return;
  const stretch = { from: startOf(open.lesson, open.step), until: questionTimeOf(open.lesson, open.step) };
  if (!isSameScenario(session.getState().simulation.scenario, open.scenario)) {
    session.open(open.scenario, subjectOf(open.scenario).protocol, stretch.until);
    pointTo(shown);
  }
  update({ answering, stretch, scenario: session.getState().simulation.scenario });
  playStretch(stretch, shown.look.speed);
}

/** Checks an answer once the run is fully computed. `tells` shows the correct answer even after a wrong one. */
function check(given: string | undefined, tells: boolean): void {
  const answering = { status: 'checking', given } as const;
  awaitAnswer(answering);
  const asked = getOpen().lesson;
  const question = asked?.lesson.steps[asked.step]?.question;
  if (asked === undefined || question === undefined) return;
  const key = keyOfStep(asked.lesson, asked.step);
  // On the wall no answer is saved, and even a wrong one rules out a choice.
  reveal(questionsIn(asked.step, asked.step + 1));
  whenWhole((run) => {
    const open = getOpen().lesson;
    if (open?.lesson !== asked.lesson || open.attempt !== asked.attempt) return;
    const truth = truthOf(question, run);
    const isRight =
      given !== undefined &&
      truth !== undefined &&
      ('pick' in question ? sameAnswer(question.pick, given, truth, run.trace) : given === truth);
    // The LMS may have supplied an earlier answer in the meantime.
    if (isRight && open.progress.answers[key] === given && !open.progress.revealed.includes(key))
      changeProgress(open, (before) =>
        before.right.includes(key) ? before : { ...before, right: [...before.right, key] },
      );
    if (open.answering !== answering) return;
    if (isRight || tells || given === undefined || truth === undefined)
      playAnswer(open, { status: 'told', given, truth, isRight });
    else playWhatIf({ ...open, answering: { status: 'wrong', given } });
  });
}

function playAnswer(open: OpenLesson, answering: Answering & { readonly status: 'told' }): void {
  const { look, question } = open.lesson.steps[open.step] ?? {};
  // If the step has no end time, play on, but stop before the answer to a later question.
  const later = laterQuestion(open);
  const next = later === undefined ? undefined : questionTimeOf(open.lesson, later);
  const until = look?.until ?? (next !== undefined && next > (open.stretch.until ?? 0) ? next : undefined);
  const stretch = { ...open.stretch, until };
  update({ answering, stretch });
  if (question !== undefined && 'pick' in question && answering.truth !== undefined)
    session.select(targetOf(question.pick, answering.truth));
  playStretch(stretch, look?.speed);
}

/** Plays the what-if run of a wrong choice, if the lesson has one. */
function playWhatIf(open: OpenLesson): void {
  const { answering, lesson, step } = open;
  const choice = whatIfChoice(open);
  if (choice?.run === undefined) return update({ answering });
  const read = stepScenario(lesson, step, choice.run);
  if (!read.ok) {
    update({ answering });
    return showError(strings.theRunOfStepCannot(step + 1, read.error));
  }
  const stretch = { from: choice.at ?? questionTimeOf(lesson, step), until: choice.until };
  session.open(read.value.scenario, read.value.protocol, stretch.from);
  update({ answering, stretch });
  playStretch(stretch, undefined);
}

export function taskDone(): void {
  const open = getOpen().lesson;
  if (open === undefined) return;
  const key = keyOfStep(open.lesson, open.step);
  changeProgress(open, (before) => (isTaskOpen(before, key) ? { ...before, tasks: [...before.tasks, key] } : before));
}

/** Records that answers of a lesson, by default the open one, were given away. */
export function reveal(revealed: Revealed, found: FoundLesson | undefined = getOpen().lesson): void {
  if (found !== undefined) changeProgress(found, (before) => withRevealed(before, found.lesson, revealed));
}

/** Shows the task's solution; the learner's attempt stays saved. From then on the task earns no points. */
export function showSolution(): void {
  const open = getOpen().lesson;
  const solved = open && solutionOf(open);
  if (open === undefined || solved === undefined) return;
  reveal((step, kind) => kind === 'task' && step === open.step);
  session.edit(() => solved, strings.editToSolution, { isExact: true, lineage: newLineage() });
}

export function solutionOf(open: OpenLesson): Scenario | undefined {
  const solution = open.lesson.steps[open.step]?.task?.solution;
  const solved = solution && stepScenario(open.lesson, open.step, solution);
  return solved?.ok ? solved.value.scenario : undefined;
}

/** Takes in what other tabs have done in this lesson. */
export function refreshProgress(found: FoundLesson): Progress {
  return changeProgress(found, (before) => before);
}

function storedProgress({ name, attempt }: Pick<Attempt, 'name' | 'attempt'>): Progress | undefined {
  return isInCourse() ? undefined : readAttempts()[attemptKey(name, attempt)];
}

/** Starts from the stored record, because another tab may have answered or revealed a question. */
function changeProgress({ name }: FoundLesson, change: (before: Progress) => Progress): Progress {
  const open = getOpen().lesson;
  const own = open?.name === name ? open.progress : NO_PROGRESS;
  const attempt = open?.name === name ? open.attempt : currentAttempt(name);
  const stored = storedProgress({ name, attempt });
  const before = stored === undefined ? own : mergeProgress(stored, own);
  const progress = change(before);
  if (progress !== before && !isInCourse()) writeProgress(name, progress, attempt);
  if (open?.name === name && !isSame(progress, own)) update({ progress });
  return progress;
}

/** Also updates the highlights here, because the workbench may render before the story's code has loaded. */
function update(change: Partial<OpenLesson>, before = getOpen().lesson): void {
  if (before === undefined) return;
  const open = { ...before, ...change };
  useUi.setState(spotlightOf(open, session.getState().simulation));
  showLesson(open);
}

function showStep(
  { name, lesson, next, attempt }: Attempt,
  progress: Progress,
  wanted: number,
  place: OpenLesson['place'] = 'story',
): string | undefined {
  const step = Math.min(Math.max(wanted, 0), lesson.steps.length - 1);
  const shown = present(lesson.steps[step], 'step of the lesson');
  const parsedRun = stepScenario(lesson, step);
  if (!parsedRun.ok) return strings.theRunOfStepCannot(step + 1, parsedRun.error);
  const open = getOpen().lesson;
  const continuesRun = open?.lesson === lesson && originOf(lesson, open.step) === originOf(lesson, step);
  const stretch = { from: startOf(lesson, step), until: shown.look.until };
  endStretch();
  closePopover();
  // If the step continues the same run, reuse the computed trace.
  if (continuesRun && isSameScenario(session.getState().simulation.scenario, open.scenario)) session.seek(stretch.from);
  else session.open(parsedRun.value.scenario, parsedRun.value.protocol, stretch.from);
  const { scenario } = session.getState().simulation;
  update(
    {},
    { name, lesson, next, attempt, step, progress, scenario, place, stretch, answering: { status: 'waiting' } },
  );
  pointTo(shown);
  const given = getOpen().isPresenting ? undefined : progress.answers[keyOfStep(lesson, step)];
  if (shown.question === undefined) {
    if (stretch.until !== undefined) playStretch(stretch, shown.look.speed);
  } else if (given === undefined) awaitAnswer({ status: 'waiting' });
  else check(given, true);
  return undefined;
}

function showError(error: string | undefined): void {
  if (error !== undefined) session.tell(error);
}
