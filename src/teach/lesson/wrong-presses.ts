/** The reasons for wrong answers to a question that is answered by a press. */
import type { NamedRun } from '../../story/names.ts';
import type { PickQuestion } from './lesson.ts';
import { pressNamed } from './press-names.ts';

/** Stands for every wrong answer that no other line names. */
export const ANY_OTHER = 'any other';

/** `given` has the form that `truthOf` returns. */
export function reasonForPress(question: PickQuestion, given: string, run: NamedRun): string | undefined {
  const { pick, wrong = [] } = question;
  const isGiven = (name: string) => pick !== 'event' && pressNamed(pick, name, run) === given;
  return wrong.find(({ text }) => text.split(',').some(isGiven))?.reason ?? reasonForAnyOther(question);
}

export function reasonForAnyOther({ wrong = [] }: PickQuestion): string | undefined {
  return wrong.find(({ text }) => text === ANY_OTHER)?.reason;
}

/** An empty reason removes the line. */
export function withReasonForAnyOther({ wrong = [], ...question }: PickQuestion, reason: string): PickQuestion {
  const named = wrong.filter(({ text }) => text !== ANY_OTHER);
  const all = reason.trim() === '' ? named : [...named, { text: ANY_OTHER, reason }];
  return all.length === 0 ? question : { ...question, wrong: all };
}
