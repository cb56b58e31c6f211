/** Homework as an answer sheet, which is handed in and collected like that of a lesson. */

import { schedule } from '../../../scheduling/scheduler.ts';
import { type Homework, homeworkAddress, questionAddress, readPlace } from '../../../teach/practice/addresses.ts';
import { drawHomework } from '../../../teach/practice/homework.ts';
import { loadPractice } from '../../../teach/practice/topics.ts';
import type { AnswerSheet } from './sheet-schema.ts';
import type { HomeworkRecord } from './stored-homework.ts';

const SKIPPED = { solved: false, given: '', unmarked: 'skipped' } as const;

export function homeworkSheet(homework: Homework, { name, answers }: HomeworkRecord): AnswerSheet {
  const steps = Array.from({ length: homework.count }, (_, place) => ({
    step: place + 1,
    ...(answers[place] ?? SKIPPED),
  }));
  return { lesson: titleOf(homework), learner: name, homework: homeworkAddress(homework), steps };
}

/** It names the table, so it is the same in every language. */
function titleOf({ topic, seed }: Homework): string {
  return `${topic} ${seed}`;
}

/** Computes the marks from the seed, the name and the answers. An answer to another question keeps its mark, unchecked. */
export async function markAgain(sheet: AnswerSheet): Promise<AnswerSheet> {
  const place = readPlace(sheet.homework ?? '');
  const homework = place.ok && place.value.page === 'homework' ? place.value : undefined;
  const topic = homework && (await loadPractice(homework.topic));
  const work = homework && topic && drawHomework(topic, homework, sheet.learner);
  const questions = work ? await schedule(work, { priority: 'high' }) : [];
  const steps = Array.from({ length: homework?.count ?? sheet.steps.length }, (_, place) => {
    const own = sheet.steps.find(({ step }) => step === place + 1);
    if (own?.question === undefined) return { step: place + 1, ...SKIPPED };
    const { step, question, given } = own;
    const drawn = questions[place];
    if (drawn?.id !== question) return { step, question, given, solved: own.solved };
    const address = questionAddress(drawn.protocol.id, drawn, false);
    return { step, question, given, solved: given === drawn.answer, checked: { key: drawn.answer, address } };
  });
  return { ...sheet, lesson: homework ? titleOf(homework) : sheet.lesson, steps };
}
