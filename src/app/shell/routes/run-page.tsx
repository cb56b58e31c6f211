import * as strings from '#strings/shell.ts';
import { lazy } from '../../../views/ui/lazy.tsx';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { currentPage, leaveLesson, useOpen } from '../../document/open/open.ts';
import type { Page } from '../../document/open/page.ts';
import { stopPresenting } from '../../document/open/presenting.ts';
import { session } from '../../document/session/session.ts';
import { useUi } from '../../document/session/ui.ts';
import { Banner } from '../../pages/layout/banner.tsx';
import { Presenter } from '../../pages/layout/run-screen.tsx';
import { Workbench } from '../../pages/workbench/workbench.tsx';
import { preloadLaterParts } from '../../player/frame/later-parts.ts';
import { preloadScene } from '../../player/picture/run-scene.tsx';
import { importFrame } from './fetch-ahead.ts';

const Embedded = lazy(async () => (await importFrame()).Embedded);
const Story = lazy(async () => (await import('../../pages/workbench/story.tsx')).Story);
const LessonEditor = lazy(async () => (await import('../../tools/lesson-editor/lesson-editor.tsx')).LessonEditor);

/** So that the first render of a run has its figure, in its final place. The entry has asked for these files already. */
export async function preloadRunPage(): Promise<void> {
  const { kind } = currentPage();
  if (kind !== 'workbench' && kind !== 'topic' && kind !== 'failure') return;
  const scene = kind === 'workbench' && preloadScene(session.getState().simulation, useUi.getState().figure);
  await Promise.all([scene, preloadLaterParts(), EMBEDDED && Embedded.preload()]);
}

export function RunPage({ page }: { readonly page: Extract<Page, { kind: 'workbench' }> }) {
  const presenting = useOpen((state) => state.isPresenting);
  const isLesson = useOpen(({ lesson }) => lesson !== undefined);
  if (presenting && !EMBEDDED)
    return (
      <FailureBoundary what={strings.presentation} onFail={stopPresenting}>
        <Presenter />
      </FailureBoundary>
    );
  const run = isLesson ? (
    <FailureBoundary what={strings.lesson} onFail={leaveLesson}>
      <Story />
    </FailureBoundary>
  ) : (
    <Workbench bar={<Editor />} note={!EMBEDDED && page.hasEarlierRuns && <Banner />} />
  );
  return EMBEDDED ? <Embedded>{run}</Embedded> : run;
}

function Editor() {
  return (
    useOpen((state) => state.isWriting) && (
      <FailureBoundary what={strings.lesson} onFail={leaveLesson}>
        <LessonEditor />
      </FailureBoundary>
    )
  );
}
