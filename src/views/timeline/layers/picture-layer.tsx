/** Keeps one picture, wider than the view, and moves it while the view pans inside it; redraws only when it must. */

import { memo, useMemo, useState } from 'react';
import { atOnce } from '../../../core/base/at-once.ts';
import type { Micros, TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { Plane } from '../../../draw/timeline/axes/plane.ts';
import type { Rows } from '../../../draw/timeline/axes/rows.ts';
import { shown, type TimeScale, timeAt, xOf } from '../../../draw/timeline/axes/scale.ts';
import { drawLanes } from '../../../draw/timeline/lanes/draw-lanes.ts';
import type { LaneSpans } from '../../../draw/timeline/lanes/lane-spans.ts';
import { isDense } from '../../../draw/timeline/messages/flights.ts';
import type { PictureInput } from '../../../draw/timeline/picture-input.ts';
import type { Tones } from '../../../draw/timeline/tones.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { classes } from '../../ui/classes.ts';
import { useTimeout } from '../../ui/use-timeout.ts';
import styles from './picture.module.css';
import { PictureCanvas } from './picture-canvas.tsx';
import { ShapeLayer } from './shape-layer.tsx';

/** How much wider than the view a picture is on each side. */
const MARGIN = 0.5;
/** A dense picture is stretched during a zoom, and redrawn when the zoom has paused this long, ms. */
const REDRAW_DELAY_MS = 90;
/** …or when the stretch goes beyond this factor. */
const STRETCH = 1.7;

/** While its run is computed, a dense picture is redrawn when the run has grown by this factor… */
const GROWTH = 1.3;
/** …or has not grown for this long, ms. */
const STOPPED_MS = 1_000;

/** The time that a picture covers, and how it is mapped to pixels. */
type Frame = Pick<TimeScale, 'window' | 'rate' | 'spacing'>;

interface PictureLayerProps {
  readonly trace: Trace;
  readonly spans: LaneSpans;
  readonly reached: TrueTime;
  readonly rows: Rows;
  readonly tones: Tones;
  readonly scale: TimeScale;
  readonly duration: Micros;
  readonly theme: string;
  readonly isTold: boolean;
  readonly segments: boolean;
  /** The picture is dimmed, because a light cone is shown over it. */
  readonly faded: boolean;
}

export const PictureLayer = memo(function PictureLayer(props: PictureLayerProps) {
  const { trace, tones, spans, reached: known, rows, scale, duration, theme, faded, segments, isTold } = props;
  const dense = useMemo(() => isDense(trace, scale.window), [trace, scale.window]);
  const frame = useFrame(scale, duration, dense);
  const reached = known > frame.window.to + trace.longestFlight ? Infinity : known;
  const latest = useDrawn({ trace, spans, reached, longest: trace.longestFlight }, frame.window);
  const run = useInSteps(latest, dense && reached < duration);
  const wanted = useMemo(
    () => ({ ...run, rows, tones, ...frame, dense, segments, isTold }),
    [run, rows, tones, frame, dense, segments, isTold],
  );
  const computed = useTask([wanted], drawLanes, { finishFirst: ([running]) => hasOnlyGrown(running, wanted) }).last;
  if (computed === undefined) return null;
  const picture = computed.value;
  const [input] = computed.inputs;
  const stretch = isSameRate(input, scale) ? 1 : scale.rate / input.rate;
  const transform = `translateX(${xOf(scale, input.window.from)}px)${stretch === 1 ? '' : ` scaleX(${stretch})`}`;
  return (
    <div
      className={classes(styles.pictureLayer, faded && styles.faded)}
      style={{ transform, width: picture.width, height: rows.height }}
      data-picture={picture.isCrowded ? 'canvas' : 'svg'}
      data-losses={picture.losses}
      data-arrows={picture.arrows}
      aria-hidden="true"
    >
      {picture.isCrowded ? (
        <PictureCanvas picture={picture} theme={theme} />
      ) : (
        <ShapeLayer shapes={picture.shapes} className={styles.picture} />
      )}
    </div>
  );
});

/** An excerpt has so few symbols that it is simply drawn again. */
export const ExcerptLayer = memo(function ExcerptLayer(
  props: Plane & Pick<PictureInput, 'spans' | 'tones' | 'flights'>,
) {
  const { scale } = props;
  const { shapes, losses, arrows } = atOnce(
    drawLanes({ ...props, ...scale, window: shown(scale), dense: false, isTold: true }),
  );
  return <ShapeLayer shapes={shapes} data-picture="excerpt" data-losses={losses} data-arrows={arrows} />;
});

function hasOnlyGrown(before: PictureInput, now: PictureInput): boolean {
  // A folded axis grows with its run, and the frame changes with it.
  return (now.window === before.window || now.spacing !== before.spacing) && now.trace.continues(before.trace);
}

interface DrawnRun {
  readonly trace: Trace;
  readonly spans: LaneSpans;
  /** Infinity: everything in the picture is computed. */
  readonly reached: TrueTime;
  /** The longest flight that was known then, µs. */
  readonly longest: Micros;
}

/** The run to draw. It keeps its identity while the run changes only outside the picture. */
function useDrawn(run: DrawnRun, window: TimeSpan): DrawnRun {
  const [drawn, keep] = useState(run);
  const { trace, spans, reached, longest } = run;
  const isSame =
    (drawn.trace === trace && drawn.spans === spans && drawn.reached === reached) ||
    (drawn.reached === Infinity &&
      reached === Infinity &&
      drawn.longest === longest &&
      trace.sharedWith(drawn.trace) >= trace.countAt(window.to + longest));
  if (!isSame) keep(run);
  return isSame ? drawn : run;
}

/** Drawing a dense run again for each computed slice would leave no time to compute it. */
function useInSteps(run: DrawnRun, isGrowing: boolean): DrawnRun {
  const [drawn, keep] = useState(run);
  const waits =
    isGrowing && drawn !== run && run.trace.length < drawn.trace.length * GROWTH && run.trace.continues(drawn.trace);
  if (!waits && drawn !== run) keep(run);
  useTimeout(waits && STOPPED_MS, () => keep(run), [run]);
  return waits ? drawn : run;
}

function useFrame(scale: TimeScale, duration: Micros, dense: boolean): Frame {
  const [kept, keep] = useState(() => frameOf(scale, duration));
  const fits = kept.spacing === scale.spacing && (isSameRate(kept, scale) || (dense && isNear(kept, scale)));
  const usable = fits && covers(kept, scale, duration);
  const frame = useMemo(() => (usable ? kept : frameOf(scale, duration)), [usable, kept, scale, duration]);
  if (frame !== kept) keep(frame);
  useTimeout(!isSameRate(frame, scale) && REDRAW_DELAY_MS, () => keep(frameOf(scale, duration)), [scale, duration]);
  return frame;
}

function frameOf(scale: TimeScale, duration: Micros): Frame {
  const margin = scale.width * MARGIN;
  const edge = 16; // symbols at the very ends of the run are whole
  const from = Math.max(-margin, Math.min(0, xOf(scale, 0) - edge));
  const to = Math.min(scale.width + margin, Math.max(scale.width, xOf(scale, duration) + edge));
  return { window: { from: timeAt(scale, from), to: timeAt(scale, to) }, rate: scale.rate, spacing: scale.spacing };
}

function covers(frame: Frame, scale: TimeScale, duration: Micros): boolean {
  const from = xOf(scale, frame.window.from);
  const to = xOf(scale, frame.window.to);
  return from <= Math.max(xOf(scale, 0), 0) + 1 && to >= Math.min(xOf(scale, duration), scale.width) - 1;
}

/** A pan changes the last digits of a rate. */
function isSameRate(a: Pick<Frame, 'rate'>, b: Pick<Frame, 'rate'>): boolean {
  return Math.abs(a.rate / b.rate - 1) < 1e-6;
}

function isNear(frame: Frame, scale: TimeScale): boolean {
  const stretch = scale.rate / frame.rate;
  return stretch < STRETCH && stretch > 1 / STRETCH;
}
