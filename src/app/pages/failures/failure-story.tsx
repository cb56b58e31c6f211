/** A failure's story beside its run, which waits before the harm. One button shows where the fix decides. */

import { Wrench } from 'lucide-react';
import { type ReactNode, useRef, useState } from 'react';
import * as strings from '#strings/failures.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { encodeLink } from '../../../core/scenario/link/link.ts';
import type { SideName } from '../../../store/side-by-side.ts';
import { withNames } from '../../../story/names.ts';
import type { OurFailure } from '../../../teach/lesson/our-failures.ts';
import controls from '../../../views/ui/controls.module.css';
import { EnglishOnly } from '../../../views/ui/english-only.tsx';
import { compareAddress } from '../../base/addresses/compare-address.ts';
import { RichText } from '../../base/controls/rich-text.tsx';
import { type PageRun, useOpen, usePage } from '../../document/open/open.ts';
import type { Page } from '../../document/open/page.ts';
import { allowsMotion, goToKeyMoment, playOn } from '../../document/session/playing.ts';
import { useUi } from '../../document/session/ui.ts';
import { Guess } from '../../tools/guess/guess.tsx';
import { hideResult, showResult } from '../../tools/guess/hide-result.ts';
import { SlidesAndEmbedButtons } from '../../tools/share/slides-and-embed-buttons.tsx';
import { PagePlayer, useEditedLink } from '../layout/page-player.tsx';
import { KINDS } from './failure-facts.ts';
import styles from './failure-page.module.css';
import type { OpenFailure } from './open-failure.ts';
import { Outcome } from './outcome.tsx';

interface StoryProps {
  readonly failure: OurFailure;
  readonly first: SideName;
  readonly opened: OpenFailure | undefined;
  readonly hasFailed: boolean;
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

export function FailureStory({ failure, first, opened, hasFailed }: StoryProps) {
  const [chosen, setChosen] = useState<Chosen>();
  const page = usePage();
  const player = useRef<HTMLDivElement>(null);
  const edited = useEditedLink();
  const isOpen = useOpen(({ pageRun }) => pageRun !== undefined);
  const scrollToPlayer = () => player.current?.scrollIntoView({ block: 'nearest' });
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
    scrollToPlayer();
  };
  const isFixed = side === 'right';
  const keyAt = isFixed ? failure.fixedKeyAt : failure.keyAt;
  const goToKey = () => goToKeyMoment(run?.shows, keyAt);
  const onOpened = () => (start === 'hidden' ? hideResult() : start === 'key' && goToKey());
  return (
    <>
      <div className={styles.top}>
        <Introduction failure={failure}>
          <FailureGuess id={failure.id} goToKey={goToKey} onStart={scrollToPlayer} />
        </Introduction>
        <div ref={player} className={styles.player}>
          <PagePlayer name={strings.theRun} run={run} onOpened={onOpened}>
            <p role={hasFailed ? 'alert' : 'status'}>
              {hasFailed ? strings.notLoaded : TITLES[side]}{' '}
              {isFixed && run && <small lang="en">{withNames(run, failure.fix.title)}</small>}
            </p>
            <button
              type="button"
              className={`${controls.button} ${isFixed ? '' : controls.primary}`}
              disabled={opened === undefined}
              onClick={() => show(isFixed ? 'left' : 'right')}
            >
              <Wrench size={15} aria-hidden="true" />
              {isFixed ? strings.removeTheFix : strings.applyTheFix}
            </button>
          </PagePlayer>
        </div>
      </div>
      {opened !== undefined && isOpen && (
        <div className={styles.columns}>
          {(['left', 'right'] as const).map((one) => (
            <Account
              key={one}
              opened={opened}
              side={one}
              edited={one === side ? edited : undefined}
              onSeek={(at) => show(one, at)}
            />
          ))}
        </div>
      )}
    </>
  );
}

interface FailureGuessProps {
  readonly id: string;
  readonly goToKey: () => void;
  readonly onStart: () => void;
}

function FailureGuess({ id, goToKey, onStart }: FailureGuessProps) {
  const isHidden = useUi((state) => state.isResultHidden);
  const skip = () => {
    showResult();
    goToKey();
    onStart();
  };
  const play = () => {
    if (!allowsMotion()) return skip();
    playOn();
    onStart();
  };
  return (
    <div className={styles.guess}>
      <Guess about={id} isAsking={isHidden} onGuess={play} onSkip={skip} />
    </div>
  );
}

function Introduction({ failure, children }: { readonly failure: OurFailure; readonly children: ReactNode }) {
  const { id, title, kind, after, story } = failure;
  return (
    <div>
      <h1 lang="en">{title}</h1>
      <p className={styles.after}>
        <strong>{KINDS[kind].one}</strong> · {strings.after(after)} <EnglishOnly of={`failure:${id}`} />
      </p>
      <section className={styles.lead} aria-label={strings.whatHappened} lang="en">
        <RichText text={story.happened} />
      </section>
      <div className={styles.actions}>
        <SlidesAndEmbedButtons />
      </div>
      {children}
    </div>
  );
}

interface AccountProps {
  readonly opened: OpenFailure;
  readonly side: SideName;
  /** The link of this run with the reader's changes. */
  readonly edited: string | undefined;
  readonly onSeek: (at: TrueTime) => void;
}

/** What happens in one of the two runs, and its outcome. */
function Account({ opened, side, edited, onSeek }: AccountProps) {
  const { failure, runs } = opened;
  const isHidden = useUi((state) => state.isResultHidden);
  const linkOf = (one: SideName) => encodeLink(runs[one].scenario, runs[one].protocol);
  const named = (text: string) => withNames(runs[side], text);
  return (
    <section className={`${controls.card} ${styles.run}`} aria-label={TITLES[side]}>
      <header>
        <h2>
          {TITLES[side]} {edited !== undefined && <small>{strings.beforeYourChanges}</small>}
        </h2>
        {side === 'right' && (
          <a href={compareAddress(linkOf('left').slice(1), namedFixLink(opened).slice(1))}>{strings.compareInDetail}</a>
        )}
        <a href={edited ?? linkOf(side)}>{strings.openInTheWorkbench}</a>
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
