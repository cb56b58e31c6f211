/** A question or task earns no points once the lab may have given its answer away (docs/classes.md). */
import { keyOfStep } from '../../../teach/lesson/ids.ts';
import type { Lesson } from '../../../teach/lesson/lesson.ts';
import type { Progress } from '../../document/open/lesson-progress.ts';

/** Picks the answers that are given away. `step` counts from 0. */
export type Revealed = (step: number, kind: 'question' | 'task') => boolean;

export const EVERYTHING: Revealed = () => true;

/** The questions from step `first` up to, but not including, `end`. */
export function questionsIn(first: number, end: number): Revealed {
  return (step, kind) => kind === 'question' && first <= step && step < end;
}

export function isQuestionOpen({ answers, revealed }: Progress, key: number): boolean {
  return !Object.hasOwn(answers, key) && !revealed.includes(key);
}

export function isTaskOpen({ tasks, shown }: Progress, key: number): boolean {
  return !tasks.includes(key) && !shown.includes(key);
}

/** Returns the same record if no point is lost. */
export function withRevealed(progress: Progress, lesson: Lesson, isRevealed: Revealed): Progress {
  const revealed: number[] = [];
  const shown: number[] = [];
  for (const [step, { question, task }] of lesson.steps.entries()) {
    const key = keyOfStep(lesson, step);
    if (question && isRevealed(step, 'question') && isQuestionOpen(progress, key)) revealed.push(key);
    if (task?.solution && isRevealed(step, 'task') && isTaskOpen(progress, key)) shown.push(key);
  }
  if (revealed.length + shown.length === 0) return progress;
  return { ...progress, revealed: [...progress.revealed, ...revealed], shown: [...progress.shown, ...shown] };
}
