/** Shows what an address below `#/practice` names. */

import { useState } from 'react';
import * as strings from '#strings/practice-page.ts';
import { aboutHomework, homeworkAndWorksheets, introduction, mastered, practice } from '#strings/to-practice.ts';
import {
  type AddressProblem,
  MAX_HOMEWORK,
  type PracticePlace,
  practiceAddress,
  readPlace,
  topicsOf,
} from '../../../teach/practice/addresses.ts';
import { askedTopics } from '../../../teach/practice/homework.ts';
import { loadTopics, withKinds } from '../../../teach/practice/topics.ts';
import { NotFetched } from '../../../views/ui/lazy.tsx';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { usePage } from '../../document/open/open.ts';
import { ClassAnswers } from '../grading/class-answers.tsx';
import { Card, Cards } from '../layout/cards.tsx';
import { PageFrame } from '../layout/page-frame.tsx';
import { topicGroups } from './groups.ts';
import { HomeworkPage } from './homework-page.tsx';
import styles from './practice.module.css';
import { countMastered } from './progress.ts';
import { RoundPage } from './round-page.tsx';
import { TeachDiagram, TeachPage } from './teach-page.tsx';

export function PracticePage({ hash }: { readonly hash: string }) {
  const place = readPlace(hash);
  if (!place.ok) return <Missing text={problemText(place.error)} />;
  if (place.value.page === 'grades') return <CollectAnswers />;
  const ids = topicsAt(place.value);
  if (ids.length === 0) return <Topics isForTeachers={place.value.page === 'teachers'} />;
  return <TopicPlace key={ids.join()} ids={ids} place={place.value} />;
}

function topicsAt(place: PracticePlace): readonly string[] {
  if (place.page === 'homework') return topicsOf(place);
  if (place.page === 'teach') return place.topics;
  return place.page === 'round' ? [place.topic] : [];
}

function TopicPlace({ ids, place }: { readonly ids: readonly string[]; readonly place: PracticePlace }) {
  const { value: topics, failure } = useLoaded(async () => (await loadTopics(ids)) ?? 'missing');
  const visit = useVisit();
  const missing = <Missing text={strings.noSuchPractice} />;
  if (failure) throw new NotFetched(failure.cause);
  if (topics === undefined) return null;
  if (topics === 'missing') return missing;
  const [topic] = topics;
  if (place.page === 'teach' && place.homework?.diagram && topic && askedTopics(topics, place.homework))
    return <TeachDiagram key={visit} topic={topic} first={place.homework} />;
  if (place.page === 'teach' && (!place.homework || askedTopics(topics, place.homework)))
    return <TeachPage key={visit} topics={topics} first={place.homework} />;
  if (place.page === 'homework' && askedTopics(topics, place))
    return <HomeworkPage key={visit} topics={topics} homework={place} />;
  if (place.page === 'round' && topic && withKinds(topic, [place.drawn?.kind ?? place.only ?? []].flat()))
    return <RoundPage key={visit} topic={topic} only={place.only} isShort={place.isShort} first={place.drawn} />;
  return missing;
}

/** Counts navigations. A round rewrites its address, so a link may lead to the hash that the page was opened with. */
function useVisit(): number {
  const page = usePage();
  const [visit, setVisit] = useState({ page, count: 0 });
  if (visit.page !== page) setVisit({ page, count: visit.count + 1 });
  return visit.count;
}

function Topics({ isForTeachers }: { readonly isForTeachers: boolean }) {
  const heading = isForTeachers ? homeworkAndWorksheets : practice;
  return (
    <PageFrame title={heading}>
      <h1>{heading}</h1>
      <p className={styles.introduction}>
        {isForTeachers ? aboutHomework : introduction}{' '}
        <a href={practiceAddress(isForTeachers ? 'marks' : 'teach')}>
          {isForTeachers ? strings.collectAnswers : strings.forTeachers}
        </a>
      </p>
      {topicGroups().map((group) => (
        <Cards key={group.title} title={group.title}>
          {group.members.map(({ id, title, practice: kinds }) => (
            <Card
              key={id}
              of={`protocol:${id}`}
              title={title}
              text={isForTeachers ? '' : mastered(countMastered(id, kinds), kinds.length)}
              opens={practiceAddress(isForTeachers ? 'teach' : undefined, id)}
              isTranslated
            />
          ))}
        </Cards>
      ))}
    </PageFrame>
  );
}

function CollectAnswers() {
  return (
    <PageFrame
      title={strings.collectAnswers}
      crumbs={[{ title: homeworkAndWorksheets, address: practiceAddress('teach') }]}
    >
      <h1>{strings.collectAnswers}</h1>
      <div className={styles.below}>
        <ClassAnswers />
      </div>
    </PageFrame>
  );
}

function Missing({ text }: { readonly text: string }) {
  return (
    <PageFrame title={practice}>
      <div className={styles.page}>
        <h1>{practice}</h1>
        <p role="alert">{text}</p>
        <a href={practiceAddress()}>{strings.allPractice}</a>
      </div>
    </PageFrame>
  );
}

function problemText(problem: AddressProblem): string {
  return {
    damaged: strings.damagedLink,
    newer: strings.newerLink,
    'too-many': strings.tooManyQuestions(MAX_HOMEWORK),
    'too-few': strings.tooFewQuestions,
    repeated: strings.repeatedTopic,
  }[problem];
}
