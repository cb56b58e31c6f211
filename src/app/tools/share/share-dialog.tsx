/** Shares the lesson that is open or being written, and otherwise the run in the player. */
import { useEffect, useState } from 'react';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useOpen } from '../../document/open/open.ts';
import { session } from '../../document/session/session.ts';

// The run is paused before these are loaded: while it plays, each module waits for a frame to be drawn.
const ShareTabs = lazy(async () => (await import('./share-tabs.tsx')).ShareTabs);
const ShareLesson = lazy(async () => (await import('./share-lesson.tsx')).ShareLesson);

export function ShareDialog() {
  const isLearning = useOpen((state) => state.lesson !== undefined);
  const isWriting = useOpen((state) => state.isWriting);
  const hasPageRun = useOpen(({ pageRun }) => pageRun !== undefined);
  const [wasPlaying] = useState(session.getState().playing);
  // A saved picture must be the one that its preview shows.
  useEffect(() => {
    session.suspend();
    return session.resume;
  }, []);
  const Content = (isLearning || isWriting) && !hasPageRun ? ShareLesson : ShareTabs;
  return <Content wasPlaying={wasPlaying} />;
}
