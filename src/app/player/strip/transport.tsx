/** The playback controls. */

import { ChevronLeft, ChevronRight, Hand, Mail, RotateCcw } from 'lucide-react';
import { type ReactNode, useContext } from 'react';
import * as strings from '#strings/workbench.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { Button, IconButton } from '../../base/controls/button.tsx';
import { PlayButton } from '../../base/controls/play-button.tsx';
import { Shell } from '../../base/controls/shell-actions.ts';
import { TimeText } from '../../base/controls/time-text.tsx';
import { showsRun, useOpen } from '../../document/open/open.ts';
import { goToMessage, goToMoment, togglePlaying } from '../../document/session/playing.ts';
import { playhead, session, useIsHeld, useSession } from '../../document/session/session.ts';
import { holdsTime } from '../../document/session/shown-player.ts';
import { closePopover, useUi } from '../../document/session/ui.ts';
import styles from './strip.module.css';

export interface TransportProps {
  /** The playable part of the run. Defaults to all of it. */
  readonly span?: TimeSpan | undefined;
  /** Buttons beside the time. */
  readonly actions?: ReactNode;
  /** Overrides Back (`-1`) and Next (`1`). false hides them, for a page that has its own buttons. */
  readonly onStep?: ((direction: 1 | -1) => void) | false | undefined;
}

export function Transport({ span, actions, onStep: ownStep }: TransportProps) {
  const onStep = ownStep ?? ((direction: 1 | -1) => goToMoment(direction, span));
  const isWaiting = useUi(holdsTime);
  const playing = useSession((state) => state.playing) && !isWaiting;
  return (
    <div className={styles.transport}>
      <PlayButton
        playing={playing}
        onPlay={(plays) => {
          if (isWaiting) closePopover();
          if (plays !== session.getState().playing) togglePlaying(span);
        }}
      />
      {onStep && (
        <div className={styles.steps}>
          <Steps onStep={onStep} next={ownStep ? strings.next : strings.nextMoment} />
          {ownStep === undefined && (
            <Button aria-label={strings.oneMessage} title={strings.oneMessageHint} onClick={() => goToMessage(span)}>
              <Mail size={15} className={styles.short} aria-hidden="true" />
              <span>{strings.oneMessage}</span>
            </Button>
          )}
        </div>
      )}
      <div className={styles.status}>
        <TimeText playhead={playhead} className={classes(controls.time, styles.time)} />
        {actions}
        {onStep && (
          <Button
            look="plain"
            className={styles.again}
            aria-label={strings.startAgain}
            title={strings.startAgain}
            onClick={() => (span ? session.seek(span.from) : session.playFrom(0))}
          >
            <RotateCcw size={14} aria-hidden="true" />
            <span>{strings.startAgain}</span>
          </Button>
        )}
        {ownStep === undefined && <ByHand />}
      </div>
    </div>
  );
}

function Steps({ onStep, next }: { readonly onStep: (direction: 1 | -1) => void; readonly next: string }) {
  return (
    <>
      <Button aria-label={strings.back} title={strings.back} className={styles.square} onClick={() => onStep(-1)}>
        <ChevronLeft size={16} aria-hidden="true" />
      </Button>
      <Button aria-label={next} onClick={() => onStep(1)}>
        <span>{next}</span>
        <ChevronRight size={16} aria-hidden="true" />
      </Button>
    </>
  );
}

function ByHand() {
  const isHeld = useIsHeld();
  const { playByHand } = useContext(Shell);
  const canTakeOver = useOpen((open) => showsRun(open) && open.lesson === undefined) && !EMBEDDED;
  return (
    canTakeOver && (
      <IconButton
        Icon={Hand}
        size={15}
        name={strings.takeOver}
        isTitled
        aria-pressed={isHeld}
        className={styles.byHand}
        onClick={playByHand}
      />
    )
  );
}
