/** The overview below every view: the leaders, the moments and the fault track on one axis, and the controls. */

import { ChevronLeft, ChevronRight, Hand, Mail, SkipBack } from 'lucide-react';
import { type ComponentType, type ReactNode, useContext, useMemo, useRef } from 'react';
import * as strings from '#strings/workbench.ts';
import type { TimeScale } from '../../../draw/timeline/axes/scale.ts';
import { currentChapter } from '../../../store/chapter.ts';
import { plannedRun } from '../../../store/live.ts';
import { isStopped } from '../../../store/session/state.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { classes } from '../../../views/ui/classes.ts';
import controls from '../../../views/ui/controls.module.css';
import { useSize } from '../../../views/ui/use-size.ts';
import { EMBEDDED } from '../../base/browser/embed.ts';
import { IconButton } from '../../base/controls/button.tsx';
import { ComputeProgress } from '../../base/controls/compute-progress.tsx';
import { PlayButton } from '../../base/controls/play-button.tsx';
import { Shell } from '../../base/controls/shell-actions.ts';
import { TimeText } from '../../base/controls/time-text.tsx';
import { showsRun, useOpen } from '../../document/open/open.ts';
import { goToMessage, goToMoment, togglePlaying } from '../../document/session/playing.ts';
import {
  playhead,
  session,
  useIsHeld,
  useSession,
  useSimulation,
  useWithPlayhead,
} from '../../document/session/session.ts';
import { holdsTime } from '../../document/session/shown-player.ts';
import { closePopover, useUi } from '../../document/session/ui.ts';
import { MomentRail, type RailLayersProps } from './moment-rail.tsx';
import styles from './strip.module.css';
import { expectedMoments, stripScale } from './strip-scale.ts';

export interface StripProps {
  /** The playable part of the run. Defaults to all of it. */
  readonly span?: TimeSpan | undefined;
  /** Passed in, so that the front page, which has no fault track, does not load one. */
  readonly faults?:
    | { readonly Track: ComponentType<{ readonly scale: TimeScale }>; readonly Add: ComponentType }
    | undefined;
  /** Keeps room for a fault track that an edit may bring. */
  readonly expectsFaults?: boolean | undefined;
  /** Buttons beside the time. */
  readonly actions?: ReactNode;
  /** Replaces what Back (`-1`) and Next (`1`) do; false: the page has its own. */
  readonly onStep?: ((direction: 1 | -1) => void) | false | undefined;
}

interface PlacedStripProps extends StripProps {
  /** Passed in, like the fault track. */
  readonly Layers: ComponentType<RailLayersProps>;
  /** The picture's own controls. */
  readonly footer: ReactNode;
  /** The footer has no text, so it shares the row of the buttons where that is wide enough. */
  readonly isOneRow: boolean;
}

export function Strip(props: PlacedStripProps) {
  const { span, faults, expectsFaults = false, actions, onStep: ownStep, Layers, footer, isOneRow } = props;
  const onStep = ownStep ?? ((direction: 1 | -1) => goToMoment(direction, span));
  const isWaiting = useUi(holdsTime);
  const playing = useSession((state) => state.playing) && !isWaiting;
  // Set once the run and its moments are known.
  const events = useWithPlayhead((state) =>
    plannedRun(state).status !== 'running' && currentChapter(state) !== undefined
      ? plannedRun(state).trace.length
      : undefined,
  );
  // Moves by hand have a list of their own.
  const track = useIsHeld() ? undefined : faults;
  const hasTrackRoom = faults !== undefined || expectsFaults;
  return (
    <>
      <Progress />
      <section
        className={styles.strip}
        aria-label={strings.playback}
        data-events={events}
        data-track-room={hasTrackRoom}
        data-one-row={isOneRow}
        data-compact={!onStep && !hasTrackRoom}
      >
        <div className={styles.buttons}>
          <PlayButton
            playing={playing}
            onPlay={(plays) => {
              if (isWaiting) closePopover();
              if (plays !== session.getState().playing) togglePlaying(span);
            }}
          />
          {onStep && <Steps onStep={onStep} />}
          {ownStep === undefined && <MessageSteps span={span} />}
        </div>
        <div className={styles.status}>
          {onStep && (
            <IconButton
              Icon={SkipBack}
              size={15}
              name={strings.startAgain}
              isTitled
              className={styles.again}
              onClick={() => (span ? session.seek(span.from) : session.playFrom(0))}
            />
          )}
          <TimeText playhead={playhead} className={classes(controls.time, styles.time)} />
          {actions}
          {track && <track.Add />}
        </div>
        {footer}
        <Axis span={span} faults={track} Layers={Layers} />
      </section>
    </>
  );
}

