/** The saw-tooth: the congestion window grows until a segment is lost, and is halved. */

import { line, scaleLinear } from 'd3';
import { useId, useMemo } from 'react';
import { listOf } from '../../base/words.ts';
import { stateOf, type TrueTime } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { Cross, type FigureProps, Label, Note, outline, Panel, type Size, spaced } from '../../views/figure/parts.ts';
import styles from './congestion-figure.module.css';
import { tcpProcess } from './machine.ts';
import type { TcpContext } from './state.ts';
import { type Cut, type WindowAt, type WindowHistory, windowHistory } from './window-history.ts';

/** Room beside the chart, px. */
const MARGIN = { left: 52, right: 16, top: 50, bottom: 26 };
/** From this width on what the path can hold is written beside its line, px. */
const WIDE = 560;
const BESIDE = 128;

interface Course extends WindowHistory {
  readonly sender: TcpContext;
  /** Bytes that the path takes in a round trip; undefined: as many as anybody sends. */
  readonly capacity: number | undefined;
}

export function CongestionWindow({ world, trace, scenario }: FigureProps) {
  const senders = world.processes
    .flatMap(({ snapshot }) => stateOf(tcpProcess, snapshot) ?? [])
    .filter(({ total, peer }) => total > 0 && peer !== undefined);
  const names = senders.map(({ id }) => id).join();
  // The settings of a sender never change during a run, so that its course is a matter of the trace alone.
  // biome-ignore lint/correctness/useExhaustiveDependencies: `senders` is new each frame; `names` says which they are
  const courses = useMemo(() => senders.map((sender) => courseOf(trace, sender)), [trace, trace.length, names]);
  const last = Math.max(...courses.map(({ points }) => points.at(-1)?.at ?? 0));
  const end = last > 0 && last < scenario.duration * 0.8 ? last * 1.04 : scenario.duration;
  return (
    <Panel label={describe(courses, world.at)} least={150 * courses.length}>
      {({ width, height }) =>
        courses.map((course, place) => (
          <g key={course.sender.id} transform={`translate(0 ${(place * height) / courses.length})`}>
            <Chart
              course={course}
              size={{ width, height: height / courses.length }}
              now={world.at}
              end={end}
              named={courses.length > 1}
            />
          </g>
        ))
      }
    </Panel>
  );
}

function courseOf(trace: FigureProps['trace'], sender: TcpContext): Course {
  const { initialWindow, mss, bandwidth } = sender.settings;
  const history = windowHistory(trace, sender.id, initialWindow * mss);
  const capacity =
    bandwidth === 0 || history.roundTrip === undefined ? undefined : (bandwidth * history.roundTrip) / 1e6;
  return { ...history, sender, capacity };
}

interface ChartProps {
  readonly course: Course;
  readonly size: Size;
  readonly now: TrueTime;
  readonly end: TrueTime;
  /** Whether there are several, so that each needs its name. */
  readonly named: boolean;
}

function Chart({ course, size: { width, height }, now, end, named }: ChartProps) {
  const clip = useId();
  const { points, cuts, slowStarts, capacity, sender } = course;
  const beside = capacity !== undefined && width >= WIDE ? BESIDE : 0;
  const [left, right] = [MARGIN.left, width - MARGIN.right - beside];
  const [top, bottom] = [MARGIN.top, height - MARGIN.bottom];
  const most = points.reduce((most, { bytes }) => Math.max(most, bytes), Math.max(40, capacity ?? 0));
  const x = scaleLinear([0, end], [left, right]);
  const y = scaleLinear([0, most * 1.06], [bottom, top]);
  const path = line<WindowAt>(
    ({ at }) => x(at),
    ({ bytes }) => y(bytes),
  )([
    ...outline(
      points,
      ({ at }) => x(at),
      ({ bytes }) => bytes,
    ),
    ...points.slice(-1).map(({ bytes }) => ({ at: end, bytes })),
  ]);
  const past = spaced(cuts.filter(({ at }) => at <= now).reverse(), ({ at }) => -x(at), 10);
  const head = points.findLast(({ at }) => at <= now);
  return (
    <g>
      <clipPath id={clip}>
        <rect x={left} y={0} width={Math.max(0, x(now) - left)} height={height} />
      </clipPath>
      {slowStarts
        .filter(({ from, to }) => x(to) - x(from) >= 1)
        .map(({ from, to }) => (
          <rect key={from} x={x(from)} y={top} width={x(to) - x(from)} height={bottom - top} className={marks.track} />
        ))}
      {y.ticks(height > 200 ? 4 : 2).map((tick) => (
        <Note key={tick} x={left - 8} y={y(tick) + 4} size={12} anchor="end" mono>
          {tick}
        </Note>
      ))}
      {x.ticks(Math.floor(width / 130)).map((tick) => (
        <Note key={tick} x={x(tick)} y={height - 8} size={12} anchor="middle" mono>
          {tick / 1e6} s
        </Note>
      ))}
      <Note x={8} y={16}>
        {named ? `${sender.id} to ${sender.peer}, bytes` : 'bytes in flight allowed'}
      </Note>
      <path d={`M${left} ${top}V${bottom}H${right}`} className={marks.axis} />
      {capacity !== undefined && (
        <Capacity bytes={capacity} y={y(capacity)} left={left} right={right} beside={beside > 0} />
      )}
      <path d={path ?? ''} className={styles.future} />
      <path d={path ?? ''} className={styles.window} clipPath={`url(#${clip})`} />
      <Phases course={course} x={x} bottom={bottom} now={now} />
      {past.map((cut, place) => (
        <CutMark key={cut.at} cut={cut} x={x(cut.at)} y={y(cut.bytes)} latest={place === 0} right={right} />
      ))}
      {head !== undefined && now <= end && (
        <circle cx={x(now)} cy={y(valueAt(points, now))} r={6} className={styles.head} />
      )}
    </g>
  );
}

