/** The card for a topic, lesson or run in a chapter, with the learner's progress. */
import type { Subject } from '#language';
import * as strings from '#strings/courses.ts';
import { type Chapter, type Item, isOwn, itemAddress } from '../../../teach/course/course.ts';
import controls from '../../../views/ui/controls.module.css';
import { EnglishOnly, langOf } from '../../../views/ui/english-only.tsx';
import { kindName } from '../../tools/site-search/course-names.ts';
import { type AllProgress, lessonFacts } from '../layout/lesson-facts.ts';
import { PracticeLink } from '../practice/practice-link.tsx';
import styles from './course.module.css';
import { current, detailsOf, lessonsWith, progressKeyOf, titleOfItem } from './item-details.ts';

interface ItemCardProps {
  readonly item: Item;
  readonly chapter: Chapter;
  readonly progress: AllProgress;
}

export function ItemCard({ item, chapter, progress }: ItemCardProps) {
  const details = detailsOf(item);
  return (
    <li className={`${controls.card} ${styles.item}`}>
      {details === undefined ? (
        <div className={styles.face}>
          <span className={styles.kind}>{kindName(item)}</span>
          <strong>{titleOfItem(item)}</strong>
          <span>{isOwn(item) ? strings.damagedOrNewer : strings.notInThisVersion}</span>
        </div>
      ) : (
        <a className={styles.face} href={itemAddress(current(item))}>
          <span className={styles.kind} data-kind={item.kind}>
            {kindName(item)}
          </span>
          <Title item={item} />
          <span>{details.about}</span>
          {item.kind === 'lesson' && <LessonState lesson={item} progress={progress} />}
        </a>
      )}
      {lessonsWith(item, chapter).map((lesson) => (
        <a key={lesson.name} className={styles.lesson} href={itemAddress(lesson)}>
          <span>
            {strings.lessonCalled(titleOfItem(lesson))} <EnglishOnly of={`lesson:${lesson.name}`} />
          </span>
          <LessonState lesson={lesson} progress={progress} />
        </a>
      ))}
      {item.kind === 'topic' && <PracticeLink topic={current(item).name} className={styles.lesson} />}
    </li>
  );
}

function Title({ item }: { readonly item: Item }) {
  if (isOwn(item)) return <strong>{titleOfItem(item)}</strong>;
  const { kind, name } = current(item);
  const subject: Subject = kind === 'run' ? `protocol:${name.split('/')[0]}` : `${kind}:${name}`;
  // The title of every topic is translated.
  return (
    <strong lang={kind === 'topic' ? undefined : langOf(subject)}>
      {titleOfItem(item)} <EnglishOnly of={subject} />
    </strong>
  );
}

function LessonState({ lesson, progress }: { readonly lesson: Item; readonly progress: AllProgress }) {
  const name = progressKeyOf(lesson);
  return (
    <span className={styles.state} data-finished={progress.get(name)?.finished}>
      {lessonFacts({ name, asks: [], ...detailsOf(lesson) }, progress)}
    </span>
  );
}

export function LessonCount({ finished, all }: { readonly finished: number; readonly all: number }) {
  if (all === 0) return null;
  return (
    <span className={styles.count}>
      <progress value={finished} max={all} aria-hidden="true" />
      {strings.lessonsFinished(finished, all)}
    </span>
  );
}
