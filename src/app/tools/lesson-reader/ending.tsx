/** The end of a lesson: the recap, the score and links to continue. */

import { ArrowRight } from 'lucide-react';
import { useEffect } from 'react';
import * as strings from '#strings/lessons.ts';
import { keyOfStep } from '../../../teach/lesson/ids.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { watchStorage } from '../../base/browser/storage.ts';
import { RichText } from '../../base/controls/rich-text.tsx';
import type { OpenLesson } from '../../document/open/open-lesson.ts';
import { TOPICS_ADDRESS } from '../../document/open/trail.ts';
import { useNames } from '../../document/session/use-names.ts';
import { HandIn } from '../class-answers/hand-in.tsx';
import { sheetOf } from '../class-answers/lesson-sheet.ts';
import { addressOf } from '../lessons/lesson-address.ts';
import { refreshProgress } from '../lessons/lessons.ts';
import { earnedIn } from '../lms/score.ts';
import { StartAgain } from './start-again.tsx';
import styles from './story-text.module.css';
import { useWaysBack } from './use-ways-back.ts';

export function Ending({ open }: { readonly open: OpenLesson }) {
  const { name, lesson, progress } = open;
  useEffect(() => watchStorage(() => refreshProgress(open)), [open]);
  const earned = earnedIn(lesson, progress);
  const skipped = lesson.steps.filter(
    ({ question }, step) => question && !(keyOfStep(lesson, step) in progress.answers),
  );
  const named = useNames();
  const backLinks = useWaysBack(open);
  return (
    <>
      <h2>{lesson.recap === undefined ? strings.youHaveFinished : strings.whatToRemember}</h2>
      {lesson.recap !== undefined && (
        <div lang={langOf(`lesson:${name}`)}>
          <RichText text={lesson.recap} named={named} />
        </div>
      )}
      {earned.length > 0 && (
        <div className={controls.row}>
          <span className={styles.aside}>{strings.rightAtFirstTry(earned.filter(Boolean).length, earned.length)}</span>
          {skipped.length > 0 && <span className={styles.aside}>· {strings.questionsSkipped(skipped.length)}</span>}
          {!EMBEDDED && (
            <HandIn
              version={JSON.stringify(progress)}
              sheetFor={(learner) => sheetOf(lesson, refreshProgress(open), learner)}
            />
          )}
          <StartAgain open={open} />
        </div>
      )}
      {lesson.source !== '' && <p className={styles.aside}>{strings.readMore(lesson.source)}</p>}
      {!EMBEDDED &&
        backLinks.map(({ title, address }) => (
          <a key={address} className={styles.link} href={address} data-back>
            {address.startsWith('#/topic/') ? strings.moreOn(title) : strings.backTo(title)}
          </a>
        ))}
    </>
  );
}

/** Links to the next lesson, or back to the course if the learner came from one. */
export function ContinueLink({ open }: { readonly open: OpenLesson }) {
  const { next } = open;
  const [back] = useWaysBack(open);
  const link =
    back?.address.startsWith('#/course/') === true
      ? { title: strings.backToTheCourse, address: back.address }
      : next === undefined
        ? { title: strings.allTopics, address: TOPICS_ADDRESS }
        : { title: strings.nextNamed(next.title), address: addressOf(next.name) };
  return (
    <a className={`${controls.button} ${controls.primary}`} href={link.address}>
      <span className={controls.line}>{link.title}</span>
      <ArrowRight size={16} aria-hidden="true" />
    </a>
  );
}
