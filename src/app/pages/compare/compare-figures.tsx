/** Latency, throughput and message counts of two runs: a table and two charts. */

import * as strings from '#strings/compare.ts';
import { inMs } from '../../../core/base/words.ts';
import type { XyChart, XyElement } from '../../../core/scene/xy-chart.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import { isSameScenario } from '../../../core/sim/staging/written.ts';
import { useTask } from '../../../scheduling/use-task.ts';
import { durationOf, type SideBySideStore, seek } from '../../../store/side-by-side.ts';
import { XyChartView } from '../../../views/scene/xy-chart-view.tsx';
import controls from '../../../views/ui/controls.module.css';
import { Table } from '../../../views/ui/table.tsx';
import { RUN_NAMES, useSnapshot } from '../../tools/compare/compare.ts';
import styles from './compare-page.module.css';
import { type RunFigures, runFigures, throughput } from './run-figures.ts';

/** The throughput bucket, in µs. Long runs use wider buckets, so that there are at most `MAX_BUCKETS`. */
const BUCKET = 250_000;
const MAX_BUCKETS = 240;
/** Above this many writes, the chart shows one per cell of a `GRID` × `GRID` grid. */
const MAX_DOTS = 300;
const GRID = 40;
/** The line styles of the two runs, matching the table. */
const LINE_STYLES = [{ color: 'now' }, { color: 'seeking', dashed: true }];

const ROWS: readonly (readonly [name: string, value: (figures: RunFigures) => string])[] = [
  [strings.writesAnswered, ({ writes }) => strings.of(writes.answered, writes.asked)],
  [strings.medianLatencyOfWrites, ({ writes }) => milliseconds(writes.median)],
  [strings.slowWrites, ({ writes }) => milliseconds(writes.p95)],
  [strings.messagesPerWrite, ({ messagesAWrite }) => messagesAWrite?.toFixed(1) ?? '–'],
  [strings.readsAnswered, ({ reads }) => strings.of(reads.answered, reads.asked)],
  [strings.medianLatencyOfReads, ({ reads }) => milliseconds(reads.median)],
  [strings.slowReads, ({ reads }) => milliseconds(reads.p95)],
  [strings.messagesInTotal, ({ messages }) => String(messages)],
  [strings.lostMessages, ({ lost }) => String(lost)],
];

export function ComparedFigures({ store }: { readonly store: SideBySideStore }) {
  const { simulation: left, cursor } = useSnapshot(store, 'left');
  const right = useSnapshot(store, 'right').simulation;
  const computed = useTask([left, right], measure, { finishFirst: haveOnlyGrown }).last;
  if (computed === undefined || !haveOnlyGrown(computed.inputs, [left, right])) return null;
  const { figures, answers, flow, slowest } = computed.value;
  const duration = durationOf({ left, right });
  if (figures.every(({ writes, reads }) => writes.asked + reads.asked === 0))
    return (
      <section className={`${controls.card} ${styles.fact}`} aria-label={strings.figures}>
        <h2>{strings.figures}</h2>
        <p className={styles.say}>{strings.noOperations}</p>
      </section>
    );
  const names = namesOf(left, right);
  const seconds = duration / 1e6;
  const onSeek = (at: number) => seek(store, at * 1e6);
  const chart = (title: string, marks: readonly XyElement[]): XyChart => ({
    x: { title: strings.timeS },
    y: { title },
    marks: [
      { rule: 'x', at: cursor / 1e6 },
      ...marks.map((mark, side) => ({ ...mark, ...LINE_STYLES[side], label: names[side] })),
    ],
  });
  const busiest = Math.max(1, ...flow.flat().map(([, rate]) => rate));
  return (
    <section className={`${controls.card} ${styles.fact}`} aria-label={strings.figures}>
      <h2>{strings.figures}</h2>
      <h3>{strings.latencyOfWrites}</h3>
      <XyChartView
        onSeek={onSeek}
        height={290}
        label={strings.latencyOfEachWrite}
        corner={[seconds, slowest * 1.15]}
        chart={chart(
          strings.latencyMs,
          answers.map((dots) => ({ dots, stems: true })),
        )}
      />
      <Measures figures={figures} names={names} whole={computed.inputs.every(({ status }) => status === 'finished')} />
      <h3>{strings.throughput}</h3>
      <XyChartView
        onSeek={onSeek}
        height={180}
        label={strings.completedOperationsPerSecond}
        corner={[seconds, busiest * 1.2]}
        chart={chart(
          strings.operationsPerSecond,
          flow.map((points) => ({ curve: points.map(([at, rate]) => [at / 1e6, rate]) })),
        )}
      />
    </section>
  );
}

type Both = readonly [left: Simulation, right: Simulation];

function haveOnlyGrown(before: Both, now: Both): boolean {
  return isSameScenario(before[0].scenario, now[0].scenario) && isSameScenario(before[1].scenario, now[1].scenario);
}

function* measure(left: Simulation, right: Simulation) {
  const figures = [yield* runFigures(left.trace), yield* runFigures(right.trace)] as const;
  const longest = ({ writes }: RunFigures) => writes.points.reduce((most, [, took]) => Math.max(most, took), 1000);
  const corner = [durationOf({ left, right }), Math.max(...figures.map(longest))] as const;
  const answers = figures.map((one) => answersOf(one, corner));
  const span = BUCKET * Math.ceil(corner[0] / BUCKET / MAX_BUCKETS);
  const flow = [left, right].map(({ trace, scenario }) => throughput(trace, scenario.duration, span));
  return { figures, answers, flow, slowest: corner[1] / 1000 };
}

/** A dot for each write: when it was answered, and its latency. */
function answersOf({ writes: { points } }: RunFigures, [duration, slowest]: readonly [number, number]) {
  const dots = new Map<number, readonly [seconds: number, ms: number]>();
  for (const [index, [at, took]] of points.entries()) {
    const cell = Math.round((GRID * (at + took)) / duration) * (GRID + 1) + Math.round((GRID * took) / slowest);
    dots.set(points.length > MAX_DOTS ? cell : index, [(at + took) / 1e6, took / 1000]);
  }
  return [...dots.values()];
}

interface MeasuresProps {
  readonly figures: readonly [left: RunFigures, right: RunFigures];
  readonly names: Names;
  /** Both runs have finished, and no limit has stopped one. */
  readonly whole: boolean;
}

function Measures({ figures, names, whole }: MeasuresProps) {
  return (
    <Table
      className={styles.figures}
      columns={[
        whole ? strings.overTheWholeRun : strings.asFarAsComputed,
        ...['left', 'right'].map((side, place) => (
          <span key={side}>
            <span className={styles.mark} data-side={side} aria-hidden="true" />
            {names[place]}
          </span>
        )),
      ]}
    >
      {ROWS.map(([name, value]) => (
        <tr key={name}>
          <th scope="row">{name}</th>
          {figures.map((one, index) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the two columns never change order
            <td key={index}>{value(one)}</td>
          ))}
        </tr>
      ))}
    </Table>
  );
}

type Names = readonly [left: string, right: string];

/** Runs of different protocols are named by their protocols. */
function namesOf(left: Simulation, right: Simulation): Names {
  const [one, other] = [left.protocol.title, right.protocol.title];
  return one === other ? [strings.run(RUN_NAMES.left), strings.run(RUN_NAMES.right)] : [one, other];
}

function milliseconds(micros: number | undefined): string {
  return micros === undefined ? '–' : inMs(micros);
}
