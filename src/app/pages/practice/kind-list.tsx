/** The kinds of a topic beside a round, each with the student's progress. */

import { Fragment } from 'react';
import * as strings from '#strings/practice-page.ts';
import { mastered } from '#strings/to-practice.ts';
import { isOffered } from '../../../core/questions/practice.ts';
import { ALL_SHORT, practiceAddress, teachAddress } from '../../../teach/practice/addresses.ts';
import { type Grades, isMastered, MASTERY, streakOf } from '../../../teach/practice/mastery.ts';
import { listedKinds, type PracticeTopic } from '../../../teach/practice/topics.ts';
import controls from '../../../views/ui/controls.module.css';
import { langOf } from '../../../views/ui/english-only.tsx';
import { kindGroups } from './groups.ts';
import styles from './practice.module.css';
import { countMastered, gradesOf } from './progress.ts';

interface KindListProps {
  readonly topic: PracticeTopic;
  readonly only: string | undefined;
  /** Which group a mixed round asks. */
  readonly isShort: boolean;
}

export function KindList({ topic, only, isShort }: KindListProps) {
  const { id } = topic.protocol;
  const kinds = listedKinds(topic.kinds);
  const groups = kindGroups(kinds);
  return (
    <nav className={`${controls.card} ${styles.progress}`} aria-label={strings.yourProgress}>
      <h2>{mastered(countMastered(id, kinds), kinds.length)}</h2>
      {groups.map((group, place) => (
        <Fragment key={group.title}>
          <a
            className={styles.group}
            href={practiceAddress(id, place === 0 ? undefined : ALL_SHORT)}
            aria-current={only === undefined && group.isShort === isShort}
          >
            {strings.allMixed(group.title)}
          </a>
          {group.members.map((kind) => (
            <a key={kind.id} href={practiceAddress(id, kind.id)} aria-current={kind.id === only}>
              <span lang={langOf(`protocol:${id}`)}>{kind.title}</span>
              <Streak grades={gradesOf(id, kind.id)} />
            </a>
          ))}
        </Fragment>
      ))}
      <p className={controls.hint}>{strings.aboutMastery(MASTERY)}</p>
      <a href={teachAddress(kinds.some(isOffered) ? [id] : [])}>{strings.forTeachers}</a>
    </nav>
  );
}

function Streak({ grades }: { readonly grades: Grades }) {
  const streak = streakOf(grades);
  return (
    <span
      className={styles.streak}
      role="img"
      aria-label={isMastered(grades) ? strings.isMastered : strings.streak(streak, MASTERY)}
    >
      {isMastered(grades) ? '✓' : '●'.repeat(streak) + '○'.repeat(MASTERY - streak)}
    </span>
  );
}
