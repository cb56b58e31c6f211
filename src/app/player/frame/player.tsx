/** The player, which shows every run: a sentence, a picture, the bar of tools and the strip. It fills its container. */

import { type ComponentProps, type ElementType, type ReactNode, useEffect, useRef, useState } from 'react';
import * as strings from '#strings/workbench.ts';
import type { Size } from '../../../core/base/geometry.ts';
import { DIAGRAM_FIGURE } from '../../../story/figure-titles.ts';
import { PLOT_FIGURE } from '../../../story/map/map-figure.ts';
import { classes } from '../../../views/ui/classes.ts';
import { langOf } from '../../../views/ui/english-only.tsx';
import { Enlarged } from '../../../views/ui/enlarged.tsx';
import { extra, lazy } from '../../../views/ui/lazy.tsx';
import { useSize } from '../../../views/ui/use-size.ts';
import { FailureBoundary } from '../../base/controls/failure-boundary.tsx';
import { useOpen } from '../../document/open/open.ts';
import { useLinkQuestion } from '../../document/session/link-question.ts';
import { useSession } from '../../document/session/session.ts';
import { useShownPlayer } from '../../document/session/shown-player.ts';
import { useUi } from '../../document/session/ui.ts';
import { ShowsPress } from '../../document/session/use-selected.ts';
import { DiagramBar, DiagramHint, PlayerDiagram } from '../diagram/lazy-parts.ts';
import { WithClipEffects } from '../effects/clip-effects.tsx';
import { PathView } from '../effects/lazy-path.tsx';
import { RowsAfterEdit } from '../history/after-first-edit.tsx';
import { OutcomeAhead, useDragged } from '../map/drag-outcome.tsx';
import { Drawing } from '../picture/drawing.tsx';
import { useBackToPlot } from '../picture/opened-dot.ts';
import { Sentence } from '../picture/sentence.tsx';
import { TimelineCard } from '../picture/timeline-card.tsx';
import { useEventSentence } from '../picture/use-event-sentence.tsx';
import { type FixedView, useView, type View } from '../picture/use-view.ts';
import { Strip, type StripProps } from '../strip/strip.tsx';
import { AfterPicture } from './after-picture.tsx';
import { Divider } from './divider.tsx';
import { EventSteps } from './event-steps.tsx';
import { FlawBand, RailLayers, StripFaults, ToolBar, ViewSwitch } from './later-parts.ts';
import styles from './player.module.css';
import { PressHint } from './press-hint.tsx';

export interface PlayerProps extends StripProps {
  /** False: no fault track. */
  readonly hasFaults?: boolean | undefined;
  /** Whether to show the tool bar. Defaults to `hasFaults`. */
  readonly hasTools?: boolean | undefined;
  readonly className?: string | undefined;
  /** Makes the player the page's main element. */
  readonly main?: ComponentProps<'main'> | undefined;
  /** False: the session does not have the run yet, and the picture is empty. */
  readonly isOpen?: boolean | undefined;
  /** The column left of the picture, `--aside` wide. In a narrow, upright window it is below the strip. */
  readonly aside?: ReactNode;
  /**
   * `aside` holds a lesson's text. A phone shows all of it below the strip. The latest rows of the history appear below
   * the picture.
   */
  readonly isReading?: boolean | undefined;
  /** Shown between `aside` and the picture. */
  readonly divider?: ReactNode;
  /** Content below the player's first screen, reached by scrolling. */
  readonly after?: ReactNode;
  /** If omitted, the user chooses the view. */
  readonly view?: FixedView | undefined;
  /** Shown instead of figure and timeline. */
  readonly picture?: ReactNode;
  /** Enlarges figure and timeline, but not the controls around them. */
  readonly pictureScale?: number | undefined;
  /** A band above the sentence. */
  readonly above?: ReactNode;
  /** In a presentation: a column left of the picture and below the sentence, which contains the history. */
  readonly beside?: ReactNode;
  /** A panel under the picture. */
  readonly below?: ReactNode;
  /** Shown instead of the moment's sentence; false: none. */
  readonly sentence?: ReactNode;
  /** Buttons below the view switch. */
  readonly tools?: ReactNode;
}

const PlayerMap = lazy(async () => (await import('../map/player-map.tsx')).PlayerMap);
const MapHeading = extra(async () => (await import('../map/player-map.tsx')).MapHeading);

const plotParts = () => import('../plot/player-plot.tsx');
const PlayerPlot = lazy(async () => (await plotParts()).PlayerPlot);
const PlotHeading = extra(async () => (await plotParts()).PlotHeading);
const BackToPlot = extra(async () => (await plotParts()).BackToPlot);
const LinkQuestion = extra(async () => (await import('./link-question.tsx')).LinkQuestion);
const OverPicture = extra(async () => (await import('../marks/over-picture.tsx')).OverPicture);

/** A player of this size has room for a full figure above the timeline, px. */
const ROOM_FOR_BOTH = { width: 900, height: 980 } as const;

