/** The player's sentence, scene and strip, a small timeline, and one main button. */

import { ArrowRight, RotateCcw, Zap } from 'lucide-react';
import { useLayoutEffect } from 'react';
import * as strings from '#strings/front.ts';
import { AnySceneView } from '../../../views/scene/any-scene-view.tsx';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { extra, lazy } from '../../../views/ui/lazy.tsx';
import { useGrown } from '../../../views/ui/use-grown.ts';
import { playOnPage } from '../../document/navigation/play-on-page.ts';
import { currentLink } from '../../document/open/current-run.ts';
import { navigate } from '../../document/open/navigate.ts';
import { currentPage, type PageRun, useOpen, usePage } from '../../document/open/open.ts';
import { playOn, startRun } from '../../document/session/playing.ts';
import { session, useSession } from '../../document/session/session.ts';
import { useShownPlayer } from '../../document/session/shown-player.ts';
import { useUi } from '../../document/session/ui.ts';
import { PathView } from '../../player/effects/edit-answer.tsx';
import { PictureFooter } from '../../player/frame/picture-footer.tsx';
import player from '../../player/frame/player.module.css';
import { Sentence } from '../../player/picture/sentence.tsx';
import { useAtPlayhead } from '../../player/picture/use-at-playhead.ts';
import { usePlayingMoment } from '../../player/picture/use-moment.ts';
import { Strip } from '../../player/strip/strip.tsx';
import { ShareButton } from '../../tools/share/share-button.tsx';
import styles from './front-player.module.css';
import { crashLeader, loadFrontRun } from './front-run.ts';

const FrontTimeline = extra(async () => (await import('./front-timeline.tsx')).FrontTimeline);

export const FrontPlayer = lazy<object>(
  async () => {
    const run = await loadFrontRun();
    return () => <Player run={run} />;
  },
  () => <div className={classes(controls.card, styles.card)} />,
);

function Player({ run }: { readonly run: PageRun }) {
  useShownPlayer();
  const page = usePage();
  // The timeline's code must not delay the first figure.
  const isTold = useSession(({ chapter, cursor, playing }) => chapter !== undefined && (cursor > 0 || !playing));
  const hasBegun = useGrown((before?: boolean) => before === true || isTold);
  const path = useUi((state) => state.path);
  const isOpen = useOpen(({ pageRun }) => pageRun !== undefined);
  // Each navigation closes the page's run, even one that stays on this page.
  useLayoutEffect(() => {
    if (page === currentPage()) start(run);
  }, [page, run]);
  return (
    <section className={classes(controls.card, styles.card)} aria-label={strings.runTitle}>
      {isOpen && (
        <>
          <div className={styles.head}>
            <h2>{strings.runTitle}</h2>
            <ShareButton />
            <div className={player.words} hidden={!!path}>
              <Sentence figure={undefined} />
            </div>
          </div>
          <div className={player.picture} data-figure>
            {path ? <PathView answer={path} /> : <Scene />}
          </div>
          <PictureFooter />
          <Buttons onStartOver={() => start(run)} />
          <div className={styles.timeline} hidden={!!path}>
            {hasBegun && !path && <FrontTimeline />}
          </div>
          <ChapterStrip />
        </>
      )}
    </section>
  );
}

function start(run: PageRun): void {
  if (playOnPage(run) === 'fresh') startRun();
}

function Scene() {
  return <AnySceneView {...useAtPlayhead()} moment={usePlayingMoment()} isMain />;
}

function Buttons({ onStartOver }: { readonly onStartOver: () => void }) {
  const plain = classes(controls.button, controls.plain);
  const open = () => navigate(currentLink());
  const crash = () => (crashLeader(session) ? playOn() : session.tell(strings.noLeader));
  return (
    <div className={styles.buttons}>
      <button type="button" className={classes(controls.button, controls.primary, styles.crash)} onClick={crash}>
        <Zap size={18} aria-hidden="true" />
        {strings.crashTheLeader}
      </button>
      <button type="button" className={classes(plain, styles.again)} onClick={onStartOver}>
        <RotateCcw size={14} aria-hidden="true" />
        {strings.startOver}
      </button>
      <button type="button" className={classes(plain, styles.open)} onClick={open}>
        {strings.openInTheWorkbench}
        <ArrowRight size={14} aria-hidden="true" />
      </button>
    </div>
  );
}

/** Shows the run from the last crash on. */
function ChapterStrip() {
  const chapter = useSession((state) => state.chapter);
  return <Strip span={chapter} onStep={false} />;
}
