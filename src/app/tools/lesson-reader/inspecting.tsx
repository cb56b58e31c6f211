/** The way from a lesson's text to the inspector, and what stays of the lesson above the inspector. */

import { ChevronLeft, ChevronRight } from 'lucide-react';
import { type ReactNode, useEffect, useRef } from 'react';
import * as strings from '#strings/lessons.ts';
import { inspect, inspectHint } from '#strings/workbench.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import controls from '../../../views/ui/controls.module.css';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { useSession } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { UndoButton } from '../../player/frame/undo-changes.tsx';
import { goToPlace, restoreStep } from '../lessons/lessons.ts';
import { whatIfChoice } from '../lessons/spotlight.ts';
import styles from './story-task.module.css';
import { Goal, useIsSolved } from './story-task.tsx';

export function InspectButton() {
  return (
    <button type="button" className={styles.inspect} title={inspectHint} onClick={() => goToPlace('lab')}>
      {inspect}
      <ChevronRight size={15} aria-hidden="true" />
    </button>
  );
}

export function BackButton({ onClick }: { readonly onClick: () => void }) {
  const button = useRef<HTMLButtonElement>(null);
  // The button that led here is gone, so this one takes the focus, unless another control has it by now.
  useEffect(() => {
    if (document.activeElement === document.body) button.current?.focus();
  }, []);
  return (
    <button ref={button} type="button" className={styles.inspect} onClick={onClick}>
      <ChevronLeft size={15} aria-hidden="true" />
      {strings.backToTheLesson}
    </button>
  );
}

interface AboveInspectorProps {
  readonly open: OpenLesson;
  /** The way back, unless the header has it. */
  readonly back: ReactNode;
}

export function AboveInspector({ open, back }: AboveInspectorProps) {
  const { lesson, step, scenario } = open;
  const task = lesson.steps[step]?.task;
  const isChanged = useSession((state) => !isSameScenario(state.simulation.scenario, scenario));
  const isHeld = useUi(({ asking }) => asking !== undefined && asking !== 'event');
  const isSolved = useIsSolved(open);
  return (
    <aside className={styles.above} aria-label={strings.lesson(lesson.title)}>
      <div className={controls.row}>
        {back}
        {isChanged && <UndoButton onClick={restoreStep} />}
      </div>
      {isHeld && whatIfChoice(open) === undefined && <p className={controls.hint}>{strings.theRestAfterTheAnswer}</p>}
      {task !== undefined && <Goal task={task} open={open} isSolved={isSolved} />}
    </aside>
  );
}
