/** Each request as a stem that grows until its reply comes, against the timeout 2d + r: solid where delays have a bound. */

import { scaleLinear } from 'd3';
import { useMemo } from 'react';
import { count, inMs } from '../../base/words.ts';
import { type Scenario, stateOf, type TrueTime } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, Figures } from '../../views/figure/parts.ts';
import { Cross, Label, Name, Panel, spaced, useScan } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { timingProcess } from './process.ts';
import { type Outage, outagesOf, type RoundTrip, scanRoundTrips } from './round-trips.ts';

/** The time that the figure shows of a longer run, µs: stems keep apart. */
const SPAN = 4_000_000;
/** Longer round trips end at the upper edge: how many timeouts that is. */
const HIGHEST = 2.4;
/** Where every delay has a bound, none is longer. */
const HIGHEST_BOUNDED = 1.35;
const EDGE = 14;
/** Below the stems stands what S2 really does. */
const FOOT = 30;

export function RoundTrips({ world, trace, scenario, onSelect }: FigureProps) {
  const { at, events, processes } = world;
  const trips = useScan(trace, events, scanRoundTrips);
  const outages = useMemo(() => outagesOf(trace, events, 1), [trace, events]);
  const [asker, answerer] = processes;
  const { timeout = 1, bound = 1 } = (asker && stateOf(timingProcess, asker.snapshot)) ?? {};
  const end = Math.max(at, Math.min(scenario.duration, SPAN));
  const start = Math.max(0, end - SPAN);
  return (
    <Panel label={inWords(trips)} least={180} usual={{ width: 620, height: 290 }}>
      {({ width, height }) => {
        const x = scaleLinear([start, end], [EDGE, width - EDGE]);
        const y = scaleLinear(
          [0, (scenario.model.timing === 'synchronous' ? HIGHEST_BOUNDED : HIGHEST) * bound],
          [height - FOOT, 8],
        ).clamp(true);
        return (
          <>
            <rect x={EDGE} y={0} width={width - 2 * EDGE} height={y(timeout)} className={styles.late} />
            <Outages outages={outages} name={answerer?.id ?? ''} now={at} x={x} height={height} />
            <Limit scenario={scenario} x={x} y={y(bound)} bottom={height - FOOT} />
            <line x1={EDGE} x2={width - EDGE} y1={height - FOOT} y2={height - FOOT} className={marks.rule} />
            {spaced(
              trips.filter((trip) => trip.at >= start),
              (trip) => x(trip.at),
              3,
              (trip) => trip.suspicion?.isFalse,
            ).map((trip) => (
              <Stem
                key={trip.event}
                trip={trip}
                x={x(trip.at)}
                bottom={height - FOOT}
                top={y(trip.took ?? (trip.suspicion?.isFalse === false ? timeout : at - trip.at))}
                onPress={() => onSelect({ kind: 'event', event: trip.suspicion?.event ?? trip.event })}
              />
            ))}
            <Name x={width - EDGE - 4} y={y(bound) - 10} anchor="end" halo>
              2d + r = {inMs(bound, 0)}
            </Name>
            {timeout < bound && (
              <Name x={width - EDGE - 4} y={y(timeout) - 8} ink="fault" anchor="end" halo>
                timeout {inMs(timeout, 0)}
              </Name>
            )}
          </>
        );
      }}
    </Panel>
  );
}

type Scale = (value: number) => number;

interface LimitProps {
  readonly scenario: Scenario;
  readonly x: ReturnType<typeof scaleLinear<number, number>>;
  readonly y: number;
  readonly bottom: number;
}

/** Solid from when on no round trip can take longer. */
function Limit({ scenario: { model }, x, y, bottom }: LimitProps) {
  const [start = 0, end = 0] = x.domain();
  const { timing, gst = Infinity } = model;
  const bounded =
    timing === 'synchronous' ? start : timing === 'asynchronous' ? end : Math.max(start, Math.min(gst, end));
  return (
    <>
      <line x1={x(start)} x2={x(bounded)} y1={y} y2={y} className={styles.loose} />
      {bounded < end && <line x1={x(bounded)} x2={x(end)} y1={y} y2={y} className={marks.truth} />}
      {bounded > start && bounded < end && (
        <>
          <line x1={x(bounded)} x2={x(bounded)} y1={4} y2={bottom} className={styles.gst} />
          <Label x={x(bounded) + 8} y={20} ink="accent">
            {x(end) - x(bounded) > 220 ? 'GST: delays are bounded' : 'GST'}
          </Label>
        </>
      )}
    </>
  );
}

interface OutagesProps {
  readonly outages: readonly Outage[];
  readonly name: string;
  readonly now: TrueTime;
  readonly x: Scale;
  readonly height: number;
}

/** The truth, which S1 cannot see. */
function Outages({ outages, name, now, x, height }: OutagesProps) {
  return outages.map(({ kind, from, to = now }) => (
    <g key={from}>
      <rect x={x(from)} y={0} width={Math.max(2, x(to) - x(from))} height={height - FOOT} className={styles.down} />
      <Name x={x(from)} y={height - 10}>
        {name} {kind === 'crash' ? 'has crashed' : 'is paused'}
      </Name>
    </g>
  ));
}

interface StemProps {
  readonly trip: RoundTrip;
  readonly x: number;
  readonly top: number;
  readonly bottom: number;
  readonly onPress: () => void;
}

function Stem({ trip: { took, suspicion }, x, top, bottom, onPress }: StemProps) {
  const look =
    suspicion === undefined
      ? took === undefined
        ? styles.open
        : styles.inTime
      : suspicion.isFalse
        ? styles.wrong
        : styles.right;
  return (
    <g className={`${look} ${marks.pressable}`} onPointerDown={onPress}>
      <line x1={x} x2={x} y1={bottom} y2={top} className={styles.stem} />
      {took !== undefined && <circle cx={x} cy={top} r={5} />}
      {suspicion?.isFalse === false && <Cross x={x} y={top} arm={5} look={styles.stem} />}
    </g>
  );
}

function inWords(trips: readonly RoundTrip[]): string {
  const suspected = trips.filter(({ suspicion }) => suspicion !== undefined);
  const wrong = suspected.filter(({ suspicion }) => suspicion?.isFalse).length;
  return `${count(trips.length, 'request')}, ${count(suspected.length, 'suspicion')}, ${wrong} of them false.`;
}

export const figures: Figures = { 'round-trips': RoundTrips };
