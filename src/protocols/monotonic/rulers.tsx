/** One job measured on both clocks of its process: the same span on two rulers. */

import { scaleLinear } from 'd3';
import { timeText } from '../../base/words.ts';
import { signed } from '../../views/clocks/clock-track.ts';
import { courseOf, pointAt } from '../../views/clocks/course.ts';
import marks from '../../views/figure/marks.module.css';
import { Empty, type FigureProps, Name, Note, Panel, Reading, Tile } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { type Job, jobsOf, misleads, workersOf } from './jobs.ts';

/** Room for the clocks' names on the left, and for the row of earlier jobs at the foot, px. */
const NAMES = 132;
const NARROW_NAMES = 104;
const JOBS = 66;

export function Rulers({ world, trace, selection }: FigureProps) {
  const [worker] = workersOf(world, selection?.kind === 'process' ? selection.process : undefined);
  const jobs = worker === undefined ? [] : jobsOf(trace, worker.id, world.events);
  const job = jobs.at(-1);
  if (worker === undefined || job === undefined) return <Empty>No job is done yet.</Empty>;
  const { limit } = worker.state.options;
  const uptime = pointAt(courseOf(trace, worker.id, job.to, job.to), job.to).monotonic;
  const label = `${worker.id}: the last job took ${signed(job.monotonic)} on the monotonic clock, ${signed(job.wall)} by the time of day`;
  return (
    <Panel label={label} least={200} usual={{ width: 620, height: 290 }}>
      {({ width, height }) => {
        const names = width > 560 ? NAMES : NARROW_NAMES;
        const row = (height - JOBS) / 2;
        // The scale is that of all jobs so far: one that is off is seen at once.
        const spans = jobs.flatMap(({ wall, monotonic }) => [wall, monotonic]);
        const x = scaleLinear()
          .domain([Math.min(0, ...spans), Math.max(limit, ...spans)])
          .range([names + 40, width - 50]);
        return (
          <>
            <line className={marks.open} x1={x(0)} x2={x(0)} y1={8} y2={height - JOBS - 4} />
            <Ruler
              name={['Time of day', 'can be set']}
              span={job.wall}
              end={job.reading}
              wrong={misleads(job, limit)}
              y={row * 0.5}
              {...{ x, width, names }}
            />
            <Ruler
              name={['Monotonic', 'never set']}
              span={job.monotonic}
              end={uptime}
              wrong={false}
              y={row * 1.5}
              {...{ x, width, names }}
            />
            <Jobs {...{ jobs, limit, width, names }} process={worker.id} top={height - JOBS} />
          </>
        );
      }}
    </Panel>
  );
}

interface RulerProps {
  readonly name: readonly [string, string];
  /** End − start, µs. */
  readonly span: number;
  /** What the clock read at the end. */
  readonly end: number;
  readonly wrong: boolean;
  readonly x: (span: number) => number;
  readonly y: number;
  readonly width: number;
  readonly names: number;
}

function Ruler({ name: [name, what], span, end, wrong, x, y, width, names }: RulerProps) {
  const [from, to] = [x(0), x(span)];
  const back = span < 0;
  const head = back ? 14 : -14;
  const ticks = Array.from({ length: Math.floor((width - names) / 16) }, (_, place) => names + place * 16);
  return (
    <g className={wrong ? styles.misleading : styles.measured}>
      <Name x={12} y={y}>
        {name}
      </Name>
      <Note x={12} y={y + 18}>
        {what}
      </Note>
      <path
        className={marks.rule}
        d={`M${names},${y + 14}H${width - 8}${ticks.map((at) => `M${at},${y + 14}v6`).join('')}`}
      />
      <path className={styles.span} d={`M${from},${y}H${to + head / 2}`} />
      <path className={marks.tone} d={`M${to},${y}l${head},-11v22z`} />
      <circle className={marks.tone} cx={from} cy={y} r={6} />
      <Reading x={(from + to) / 2} y={y - 14} size={20} ink={wrong ? 'fault' : 'accent'} anchor="middle" halo>
        {signed(span).replace('+', '')}
      </Reading>
      <Note x={from + (back ? 9 : -9)} y={y + 36} anchor={back ? 'start' : 'end'}>
        {timeText(end - span)}
      </Note>
      <Note x={to} y={y + 36} anchor={back ? 'end' : 'start'}>
        {timeText(end)}
      </Note>
    </g>
  );
}

interface JobsProps {
  readonly jobs: readonly Job[];
  readonly limit: number;
  readonly process: string;
  readonly width: number;
  readonly names: number;
  readonly top: number;
}

/** A chip for each of the latest jobs: its duration by the time of day. */
function Jobs({ jobs, limit, process, width, names, top }: JobsProps) {
  const size = 62;
  const shown = jobs.slice(-Math.max(1, Math.floor((width - names - 8) / size)));
  return (
    <>
      <Name x={12} y={top + 26}>
        Jobs of {process}
      </Name>
      <Note x={12} y={top + 44}>
        time of day
      </Note>
      {shown.map((job, place) => (
        <g key={job.to} className={misleads(job, limit) ? styles.misleading : styles.measured}>
          <Tile
            x={names + place * size}
            y={top + 14}
            width={size - 6}
            height={30}
            look={place === shown.length - 1 ? styles.latest : styles.chip}
            words={`${job.wall < 0 ? '−' : ''}${Math.round(Math.abs(job.wall) / 1000)}`}
            size={13}
            mono
          />
        </g>
      ))}
    </>
  );
}
