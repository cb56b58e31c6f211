/** Shares the lesson that is open or being written, and otherwise the run in the player. */
import { useEffect, useState } from 'react';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useBorrower } from '../../document/open/borrowed-session.ts';
import { useLesson } from '../../document/open/open-lesson.ts';
import { suspendPlaying } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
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
