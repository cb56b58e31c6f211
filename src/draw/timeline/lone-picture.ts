/** A picture that stands alone under its sentence is a slide: it has plain lanes, large words and one line for time. */

import { range } from 'd3';
import type { Fault } from '../../core/model/scenario.ts';
import type { Trace } from '../../core/model/trace/trace.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import { marksIn } from '../../story/marks/visibility.ts';
import { carries, hasOnly } from '../../story/moments/labels.ts';
import { nameOf } from '../../story/names.ts';
import type { TimeSpan } from '../../story/view/time-span.ts';
import { path, type Shape } from '../shapes.ts';
import type { Tick } from './axes/axis-ticks.ts';
import type { Plane } from './axes/plane.ts';
import type { Rows } from './axes/rows.ts';
import { PAD, xOf } from './axes/scale.ts';
import type { Excerpt } from './excerpt/excerpt.ts';
import type { Fold } from './excerpt/folds.ts';
import { lossesAt } from './faults/barriers.ts';
import { isDividing } from './faults/walls.ts';
import type { AnnotationInput } from './labels/annotation-input.ts';
import { hasBand, stretchesIn } from './lanes/epochs.ts';
import { epochOf, type RoleSpan, spansIn, spansOutside } from './lanes/lane-spans.ts';
import { linePath, stampPath } from './messages/arrow.ts';
import { firstFrom } from './messages/endings.ts';
import type { Spotlight } from './moment/spotlight.ts';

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

/** Whether a time of seeking votes or a lock matters: a candidate's or named process's present one, or any before a bad outcome. */
function isSeeking(
  { tones, protocol }: Roles,
  id: string,
  { role, from, to }: RoleSpan,
  { moment, about }: Spotlight,
): boolean {
  if (tones.role(role) !== 'seeking') return false;
  if (moment.event === undefined) return moment.result !== 'fine';
  return (hasBand(protocol) || about.processes.includes(id)) && from <= moment.at && moment.at < to;
}

/** Roles that neither lead, nor have an epoch, nor belong to the moment become one blank stretch of their ribbon. */
export function withToldRoles<Input extends Roles>(input: Input, spotlight: Spotlight): Input {
  const { trace, spans, tones } = input;
  const { moment } = spotlight;
  const lanes = spans.lanes.map((lane, index) => {
    const leads = ({ role }: RoleSpan) => tones.role(role) === 'leading';
    // Beside a lane's time in the lead, its waiting would distract.
    const hasLed = lane.roles.some((span) => leads(span) && span.from < moment.at);
    const isTold = (span: RoleSpan) =>
      leads(span) || (!hasLed && isSeeking(input, trace.lanes[index] ?? '', span, spotlight));
    const roles: RoleSpan[] = [];
    for (const span of lane.roles) {
      const last = roles.at(-1);
      if (isTold(span) || [span.from, span.to].includes(moment.at) || epochOf(span.detail)) roles.push(span);
      else if (last?.to === span.from && last.role === undefined) roles[roles.length - 1] = { ...last, to: span.to };
      else roles.push({ ...span, role: undefined });
    }
    return { ...lane, roles };
  });
  return { ...input, spans: { ...spans, lanes } };
}

/** The lanes that need no ribbon for this sentence. Each has its role, if that is steady and tells it apart. */
export function steadyLanes(input: Roles, view: TimeSpan, spotlight: Spotlight): ReadonlyMap<number, string> {
  const { moment, about, values, messages } = spotlight;
  const { at, process } = moment;
  const { trace, spans, tones, periods } = input;
  const servers = spans.lanes
    .slice(0, trace.serverCount)
    .map(({ roles }) => spansIn(roles, view.from, view.to).filter(({ role }) => role !== undefined));
  const areAlike = servers.length < 3 || new Set(servers.flat().map(({ role }) => role)).size < 2;
  return new Map(
    servers.flatMap((roles, lane) => {
      const id = trace.lanes[lane] ?? '';
      const isNamed = about.processes.includes(id);
      const takesPart = isNamed || messages.some(({ to, weight }) => to === id && weight !== 'sibling');
      const isSaid = hasBand(input.protocol) && isNamed ? hasOnly : carries;
      const hasEpoch = takesPart && roles.some(({ detail }) => isSaid(epochOf(detail)?.text ?? '', about.values));
      const states = roles.map(({ role, detail }) => {
        const epoch = epochOf(detail);
        const onlySends = id !== process && messages.some(({ from, weight }) => from === id && weight === 'key');
        return epoch && !onlySends && hasEpoch ? `${role} ${epoch.text}` : role;
      });
      const hasBars = periods?.all.some(
        ({ process, from, until }) => process === id && from < view.to && until > view.from,
      );
      const changes = new Set(states).size > 1;
      const isTold = (span: RoleSpan) =>
        (id === process && !values.some((one) => one.lane === lane)) ||
        isSeeking(input, id, span, spotlight) ||
        (span.from === at && tones.role(span.role) === 'leading') ||
        (hasBand(input.protocol) && isNamed) ||
        hasEpoch;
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
          (!hasBand(input.protocol) && tones.role(roles[0]?.role) !== 'leading') ||
          nameOf(input.named, id).toLowerCase().includes(title.toLowerCase())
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
  { events, flights }: Excerpt,
  { moment, about, values, silences }: Spotlight,
  steady: readonly number[],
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
  const quiet = steady.filter((lane) => !busy.has(lane) && !touched.includes(trace.lanes[lane]));
  return protocol.cut || busy.size < 2 ? [] : quiet;
}

/** A partition that has stopped no message so far, and does not bear on the moment. `index` is that of the fault. */
export function isIdleWall(trace: Trace, fault: Fault, index: number, { about, span }: Spotlight): boolean {
  const isTold = about.faults.some((one) => one.index === index);
  return isDividing(fault) && !isTold && lossesAt(trace, fault, span.to).length === 0;
}

export function withLines(rows: Rows, lanes: ReadonlyMap<number, string>): Rows {
  const thinned = rows.rows.map((row) => (lanes.has(row.lane) ? { ...row, edge: 1 } : row));
  return { ...rows, rows: thinned, ordered: rows.ordered.flatMap(({ lane }) => thinned[lane] ?? []) };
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
