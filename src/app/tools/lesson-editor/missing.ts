/** Validates a lesson draft. */
import * as strings from '#strings/lesson-editor.ts';
import type { Lesson, LessonStep, Question, Task } from '../../../teach/lesson/lesson.ts';
import { readLesson } from '../../../teach/lesson/parse-lesson.ts';
import { textOf } from './draft.ts';

/** The first reason why the lesson cannot be tried or shared, if any. */
export function obstacleIn(lesson: Lesson): string | undefined {
  return missingIn(lesson) ?? problemsOf(lesson)[0];
}

/** The parser's errors, each with its step number. */
function problemsOf(lesson: Lesson): readonly string[] {
  const text = textOf(lesson);
  const lines = text.split('\n');
  return readLesson(text).problems.map(({ line = 1, message }) => {
    const step = lines.slice(0, line).filter((one) => one === '---').length;
    // An error about a whole step is reported on the line after its `---`.
    return step === 0 ? message : strings.inStep(step, message);
  });
}

/** Names the first required field that is empty, if any. */
function missingIn({ title, steps }: Lesson): string | undefined {
  if (title.trim() === '') return strings.theLessonNeedsATitle;
  for (const [index, step] of steps.entries()) {
    const part = missingInStep(step);
    if (part !== undefined) return strings.stepNeeds(index + 1, part);
  }
  return undefined;
}

function missingInStep({ question, task }: LessonStep): string | undefined {
  return (question && missingInQuestion(question)) ?? (task && missingInTask(task));
}

function missingInQuestion(question: Question): string | undefined {
  if (isEmpty(question.question)) return strings.itsQuestion;
  if (!('choices' in question)) return isEmpty(question.answer) ? strings.theRightAnswer : undefined;
  const empty = question.choices.findIndex(({ text }) => isEmpty(text));
  if (empty >= 0) return strings.choice(empty + 1);
  const unruled = question.choices.findIndex(({ right }) => right === '');
  return unruled < 0 ? undefined : strings.choiceIsRightWhen(unruled + 1);
}

function missingInTask({ goal, solved }: Task): string | undefined {
  if (isEmpty(goal)) return strings.whatToDo;
  return isEmpty(solved) ? strings.solvedWhen : undefined;
}

function isEmpty(text: string): boolean {
  return text.trim() === '';
}
