/** A picture that stands alone under its sentence is a slide: it has plain lanes, large words and one line for time. */

import { range } from 'd3';
import { partition } from '#strings/scene.ts';
import type { Fault } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { marksIn } from '../../story/marks/visibility.ts';
import { nameOf } from '../../story/names.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import { path, type Shape } from '../shapes.ts';
import type { Tick } from './axes/axis-ticks.ts';
import type { Plane } from './axes/plane.ts';
import type { Rows } from './axes/rows.ts';
import { PAD, xOf } from './axes/scale.ts';
import { lossesAt } from './faults/barriers.ts';
import { isDividing } from './faults/walls.ts';
import type { AnnotationInput } from './labels/annotation-input.ts';
import { hasBand, stretchesIn } from './lanes/epochs.ts';
import { epochOf, type RoleSpan, spansIn, spansOutside } from './lanes/lane-spans.ts';
import { linePath, stampPath } from './messages/arrow.ts';
import { firstFrom } from './messages/endings.ts';
import { mentions, quotes } from './moment/mentions.ts';
import type { Spotlight } from './moment/spotlight.ts';
import type { Outline } from './outline/outline.ts';

type Roles = Pick<AnnotationInput, 'trace' | 'protocol' | 'spans' | 'tones' | 'named' | 'periods'>;

/** Font sizes, px. Messages are chosen for the `planned` size, and the words then grow into the room that is left. */
export const LONE_WORDS = { crowded: 13, planned: 16, squeezed: 18, largest: 21 } as const;
/** A narrower picture keeps the sizes of the page, px. */
export const SLIDE_WIDTH = 800;
/** The least height of a lane, in ems. */
export const LANE_EMS = 3.2;

/** More changes of role are only stripes. */
const MAX_ROLES = 16;

/** The ribbons say who leads, so only two leaders at the moment or a new configuration need the band. */
export function needsBand(input: Roles, view: TimeSpan, { moment }: Spotlight): boolean {
  const { band } = input.protocol;
  return stretchesIn(input, view).some(({ kind, from, to, epoch = 0 }) =>
    band && 'step' in band
      ? epoch > 1 || kind === 'contested'
      : kind === 'contested' && from <= moment.at && moment.at <= to,
  );
}

/** A bar that only holds a value must begin at a drawn event. Otherwise the value would seem to come from nowhere. */
export function withToldPeriods<Input extends Roles>(input: Input, outline: Outline | undefined): Input {
  const { trace, periods } = input;
  if (!periods || !outline) return input;
  const all = periods.all.filter(({ tone, from, process }) => {
    const causes = range(firstFrom(trace, from), trace.countAt(from)).filter(
      (id) => trace.lanes[trace.lane(id)] === process,
    );
    return tone !== 'neutral' || causes.length === 0 || causes.some((id) => outline.events.includes(id));
  });
  return { ...input, periods: { ...periods, all } };
}

/** Roles that neither lead, nor have an epoch, nor belong to the sentence become one blank stretch of their ribbon. */
export function withToldRoles<Input extends Roles>(input: Input, { moment }: Spotlight): Input {
  const { spans, tones } = input;
  const lanes = spans.lanes.map((lane) => {
    const said = [...new Set(lane.roles.map(({ role }) => role))].filter(
      (role) => tones.role(role) === 'leading' || quotes(moment.text, tones.title(role)),
    );
    const roles: RoleSpan[] = [];
    for (const span of lane.roles) {
      const last = roles.at(-1);
      if (said.includes(span.role) || [span.from, span.to].includes(moment.at) || epochOf(span.detail))
        roles.push(span);
      else if (last?.to === span.from && last.role === undefined) roles[roles.length - 1] = { ...last, to: span.to };
      else roles.push({ ...span, role: undefined });
    }
    return { ...lane, roles };
  });
  return { ...input, spans: { ...spans, lanes } };
}

