/** The state of the grading page. Answers are graded one at a time, in a worker. */

import * as v from 'valibot';
import { createStore } from 'zustand/vanilla';
import * as strings from '#strings/grade.ts';
import { linesOf } from '../../../core/base/lines.ts';
import { readJson } from '../../../core/base/read-json.ts';
import { fail, ok, type Result } from '../../../core/base/result.ts';
import { LINK_START } from '../../../core/scenario/repair/repair-link.ts';
import { WorkerError } from '../../../scheduling/worker.ts';
import { problemText } from '../../../store/in-english.ts';
import { readScenarioFile } from '../../../store/read-scenario-file.ts';
import { hasSheet } from '../../../teach/answers/answer-sheet.ts';
import { answersIn, type HandedIn, MAX_LIST_BYTES, unreadable } from '../../../teach/grade/class-list.ts';
import { type Answer, type Exercise, readAnswer, readExercise } from '../../../teach/grade/exercise.ts';
import type { Graded } from '../../../teach/grade/grade-table.ts';
import { type Draft, dropDraft, holdDraft, keepDraft, resumeDraft } from '../../base/browser/drafts.ts';
import { createJob, failureText } from '../../base/workers/job.ts';
import { collect } from '../../tools/class-answers/collected.ts';
import { type Grader, startGrader } from '../../tools/exercises/grader.ts';

const MAX_ANSWERS = 1_000;

/**
 * Identifies the draft that stores the exercise and the answers. Each tab has its own draft, because two tabs may grade
 * different exercises.
 */
const INPUTS = { kind: 'grading', subject: '' } as const;
const inputsSchema = v.object({
  exerciseText: v.optional(v.string()),
  handedIn: v.pipe(
    v.array(v.object({ name: v.string(), text: v.string(), problem: v.exactOptional(v.string()) })),
    v.maxLength(MAX_ANSWERS),
  ),
});

export interface Row extends Graded {
  /** Undefined if the answer cannot run. */
  readonly answer: Answer | undefined;
  /** Repairs made to the answer's link, and warnings about its text. */
  readonly warnings: readonly string[];
}

interface Grading {
  readonly exerciseText?: string | undefined;
  readonly exercise: Result<Exercise, string> | undefined;
  readonly handedIn: readonly HandedIn[];
  /** The answers graded so far. */
  readonly rows: readonly Row[];
  readonly note: string;
}

const EMPTY: Grading = { exercise: undefined, handedIn: [], rows: [], note: '' };
export const grading = createStore<Grading>(() => stateOf(resumeDraft(INPUTS)));

function stateOf(draft: Draft | undefined): Grading {
  const json = readJson(draft?.text ?? '');
  const stored = v.safeParse(inputsSchema, json.ok && json.value);
  return { ...EMPTY, ...(stored.success && stored.output) };
}

grading.subscribe(({ exerciseText, handedIn }, before) => {
  if (exerciseText === before.exerciseText && handedIn === before.handedIn) return;
  if (!exerciseText && handedIn.length === 0) return dropDraft(INPUTS);
  keepDraft({ ...INPUTS, text: JSON.stringify({ exerciseText, handedIn }) });
});

const job = createJob({});
job.subscribe(({ status, error }) => status === 'failed' && grading.setState({ note: error }));

/** Switches to the exercise and answers of another draft. The previous ones stay stored as a draft. */
export function showDraft(draft: Draft): void {
  job.stop();
  holdDraft(draft);
  grading.setState(stateOf(draft), true);
}

/** After a reload, grades the stored answers again. */
export async function resumeGrading(): Promise<void> {
  const { exerciseText, exercise } = grading.getState();
  if (exerciseText !== undefined && exercise === undefined) await chooseExercise(exerciseText);
}

export async function chooseExercise(text: string): Promise<void> {
  job.stop();
  const exercise = await readExercise(text);
  grading.setState({ exerciseText: text, exercise, rows: [] });
  await gradeAll();
}

