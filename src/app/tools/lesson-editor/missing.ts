/** Validates a lesson draft. */
import { list } from '#language';
import * as strings from '#strings/lesson-editor.ts';
import type { NamedRun } from '../../../story/names.ts';
import type { Lesson, LessonStep, PickQuestion, Question, Task } from '../../../teach/lesson/lesson.ts';
import { readLesson } from '../../../teach/lesson/parse-lesson.ts';
import { isName, pressNamed, shownPress } from '../../../teach/lesson/press-names.ts';
import { stepNames } from '../lessons/step-scenario.ts';
import { textOf } from './draft.ts';

/** The first reason why the lesson cannot be tried or shared, if any. */
export function obstacleIn(lesson: Lesson): string | undefined {
  return missingIn(lesson) ?? unknownNameIn(lesson) ?? problemsOf(lesson)[0];
}

function unknownNameIn(lesson: Lesson): string | undefined {
  for (const [index, { question }] of lesson.steps.entries()) {
    const unknown = question && 'pick' in question ? unknownName(question, stepNames(lesson, index)) : undefined;
    if (unknown !== undefined) return strings.inStep(index + 1, unknown);
  }
  return undefined;
}

/** An error message if the right answer names a process or a link that the step's run does not have. */
export function unknownName({ pick, answer }: PickQuestion, run: NamedRun): string | undefined {
  if (pick === 'event' || isEmpty(answer) || !isName(answer) || pressNamed(pick, answer, run)) return undefined;
  const ids = [...run.scenario.processes, ...run.scenario.clients];
  if (pick === 'link') return strings.noSuchLink(answer, shownPress(ids.slice(0, 2).join('-'), run));
  return strings.noSuchProcess(answer, list(ids.map((id) => shownPress(id, run))));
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
  if (steps.length === 0) return strings.theLessonNeedsAStep;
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
  if (!('choices' in question)) return isEmpty(question.answer) ? strings.itsRightAnswer : undefined;
  const empty = question.choices.findIndex(({ text }) => isEmpty(text));
  if (empty >= 0) return strings.choice(empty + 1);
  if (question.choices.every(({ right }) => right === undefined)) return strings.itsRightAnswer;
  const withoutCondition = question.choices.findIndex(({ right }) => typeof right === 'string' && isEmpty(right));
  return withoutCondition < 0 ? undefined : strings.choiceIsRightWhen(withoutCondition + 1);
}

function missingInTask({ goal, solved }: Task): string | undefined {
  if (isEmpty(goal)) return strings.whatToDo;
  return isEmpty(solved) ? strings.solvedWhen : undefined;
}

function isEmpty(text: string): boolean {
  return text.trim() === '';
}
