/** The lists of a topic's page. An empty list is left out. */

import * as strings from '#strings/gallery.ts';
import * as puzzleStrings from '#strings/puzzles.ts';
import { own } from '../../../core/base/own.ts';
import {
  contents,
  type FailureContents,
  type IdeaContents,
  type LessonContents,
  type RunContents,
  type TopicContents,
} from '../../../teach/contents.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import type { BuiltInScenario } from '../../document/catalog/built-in-scenario.ts';
import { EXERCISES } from '../../document/catalog/exercises/exercises.ts';
import { PUZZLES } from '../../document/catalog/puzzles/our-puzzles.ts';
import { TEMPLATES } from '../../document/catalog/templates/templates.ts';
import { openBuiltIn } from '../../document/navigation/open-text.ts';
import { topicAddress } from '../../document/open/trail.ts';
import { session } from '../../document/session/session.ts';
import { addressOf } from '../../tools/lessons/lesson-address.ts';
import layout from '../layout/cards.module.css';
import { Card, Cards, Part } from '../layout/cards.tsx';
import { type AllProgress, LEVEL_TITLES, lessonFacts } from '../layout/lesson-facts.ts';
import { PuzzleCard } from '../layout/puzzle-card.tsx';
import { GalleryPicture } from './gallery-picture.tsx';
import { partId } from './part-id.ts';
import styles from './topic-page.module.css';

interface LessonsProps {
  readonly lessons: readonly LessonContents[];
  readonly progress: AllProgress;
}

export function Lessons({ lessons, progress }: LessonsProps) {
  return (
    <Cards title={strings.lessons}>
      {lessons.map((lesson) => (
        <Card
          key={lesson.name}
          of={`lesson:${lesson.name}`}
          kind={LEVEL_TITLES[lesson.level]}
          title={lesson.title}
          text={lessonFacts(lesson, progress)}
          opens={addressOf(lesson.name)}
        />
      ))}
    </Cards>
  );
}

export function Pitfalls({ topic, runs }: { readonly topic: TopicContents; readonly runs: readonly RunContents[] }) {
  return (
    <Cards title={strings.whatCanGoWrong}>
      {topic.wrong.map(({ path, text }) => (
        <Card
          key={path}
          of={`topic:${topic.id}`}
          title={runs.find((run) => run.path === path)?.title ?? path}
          text={text}
          picture={<GalleryPicture protocol={topic.id} path={path} />}
          opens={`#/${topic.id}/${path}`}
        />
      ))}
    </Cards>
  );
}

export function GoFurther({ topic }: { readonly topic: TopicContents }) {
  const cardsOf = (kind: string, ids: readonly string[], texts: Readonly<Record<string, BuiltInScenario>>) =>
    ids
      .flatMap((id) => own(texts, id) ?? [])
      .map((one) => (
        <Card
          key={one.title}
          of={`code:${one.title}`}
          kind={kind}
          title={one.title}
          text={one.hint}
          opens={() => openCode(one)}
        />
      ));
  const failures = contents.failures.filter((failure) => failure.topic === topic.id).map(failureCard);
  return (
    <Cards title={strings.goFurther}>
      {[
        ...PUZZLES.filter((one) => one.topic === topic.id).map((one) => (
          <PuzzleCard key={one.address} puzzle={one} kind={puzzleStrings.puzzle} />
        )),
        ...failures,
        ...cardsOf(strings.exercise, topic.exercises, EXERCISES),
        ...cardsOf(strings.codeToChange, topic.templates, TEMPLATES),
      ]}
    </Cards>
  );
}

export function failureCard({ id, title, summary }: FailureContents) {
  return (
    <Card
      key={id}
      of={`failure:${id}`}
      kind={strings.famousFailure}
      title={title}
      text={summary}
      opens={`#/failure/${id}`}
    />
  );
}

export function IdeaCards({ ideas }: { readonly ideas: readonly IdeaContents[] }) {
  return (
    <Cards title={strings.bigIdeas}>
      {ideas.map(({ id, title, definition }) => (
        <Card key={id} of={`topic:${id}`} title={title} text={definition} opens={topicAddress(id)} />
      ))}
    </Cards>
  );
}

function openCode(text: BuiltInScenario): void {
  openBuiltIn(text).catch(() => session.tell(strings.runNotLoaded));
}

export function AllRuns({ id, runs }: { readonly id: string; readonly runs: readonly RunContents[] }) {
  const listed = runs.filter(({ repeats }) => repeats === undefined);
  const parts = [...new Set(listed.map(({ section }) => section))];
  return (
    <Part title={strings.allRuns} of={`protocol:${id}`}>
      <div className={layout.cards} lang={langOf(`protocol:${id}`)}>
        {parts.map((part) => {
          const group = listed.filter(({ section }) => section === part);
          return (
            <div key={part} className={styles.runs}>
              {part !== '' && <h3 id={partId(part)}>{group[0]?.heading ?? part}</h3>}
              <ul>
                {group.map(({ path, title, look }) => (
                  <li key={path}>
                    <a href={`#/${id}/${path}`} title={look}>
                      {title}
                    </a>
                  </li>
                ))}
              </ul>
            </div>
          );
        })}
      </div>
    </Part>
  );
}
