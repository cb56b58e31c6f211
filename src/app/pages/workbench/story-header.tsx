/** The header of a lesson: where it belongs, its title, the step count and the way out. */

import { X } from 'lucide-react';
import type { ReactNode } from 'react';
import * as strings from '#strings/lessons.ts';
import { EnglishOnly, langOf } from '../../../views/ui/english-only.tsx';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { IconButton } from '../../base/controls/button.tsx';
import { backToWork } from '../../document/navigation/open-run.ts';
import { getOpen, leaveLesson } from '../../document/open/open.ts';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { StartAgain } from '../../tools/lesson-reader/start-again.tsx';
import { useWaysBack } from '../../tools/lesson-reader/use-ways-back.ts';
import { Breadcrumbs } from '../layout/breadcrumbs.tsx';
import { Header } from '../layout/header.tsx';
import { RunHeader } from '../layout/run-header.tsx';
import styles from './story-header.module.css';

interface StoryHeaderProps {
  readonly open: OpenLesson;
  /** Buttons after the step count. */
  readonly children: ReactNode;
}

/** The run's title is not shown, because it may give an answer away. */
export function StoryHeader({ open, children }: StoryHeaderProps) {
  const { name, lesson, step } = open;
  const [back] = useWaysBack(open);
  const leave = () => {
    leaveLesson();
    if (back === undefined || getOpen().isWriting) backToWork();
    else location.assign(back.address);
  };
  const title = (
    <div className={styles.lesson}>
      <h1 lang={langOf(`lesson:${name}`)}>{lesson.title}</h1>
      <EnglishOnly of={`lesson:${name}`} />
      <span className={styles.count}>{strings.countOf(step + 1, lesson.steps.length)}</span>
      {!EMBEDDED && <StartAgain open={open} isIcon />}
      {children}
      {!EMBEDDED && <IconButton Icon={X} size={17} name={strings.leaveTheLesson} isTitled onClick={leave} />}
    </div>
  );
  if (EMBEDDED) return <Header title={title} />;
  return (
    <RunHeader>
      <Breadcrumbs crumbs={back === undefined ? [] : [back]}>{title}</Breadcrumbs>
    </RunHeader>
  );
}
