/** Homework: each student's own questions, and their marks. */

import type { Pieces } from '../../core/base/pieces.ts';
import type { Homework } from './addresses.ts';
import { drawSheet } from './draw.ts';
import type { Question } from './question.ts';
import { type PracticeTopic, withKinds } from './topics.ts';

/** A first answer. */
export interface Marked {
  /** The id of its question. */
  readonly question: string;
  readonly given: string;
  readonly solved: boolean;
}

/** A name gives the same questions however its capitals, accents and spaces are typed. */
export function studentKey(name: string): string {
  const plain = name.normalize('NFKD').replace(/[\u0300-\u036f]|\p{Cf}/gu, '');
  return plain.toLowerCase().trim().replace(/\s+/g, ' ');
}

/** undefined if the topic lacks one of the homework's kinds. */
export function drawHomework(
  topic: PracticeTopic,
  homework: Homework,
  name: string,
): Pieces<readonly Question[]> | undefined {
  const chosen = withKinds(topic, homework.kinds);
  return chosen && drawSheet(chosen, homework.seed, homework.count, `student/${studentKey(name)}`);
}

/** Whether the answer is right; undefined if it was given to another question. */
export function isRight(
  question: Question | undefined,
  { question: id, given }: Omit<Marked, 'solved'>,
): boolean | undefined {
  return question?.id === id ? question.answer === given : undefined;
}
