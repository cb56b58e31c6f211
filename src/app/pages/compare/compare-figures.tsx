/** What two runs gave their clients, and what it cost: a table and two charts over time. */

import { useMemo } from 'react';
import * as strings from '#strings/compare.ts';
import { inMs } from '../../../base/words.ts';
import type { Simulation } from '../../../sim/simulation.ts';
import { durationOf, type SideBySideStore, seek } from '../../../store/side-by-side.ts';
import { LineChart } from '../../../views/chart/line-chart.tsx';
import { type RunFigures, runFigures, throughput } from '../../../views/measures/run-figures.ts';
import controls from '../../../views/ui/controls.module.css';
import { Table } from '../../../views/ui/table.tsx';
import { RUN_NAMES, useStill } from './compare.ts';
import styles from './compare-page.module.css';

/** Answers are counted in spans of this length, µs. */
const SPAN = 250_000;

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
  const { simulation: left, cursor } = useStill(store, 'left');
  const { simulation: right } = useStill(store, 'right');
  const figures = useMemo(() => [runFigures(left.trace), runFigures(right.trace)] as const, [left.trace, right.trace]);
  const duration = durationOf({ left, right });
  const flow = useMemo(
    () => [left, right].map(({ trace, scenario }) => throughput(trace, scenario.duration, SPAN)),
    [left, right],
  );
  if (figures.every(({ writes, reads }) => writes.asked + reads.asked === 0))
    return (
      <section className={`${controls.card} ${styles.fact}`} aria-label={strings.figures}>
        <h2>{strings.figures}</h2>
        <p className={styles.say}>{strings.noOperations}</p>
      </section>
    );
  const names = namesOf(left, right);
  const seconds = { title: strings.timeS, domain: [0, duration / 1e6] } as const;
  const common = { x: seconds, playhead: cursor / 1e6, onSeek: (at: number) => seek(store, at * 1e6), height: 150 };
  const slowest = Math.max(1, ...figures.flatMap(({ writes }) => writes.points.map(([, took]) => took / 1000)));
  const busiest = Math.max(1, ...flow.flat().map(([, rate]) => rate));
  return (
    <section className={`${controls.card} ${styles.fact}`} aria-label={strings.figures}>
      <h2>{strings.figures}</h2>
      <h3>{strings.latencyOfWrites}</h3>
      <LineChart
        {...common}
        height={270}
        label={strings.latencyOfEachWrite}
        y={{ title: strings.latencyMs, domain: [0, slowest * 1.05] }}
        lines={lines(figures.map(answers), names).map((line) => ({ ...line, dotted: true }))}
      />
      <Measures figures={figures} names={names} whole={left.status === 'finished' && right.status === 'finished'} />
      <h3>{strings.throughput}</h3>
      <LineChart
        {...common}
        label={strings.completedOperationsPerSecond}
        y={{ title: strings.operationsPerSecond, domain: [0, busiest] }}
        lines={lines(
          flow.map((points) => points.map(([at, rate]) => [at / 1e6, rate] as const)),
          names,
        )}
      />
    </section>
  );
}

/** Each write at the moment of its answer, with the time that it took. */
function answers({ writes }: RunFigures) {
  return writes.points.map(([at, took]) => [(at + took) / 1e6, took / 1000] as const);
}

interface MeasuresProps {
  readonly figures: readonly [left: RunFigures, right: RunFigures];
  readonly names: Names;
  /** Both runs are known to their end: neither grows, and no limit has stopped one. */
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
            // biome-ignore lint/suspicious/noArrayIndexKey: the first and the second, for good
            <td key={index}>{value(one)}</td>
          ))}
        </tr>
      ))}
    </Table>
  );
}

type Names = readonly [left: string, right: string];

/** Two protocols tell the runs apart better than their places do. */
function namesOf(left: Simulation, right: Simulation): Names {
  const [one, other] = [left.protocol.title, right.protocol.title];
  return one === other ? [strings.run(RUN_NAMES.left), strings.run(RUN_NAMES.right)] : [one, other];
}

function lines(points: readonly (readonly (readonly [number, number])[])[], [left, right]: Names) {
  return [
    { id: 'left', title: left, look: 'first', points: points[0] ?? [] },
    { id: 'right', title: right, look: 'second', points: points[1] ?? [] },
  ] as const;
}

function milliseconds(micros: number | undefined): string {
  return micros === undefined ? '–' : inMs(micros);
}
