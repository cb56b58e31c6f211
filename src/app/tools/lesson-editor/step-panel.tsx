/** The Step tab: edits the selected step's text, question and task. */
import * as strings from '#strings/lesson-editor.ts';
import type { LessonStep, Look, Question, Task } from '../../../teach/lesson/lesson.ts';
import controls from '../../../views/ui/controls.module.css';
import { changeLesson, changeStep, useDraft } from './draft.ts';
import styles from './lesson-editor.module.css';
import { QuestionForm } from './question-form.tsx';
import { TaskForm } from './task-form.tsx';

export function StepPanel() {
  const draft = useDraft((state) => state.draft);
  const step = draft?.lesson.steps[draft.selected];
  if (step === undefined) return <p className={`${styles.form} ${controls.hint}`}>{strings.openAnyRunMove}</p>;
  const recap = step === draft?.lesson.steps.at(-1) ? (draft?.lesson.recap ?? '') : undefined;
  return <StepForm key={`${draft?.id} ${draft?.selected}`} step={step} recap={recap} />;
}

/** `recap` is defined only for the last step. */
function StepForm({ step, recap }: { readonly step: LessonStep; readonly recap: string | undefined }) {
  return (
    <div className={styles.form}>
      <label className={styles.text}>
        <span className={controls.label}>{strings.text}</span>
        <textarea
          className={controls.field}
          rows={3}
          maxLength={8000}
          placeholder={strings.whatShouldOneLook}
          value={step.text}
          onChange={({ target }) => changeStep((now) => ({ ...now, text: target.value }))}
        />
        <span className={controls.hint}>{strings.markupHint}</span>
      </label>
      <QuestionForm question={step.question} onChange={setQuestion} />
      <TaskForm task={step.task} onChange={setTask} />
      {recap !== undefined && (
        <label className={styles.text}>
          <span className={controls.label}>{strings.recap}</span>
          <textarea
            className={controls.field}
            rows={3}
            maxLength={8000}
            value={recap}
            onChange={({ target }) => changeLesson({ recap: target.value })}
          />
        </label>
      )}
    </div>
  );
}

function setQuestion(question: Question | undefined): void {
  changeStep(({ question: _, look, ...step }) => {
    if (question !== undefined) return { ...step, question, look: withoutAnswerHighlight(question, look) };
    const { askAt: _askAt, ...rest } = look;
    return { ...step, look: rest };
  });
}

/** Removes a highlight that would give away the answer. */
function withoutAnswerHighlight(question: Question, look: Look): Look {
  if (!('pick' in question)) return look;
  const { highlight, event, ...rest } = look;
  const given = question.pick === 'event' ? event : highlight?.join('-');
  return given === question.answer ? rest : look;
}

function setTask(task: Task | undefined): void {
  changeStep(({ task: _, ...step }) => (task === undefined ? step : { ...step, task }));
}
