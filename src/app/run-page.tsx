import * as strings from '#strings/shell.ts';
import { lazy } from '../views/ui/lazy.tsx';
import { leaveLesson, useLesson } from './lessons/open-lesson.ts';
import { EMBEDDED } from './routing/embed.ts';
import { importFrame, importWorkbench } from './routing/fetch-ahead.ts';
import type { Page } from './routing/page.ts';
import { Banner } from './shell/banner.tsx';
import { FailureBoundary } from './shell/failure-boundary.tsx';
import { Header } from './shell/header.tsx';
import { CurrentInputNote } from './shell/input-note.tsx';
import { NotKept } from './shell/not-kept.tsx';
import { stopPresenting, usePresenting } from './state/presenting.ts';
import { useUi } from './state/ui.ts';

const Workbench = lazy(async () => (await importWorkbench()).Workbench);
const WorkbenchHeader = lazy(async () => (await importWorkbench()).WorkbenchHeader, Header);
const Embedded = lazy(async () => (await importFrame()).Embedded);
const Story = lazy(async () => (await import('./lessons/story/story.tsx')).Story);
const LabStrip = lazy(async () => (await import('./lessons/story/lab-strip.tsx')).LabStrip);
const LessonEditor = lazy(async () => (await import('./lessons/write/lesson-editor.tsx')).LessonEditor);
const Presenter = lazy(async () => (await import('./presenter/presenter.tsx')).Presenter);

export function RunPage({ page }: { readonly page: Extract<Page, { kind: 'workbench' }> }) {
  const notKept = useUi((state) => state.notKept);
  const presenting = usePresenting((state) => state.on);
  const isStory = useLesson(({ open }) => open !== undefined && open.place !== 'lab');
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
      <Workbench note={!EMBEDDED && page.earlier && <Banner />} />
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
  const open = useLesson((state) => state.open !== undefined);
  const writing = useUi((state) => state.writing);
  if (!open && !writing) return null;
  return (
    <FailureBoundary key={String(open)} what={strings.lesson} onFail={leaveLesson}>
      {open ? <LabStrip /> : <LessonEditor />}
    </FailureBoundary>
  );
}
