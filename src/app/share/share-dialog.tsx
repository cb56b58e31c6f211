/** Shares the lesson that is open or being written, and otherwise the run in the player. */
import { useEffect, useState } from 'react';
import { lazy } from '../../views/ui/lazy.tsx';
import { useLesson } from '../lessons/open-lesson.ts';
import { suspendPlaying } from '../player/playing.ts';
import { useBorrower } from '../state/borrowed-session.ts';
import { session } from '../state/session.ts';
import { useUi } from '../state/ui.ts';
import { ShareTabs } from './share-tabs.tsx';

const ShareLesson = lazy(async () => (await import('./share-lesson.tsx')).ShareLesson);

export function ShareDialog() {
  const isLearning = useLesson((state) => state.open !== undefined);
  const isWriting = useUi((state) => state.writing);
  const isBorrowed = useBorrower(({ run }) => run !== undefined);
  const [wasPlaying] = useState(session.getState().playing);
  // A saved picture must be the one that its preview shows.
  useEffect(suspendPlaying, []);
  const Content = (isLearning || isWriting) && !isBorrowed ? ShareLesson : ShareTabs;
  return <Content wasPlaying={wasPlaying} />;
}