/** The lanes that need no ribbon for this sentence. Each has its role, if that is steady and tells it apart. */
export function steadyLanes(
  input: Roles,
  view: TimeSpan,
  { moment: { text: sentence, at, process }, values, messages }: Spotlight,
): ReadonlyMap<number, string> {
  const { trace, spans, tones, periods } = input;
  const servers = spans.lanes
    .slice(0, trace.serverCount)
    .map(({ roles }) => spansIn(roles, view.from, view.to).filter(({ role }) => role !== undefined));
  const areAlike = servers.length < 3 || new Set(servers.flat().map(({ role }) => role)).size < 2;
  return new Map(
    servers.flatMap((roles, lane) => {
      const id = trace.lanes[lane] ?? '';
      const states = roles.map(({ role, detail }) => {
        const epoch = epochOf(detail);
        const onlySends = id !== process && messages.some(({ from, weight }) => from === id && weight === 'key');
        return epoch && !onlySends && mentions(sentence, epoch.name) && mentions(sentence, id)
          ? `${role} ${epoch.text}`
          : role;
      });
      const hasBars = periods?.all.some(
        ({ process, from, until }) => process === id && from < view.to && until > view.from,
      );
      const changes = new Set(states).size > 1;
      const isTold = ({ role, from }: RoleSpan) =>
        quotes(sentence, tones.title(role)) ||
        (from === at &&
          ((id === process && !values.some((one) => one.lane === lane)) || tones.role(role) === 'leading')) ||
        (hasBand(input.protocol) && mentions(sentence, id));
      if (
        hasBars ||
        (changes && roles.length <= MAX_ROLES && roles.some(isTold)) ||
        roles.some(({ role }) => role === tones.leader)
      )
        return [];
      const title = tones.title(roles[0]?.role);
      return [
        [
          lane,
          changes ||
          areAlike ||
          (!hasBand(input.protocol) && tones.role(roles[0]?.role) !== 'leading' && !quotes(sentence, title)) ||
          mentions(nameOf(input.named, id), title)
            ? ''
            : title,
        ] as const,
      ];
    }),
  );
}

/** The steady lanes at which nothing is drawn but values. They need one line of height. */
export function bystanders(
  { trace, scenario, protocol }: Simulation,
  { events, flights }: Outline,
  { moment, values, silences }: Spotlight,
  steady: readonly number[],
): readonly number[] {
  const busy = new Set([
    ...events.map((id) => trace.lane(id)),
    ...flights.map(({ send }) => trace.to(send)),
    ...values.filter(({ note, items }) => note !== '' || items[0]?.column).map(({ lane }) => lane),
  ]);
  const touched = [
    ...silences.map(({ from }) => from),
    ...scenario.faults.flatMap((one) => ('process' in one ? one.process : [])),
    ...marksIn(moment, 'timeline').map(({ on }) => on),
  ];
  const quiet = steady.filter(
    (lane) =>
      !busy.has(lane) && !touched.includes(trace.lanes[lane]) && !mentions(moment.text, trace.lanes[lane] ?? ''),
  );
  return protocol.cut || busy.size < 2 ? [] : quiet;
}

/** A partition that has stopped no message so far, and that the sentence does not speak of. */
export function isIdleWall(trace: Trace, fault: Fault, { moment, span }: Spotlight): boolean {
  const isTold = fault.at === moment.at || mentions(moment.text, `${partition} cut side reach network`);
  return isDividing(fault) && !isTold && fault.until !== moment.at && lossesAt(trace, fault, span.to).length === 0;
}

export function withLines(rows: Rows, lanes: ReadonlyMap<number, string>): Rows {
  const thinned = rows.rows.map((row) => (lanes.has(row.lane) ? { ...row, edge: 1 } : row));
  return { ...rows, rows: thinned, ordered: rows.ordered.flatMap(({ lane }) => thinned[lane] ?? []) };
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