function Steps({ onStep }: { readonly onStep: (direction: 1 | -1) => void }) {
  const className = classes(controls.button, styles.step);
  return (
    <>
      <button type="button" className={className} aria-label={strings.back} onClick={() => onStep(-1)}>
        <ChevronLeft size={17} aria-hidden="true" />
        <span>{strings.back}</span>
      </button>
      <button type="button" className={className} aria-label={strings.next} onClick={() => onStep(1)}>
        <span>{strings.next}</span>
        <ChevronRight size={17} aria-hidden="true" />
      </button>
    </>
  );
}

function MessageSteps({ span }: Pick<StripProps, 'span'>) {
  const isHeld = useIsHeld();
  const { playByHand } = useContext(Shell);
  const canTakeOver = useOpen((open) => showsRun(open) && open.lesson === undefined) && !EMBEDDED;
  return (
    <>
      <button
        type="button"
        className={classes(controls.button, styles.step, styles.message)}
        aria-label={strings.oneMessage}
        title={strings.oneMessageHint}
        onClick={() => goToMessage(span)}
      >
        <Mail size={15} aria-hidden="true" />
        <span>{strings.oneMessage}</span>
      </button>
      {canTakeOver && (
        <IconButton
          Icon={Hand}
          size={15}
          name={strings.takeOver}
          isTitled
          aria-pressed={isHeld}
          className={classes(styles.again, styles.byHand)}
          onClick={playByHand}
        />
      )}
    </>
  );
}

function Axis({ span, faults, Layers }: Pick<PlacedStripProps, 'span' | 'faults' | 'Layers'>) {
  const box = useRef<HTMLDivElement>(null);
  const width = useSize(box)?.width ?? 0;
  const chapter = useSession((state) => state.chapter);
  const duration = useSession((state) => state.simulation.scenario.duration);
  const plannedEnd = useSession((state) => plannedRun(state).scenario.duration);
  // Until the moments are known, the axis has those that every run has: its ends, and its faults.
  const faultLines = useSession(({ chapter, simulation }) => (chapter ? undefined : simulation.scenario.faults));
  const { from, to } = span ?? { from: 0, to: duration };
  const moments = useMemo(() => chapter?.moments.filter(({ at }) => at >= from && at <= to) ?? [], [chapter, from, to]);
  const scale = useMemo(() => {
    const times = faultLines ? expectedMoments(faultLines, { from, to }) : moments.map(({ at }) => at);
    return stripScale(times, { from, to }, width, plannedEnd);
  }, [faultLines, moments, from, to, width, plannedEnd]);
  return (
    <div ref={box} className={styles.axis}>
      <MomentRail Layers={Layers} moments={moments} scale={scale} span={{ from, to }} />
      {faults && <faults.Track scale={scale} />}
    </div>
  );
}

function Progress() {
  const simulation = useSimulation();
  const old = useSession((state) => state.reference?.simulation);
  const isDragging = useSession((state) => state.isDragging);
  return (
    <ComputeProgress
      runs={isDragging ? [] : [simulation, old ?? simulation]}
      isStopped={useWithPlayhead(isStopped)}
      onStop={session.stopComputing}
      onContinue={session.resumeComputing}
    />
  );
}
