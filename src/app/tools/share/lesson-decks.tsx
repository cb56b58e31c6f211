/** Offers the decks of a topic's lessons beside the deck of one run. */
import * as strings from '#strings/media.ts';
import { contents } from '../../../teach/contents.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { navigate } from '../../document/open/navigate.ts';
import { useOpen } from '../../document/open/open.ts';
import { openDialog, openShare } from '../../document/session/ui.ts';
import styles from './media.module.css';

export function LessonDecks({ topic }: { readonly topic: string }) {
  const isLearning = useOpen((state) => state.lesson !== undefined);
  const isWriting = useOpen((state) => state.isWriting);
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

async function openDeck(lesson: string): Promise<void> {
  openDialog(undefined);
  if ((await navigate(`#/lesson/${lesson}`)).kind === 'workbench') openShare('slides');
}
