/** Grades a sheet of homework that was handed in. */

import { withoutARun } from '#strings/practice-page.ts';
import type { Pieces } from '../../core/base/pieces.ts';
import { type Homework, homeworkAddress, questionAddress, readPlace, topicsOf } from '../practice/addresses.ts';
import { answerWords } from '../practice/answers.ts';
import { askedCells, cellText, splitCells } from '../practice/exam/cells.ts';
import { gradeAnswer, homeworkName, homeworkQuestions } from '../practice/homework.ts';
import type { Question } from '../practice/question.ts';
import type { QuestionSet } from '../practice/question-set.ts';
import { loadTopics } from '../practice/topics.ts';
import type { AnswerSheet, SheetStep } from './sheet-schema.ts';

export const SKIPPED = { solved: false, given: '', unmarked: 'skipped' } as const;

/**
 * Computes the grades from the seed, the name and the answers, and calls `onStep` before each.
 * An answer to another question keeps its grade, unchecked.
 */
export async function gradeSheet(
  sheet: AnswerSheet,
  finish: (work: Pieces<SheetStep>) => SheetStep | Promise<SheetStep>,
  onStep?: (step: number, count: number) => void,
): Promise<AnswerSheet> {
  const place = readPlace(sheet.homework ?? '');
  const homework = place.ok && place.value.page === 'homework' ? place.value : undefined;
  const topics = homework && (await loadTopics(topicsOf(homework)));
  const questions = homework && topics && homeworkQuestions(topics, homework, sheet.learner);
  const count = homework?.count ?? sheet.steps.length;
  const steps: SheetStep[] = [];
  for (let step = 1; step <= count; step += 1) {
    onStep?.(step, count);
    const own = sheet.steps.find((one) => one.step === step);
    if (own?.question === undefined) steps.push({ step, ...SKIPPED });
    else steps.push(await finish(gradeStep(own, questions, homework)));
  }
  return { ...sheet, lesson: homework ? homeworkName(homework, ' ') : sheet.lesson, steps };
}

function* gradeStep(
  { step, question, given, solved, partial }: SheetStep,
  questions: QuestionSet | undefined,
  homework: Homework | undefined,
): Pieces<SheetStep> {
  const drawn = questions && (yield* questions.at(step - 1));
  if (drawn === undefined || drawn.id !== question) return { step, question, given, solved, partial };
  const address = homework?.diagram
    ? homeworkAddress(homework, 'teach')
    : questionAddress(drawn.protocol.id, drawn, false);
  const graded = gradeAnswer(drawn, given);
  const words = drawn.exam && !graded.solved && { wrong: wrongParts(drawn, given) };
  return { step, ...graded, checked: { key: drawn.answer, address, ...words } };
}

/** Of an answer that is not fully right: the cells of a table that differ from the key, or else the verdict. */
function wrongParts({ form, answer }: Question, given: string): Record<'given' | 'key', string>[] {
  if (form.kind === 'table')
    return askedCells(form.tables).flatMap(({ label, takes }, place) => {
      const own = cellText(splitCells(given)[place], takes);
      const key = cellText(splitCells(answer)[place], takes);
      return own === key ? [] : { given: `${label}: ${own}`, key };
    });
  const own = answerWords(form, given);
  const key = answerWords(form, answer);
  return [{ given: own === key ? withoutARun(own) : own, key }];
}
