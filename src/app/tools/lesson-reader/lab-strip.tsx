/** The bar above the workbench while a lesson is open there. It shows the task and a button back to the lesson. */

import { ArrowLeft } from 'lucide-react';
import { useEffect, useRef } from 'react';
import * as strings from '#strings/lessons.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import controls from '../../../views/ui/controls.module.css';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { useOpen } from '../../document/open/open.ts';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { useNames } from '../../document/session/use-names.ts';
import { UndoButton } from '../../player/frame/undo-changes.tsx';
import { goToPlace, restoreStep } from '../lessons/lessons.ts';
import { whatIfChoice } from '../lessons/spotlight.ts';
import styles from './story-task.module.css';
import { Goal, useIsSolved } from './story-task.tsx';

export function LabStrip() {
  const open = useOpen((state) => state.lesson);
  return open === undefined ? null : <Strip open={open} />;
}

function Strip({ open }: { readonly open: OpenLesson }) {
  const { lesson, step, scenario } = open;
  const task = lesson.steps[step]?.task;
  const isChanged = useSession((state) => !isSameScenario(state.simulation.scenario, scenario));
  const isHeld = useUi(({ asking }) => asking !== undefined && asking !== 'event');
  const isSolved = useIsSolved(open);
  const named = useNames();
  const whatIf = whatIfChoice(open);
  const back = useRef<HTMLButtonElement>(null);
  // The button that led here is gone, so this one takes the focus, unless another control has it by now.
  useEffect(() => {
    if (document.activeElement === document.body) back.current?.focus();
  }, []);
  return (
    <aside className={styles.strip} aria-label={strings.lesson(lesson.title)}>
      <div className={controls.row}>
        <button
          ref={back}
          type="button"
          className={`${controls.button} ${controls.primary}`}
          onClick={() => goToPlace('story')}
        >
          <ArrowLeft size={14} aria-hidden="true" />
          {strings.backToTheLesson}
        </button>
        {EMBEDDED ? <h1>{lesson.title}</h1> : <strong>{lesson.title}</strong>}
        <span className={controls.label}>{strings.stepOf(step + 1, lesson.steps.length)}</span>
        {whatIf !== undefined && <span>{`${strings.ifThatWereSo} ${named(whatIf.text)}`}</span>}
        {isHeld && whatIf === undefined && <span className={controls.label}>{strings.theRestAfterTheAnswer}</span>}
        {isChanged && <UndoButton onClick={restoreStep} />}
      </div>
      {task !== undefined && <Goal task={task} open={open} isSolved={isSolved} />}
    </aside>
  );
}