export async function chooseExerciseFile(file: File): Promise<void> {
  const text = await readLimited(file);
  if (text.ok) return chooseExercise(text.value);
  job.stop();
  grading.setState({ exerciseText: undefined, exercise: text, rows: [] });
}

export async function addAnswers(added: readonly HandedIn[]): Promise<void> {
  const { handedIn } = grading.getState();
  const all = [...handedIn, ...added];
  const note = all.length > MAX_ANSWERS ? strings.onlyTheFirstAnswersAre(MAX_ANSWERS) : '';
  grading.setState({ handedIn: all.slice(0, MAX_ANSWERS), note: added.length === 0 ? strings.noAnswersFound : note });
  if (job.getState().status !== 'running' || handedIn.length === grading.getState().rows.length) await gradeAll();
}

export function addLinks(links: string): Promise<void> {
  return addTexts([{ name: strings.answer, text: ok(links) }]);
}

export async function addFiles(files: readonly File[]): Promise<void> {
  const sorted = files.filter(({ name }) => !name.startsWith('.')).sort((a, b) => (a.name < b.name ? -1 : 1));
  await addTexts(await Promise.all(sorted.map(async (file) => ({ name: file.name, text: await readLimited(file) }))));
}

/** Answers to lessons and homework go to their own table. */
async function addTexts(
  texts: readonly { readonly name: string; readonly text: Result<string, string> }[],
): Promise<void> {
  const withSheets = texts.flatMap(({ text }) => (text.ok && hasSheet(text.value) ? text.value : []));
  const answers = texts.flatMap(({ name, text }) => {
    if (!text.ok) return unreadable(name, text.error);
    if (!hasSheet(text.value)) return answersIn(name, text.value);
    const others = linesOf(text.value)
      .map((line) => (hasSheet(line) ? '' : line))
      .join('\n');
    return LINK_START.test(others) ? answersIn(name, others) : [];
  });
  if (withSheets.length === 0) return addAnswers(answers);
  const graded = answers.length > 0 && addAnswers(answers);
  grading.setState({ note: strings.collectedBelow(strings.whoSolvedWhat) });
  await Promise.all([graded, collect(withSheets.join('\n'))]);
}

async function readLimited(file: File): Promise<Result<string, string>> {
  if (file.size > MAX_LIST_BYTES) return fail(strings.isTooLarge(file.name, MAX_LIST_BYTES / 2 ** 20));
  const read = await readScenarioFile(file);
  return read.ok ? ok(read.value.text) : read;
}

export function clearAnswers(): void {
  job.stop();
  grading.setState({ handedIn: [], rows: [], note: '' });
}

async function gradeAll(): Promise<void> {
  job.stop();
  const { exercise, handedIn, rows } = grading.getState();
  if (exercise?.ok !== true || rows.length === handedIn.length) return;
  await job.start(async (signal) => {
    const grader = startGrader(exercise.value, { signal });
    while (!signal.aborted) {
      const { handedIn, rows } = grading.getState();
      const next = handedIn[rows.length];
      if (next === undefined) return;
      const row = await gradeAnswer(exercise.value, next, grader);
      if (!signal.aborted) grading.setState({ rows: [...rows, row] });
    }
  });
}

async function gradeAnswer(exercise: Exercise, { name, text, problem }: HandedIn, grader: Grader): Promise<Row> {
  const warnings: string[] = [];
  const answer =
    problem === undefined
      ? await readAnswer(exercise, text, (warning) => warnings.push(problemText(warning)))
      : fail(problem);
  if (!answer.ok) return { name, grade: answer.error, ignored: [], answer: undefined, warnings };
  const grade = await grader(answer.value).catch((error) => {
    // A worker failure must not count against the answer.
    if (error instanceof WorkerError) throw error;
    return failureText(error);
  });
  return { name, grade, ignored: answer.value.ignored, answer: answer.value, warnings };
}
