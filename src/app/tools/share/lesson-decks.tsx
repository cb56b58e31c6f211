/** Offers the decks of a topic's lessons beside the deck of one run. */
import * as strings from '#strings/media.ts';
import { contents } from '../../../teach/contents.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { useLesson } from '../../document/open/open-lesson.ts';
import { openDialog, useUi } from '../../document/session/ui.ts';
import { PAGE_ACTIONS } from '../site-search/page-actions.ts';
import styles from './media.module.css';

export function LessonDecks({ topic }: { readonly topic: string }) {
  const isLearning = useLesson((state) => state.open !== undefined);
  const isWriting = useUi((state) => state.writing);
  const lessons = contents.lessons.filter(({ protocol }) => protocol === topic);
  // In a lesson, the dialog already offers that lesson's deck.
  if (isLearning || isWriting || lessons.length === 0) return null;
  return (
    <p className={`${controls.hint} ${styles.lessons}`}>
      {strings.lessonDecks}
      {lessons.map(({ name, title }) => (
        <button key={name} type="button" lang={langOf(`lesson:${name}`)} onClick={() => openDeck(name)}>
          {title}
        </button>
      ))}
    </p>
  );
}

function openDeck(lesson: string): void {
  openDialog(undefined);
  PAGE_ACTIONS.share('slides', `#/lesson/${lesson}`);
}
