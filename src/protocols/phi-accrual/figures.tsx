/** φ climbs with silence and falls with each heartbeat; beside it, how long the silence usually is. */

import { area, line, scaleLinear } from 'd3';
import { useId } from 'react';
import { stateIn } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, Figures, Size, TimeToX } from '../../views/figure/parts.ts';
import {
  Label,
  outline,
  Panel,
  Phrase,
  Reading,
  TICKS,
  TimeStrip,
  timeToX,
  useScan,
} from '../../views/figure/parts.ts';
import { type Course, scanCourses } from './courses.ts';
import { type Accrual, detector } from './detector.ts';
import styles from './figures.module.css';
import { Intervals } from './intervals.tsx';

/** px */
const TOP = 34;
const LEFT = 34;
const WIDE = 520;
const LEAST = 140;
/** How far above the threshold is shown. */
const HEADROOM = 1.4;
/** Heartbeats in view, and how much of that is past. */
const PERIODS = 15;
const PAST = 0.75;
/** Heartbeats before a silence. */
const HEARD = 4;
/** Above this more digits say nothing. */
const MOST = 100;

type Point = readonly [at: number, phi: number];

function Phi({ world, trace, scenario, onSeek, whole }: FigureProps & { readonly whole: boolean }) {
  const courses = useScan(trace, trace.length, scanCourses, scenario.processes);
  const [main] = courses;
  const state = stateIn(detector, world, main?.observer);
  if (main === undefined || state === undefined) return null;
  const { threshold, period } = state.options;
  const { at } = world;
  const span = whole ? scenario.duration : Math.min(scenario.duration, PERIODS * period);
  // A long silence is seen from its beginning: the last heartbeats stay in view.
  const heard = main.arrivals.findLast((time) => time <= at) ?? 0;
  const from = Math.max(0, Math.min(at - PAST * span, scenario.duration - span, heard - HEARD * period));
  const until = Math.min(scenario.duration, Math.max(from + span, at + period));
  const now = levelAt(main, at);
  return (
    <Panel
      label={`φ of ${main.subject} for ${main.observer} is ${now.toFixed(1)}, the threshold is ${threshold}.`}
      least={LEAST}
      usual={{ width: 640, height: 290 }}
    >
      {(size) => (
        <Picture
          {...{ courses, main, state, size, whole, at, onSeek, from }}
          until={whole ? scenario.duration : until}
        />
      )}
    </Panel>
  );
}
interface PictureProps extends Pick<FigureProps, 'onSeek'> {
  readonly courses: readonly Course[];
  readonly main: Course;
  readonly state: Accrual;
  readonly size: Size;
  readonly whole: boolean;
  readonly at: number;
  /** What is in view. */
  readonly from: number;
  readonly until: number;
}

function Picture({ courses, main, state, size: { width, height }, whole, at, from, until, onSeek }: PictureProps) {
  const { threshold } = state.options;
  const beside = !whole && width >= WIDE;
  const below = !whole && !beside && height > 300;
  const right = beside ? width * 0.66 : width - 14;
  const bottom = (below ? height * 0.6 : height) - TICKS - 4;
  const x = timeToX(until, LEFT, right, from);
  const y = scaleLinear([0, HEADROOM * threshold], [bottom - 8, TOP]).clamp(true);
  return (
    <>
      <Levels {...{ courses, main, threshold, x, y, from, until }} />
      {!whole &&
        main.arrivals
          .filter((time) => time >= from && time <= until)
          .map((time) => <circle key={time} className={marks.full} cx={x(time)} cy={y(0)} r={4.5} />)}
      <path className={styles.threshold} d={`M${LEFT} ${y(threshold)}H${right}`} />
      <Label x={LEFT + 4} y={y(threshold) - 6} size={14} ink="fault" halo>
        threshold {threshold}: suspect
      </Label>
      <TimeStrip x={x} bottom={bottom} at={at} onSeek={onSeek} />
      <Reading x={14} y={24} size={22}>
        φ {levelText(levelAt(main, at))}
        <Phrase ink="muted" size={13} dx={12}>
          how suspect {main.subject} is to {courses.map((course) => course.observer).join(', ')}
        </Phrase>
      </Reading>
      {(beside || below) && (
        <Intervals
          state={state}
          course={main}
          at={at}
          box={
            beside
              ? { left: right + 26, right: width - 14, top: 0, bottom: height }
              : { left: LEFT, right, top: bottom + TICKS + 8, bottom: height }
          }
        />
      )}
    </>
  );
}

interface LevelsProps extends Pick<PictureProps, 'courses' | 'main' | 'from' | 'until'> {
  readonly threshold: number;
  readonly x: TimeToX;
  readonly y: TimeToX;
}

/** φ of each observer; that of the first is filled, and in another colour above the threshold. */
function Levels({ courses, main, threshold, x, y, from, until }: LevelsProps) {
  const clip = useId();
  const [left = 0, right = 0] = x.range();
  const drawn = (course: Course) =>
    outline(
      inView(course, from, until),
      (point) => ((point[0] - from) * (right - left)) / (until - from),
      (point) => point[1],
    );
  const path = line<Point>(
    ([time]) => x(time),
    ([, phi]) => y(phi),
  );
  const hill = area<Point>(
    ([time]) => x(time),
    y(0),
    ([, phi]) => y(phi),
  )(drawn(main));
  return (
    <>
      <clipPath id={clip}>
        <rect x={left} y={0} width={right - left} height={y(threshold)} />
      </clipPath>
      <path className={styles.hill} d={hill ?? ''} />
      <path className={styles.above} clipPath={`url(#${clip})`} d={hill ?? ''} />
      {courses.map((course) => (
        <path
          key={course.observer}
          className={course === main ? styles.level : marks.open}
          d={path(drawn(course)) ?? ''}
        />
      ))}
    </>
  );
}

/** The points between two times, and one more to each side: what leads out of view is drawn to its edge. */
function inView({ points }: Course, from: number, until: number): readonly Point[] {
  const first = points.findIndex(([at]) => at >= from);
  if (first < 0) return points.slice(-1);
  const after = points.findIndex(([at]) => at > until);
  return points.slice(Math.max(0, first - 1), after < 0 ? undefined : after + 1);
}

function levelText(level: number): string {
  return level > MOST ? `> ${MOST}` : `= ${level.toFixed(1)}`;
}

/** As it was computed last. */
function levelAt({ points }: Course, at: number): number {
  return points.findLast(([time]) => time <= at)?.[1] ?? 0;
}

export const figures: Figures = {
  phi: (props) => <Phi {...props} whole={false} />,
  course: (props) => <Phi {...props} whole />,
};
