/** Homework as an answer sheet, which is handed in and collected like that of a lesson. */

import { schedule } from '../../../scheduling/scheduler.ts';
import { gradeSheet, SKIPPED } from '../../../teach/answers/grade-sheet.ts';
import type { AnswerSheet } from '../../../teach/answers/sheet-schema.ts';
import { type Homework, homeworkAddress } from '../../../teach/practice/addresses.ts';
import { homeworkName } from '../../../teach/practice/homework.ts';
import type { HomeworkRecord } from './stored-homework.ts';

export function homeworkSheet(homework: Homework, { name, answers }: HomeworkRecord): AnswerSheet {
  const steps = Array.from({ length: homework.count }, (_, place) => ({
    step: place + 1,
    ...(answers[place] ?? SKIPPED),
  }));
  return { lesson: homeworkName(homework, ' '), learner: name, homework: homeworkAddress(homework), steps };
}

/** Grades it without blocking the page. */
export function gradeAgain(sheet: AnswerSheet, onStep?: (step: number, count: number) => void): Promise<AnswerSheet> {
  return gradeSheet(sheet, (work) => schedule(work, { priority: 'high' }), onStep);
}
