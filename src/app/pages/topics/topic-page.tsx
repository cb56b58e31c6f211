/** The page of one topic: its main idea beside a playing run. The rest of the page loads once the picture is drawn. */

import { useMemo } from 'react';
import * as strings from '#strings/gallery.ts';
import { page } from '#strings/shell.ts';
import { present } from '../../../core/base/assert.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { begin } from '../../../core/sim/engine/simulation.ts';
import { load } from '../../../protocols/loading.ts';
import { heads, type TopicHead } from '../../../teach/heads.ts';
import { EnglishOnly, langOf } from '../../../views/ui/english-only.tsx';
import { lazy } from '../../../views/ui/lazy.tsx';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { getOpen, type PageRun, useOpen } from '../../document/open/open.ts';
import type { Crumb } from '../../document/open/page.ts';
import { scrollPositions, TOPICS_ADDRESS } from '../../document/open/trail.ts';
import { startRun } from '../../document/session/playing.ts';
import { session } from '../../document/session/session.ts';
import { useHasPicture } from '../../player/frame/after-picture.tsx';
import { preloadScene } from '../../player/picture/run-scene.tsx';
import { addressOf } from '../../tools/lessons/lesson-address.ts';
import { readProgress } from '../../tools/lessons/stored-progress.ts';
import { Breadcrumbs } from '../layout/breadcrumbs.tsx';
import { Header } from '../layout/header.tsx';
import { type AllProgress, minutesOf } from '../layout/lesson-facts.ts';
import { MoreBelow } from '../layout/more-below.tsx';
import { RunHeader, RunTitle } from '../layout/run-header.tsx';
import { RunScreen } from '../layout/run-screen.tsx';
import { usePageRun } from '../layout/use-page-run.ts';
import { usePageScroller } from '../layout/use-page-scroller.ts';
import { PracticeLink } from '../practice/practice-link.tsx';
import { opensBelow, TopicBelow } from './lazy-below.ts';
import { partId } from './part-id.ts';
import styles from './topic-page.module.css';

const IdeaPage = lazy(
  async () => (await import('./idea-page.tsx')).IdeaPage,
  () => <Header />,
);
const UnknownTopic = lazy(
  async () => (await import('./unknown-topic.tsx')).UnknownTopic,
  () => <Header />,
);

const OVERVIEW = { title: strings.topics, address: TOPICS_ADDRESS };

interface PlaceProps {
  readonly part: string | undefined;
  /** The run opens paused at this time. undefined: it plays. */
  readonly at?: TrueTime | undefined;
}

export function TopicPage({ id, part, at }: PlaceProps & { readonly id: string }) {
  const origin = useOpen((state) => state.origin);
  if (heads.ideas.includes(id))
    return <IdeaPage key={id} id={id} crumbs={origin ? [origin] : [OVERVIEW, { title: strings.bigIdeas }]} />;
  const topic = heads.topics.find((one) => one.id === id);
  if (topic === undefined) return <UnknownTopic name={id} part={part} crumbs={[OVERVIEW]} />;
  return <Topic key={id} topic={topic} part={part} at={at} above={origin ?? OVERVIEW} />;
}

interface TopicProps extends PlaceProps {
  readonly topic: TopicHead;
  readonly above: Crumb;
}

function Topic({ topic, part, at, above }: TopicProps) {
  const { id, title } = topic;
  const progress = useMemo(() => new Map(Object.entries(readProgress())), []);
  const { value: run, failure } = useLoaded(() => loadRun(topic));
  const isOpen = usePageRun(run, ({ shows }) => (at === undefined ? startRun(shows) : session.seek(at)));
  const isBelowFirst = opensBelow(part) || Boolean(scrollPositions.get(getOpen().ownAddress));
  const showsBelow = useHasPicture(isOpen || failure !== undefined, isBelowFirst);
  return (
    <RunScreen
      isOpen={isOpen}
      main={usePageScroller({ title, opensAt: part && partId(part) })}
      header={
        <RunHeader>
          <Breadcrumbs crumbs={[above, { title }]}>{isOpen && <RunTitle />}</Breadcrumbs>
        </RunHeader>
      }
      about={
        <>
          <h1>{title}</h1>
          <p className={styles.idea} lang={langOf(`topic:${id}`)}>
            {topic.idea} <EnglishOnly of={`topic:${id}`} />
          </p>
          <nav aria-label={title}>
            <LessonButton lessons={topic.lessons} progress={progress} />
            <PracticeLink topic={id} className={undefined} />
            <MoreBelow>{strings.moreBelow}</MoreBelow>
          </nav>
          {failure && <p role="alert">{strings.runNotLoaded}</p>}
        </>
      }
    >
      <FailureBoundary what={page}>
        {showsBelow && <TopicBelow id={id} part={part} progress={progress} />}
      </FailureBoundary>
    </RunScreen>
  );
}

async function loadRun({ id, scene }: TopicHead): Promise<PageRun> {
  await load(id);
  const { run, scenario, protocol } = present(openGalleryRun(id, scene), `the run of ${id}`);
  // Without this, the column and the rest of the page would appear before the figure.
  await preloadScene(begin(scenario, protocol), run.view);
  return { scenario, protocol, gallery: run, figure: run.view, at: 0, shows: run.shows };
}

interface LessonButtonProps {
  readonly lessons: TopicHead['lessons'];
  readonly progress: AllProgress;
}

function LessonButton({ lessons, progress }: LessonButtonProps) {
  const lesson = lessons.find(({ name }) => progress.get(name)?.finished !== true) ?? lessons[0];
  return (
    lesson && (
      <a className={styles.lesson} href={addressOf(lesson.name)}>
        {lessonAction(lesson, progress)}
      </a>
    )
  );
}

function lessonAction(lesson: TopicHead['lessons'][number], progress: AllProgress): string {
  const { step = 0, finished = false } = progress.get(lesson.name) ?? {};
  if (finished) return strings.openTheLessonAgain;
  return step > 0 ? strings.continueTheLesson : strings.takeTheLesson(minutesOf(lesson));
}
