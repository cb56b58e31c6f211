/** The list of our puzzles, by difficulty. */
import * as strings from '#strings/puzzles.ts';
import { contents } from '../../../teach/contents.ts';
import { LEVELS, PUZZLES } from '../../document/catalog/puzzles/our-puzzles.ts';
import styles from '../../tools/by-hand/puzzle.module.css';
import { readSolved } from '../../tools/by-hand/solved-puzzles.ts';
import { Cards } from '../layout/cards.tsx';
import { PageFrame } from '../layout/page-frame.tsx';
import { PuzzleCard } from '../layout/puzzle-card.tsx';

export function PuzzlesPage() {
  const solved = readSolved();
  const titleOf = (topic: string) => contents.protocols.find(({ id }) => id === topic)?.title ?? topic;
  return (
    <PageFrame title={strings.puzzles} isOrigin>
      <h1>{strings.puzzles}</h1>
      <p className={styles.lead}>
        {strings.introduction} {strings.countSolved(PUZZLES.filter(({ id }) => solved.has(id)).length, PUZZLES.length)}{' '}
        <a href="#/manual/puzzles">{strings.writeYourOwn}</a>
      </p>
      {LEVELS.map((level) => (
        <Cards key={level} title={{ easy: strings.easy, medium: strings.medium, hard: strings.hard }[level]}>
          {PUZZLES.filter((one) => one.level === level).map((one) => (
            <PuzzleCard key={one.id} puzzle={one} kind={titleOf(one.topic)} />
          ))}
        </Cards>
      ))}
    </PageFrame>
  );
}
