/** The page of the empty address: what the lab is, a run to break, and the ways on. */

import {
  BookOpen,
  CircleHelp,
  Code,
  Flame,
  GraduationCap,
  LayoutGrid,
  ListChecks,
  type LucideIcon,
  Puzzle,
} from 'lucide-react';
import * as strings from '#strings/front.ts';
import * as shell from '#strings/shell.ts';
import { manualAddress } from '../../../prose/manual-address.ts';
import { useLoaded } from '../../base/browser/use-loaded.ts';
import { LicensesLink } from '../../base/controls/licenses-link.tsx';
import { newAlgorithm } from '../../document/navigation/new-algorithm.ts';
import { TOPICS_ADDRESS, useTrail } from '../../document/open/trail.ts';
import { startRun } from '../../document/session/playing.ts';
import { MoreBelow } from '../layout/more-below.tsx';
import { RunHeader } from '../layout/run-header.tsx';
import { RunScreen } from '../layout/run-screen.tsx';
import { usePageRun } from '../layout/use-page-run.ts';
import { usePageScroller } from '../layout/use-page-scroller.ts';
import styles from './front-page.module.css';
import { loadFrontRun } from './front-run.ts';
import { NextStep } from './next-step.tsx';

export function FrontPage() {
  const { value: run, failure } = useLoaded(loadFrontRun);
  const isOpen = usePageRun(run, () => startRun(undefined, false));
  return (
    <RunScreen
      isOpen={isOpen}
      main={usePageScroller({ title: strings.pageTitle })}
      header={<RunHeader />}
      leads
      about={
        <>
          <h1 className={styles.headline}>{strings.headline}</h1>
          <p>{strings.whatRuns}</p>
          <nav className={styles.begin} aria-label={strings.whereToBegin}>
            <NextStep />
            <MoreBelow>{strings.waysOn}</MoreBelow>
          </nav>
          {failure && <p role="alert">{shell.pageNotLoaded}</p>}
        </>
      }
    >
      <Ways />
    </RunScreen>
  );
}

function Ways() {
  const showLessons = (showsLessons: boolean) => () => useTrail.setState({ showsLessons });
  return (
    <nav className={styles.ways} aria-label={strings.waysOn}>
      <Way
        Icon={BookOpen}
        title={strings.lessons}
        hint={strings.lessonsHint}
        href={TOPICS_ADDRESS}
        onClick={showLessons(true)}
      />
      <Way
        Icon={LayoutGrid}
        title={shell.topics}
        hint={strings.topicsHint}
        href={TOPICS_ADDRESS}
        onClick={showLessons(false)}
      />
      <Way Icon={GraduationCap} title={shell.courses} hint={strings.coursesHint} href="#/courses" />
      <Way Icon={ListChecks} title={shell.practice} hint={strings.practiceHint} href="#/practice" />
      <Way Icon={Puzzle} title={shell.puzzles} hint={strings.puzzlesHint} href="#/puzzles" />
      <Way Icon={Flame} title={shell.famousFailures} hint={strings.failuresHint} href="#/failures" />
      <Way Icon={Code} title={strings.yourOwnCode} hint={strings.codeHint} onClick={newAlgorithm} />
      <Way Icon={CircleHelp} title={strings.manual} hint={strings.manualHint} href={manualAddress()} />
      <a className={`${styles.next} ${styles.sharing}`} href={manualAddress('sharing')}>
        {strings.anyRunBecomes}
      </a>
      <p className={styles.more}>
        <a href="#/gossip-glomers">{strings.gossipGlomers}</a>
        <a href="#/yours">{shell.yourRuns}</a>
        <LicensesLink />
      </p>
    </nav>
  );
}

interface WayProps {
  readonly Icon: LucideIcon;
  readonly title: string;
  readonly hint: string;
  readonly href?: string;
  readonly onClick?: () => void;
}

function Way({ Icon, title, hint, ...action }: WayProps) {
  const Element = action.href === undefined ? 'button' : 'a';
  return (
    <Element className={styles.way} {...action}>
      <Icon size={20} strokeWidth={1.7} aria-hidden="true" />
      <strong>{title}</strong> <span>{hint}</span>
    </Element>
  );
}
