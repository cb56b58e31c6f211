/** Shows what an address below `#/practice` names. */

import { useEffect, useState } from 'react';
import * as strings from '#strings/practice-page.ts';
import { aboutHomework, homeworkAndWorksheets, introduction, mastered, practice } from '#strings/to-practice.ts';
import { currentId, rest, type Section, sections } from '../../../protocols/registry.ts';
import { contents, type ProtocolContents } from '../../../teach/contents.ts';
import { type PracticePlace, practiceAddress, readPlace } from '../../../teach/practice/addresses.ts';
import { loadPractice, type PracticeTopic, withKinds } from '../../../teach/practice/topics.ts';
import { NotFetched } from '../../../views/ui/lazy.tsx';
import { usePage } from '../../document/open/open.ts';
import { ClassAnswers } from '../grading/class-answers.tsx';
import { Card, Cards } from '../layout/cards.tsx';
import { PageFrame } from '../layout/page-frame.tsx';
import { HomeworkPage } from './homework-page.tsx';
import styles from './practice.module.css';
import { countMastered } from './progress.ts';
import { RoundPage } from './round-page.tsx';
import { TeachPage } from './teach-page.tsx';

export function PracticePage({ hash }: { readonly hash: string }) {
  const place = readPlace(hash);
  if (!place.ok) return <Missing text={place.error === 'newer' ? strings.newerLink : strings.damagedLink} />;
  if ('topic' in place.value) return <TopicPlace key={place.value.topic} place={place.value} />;
  return place.value.page === 'marks' ? <Marks /> : <Topics isForTeachers={place.value.page === 'teachers'} />;
}

function TopicPlace({ place }: { readonly place: Extract<PracticePlace, { readonly topic: string }> }) {
  const topic = useTopic(currentId(place.topic));
  const visit = useVisit();
  if (topic === undefined) return null;
  if (topic === 'missing' || !withKinds(topic, kindsIn(place))) return <Missing text={strings.noSuchPractice} />;
  if (place.page === 'teach') return <TeachPage key={visit} topic={topic} first={place.homework} />;
  if (place.page === 'homework') return <HomeworkPage key={visit} topic={topic} homework={place} />;
  return <RoundPage key={visit} topic={topic} only={place.only} first={place.drawn} />;
}

function kindsIn(place: PracticePlace): readonly string[] {
  if (place.page === 'homework') return place.kinds;
  if (place.page === 'teach') return place.homework?.kinds ?? [];
  return place.page === 'round' ? [place.drawn?.kind ?? place.only ?? []].flat() : [];
}

/** Counts navigations. A round rewrites its address, so a link may lead to the hash that the page was opened with. */
function useVisit(): number {
  const page = usePage();
  const [visit, setVisit] = useState({ page, count: 0 });
  if (visit.page !== page) setVisit({ page, count: visit.count + 1 });
  return visit.count;
}

/** undefined while it loads. */
function useTopic(id: string): PracticeTopic | 'missing' | undefined {
  const [topic, setTopic] = useState<PracticeTopic | 'missing' | NotFetched>();
  useEffect(() => {
    loadPractice(id).then(
      (loaded) => setTopic(loaded ?? 'missing'),
      (cause) => setTopic(new NotFetched(cause)),
    );
  }, [id]);
  if (topic instanceof NotFetched) throw topic;
  return topic;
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
      {[...sections, rest].map((section) => (
        <Cards key={section.title} title={section.title}>
          {topicsIn(section).map(({ id, title, practice: kinds }) => (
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

/** A member such as `raft/Elections` is a part of a topic, and has no practice of its own. */
function topicsIn({ members }: Section): readonly ProtocolContents[] {
  return members.flatMap((member) =>
    contents.protocols.filter(({ id, practice }) => id === member && practice.length > 0),
  );
}

function Marks() {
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
