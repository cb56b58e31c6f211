import * as strings from '#strings/shell.ts';
import { EveryFormView } from '../../../views/scene/any-scene-view.tsx';
import { lazy } from '../../../views/ui/lazy.tsx';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { currentPage, getOpen, leaveLesson, useOpen } from '../../document/open/open.ts';
import type { Page } from '../../document/open/page.ts';
import { stopPresenting } from '../../document/open/presenting.ts';
import { useUi } from '../../document/session/ui.ts';
import { Banner } from '../../pages/layout/banner.tsx';
import { CurrentInputNote } from '../../pages/layout/input-note.tsx';
import { NotKept } from '../../pages/layout/not-kept.tsx';
import { Presenter } from '../../pages/layout/run-screen.tsx';
import { Workbench } from '../../pages/workbench/workbench.tsx';
import { importFrame } from './fetch-ahead.ts';

const Embedded = lazy(async () => (await importFrame()).Embedded);
const Story = lazy(async () => (await import('../../pages/workbench/story.tsx')).Story);
const LabStrip = lazy(async () => (await import('../../tools/lesson-reader/lab-strip.tsx')).LabStrip);
const LessonEditor = lazy(async () => (await import('../../tools/lesson-editor/lesson-editor.tsx')).LessonEditor);

/** If a run is open, the first render then has its figure. The entry has asked for these files already. */
export async function preloadRunPage(): Promise<void> {
  if (currentPage().kind !== 'workbench' || getOpen().lesson !== undefined) return;
  await Promise.all([EveryFormView.preload(), EMBEDDED && Embedded.preload()]);
}

export function RunPage({ page }: { readonly page: Extract<Page, { kind: 'workbench' }> }) {
  const notKept = useUi((state) => state.notKept);
  const presenting = useOpen((state) => state.isPresenting);
  const isStory = useOpen(({ lesson: open }) => open !== undefined && open.place !== 'lab');
  if (presenting && !EMBEDDED)
    return (
      <FailureBoundary what={strings.presentation} onFail={stopPresenting}>
        <Presenter />
      </FailureBoundary>
    );
  const run = isStory ? (
    <>
      {!EMBEDDED && <CurrentInputNote />}
      {!EMBEDDED && notKept !== undefined && <NotKept reason={notKept} />}
      <FailureBoundary what={strings.lesson} onFail={leaveLesson}>
        <Story />
      </FailureBoundary>
    </>
  ) : (
    <Workbench bar={<Lesson />} note={!EMBEDDED && page.hasEarlierRuns && <Banner />} />
  );
  return EMBEDDED ? <Embedded>{run}</Embedded> : run;
}

function Lesson() {
  const open = useOpen((state) => state.lesson !== undefined);
  const writing = useOpen((state) => state.isWriting);
  if (!open && !writing) return null;
  return (
    <FailureBoundary key={String(open)} what={strings.lesson} onFail={leaveLesson}>
      {open ? <LabStrip /> : <LessonEditor />}
    </FailureBoundary>
  );
}
