import { readdirSync, statSync } from 'node:fs';
import { basename, join } from 'node:path';
import { BYTE_ORDER_MARK, type Separator } from '../../../core/base/csv.ts';
import { fail } from '../../../core/base/result.ts';
import { MAX_JSON_BYTES } from '../../../core/scenario/limits.ts';
import { answersIn, type HandedIn, MAX_LIST_BYTES, unreadable } from '../../../teach/grade/class-list.ts';
import { type Exercise, readAnswer, readExercise } from '../../../teach/grade/exercise.ts';
import { gradeAnswer } from '../../../teach/grade/grade-answer.ts';
import { type Graded, toCsv } from '../../../teach/grade/grade-table.ts';
import { asInput, InputError } from '../../api/input-error.ts';
import { atMost } from '../arguments.ts';
import { type Command, EXIT } from '../command.ts';
import { gradeHomework, homeworkIn } from '../grade-homework.ts';
import { nameOf, readScenarioFile, STDIN } from '../read-file.ts';
import { showProgress, warn } from '../stderr.ts';
import { isOutputFile, writeOut } from '../write-out.ts';
import { fileError } from '../wrong-file.ts';

const MAX_ARGUMENTS = 10_000;

export const command: Command = {
  usage: ['EXERCISE ANSWER… [--csv FILE] [--semicolons]'],
  notes: [
    'EXERCISE is a file with a scenario that has a task. ANSWER is a file, a folder of files,',
    'or a list of names and links. One of them may be - for standard input.',
    'For homework, EXERCISE is a file with its link, and the answers are those that were handed in.',
    'Prints CSV, one row for each answer. Exit code: 0 whatever the marks, 2 bad input.',
  ],
  options: {
    csv: { value: 'FILE', help: 'write the table to a file, marked as UTF-8 for spreadsheets' },
    semicolons: { help: 'write semicolons and decimal commas, as Excel expects in German or Spanish' },
  },
  async run({ positionals, values }) {
    const [exerciseFile, ...paths] = atMost(MAX_ARGUMENTS, positionals);
    if (exerciseFile === undefined || paths.length === 0)
      throw new InputError('name the exercise, then its answers: files, folders, or lists of links');
    const read = await readScenarioFile(exerciseFile, MAX_JSON_BYTES);
    if (!read.ok) throw await fileError(exerciseFile, ['scenario', 'link', 'unknown'], read.error);
    const homework = await homeworkIn(read.value.text);
    const separator = values.semicolons === true ? ';' : ',';
    const table = homework
      ? await gradeHomework(homework, paths.flatMap(filesAt), separator)
      : await gradeAll(await loadExercise(exerciseFile, read.value.text), paths.flatMap(filesAt), separator);
    writeOut((isOutputFile(values.csv) ? BYTE_ORDER_MARK : '') + table, values.csv, 'csv');
    return EXIT.ok;
  },
};

async function loadExercise(file: string, text: string): Promise<Exercise> {
  const exercise = await readExercise(text, (warning) => warn(warning, nameOf(file)));
  if (!exercise.ok) throw await fileError(file, ['scenario', 'link'], `${nameOf(file)}: ${exercise.error}`);
  return exercise.value;
}

async function gradeAll(exercise: Exercise, files: readonly string[], separator: Separator): Promise<string> {
  const rows: Graded[] = [];
  for (const file of files)
    for (const answer of await answersOf(file))
      rows.push(await grade(exercise, answer, `Grading answer ${rows.length + 1}`));
  return toCsv(rows, separator);
}

async function grade(exercise: Exercise, { name, text, problem }: HandedIn, label: string): Promise<Graded> {
  const answer =
    problem === undefined ? await readAnswer(exercise, text, (warning) => warn(warning, name)) : fail(problem);
  if (!answer.ok) return { name, grade: answer.error, ignored: [] };
  const grading = gradeAnswer(exercise, answer.value);
  for (;;) {
    showProgress(label);
    const step = grading.next();
    if (step.done === true) return { name, grade: step.value, ignored: answer.value.ignored };
  }
}

/** A path that does not exist is bad input. */
function filesAt(path: string): readonly string[] {
  return asInput(path, 'read', () => {
    if (path === STDIN || !statSync(path).isDirectory()) return [path];
    return readdirSync(path)
      .filter((name) => !name.startsWith('.'))
      .sort()
      .map((name) => join(path, name))
      .filter((file) => statSync(file, { throwIfNoEntry: false })?.isDirectory() !== true);
  });
}

/** A file that holds no text is one learner's problem, and gets a row. */
async function answersOf(file: string): Promise<readonly HandedIn[]> {
  const name = basename(nameOf(file));
  const read = await readScenarioFile(file, MAX_LIST_BYTES);
  const answers = read.ok ? answersIn(name, read.value.text) : [unreadable(name, read.error)];
  if (answers.length === 0) warn({ path: '', message: 'the list has no learners' }, nameOf(file));
  return answers;
}
