/** The form's switches. A value that a switch hides is kept, and is restored when the user switches back. */
import type { Choice, LessonStep, Look, PickQuestion, Question, Task } from '../../../teach/lesson/lesson.ts';

export type QuestionKind = 'none' | 'choices' | PickQuestion['pick'];

/** The `hidden…` fields are not printed into the lesson's file. */
interface DraftStep extends LessonStep {
  /** At most one of each kind, the latest first. */
  readonly hiddenQuestions?: readonly Question[];
  readonly hiddenTime?: Pick<Look, 'askAt'>;
  readonly hiddenTask?: Task;
}

interface DraftChoice extends Choice {
  readonly hiddenRight?: Choice['right'];
}

export function kindOf(question: Question | undefined): QuestionKind {
  return question === undefined ? 'none' : 'choices' in question ? 'choices' : question.pick;
}

/**
 * Changes the kind of question, and keeps its text and reason. `answer` is the right answer for a new pick question.
 */
export function withKind({ question, hiddenTime, ...step }: DraftStep, kind: QuestionKind, answer: string): DraftStep {
  const all = [...(question === undefined ? [] : [question]), ...(step.hiddenQuestions ?? [])];
  const hiddenQuestions = all.filter((one) => kindOf(one) !== kind);
  if (kind === 'none') {
    const { askAt, ...look } = step.look;
    return { ...step, look, hiddenQuestions, ...(askAt !== undefined && { hiddenTime: { askAt } }) };
  }
  const blank =
    kind === 'choices' ? { choices: [{ text: '', right: true as const }, { text: '' }] } : { pick: kind, answer };
  const words = { question: all[0]?.question ?? '', reason: all[0]?.reason ?? '' };
  const { at = 0, until = Number.POSITIVE_INFINITY } = step.look;
  const askAt = hiddenTime?.askAt;
  const look = askAt !== undefined && at < askAt && askAt <= until ? { ...step.look, askAt } : step.look;
  return {
    ...step,
    look,
    hiddenQuestions,
    question: { ...(all.find((one) => kindOf(one) === kind) ?? blank), ...words },
  };
}

export function withTaskSwitched({ task, hiddenTask, ...step }: DraftStep): DraftStep {
  return task === undefined ? { ...step, task: hiddenTask ?? { goal: '', solved: '' } } : { ...step, hiddenTask: task };
}

/** Switches between a choice that the author marks as right, and conditions that the run decides. */
export function withRunDeciding(choices: readonly DraftChoice[], isByRun: boolean): readonly DraftChoice[] {
  const marked = Math.max(
    choices.findIndex(({ hiddenRight }) => hiddenRight === true),
    0,
  );
  return choices.map(({ right, hiddenRight, ...choice }, index) => {
    const hidden = { ...choice, hiddenRight: right };
    if (isByRun) return { ...hidden, right: typeof hiddenRight === 'string' ? hiddenRight : '' };
    return index === marked ? { ...hidden, right: true } : hidden;
  });
}