interface CapacityProps {
  readonly bytes: number;
  readonly y: number;
  readonly left: number;
  readonly right: number;
  /** There is room for its words beside the chart. */
  readonly beside: boolean;
}

function Capacity({ bytes, y, left, right, beside }: CapacityProps) {
  return (
    <>
      <path d={`M${left} ${y}H${right}`} className={styles.capacity} />
      <Note y={beside ? y - 2 : 16} x={right + 8} ink="good">
        {beside ? (
          <>
            <tspan x={right + 8}>the path can</tspan>
            <tspan x={right + 8} dy={17}>
              hold {Math.round(bytes)} bytes
            </tspan>
          </>
        ) : (
          <tspan x={right} textAnchor="end">
            path holds {Math.round(bytes)}
          </tspan>
        )}
      </Note>
    </>
  );
}

/** On the line as it is drawn. */
function valueAt(points: readonly WindowAt[], now: TrueTime): number {
  const place = points.findLastIndex(({ at }) => at <= now);
  const [before, after] = [points[place], points[place + 1]];
  if (before === undefined) return 0;
  if (after === undefined || after.at === before.at) return before.bytes;
  return before.bytes + ((after.bytes - before.bytes) * (now - before.at)) / (after.at - before.at);
}

interface CutProps {
  readonly cut: Cut;
  readonly x: number;
  readonly y: number;
  readonly latest: boolean;
  readonly right: number;
}

function CutMark({ cut, x, y, latest, right }: CutProps) {
  const words = cut.reason === 'timeout' ? 'timeout' : cut.lost ? 'segment lost' : 'no segment was lost';
  return (
    <g transform={`translate(${x} ${y - 13})`}>
      <Cross x={0} y={0} arm={latest ? 8 : 5} />
      {latest && (
        <Label x={Math.min(0, right - x - 10)} y={-14} anchor="middle" ink="fault">
          {words}
        </Label>
      )}
    </g>
  );
}

interface PhasesProps {
  readonly course: Course;
  readonly x: (at: TrueTime) => number;
  readonly bottom: number;
  readonly now: TrueTime;
}

/** Each phase has its name once: where it first has room for it. */
function Phases({ course: { slowStarts, points }, x, bottom, now }: PhasesProps) {
  const [first] = slowStarts;
  const last = points.at(-1);
  if (first === undefined || last === undefined || first.to === first.from) return null;
  const next = slowStarts[1]?.from ?? last.at;
  const room = x(next) - x(first.to);
  const middle = (x(first.to) + x(next)) / 2;
  const isFree = room > 250 && middle - 80 > x(0) + 80;
  return (
    <>
      <Label x={x(first.to) - 6 < x(0) + 76 ? x(0) + 6 : x(first.to) - 76} y={bottom - 8} ink="muted">
        slow start
      </Label>
      {now > first.to && isFree && (
        <Label x={middle} y={bottom - 8} ink="muted" anchor="middle">
          congestion avoidance
        </Label>
      )}
    </>
  );
}

function describe(courses: readonly Course[], now: TrueTime): string {
  if (courses.length === 0) return 'Nobody has anything to send in this run.';
  return listOf(
    courses.map(({ sender, points, cuts }) => {
      const bytes = points.findLast(({ at }) => at <= now)?.bytes ?? 0;
      return `the congestion window of ${sender.id} is ${bytes} bytes and was cut ${cuts.filter(({ at }) => at <= now).length} times so far`;
    }),
  );
}
