/** The identities under which answers are saved. They outlast a rewrite that adds steps or reorders choices. */
import type { Choice, ChoiceQuestion, Lesson } from './lesson.ts';
import { MAX_STEPS } from './limits.ts';

/** The key of a step's question and task in saved progress: its id, counted from 0. */
export function keyOfStep({ steps }: Pick<Lesson, 'steps'>, step: number): number {
  return (steps[step]?.id ?? step + 1) - 1;
}

/** A letter, so that an answer stays true when texts are translated. */
export function choiceId({ id }: Pick<Choice, 'id'>, index: number): string {
  return id ?? letterOf(index);
}

export function choiceWithId({ choices }: ChoiceQuestion, id: string | undefined): Choice | undefined {
  return choices.find((choice, index) => choiceId(choice, index) === id);
}

export function letterOf(index: number): string {
  return String.fromCharCode('a'.charCodeAt(0) + index);
}

/** Where the place of a step or choice without an id is the id of another, it gets one that is free. */
export function withFreeIds(lesson: Lesson): Lesson {
  const ids = freeIds(
    lesson.steps.map(({ id }) => id),
    (index) => index + 1,
    MAX_STEPS,
  );
  const steps = lesson.steps.map((step, index) => {
    const { question, task } = step;
    const id = (question ?? task) ? ids[index] : undefined;
    const named = id === undefined ? step : { ...step, id };
    if (question === undefined || 'pick' in question) return named;
    const letters = freeIds(
      question.choices.map((choice) => choice.id),
      letterOf,
      LETTERS,
    );
    const choices = question.choices.map((choice, place) =>
      letters[place] === undefined ? choice : { ...choice, id: letters[place] },
    );
    return { ...named, question: { ...question, choices } };
  });
  return { ...lesson, steps };
}

const LETTERS = 26;

/** undefined: its place serves. New ids come from the far end, where no deleted one has been. */
function freeIds<Id>(
  given: readonly (Id | undefined)[],
  idAt: (index: number) => Id,
  count: number,
): readonly (Id | undefined)[] {
  const taken = new Set(given.map((id, index) => id ?? idAt(index)));
  const free = Array.from({ length: count }, (_, index) => idAt(index)).filter((id) => !taken.has(id));
  return given.map((id, index) => id ?? (given.includes(idAt(index)) ? free.pop() : undefined));
}

/** For each step: the key of its question or task; null: it asks for nothing. */
export function askedKeys(lesson: Pick<Lesson, 'steps'>): readonly (number | null)[] {
  return lesson.steps.map(({ question, task }, step) => ((question ?? task) ? keyOfStep(lesson, step) : null));
}
