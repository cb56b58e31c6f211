/** The page of one topic: its idea beside a run that plays, then its lessons, rules, failures, exercises and runs. */

import { Fragment, type ReactNode, useMemo } from 'react';
import * as strings from '#strings/gallery.ts';
import { present } from '../../../core/base/assert.ts';
import { load } from '../../../protocols/loading.ts';
import { contents, type LessonContents, type TopicContents } from '../../../teach/contents.ts';
import { EnglishOnly, langOf } from '../../../views/ui/english-only.tsx';
import { lazy } from '../../../views/ui/lazy.tsx';
import { openGalleryRun } from '../../document/catalog/gallery-runs.ts';
import { type PageRun, useOpen } from '../../document/open/open.ts';
import type { Crumb } from '../../document/open/page.ts';
import { TOPICS_ADDRESS, topicAddress } from '../../document/open/trail.ts';
import { startRun } from '../../document/session/playing.ts';
import { SheetLink } from '../../tools/guide/sheet-link.tsx';
import { addressOf } from '../../tools/lessons/lessons.ts';
import { readProgress } from '../../tools/lessons/stored-progress.ts';
import { Breadcrumbs } from '../layout/breadcrumbs.tsx';
import { Header } from '../layout/header.tsx';
import { type AllProgress, lessonFacts, minutesOf } from '../layout/lesson-facts.ts';
import { MoreBelow } from '../layout/more-below.tsx';
import { RunHeader, RunTitle } from '../layout/run-header.tsx';
import { RunScreen } from '../layout/run-screen.tsx';
import { useLoadedRun } from '../layout/use-loaded-run.ts';
import { usePageRun } from '../layout/use-page-run.ts';
import { usePageScroller } from '../layout/use-page-scroller.ts';
import { PracticeLink } from '../practice/practice-link.tsx';
import { Differences } from './differences.tsx';
import { OwnExample } from './own-example.tsx';
import { TopicMaps } from './topic-maps.tsx';
import styles from './topic-page.module.css';
import { AllRuns, GoFurther, IdeaCards, Lessons, Pitfalls, partId } from './topic-parts.tsx';
import { TopicPlots } from './topic-plots.tsx';
import { TopicQuestions } from './topic-questions.tsx';
import { TopicRules } from './topic-rules.tsx';

const IdeaPage = lazy(
  async () => (await import('./idea-page.tsx')).IdeaPage,
  () => <Header />,
);
const UnknownTopic = lazy(
  async () => (await import('./unknown-topic.tsx')).UnknownTopic,
  () => <Header />,
);

const OVERVIEW = { title: strings.topics, address: TOPICS_ADDRESS };

export function TopicPage({ id, part }: { readonly id: string; readonly part: string | undefined }) {
  const origin = useOpen((state) => state.origin);
  if (contents.ideas.some((one) => one.id === id))
    return <IdeaPage key={id} id={id} crumbs={origin ? [origin] : [OVERVIEW, { title: strings.bigIdeas }]} />;
  const topic = contents.topics.find((one) => one.id === id);
  if (topic === undefined) return <UnknownTopic name={id} part={part} crumbs={[OVERVIEW]} />;
  return <Topic key={id} topic={topic} part={part} above={origin ?? OVERVIEW} />;
}

interface TopicProps {
  readonly topic: TopicContents;
  readonly part: string | undefined;
  readonly above: Crumb;
}

function Topic({ topic, part, above }: TopicProps) {
  const { id, title } = topic;
  const progress = useMemo(() => new Map(Object.entries(readProgress())), []);
  const lessons = contents.lessons.filter(({ protocol }) => protocol === id);
  const runs = contents.protocols.find((one) => one.id === id)?.runs ?? [];
  const run = useLoadedRun(() => loadRun(topic));
  const isOpen = usePageRun(run === 'failed' ? undefined : run, ({ shows }) => startRun(shows));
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
            <LessonButton lessons={lessons} progress={progress} />
            <PracticeLink topic={id} className={undefined} />
            <MoreBelow>{strings.moreBelow}</MoreBelow>
          </nav>
          {run === 'failed' && <p role="alert">{strings.runNotLoaded}</p>}
        </>
      }
    >
      <Facts topic={topic}>
        <Fact
          name={strings.lesson}
          items={lessons.length === 1 ? lessons.map((one) => lessonLine(one, progress)) : []}
        />
      </Facts>
      <SheetLink protocol={id} runs={runs} borrowed={topic.sheet} className={styles.sheet} />
      {lessons.length > 1 && <Lessons lessons={lessons} progress={progress} />}
      <Pitfalls topic={topic} runs={runs} />
      <TopicRules topic={topic} part={part} />
      <TopicQuestions id={id} />
      {topic.maps.length > 0 && <TopicMaps maps={topic.maps} />}
      <TopicPlots id={id} />
      <OwnExample topic={topic} />
      <Differences topic={topic} />
      <IdeaCards ideas={contents.ideas.filter(({ topics }) => topics.includes(id))} />
      <GoFurther topic={topic} />
      <AllRuns id={id} runs={runs} />
    </RunScreen>
  );
}

async function loadRun({ id, scene }: TopicContents): Promise<PageRun> {
  await load(id);
  const { run, scenario, protocol } = present(openGalleryRun(id, scene), `the run of ${id}`);
  return { scenario, protocol, gallery: run, figure: run.view, at: 0, shows: run.shows };
}

interface LessonButtonProps {
  readonly lessons: readonly LessonContents[];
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

function lessonAction(lesson: LessonContents, progress: AllProgress): string {
  const { step = 0, finished = false } = progress.get(lesson.name) ?? {};
  if (finished) return strings.openTheLessonAgain;
  return step > 0 ? strings.continueTheLesson : strings.takeTheLesson(minutesOf(lesson));
}

function Facts({ topic, children }: { readonly topic: TopicContents; readonly children: ReactNode }) {
  const { before, after, usedIn, read } = topic;
  return (
    <dl className={styles.facts}>
      {children}
      <Fact name={strings.beforeThis} items={before.map(linkTo)} />
      <Fact name={strings.afterThis} items={after.map(linkTo)} />
      <Fact
        name={strings.usedIn}
        items={
          usedIn === undefined
            ? []
            : [
                <span key={usedIn} lang={langOf(`topic:${topic.id}`)}>
                  {usedIn}
                </span>,
              ]
        }
      />
      <Fact
        name={strings.read}
        items={read.map((source) => (
          <cite key={source} lang="en">
            {source}
          </cite>
        ))}
      />
    </dl>
  );
}

function Fact({ name, items }: { readonly name: string; readonly items: readonly ReactNode[] }) {
  return items.length === 0 ? null : (
    <>
      <dt>{name}</dt>
      <dd>{items}</dd>
    </>
  );
}

function lessonLine(lesson: LessonContents, progress: AllProgress): ReactNode {
  return (
    <Fragment key={lesson.name}>
      <a href={addressOf(lesson.name)} lang={langOf(`lesson:${lesson.name}`)}>
        {lesson.title}
      </a>{' '}
      <EnglishOnly of={`lesson:${lesson.name}`} /> {lessonFacts(lesson, progress)}
    </Fragment>
  );
}

function linkTo(id: string): ReactNode {
  return (
    <a key={id} href={topicAddress(id)}>
      {contents.topics.find((one) => one.id === id)?.title}
    </a>
  );
}
