/** Derives the session's `Surroundings` (lesson, presentation, open tools) from the state of the page. */
import { shallow } from 'zustand/shallow';
import type { Surroundings } from '../../../store/session/state.ts';
import { isOverview } from '../../../story/map/map-figure.ts';
import { allowsMotion } from '../session/playing.ts';
import { session } from '../session/session.ts';
import { useUi } from '../session/ui.ts';
import type { OpenLesson } from './open-lesson.ts';

interface Page {
  readonly lesson?: OpenLesson | undefined;
  readonly isWriting: boolean;
  readonly isPresenting: boolean;
}

export function surroundingsOf({ lesson, isWriting, isPresenting }: Page): Surroundings {
  const { isStepwise, asking, dialog, figure, tab, question } = useUi.getState();
  const isEditor = tab === 'code' || tab === 'rules';
  return {
    // A lesson is written for a run of a fixed length, so the run must not continue past its end.
    keepsEnd: lesson !== undefined || isWriting,
    isPresenting,
    isStepwise,
    isWriting,
    hasTask: lesson?.lesson.steps[lesson.step]?.task !== undefined,
    asks: asking === undefined || asking === 'event' ? asking : 'other',
    looksAhead: dialog === 'share' || isOverview(figure) || isEditor || (tab === 'claims' && question !== undefined),
    allowsMotion: allowsMotion(),
  };
}

/** Sends the page's surroundings to the session if they have changed. */
export function sendSurroundings(page: Page): void {
  const surroundings = surroundingsOf(page);
  const state = session.getState();
  if (!shallow(state, { ...state, ...surroundings })) session.surround(surroundings);
}