export function Player({ className, main, isOpen = true, aside, divider, after, ...props }: PlayerProps) {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);
  // A presentation has its own controls, and leaves all other room to the picture.
  const isSlide = useOpen((state) => state.isPresenting);
  const Root = rootOf(main);
  return (
    <Root {...main} className={classes(styles.player, className)} data-slide={isSlide} data-player>
      <div ref={box} className={styles.parts} data-has-aside={Boolean(aside)} data-reading={props.isReading}>
        {aside && (
          <div className={styles.aside} data-aside>
            {aside}
          </div>
        )}
        {divider}
        {isOpen ? (
          <WithClipEffects>
            <Parts {...props} {...size} isSlide={isSlide} hasAside={Boolean(aside)} />
          </WithClipEffects>
        ) : (
          <div className={styles.card}>
            <p className="coming">{strings.loading}</p>
          </div>
        )}
      </div>
      {after}
    </Root>
  );
}

function rootOf(main: PlayerProps['main']): ElementType {
  return main ? 'main' : 'div';
}

interface PartsProps extends PlayerProps, Partial<Size> {
  readonly isSlide: boolean;
  readonly hasAside: boolean;
}

function Parts(props: PartsProps) {
  const { pictureScale, sentence, tools, span, actions, onStep, expectsFaults, isSlide, hasAside } = props;
  const { width = 0, height = 0, hasFaults = true, hasTools = hasFaults } = props;
  const path = useUi((state) => state.path);
  const picture = path ? <PathView answer={path} /> : props.picture;
  useShownPlayer();
  const hasSwitch = props.view === undefined && !isSlide;
  const view = useView(props.view, !isSlide && width > ROOM_FOR_BOTH.width && height >= ROOM_FOR_BOTH.height);
  useEffect(() => reportPane(view.pane), [view.pane]);
  const told = useSentence(sentence, view);
  const heading = picture ? told : view.hasDiagram && hasSwitch ? <DiagramBar /> : headingOf(view, told);
  const showsManyRuns = view.chosenMap !== undefined || view.hasPlot;
  const hasTimeline = path !== undefined || (!picture && view.pane !== 'stage');
  const drawn = picture || (width > 0 && <Picture {...view} hasFaults={hasFaults} hasChoices={hasSwitch} />);
  const isEditable = useSession(({ recording }) => recording?.readOnly === undefined) && hasTools;
  // In a presentation the history is hidden until the presenter opens it with a key.
  const hasRows = props.isReading === true || (isSlide ? onStep !== undefined : !hasAside);
  return (
    <>
      <Question />
      <section
        className={styles.card}
        aria-label={strings.figure}
        data-pane={path ? 'both' : view.hasPlot ? 'plot' : view.map ? 'map' : view.pane}
      >
        {props.above}
        <div className={styles.head}>
          <ShowsPress value>{heading && path === undefined && <Head>{heading}</Head>}</ShowsPress>
          {(!isSlide || tools) && (
            <div className={styles.views} data-has-switch={hasSwitch}>
              {hasSwitch && !path && <ViewSwitch {...view} />}
              {hasTimeline && !isSlide && onStep !== false && <EventSteps span={span} />}
              {tools}
            </div>
          )}
        </div>
        <BackToPlotButton />
        <div className={styles.beside}>
          {props.beside}
          <div className={styles.picture} data-figure>
            <Scaled scale={showsManyRuns ? undefined : pictureScale}>{drawn}</Scaled>
            <Marks {...view} />
          </div>
        </div>
        <FailureBoundary what={strings.playback}>{!props.picture && !showsManyRuns && <FlawBand />}</FailureBoundary>
        {view.hasDiagram && !picture && !isSlide && <BelowDiagram />}
        <DragOutcome />
        {hasRows && <LatestRows />}
        {props.below}
      </section>
      {(isEditable || expectsFaults) && (
        <div className={styles.tools}>
          <AfterPicture>{isEditable && <ToolBar />}</AfterPicture>
        </div>
      )}
      <div className={styles.strip} data-strip>
        <Strip
          {...{ span, actions, onStep, expectsFaults }}
          isBrief={isSlide && onStep === undefined && !props.beside}
          Faults={hasFaults ? StripFaults : undefined}
          Layers={RailLayers}
          hint={!view.hasDiagram && !picture && !showsManyRuns && <PressHint canCompare={hasTimeline} />}
        />
      </div>
    </>
  );
}

function BelowDiagram() {
  return (
    <p className={styles.diagramHint}>
      <DiagramHint />
    </p>
  );
}

function LatestRows() {
  return (
    <div className={styles.answerRoom}>
      <RowsAfterEdit />
    </div>
  );
}

function Scaled({ scale, children }: { readonly scale: number | undefined; readonly children: ReactNode }) {
  return (
    <ShowsPress value>
      {scale === undefined ? (
        children
      ) : (
        <Enlarged scale={scale} className={styles.picture}>
          {children}
        </Enlarged>
      )}
    </ShowsPress>
  );
}

