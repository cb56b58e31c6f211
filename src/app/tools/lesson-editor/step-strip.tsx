/** The row of a draft's steps, where the author selects, reorders, duplicates and deletes them. */

import {
  Camera,
  ChevronLeft,
  ChevronRight,
  CircleHelp,
  CopyPlus,
  type LucideIcon,
  Play,
  Plus,
  Trash2,
} from 'lucide-react';
import { type KeyboardEvent, useState } from 'react';
import * as strings from '#strings/lesson-editor.ts';
import type { LessonStep } from '../../../teach/lesson/lesson.ts';
import { plainText } from '../../../teach/lesson/markup.ts';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { moveStep, rearrange } from './draft.ts';
import styles from './lesson-editor.module.css';
import { addMoment, openStep, setToPlayhead, startHere } from './moments.ts';

interface StripProps {
  readonly steps: readonly LessonStep[];
  readonly selected: number;
}

export function StepStrip({ steps, selected }: StripProps) {
  const [dragged, setDragged] = useState<number>();
  const [over, setOver] = useState<number>();
  const drop = () => {
    if (dragged !== undefined && over !== undefined) moveStep(dragged, over);
    setDragged(undefined);
    setOver(undefined);
  };
  return (
    <div className={styles.strip}>
      <ol className={styles.steps} aria-label={strings.steps}>
        {steps.map((step, index) => (
          <li
            // biome-ignore lint/suspicious/noArrayIndexKey: steps are identified by position here
            key={index}
            draggable
            data-over={over === index && dragged !== index}
            onDragStart={() => setDragged(index)}
            onDragOver={(event) => {
              if (dragged === undefined) return;
              event.preventDefault();
              setOver(index);
            }}
            onDragEnd={drop}
          >
            <button
              type="button"
              className={styles.step}
              aria-current={index === selected ? 'step' : undefined}
              title={strings.dragItOrMove}
              onClick={() => openStep(index)}
              onKeyDown={(event) => moveByKey(event, index)}
            >
              <b>{index + 1}</b> {plainText(step.text) || strings.noTextYet}
            </button>
          </li>
        ))}
      </ol>
      <Button look="primary" onClick={addMoment}>
        <Plus size={14} aria-hidden="true" />
        {strings.addThisMoment}
      </Button>
      {selected >= 0 && <Tools steps={steps} selected={selected} />}
    </div>
  );
}

function moveByKey(event: KeyboardEvent, index: number): void {
  const by = event.key === 'ArrowLeft' ? -1 : event.key === 'ArrowRight' ? 1 : 0;
  if (!event.altKey || by === 0) return;
  event.preventDefault();
  event.stopPropagation();
  moveStep(index, index + by);
  // Move the focus immediately, because the next key may arrive before the next render.
  event.currentTarget.closest('ol')?.querySelectorAll('button')[index + by]?.focus();
}

/** The buttons for the selected step. */
function Tools({ steps, selected }: StripProps) {
  const step = steps[selected];
  if (step === undefined) return null;
  const { id: _, ...copy } = step;
  const tools = [
    { Icon: Camera, title: strings.startHere, hint: strings.theStepShowsTheRun, act: startHere },
    ...(step.question === undefined
      ? []
      : [
          {
            Icon: CircleHelp,
            title: strings.askHere,
            hint: strings.theQuestionWaits,
            act: () => setToPlayhead('askAt'),
          },
        ]),
    { Icon: Play, title: strings.stopHere, hint: strings.theStepPlaysUp, act: () => setToPlayhead('until') },
  ];
  const icon = (Icon: LucideIcon, name: string, onClick: () => void, disabled = false) => (
    <IconButton {...{ Icon, name, onClick, disabled }} look={undefined} size={15} isTitled />
  );
  return (
    <fieldset className={styles.tools} aria-label={strings.step(selected + 1)}>
      {tools.map(({ Icon, title, hint, act }) => (
        <Button key={title} title={hint} onClick={act}>
          <Icon size={14} aria-hidden="true" />
          {title}
        </Button>
      ))}
      {icon(ChevronLeft, strings.moveLeft, () => moveStep(selected, selected - 1), selected === 0)}
      {icon(ChevronRight, strings.moveRight, () => moveStep(selected, selected + 1), selected === steps.length - 1)}
      {icon(CopyPlus, strings.duplicateStep, () => rearrange(steps.toSpliced(selected + 1, 0, copy), selected + 1))}
      {icon(Trash2, strings.deleteStep, () => rearrange(steps.toSpliced(selected, 1), Math.max(selected - 1, 0)))}
    </fieldset>
  );
}
