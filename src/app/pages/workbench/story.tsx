/** The story layout of a lesson: one figure, the step's text and the navigation. */

import { useOpen } from '../../document/open/open.ts';
import { LessonPlayer } from '../../tools/lesson-reader/lesson-player.tsx';
import { StepDots } from '../../tools/lesson-reader/step-dots.tsx';
import styles from '../../tools/lesson-reader/story.module.css';
import { StoryText } from '../../tools/lesson-reader/story-text.tsx';
import { StoryHeader } from './story-header.tsx';

export function Story() {
  const open = useOpen((state) => state.lesson);
  if (open === undefined) return null;
  return (
    <>
      <StoryHeader open={open} />
      <main className={styles.story}>
        <StepDots count={open.lesson.steps.length} current={open.step} />
        <LessonPlayer open={open} onStep={false} />
        <StoryText key={open.name} open={open} />
      </main>
    </>
  );
}
