/** Every page. Its code is loaded when it is first shown. */

import { lazy } from '../../views/ui/lazy.tsx';
import type { Page } from '../document/open/page.ts';
import { FrontPage } from '../pages/front/front-page.tsx';
import { Header } from '../pages/layout/header.tsx';
import { HeldScene } from '../player/picture/held-scene.ts';
import { importFailurePage, importTopicPage } from './routes/fetch-ahead.ts';
import { RunPage } from './routes/run-page.tsx';

const HandScene = lazy(async () => (await import('../tools/by-hand/hand-scene.tsx')).HandScene);
const BrokenLink = lazy(async () => (await import('../pages/broken-link/broken-link.tsx')).BrokenLink);
const LogPage = lazy(async () => (await import('../pages/log/log-page.tsx')).LogPage, Header);
const ComparePage = lazy(async () => (await import('../pages/compare/compare-page.tsx')).ComparePage, Header);
const HistoryPage = lazy(async () => (await import('../pages/check-history/history-page.tsx')).HistoryPage);
const GradePage = lazy(async () => (await import('../pages/grading/grade-page.tsx')).GradePage);
const ManualPage = lazy(async () => (await import('../pages/manual/manual-page.tsx')).ManualPage);
const CoursesPage = lazy(async () => (await import('../pages/courses/courses-page.tsx')).CoursesPage);
const CoursePage = lazy(async () => (await import('../pages/courses/course-page.tsx')).CoursePage);
const YoursPage = lazy(async () => (await import('../pages/your-runs/yours-page.tsx')).YoursPage);
const TopicsPage = lazy(async () => (await import('../pages/topics/topics-page.tsx')).TopicsPage);
export const TopicPage = lazy(
  async () => (await importTopicPage()).TopicPage,
  () => <Header />,
);
const FailuresPage = lazy(async () => (await import('../pages/failures/failures-page.tsx')).FailuresPage);
const FailurePage = lazy(
  async () => (await importFailurePage()).FailurePage,
  () => <Header />,
);
const TapePage = lazy(async () => (await import('../pages/programs/tape-page.tsx')).TapePage);
const GlomersPage = lazy(async () => (await import('../pages/programs/glomers-page.tsx')).GlomersPage);
const PuzzlesPage = lazy(async () => (await import('../pages/puzzles/puzzles-page.tsx')).PuzzlesPage);
const PracticePage = lazy(async () => (await import('../pages/practice/load-practice.ts')).loadPracticePage());

export function Pages({ page }: { readonly page: Page }) {
  return (
    <HeldScene value={HandScene}>
      {page.kind === 'front' && <FrontPage />}
      {page.kind === 'topics' && <TopicsPage />}
      {page.kind === 'topic' && <TopicPage id={page.id} part={page.part} at={page.at} />}
      {page.kind === 'courses' && <CoursesPage />}
      {page.kind === 'course' && <CoursePage hash={page.hash} />}
      {page.kind === 'failures' && <FailuresPage />}
      {page.kind === 'failure' && <FailurePage id={page.id} />}
      {page.kind === 'puzzles' && <PuzzlesPage />}
      {page.kind === 'practice' && <PracticePage hash={page.hash} />}
      {page.kind === 'yours' && <YoursPage />}
      {page.kind === 'log' && <LogPage />}
      {page.kind === 'history' && <HistoryPage />}
      {page.kind === 'grade' && <GradePage />}
      {page.kind === 'tape' && <TapePage />}
      {page.kind === 'gossip-glomers' && <GlomersPage />}
      {page.kind === 'manual' && <ManualPage place={page.place} />}
      {page.kind === 'compare' && <ComparePage />}
      {page.kind === 'broken' && <BrokenLink failure={page.failure} hash={page.hash} />}
      {page.kind === 'workbench' && <RunPage page={page} />}
    </HeldScene>
  );
}
