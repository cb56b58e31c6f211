/** A picture that stands alone under its sentence is a slide: it has large words and one line for time. */

import { range } from 'd3';
import type { Fault } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { marksIn } from '../../story/marks/visibility.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import { path, type Shape } from '../shapes.ts';
import type { Tick } from './axes/axis-ticks.ts';
import type { Plane } from './axes/plane.ts';
import { PAD, xOf } from './axes/scale.ts';
import type { Excerpt } from './excerpt/excerpt.ts';
import type { Fold } from './excerpt/folds.ts';
import { lossesAt } from './faults/barriers.ts';
import { isDividing } from './faults/walls.ts';
import type { AnnotationInput } from './labels/annotation-input.ts';
import { spansOutside } from './lanes/lane-spans.ts';
import { linePath, stampPath } from './messages/arrow.ts';
import { firstFrom } from './messages/endings.ts';
import type { Spotlight } from './moment/spotlight.ts';

type Roles = Pick<AnnotationInput, 'trace' | 'periods'>;

/** Font sizes, px. Messages are chosen for the `planned` size, and the words then grow into the room that is left. */
export const LONE_WORDS = { crowded: 13, planned: 16, squeezed: 18, largest: 21 } as const;
/** A narrower picture keeps the sizes of the page, px. */
export const SLIDE_WIDTH = 800;
/** The least height of a lane, in ems. */
export const LANE_EMS = 3.2;

/** A bar that only holds a value must begin at a drawn event. Otherwise the value would seem to come from nowhere. */
export function withToldPeriods<Input extends Roles>(input: Input, excerpt: Excerpt | undefined): Input {
  const { trace, periods } = input;
  if (!periods || !excerpt) return input;
  const all = periods.all.filter(({ tone, from, process }) => {
    const causes = range(firstFrom(trace, from), trace.countAt(from)).filter(
      (id) => trace.lanes[trace.lane(id)] === process,
    );
    return tone !== 'neutral' || causes.length === 0 || causes.some((id) => excerpt.events.includes(id));
  });
  return { ...input, periods: { ...periods, all } };
}

/** The servers without roles at which nothing is drawn. They need one line of height. */
export function bystanders(
  { trace, scenario, protocol }: Simulation,
  { events, flights }: Excerpt,
  { moment, about, values, silences }: Spotlight,
): readonly number[] {
  const busy = new Set([
    ...events.map((id) => trace.lane(id)),
    ...flights.flatMap(({ send }) => [trace.from(send), trace.to(send)]),
    ...values.filter(({ note, items }) => note !== '' || items[0]?.column).map(({ lane }) => lane),
  ]);
  const touched = [
    ...about.processes,
    ...silences.map(({ from }) => from),
    ...scenario.faults.flatMap((one) => ('process' in one ? one.process : [])),
    ...marksIn(moment, 'timeline').map(({ on }) => on),
  ];
  const quiet = range(protocol.roles.length > 1 || protocol.periods ? 0 : trace.serverCount).filter(
    (lane) => !busy.has(lane) && !touched.includes(trace.lanes[lane]),
  );
  return protocol.cut || busy.size < 2 ? [] : quiet;
}

/** A partition that has stopped no message so far, and does not bear on the moment. `index` is that of the fault. */
export function isIdleWall(trace: Trace, fault: Fault, index: number, { about, span }: Spotlight): boolean {
  const isTold = about.faults.some((one) => one.index === index);
  return isDividing(fault) && !isTold && lossesAt(trace, fault, span.to).length === 0;
}

/** A fold that holds nothing gets no column, because the dots of the time arrow already show it. */
export function countedFolds({ folds }: Excerpt): readonly Fold[] {
  return folds.filter(({ isIdle, exchanges = [] }) => !isIdle || exchanges.some(({ sends }) => sends.length > 0));
}

/** An arrow below the lanes. It is dotted where time is folded. */
export function drawTimeArrow(
  { rows, scale }: Plane,
  folds: readonly TimeSpan[],
  ticks: readonly Tick[],
): readonly Shape[] {
  const y = rows.height;
  const along = (spans: readonly TimeSpan[]) =>
    spans.flatMap(({ from, to }) => [xOf(scale, from), y, xOf(scale, to), y]);
  const paint = { stroke: 'muted', strokeWidth: 1, opacity: 0.7 } as const;
  return [
    path(linePath([...along(spansOutside(scale.window, folds)), ...ticks.flatMap(({ x }) => [x, y, x, y + 4])]), paint),
    path(linePath(along(folds)), { ...paint, dash: '2 5' }),
    path(stampPath([scale.width - PAD, y], 'm0,-4l8,4l-8,4z'), { fill: 'muted' }),
  ];
}
