/** The Step tab: edits the selected step's text, question and task. */
import * as strings from '#strings/lesson-editor.ts';
import type { LessonStep } from '../../../teach/lesson/lesson.ts';
import controls from '../../../views/ui/controls.module.css';
import { changeLesson, changeStep, useDraft } from './draft.ts';
import styles from './lesson-editor.module.css';
import { typing } from './lines.tsx';
import { QuestionForm } from './question-form.tsx';
import { withTaskSwitched } from './switches.ts';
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
          {...typing(step.text, (text) => changeStep((now) => ({ ...now, text })))}
        />
        <span className={controls.hint}>{strings.markupHint}</span>
      </label>
      <QuestionForm step={step} onChange={(next) => changeStep(() => withoutAnswerHighlight(next))} />
      <TaskForm
        task={step.task}
        onChange={(task) => changeStep((now) => ({ ...now, task }))}
        onSwitch={() => changeStep(withTaskSwitched)}
      />
      {recap !== undefined && (
        <label className={styles.text}>
          <span className={controls.label}>{strings.recap}</span>
          <textarea
            className={controls.field}
            rows={3}
            maxLength={8000}
            {...typing(recap, (text) => changeLesson({ recap: text }))}
          />
        </label>
      )}
    </div>
  );
}

/** Removes a highlight that would give away the answer. */
function withoutAnswerHighlight(step: LessonStep): LessonStep {
  const { question } = step;
  if (question === undefined || !('pick' in question)) return step;
  const { highlight, event, ...look } = step.look;
  const given = question.pick === 'event' ? event : highlight?.join('-');
  return given === question.answer ? { ...step, look } : step;
}
