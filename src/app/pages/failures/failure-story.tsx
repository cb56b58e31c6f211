/** A failure's story beside its run, which waits before the harm. One button shows where the fix decides. */

import { Wrench } from 'lucide-react';
import { type ReactNode, useState } from 'react';
import * as strings from '#strings/failures.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import type { SideName } from '../../../store/side-by-side.ts';
import { withNames } from '../../../story/names.ts';
import { KINDS } from '../../../teach/lesson/failure-kinds.ts';
import type { OurFailure } from '../../../teach/lesson/our-failures.ts';
import controls from '../../../views/ui/controls.module.css';
import { EnglishOnly } from '../../../views/ui/english-only.tsx';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { Button } from '../../base/controls/button.tsx';
import { RichText } from '../../base/controls/rich-text.tsx';
import { type PageRun, usePage } from '../../document/open/open.ts';
import type { Page } from '../../document/open/page.ts';
import { playToDecision, showDecision } from '../../document/session/hide-result.ts';
import { goToKeyMoment } from '../../document/session/playing.ts';
import { session, useSession } from '../../document/session/session.ts';
import { revealPicture } from '../../player/picture/reveal-aside.ts';
import { Guess } from '../../tools/guess/guess.tsx';
import { SlidesAndEmbedButtons } from '../../tools/share/slides-and-embed-buttons.tsx';
import { Breadcrumbs } from '../layout/breadcrumbs.tsx';
import { MoreBelow } from '../layout/more-below.tsx';
import { RunHeader } from '../layout/run-header.tsx';
import { RunScreen } from '../layout/run-screen.tsx';
import { useIsPageRunEdited, usePageRun } from '../layout/use-page-run.ts';
import { usePageScroller } from '../layout/use-page-scroller.ts';
import { FAILURES } from './failure-facts.ts';
import styles from './failure-page.module.css';
import type { OpenFailure } from './open-failure.ts';
import { Outcome } from './outcome.tsx';

interface StoryProps {
  readonly failure: OurFailure;
  readonly first: SideName;
  readonly opened: OpenFailure | undefined;
  readonly hasFailed: boolean;
  /** What follows the accounts of the two runs. */
  readonly children: ReactNode;
}

interface Chosen {
  /** A choice lasts until the next navigation, whose address names a side. */
  readonly page: Page;
  readonly side: SideName;
  readonly run: PageRun;
  /** With its result hidden, at its key moment, or at the given time. */
  readonly start: 'hidden' | 'key' | 'given';
}

const TITLES = { left: strings.withoutTheFix, right: strings.withTheFix } as const;
const STARTS = { left: 'hidden', right: 'key' } as const;

export function FailureStory({ failure, first, opened, hasFailed, children }: StoryProps) {
  const [chosen, setChosen] = useState<Chosen>();
  const page = usePage();
  const isEdited = useIsPageRunEdited();
  const { side, run, start } =
    chosen?.page === page ? chosen : { side: first, run: opened?.runs[first], start: STARTS[first] };
  const show = (next: SideName, at?: TrueTime) => {
    if (opened === undefined) return;
    setChosen({
      page,
      side: next,
      run: { ...opened.runs[next], at: at ?? failure.at },
      start: at === undefined ? 'key' : 'given',
    });
    revealPicture();
  };
  const isFixed = side === 'right';
  const keyAt = isFixed ? failure.fixedKeyAt : failure.keyAt;
  const goToKey = () => goToKeyMoment(run?.shows, keyAt);
  const onOpened = () => (start === 'hidden' ? session.hideResult() : start === 'key' && goToKey());
  const isOpen = usePageRun(run, onOpened);
  return (
    <RunScreen
      isOpen={isOpen}
      main={usePageScroller({ title: failure.title, isOrigin: true })}
      header={<FailureHeader side={side} fix={run && withNames(run, failure.fix.title)} hasFailed={hasFailed} />}
      leads
      about={
        <Introduction failure={failure}>
          <Button
            className={styles.fix}
            disabled={opened === undefined}
            onClick={() => show(isFixed ? 'left' : 'right')}
          >
            <Wrench size={15} aria-hidden="true" />
            {isFixed ? strings.removeTheFix : strings.applyTheFix}
          </Button>
        </Introduction>
      }
      question={<FailureGuess failure={failure} goToKey={goToKey} />}
    >
      <article className={styles.story}>
        {opened !== undefined && isOpen && (
          <div className={styles.columns}>
            {(['left', 'right'] as const).map((one) => (
              <Account
                key={one}
                opened={opened}
                side={one}
                isEdited={one === side && isEdited}
                onSeek={(at) => show(one, at)}
              />
            ))}
          </div>
        )}
        {children}
        <div className={styles.actions}>
          <SlidesAndEmbedButtons />
        </div>
      </article>
    </RunScreen>
  );
}

