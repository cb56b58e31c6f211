/** The header of a lesson: its title, the step count and the actions. */

import { FlaskConical, Share2, X } from 'lucide-react';
import * as strings from '#strings/lessons.ts';
import controls from '../../../views/ui/controls.module.css';
import { EnglishOnly, langOf } from '../../../views/ui/english-only.tsx';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { backToWork } from '../../document/navigation/open-run.ts';
import { getOpen, leaveLesson } from '../../document/open/open.ts';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { present } from '../../document/open/presenting.ts';
import { openShare } from '../../document/session/ui.ts';
import { useWaysBack } from '../../tools/lesson-reader/use-ways-back.ts';
import { goToPlace } from '../../tools/lessons/lessons.ts';
import { EVERYTHING } from '../../tools/lessons/reveal.ts';
import { useRevealDialog } from '../../tools/lessons/reveal-warning.tsx';
import { Header } from '../layout/header.tsx';
import styles from './story-header.module.css';

const plain = `${controls.button} ${controls.plain}`;

export function StoryHeader({ open }: { readonly open: OpenLesson }) {
  const { name, lesson, step } = open;
  const [back] = useWaysBack(open);
  const leave = () => {
    leaveLesson();
    if (back === undefined || getOpen().isWriting) backToWork();
    else location.assign(back.address);
  };
  return (
    <Header
      title={
        <>
          {!EMBEDDED && back !== undefined && (
            <a className={`${controls.line} ${styles.back} ${styles.wide}`} href={back.address} data-back>
              {back.title}
            </a>
          )}
          <h1 lang={langOf(`lesson:${name}`)}>{lesson.title}</h1>
          <EnglishOnly of={`lesson:${name}`} />
        </>
      }
    >
      <span className={styles.count}>{strings.countOf(step + 1, lesson.steps.length)}</span>
      {!EMBEDDED && (
        <>
          <EditButton name={name} />
          <button type="button" className={`${plain} ${styles.wide}`} onClick={present}>
            {strings.present}
          </button>
          <button type="button" className={plain} onClick={() => openShare()}>
            <Share2 size={15} aria-hidden="true" />
            <span className={styles.word}>{strings.share}</span>
          </button>
        </>
      )}
      <button
        type="button"
        className={controls.button}
        title={strings.openInTheWorkbench}
        onClick={() => goToPlace('lab')}
      >
        <FlaskConical size={15} aria-hidden="true" />
        <span className={styles.longWord}>{strings.openInTheWorkbench}</span>
      </button>
      {!EMBEDDED && (
        <button
          type="button"
          className={`${plain} ${controls.icon}`}
          aria-label={strings.leaveTheLesson}
          title={strings.leaveTheLesson}
          onClick={leave}
        >
          <X size={17} aria-hidden="true" />
        </button>
      )}
    </Header>
  );
}

function EditButton({ name }: Pick<OpenLesson, 'name'>) {
  const { confirm, dialog } = useRevealDialog();
  const isOwn = name.startsWith('yours/');
  const edit = () => location.assign(`#/write/${name}`);
  return (
    <>
      <button
        type="button"
        className={`${plain} ${styles.wide}`}
        onClick={isOwn ? edit : () => confirm(EVERYTHING, edit)}
      >
        {isOwn ? strings.edit : strings.editACopy}
      </button>
      {dialog}
    </>
  );
}
