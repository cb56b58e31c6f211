/** What an observer has learnt: how long the silence between two heartbeats usually is, and how long it is now. */

import { area, scaleLinear } from 'd3';
import { inMs } from '../../base/words.ts';
import { type Micros, MS, type TrueTime } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { Note } from '../../views/figure/parts.ts';
import type { Course } from './courses.ts';
import { type Accrual, learntOf } from './detector.ts';
import styles from './figures.module.css';
import { chanceOf, phi } from './formula.ts';

interface IntervalsProps {
  readonly state: Accrual;
  readonly course: Course;
  readonly at: TrueTime;
  readonly box: { readonly left: number; readonly right: number; readonly top: number; readonly bottom: number };
}

/** Points of the curve. */
const STEPS = 80;

export function Intervals({ state, course, at, box: { left, right, top, bottom } }: IntervalsProps) {
  const learnt = learntOf(state, course.subject);
  const silence = at - (course.arrivals.findLast((time) => time <= at) ?? 0);
  const most = Math.max(2.4 * learnt.mean, learnt.mean + 5 * learnt.deviation);
  const x = scaleLinear([0, most], [left, right]).clamp(true);
  const step = most / STEPS;
  // How much of the chance falls into each step, by the very formula that gives φ.
  const chance = (time: Micros) => chanceOf(phi(state.options.model, time, learnt));
  const curve = Array.from({ length: STEPS + 1 }, (_, index) => {
    const time = index * step;
    return { time, density: chance(time) - chance(time + step) };
  });
  const y = scaleLinear([0, Math.max(...curve.map(({ density }) => density))], [bottom - TICK, top + HEAD]);
  const shape = area<(typeof curve)[number]>(
    ({ time }) => x(time),
    y(0),
    ({ density }) => y(density),
  );
  const now = x(silence);
  return (
    <g>
      <Note x={left} y={top + 15}>
        Usual silence {Math.round(learnt.mean / MS)} ± {inMs(learnt.deviation, 0)}
      </Note>
      <path className={marks.good} d={shape(curve) ?? ''} />
      <path className={marks.axis} d={`M${left} ${y(0)}H${right}`} />
      <path className={styles.silence} d={`M${now} ${top + HEAD - 4}V${y(0)}`} />
      <Note x={now} y={bottom - 6} anchor={now > (left + right) / 2 ? 'end' : 'start'} ink="accent">
        now {inMs(silence, 0)}
      </Note>
    </g>
  );
}

const HEAD = 30;
const TICK = 24;