function useSentence(given: ReactNode, { pane, figure }: View): ReactNode {
  // The sentence could give away the answer to a question.
  const isAsked = useUi((state) => state.hidesNotes);
  return useEventSentence(given ?? (!isAsked && <Sentence figure={pane === 'timeline' ? undefined : figure?.id} />));
}

function Head({ children }: { readonly children: ReactNode }) {
  const opening = useSession((state) => state.opening);
  return (
    <div className={styles.words}>
      <FailureBoundary key={opening} what={strings.figurePart}>
        {children}
      </FailureBoundary>
    </div>
  );
}

function headingOf({ map, hasPlot }: View, shownSentence: ReactNode): ReactNode {
  if (hasPlot) return <PlotHeading />;
  return map ? <MapHeading fault={map}>{shownSentence}</MapHeading> : shownSentence;
}

function Question() {
  return useLinkQuestion().question !== undefined && <LinkQuestion />;
}

function BackToPlotButton() {
  const goBack = useBackToPlot();
  return goBack && <BackToPlot onPress={goBack} />;
}

function Marks({ pane, figure, hasPlot }: View) {
  const hasMarks = useSession(({ simulation }) => simulation.scenario.marks !== undefined);
  const isPresenting = useOpen((state) => state.isPresenting);
  return (
    (hasMarks || isPresenting) && (
      <OverPicture view={pane === 'timeline' ? pane : hasPlot ? PLOT_FIGURE : (figure?.id ?? 'scene')} />
    )
  );
}

function reportPane(shownPane: View['pane']): () => void {
  useUi.setState({ shownPane });
  return () => useUi.setState({ shownPane: 'stage' });
}

/**
 * While a fault is dragged, shows the outcome that dropping it would give, for layouts without an outcome beside the
 * picture. It overlays the sentence, so that the layout does not shift under the pointer.
 */
function DragOutcome() {
  return useDragged() === 'fault' ? (
    <div className={styles.dragAnswer}>
      <OutcomeAhead />
    </div>
  ) : null;
}

/**
 * The figure's share of the height above one timeline (`usual`) or above two compared timelines (`forked`), and its
 * share of the width next to the timeline (`beside`).
 */
const FIGURE_SHARE = { usual: 0.5, forked: 0.3, beside: 0.4 } as const;
/** If the picture is at least this wide and at most this high, the figure goes to the right of the timeline, px. */
const SIDE_BY_SIDE = { width: 820, height: 700 } as const;

interface PictureProps extends View {
  readonly hasFaults: boolean;
  readonly hasChoices: boolean;
}

function Picture({ pane, figure, chosenMap: map, hasPlot, hasFaults, hasChoices }: PictureProps) {
  const protocol = useSession((state) => state.simulation.protocol.id);
  const isForked = useSession((state) => state.reference !== undefined);
  const box = useRef<HTMLDivElement>(null);
  const { width = 0, height = 0 } = useSize(box) ?? {};
  const isBeside = pane === 'both' && width >= SIDE_BY_SIDE.width && height <= SIDE_BY_SIDE.height;
  const kind = isBeside ? 'beside' : isForked ? 'forked' : 'usual';
  const [shares, setShares] = useState<Record<typeof kind, number>>(FIGURE_SHARE);
  const share = pane === 'both' ? shares[kind] : 1;
  const drawing = hasPlot ? (
    <PlayerPlot hasChoices={hasChoices} />
  ) : figure?.id === DIAGRAM_FIGURE ? (
    <PlayerDiagram />
  ) : (
    figure && <Drawing protocol={protocol} figure={figure} />
  );
  return (
    <div ref={box} className={styles.picture} data-beside={isBeside}>
      {(pane === 'stage' || (pane === 'both' && width > 0)) && figure !== undefined && (
        <div
          className={styles.figure}
          style={{ [isBeside ? 'width' : 'height']: `${share * 100}%` }}
          lang={langOf(`protocol:${protocol}`)}
          data-testid="figure"
        >
          <FailureBoundary
            key={`${protocol}/${hasPlot ? PLOT_FIGURE : map ? 'map' : figure.id}`}
            what={strings.figurePart}
          >
            {map ? <PlayerMap fault={map}>{drawing}</PlayerMap> : drawing}
          </FailureBoundary>
        </div>
      )}
      {pane === 'both' && (
        <Divider
          name={strings.heightOfTheStage}
          value={isBeside ? 1 - share : share}
          vertical={isBeside}
          onChange={(next) => setShares({ ...shares, [kind]: isBeside ? 1 - next : next })}
        />
      )}
      {pane !== 'stage' && (
        <div className={styles.timeline}>
          <FailureBoundary what={strings.timelinePart}>
            <TimelineCard isBare={!hasFaults} />
          </FailureBoundary>
        </div>
      )}
    </div>
  );
}
