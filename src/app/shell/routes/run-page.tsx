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
import { Header } from '../../pages/layout/header.tsx';
import { CurrentInputNote } from '../../pages/layout/input-note.tsx';
import { NotKept } from '../../pages/layout/not-kept.tsx';
import { importFrame, importWorkbench } from './fetch-ahead.ts';

const Workbench = lazy(async () => (await importWorkbench()).Workbench);
const WorkbenchHeader = lazy(async () => (await importWorkbench()).WorkbenchHeader, Header);
const Embedded = lazy(async () => (await importFrame()).Embedded);
const Story = lazy(async () => (await import('../../pages/workbench/story.tsx')).Story);
const LabStrip = lazy(async () => (await import('../../tools/lesson-reader/lab-strip.tsx')).LabStrip);
const LessonEditor = lazy(async () => (await import('../../tools/lesson-editor/lesson-editor.tsx')).LessonEditor);
const Presenter = lazy(async () => (await import('../../tools/present/presenter.tsx')).Presenter);

/** If a run is open, the first render then has its figure. The entry has asked for these files already. */
export async function preloadRunPage(): Promise<void> {
  if (currentPage().kind !== 'workbench' || getOpen().lesson !== undefined) return;
  const parts = EMBEDDED ? [Embedded] : [Workbench, WorkbenchHeader];
  await Promise.all([...parts, EveryFormView].map((part) => part.preload()));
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
    <FailureBoundary what={strings.lesson} onFail={leaveLesson}>
      <Story />
    </FailureBoundary>
  ) : (
    <>
      <Lesson />
      <Workbench note={!EMBEDDED && page.hasEarlierRuns && <Banner />} />
    </>
  );
  if (EMBEDDED) return <Embedded>{run}</Embedded>;
  return (
    <>
      {!isStory && <WorkbenchHeader />}
      <CurrentInputNote />
      {notKept !== undefined && <NotKept reason={notKept} />}
      {run}
    </>
  );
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