interface FailureHeaderProps {
  readonly side: SideName;
  readonly fix: string | undefined;
  readonly hasFailed: boolean;
}

/** It names the side, because the run's own title could give the result away. */
function FailureHeader({ side, fix, hasFailed }: FailureHeaderProps) {
  return (
    <RunHeader>
      <Breadcrumbs crumbs={[FAILURES]}>
        <span role={hasFailed ? 'alert' : 'status'}>
          {hasFailed ? strings.notLoaded : TITLES[side]}
          {side === 'right' && fix && <span lang="en">: {fix}</span>}
        </span>
      </Breadcrumbs>
    </RunHeader>
  );
}

interface FailureGuessProps {
  readonly failure: OurFailure;
  readonly goToKey: () => void;
}

function FailureGuess({ failure: { id, guess: question }, goToKey }: FailureGuessProps) {
  const isHidden = useSession((state) => state.isResultHidden === true);
  const skip = (decidedAt: TrueTime | undefined) => {
    revealPicture();
    if (decidedAt !== undefined) return showDecision(decidedAt);
    session.showResult();
    goToKey();
  };
  const play = () => {
    if (question === undefined) return;
    session.hideResult(question.decidedAt);
    playToDecision(question.decidedAt);
    revealPicture();
  };
  return (
    <div lang="en">
      <Guess about={id} question={question} isAsking={isHidden} onGuess={play} onSkip={skip} />
    </div>
  );
}

function Introduction({ failure, children }: { readonly failure: OurFailure; readonly children: ReactNode }) {
  const { id, title, kind, after, story } = failure;
  return (
    <>
      <h1 lang="en">{title}</h1>
      <p className={styles.after}>
        <strong>{KINDS[kind].one}</strong> · {strings.after(after)} <EnglishOnly of={`failure:${id}`} />
      </p>
      <section aria-label={strings.whatHappened} lang="en">
        <RichText text={story.happened} />
      </section>
      <nav aria-label={title}>
        {children}
        <MoreBelow>{strings.wholeStory}</MoreBelow>
      </nav>
    </>
  );
}

interface AccountProps {
  readonly opened: OpenFailure;
  readonly side: SideName;
  /** The reader has changed this run. */
  readonly isEdited: boolean;
  readonly onSeek: (at: TrueTime) => void;
}

/** What happens in one of the two runs, and its outcome. */
function Account({ opened, side, isEdited, onSeek }: AccountProps) {
  const { failure, runs } = opened;
  const isHidden = useSession((state) => state.isResultHidden === true);
  const linkOf = (one: SideName) => encodeLink(runs[one].scenario, runs[one].protocol);
  const named = (text: string) => withNames(runs[side], text);
  return (
    <section className={`${controls.card} ${styles.run}`} aria-label={TITLES[side]}>
      <header>
        <h2>
          {TITLES[side]} {isEdited && <small>{strings.beforeYourChanges}</small>}
        </h2>
        {side === 'right' && (
          <a href={compareAddress(linkOf('left').slice(1), namedFixLink(opened).slice(1))}>{strings.compareInDetail}</a>
        )}
      </header>
      {isHidden ? (
        <p className={styles.words}>{strings.playFirst}</p>
      ) : (
        <>
          <div className={styles.words} lang="en">
            <RichText text={side === 'right' ? failure.story.fixed : failure.story.run} named={named} />
          </div>
          <Outcome opened={opened} side={side} onSeek={onSeek} />
        </>
      )}
    </section>
  );
}

/** Side by side, the two runs need different titles. */
function namedFixLink({ failure, runs: { right } }: OpenFailure): string {
  const title = `${strings.withTheFix}: ${withNames(right, failure.fix.title)}`;
  return encodeLink({ ...right.scenario, title }, right.protocol);
}
