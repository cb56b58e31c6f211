/** One exchange: two clocks, two messages, four timestamps, and below them the offset that they give against the true one. */

import { scaleLinear } from 'd3';
import { timeText } from '../../base/words.ts';
import { amount, signed } from '../../views/clocks/clock-track.ts';
import marks from '../../views/figure/marks.module.css';
import { Label, Name, Reading, type Size } from '../../views/figure/parts.ts';
import type { ExchangeReading, Timestamp } from './exchange-reading.ts';
import styles from './figures.module.css';
import { delayOf } from './messages.ts';

/** Room for names and clocks on the left, px. */
const NAMES = 104;
const SERVER = 50;
/** From the client's line to the foot: its timestamps, and the offset. */
const FOOT = 118;

export interface ExchangeProps {
  readonly reading: ExchangeReading;
  /** How many events have happened, and the time. */
  readonly events: number;
  readonly now: number;
  /** What the two clocks read now, µs. */
  readonly clocks: { readonly client: number; readonly server: number };
  readonly believed: number | undefined;
  /** By how much the server is truly ahead of the client during this exchange, µs. */
  readonly truth: number;
  readonly size: Size;
}

export function ExchangeFigure({ reading, events, now, clocks, believed, truth, size }: ExchangeProps) {
  const { width, height } = size;
  const client = height - FOOT;
  const { timestamps } = reading;
  const [start, end] = [timestamps[0]?.at ?? 0, timestamps[3]?.at ?? now];
  const side = width > 640 ? 128 : 34;
  const x = scaleLinear()
    .domain([start, Math.max(end, start + 1)])
    .range([NAMES + side, width - side - 10])
    .clamp(true);
  const taken = timestamps.filter(({ event }) => event < events);
  const [t1, t2, t3, t4] = taken;
  // The foot of two lines of text at half height: there the slanted line comes closest to them.
  const besides = (low: number, high: number) => low + (high - low) * (0.5 - 22 / (client - SERVER));
  const apart = timestamps[2] === undefined ? 0 : x(timestamps[2].at) - x(timestamps[1]?.at ?? 0);
  return (
    <>
      <Lane name={reading.server} clock={clocks.server} y={SERVER} width={width} />
      <Lane name={reading.client} clock={clocks.client} y={client} width={width} />
      {t2 && <line className={styles.work} x1={x(t2.at)} x2={x(t3?.at ?? now)} y1={SERVER} y2={SERVER} />}
      {t1 && <Way from={t1} to={timestamps[1]} {...{ now, x }} y={[client, SERVER]} tone={styles.request} />}
      {t3 && <Way from={t3} to={timestamps[3]} {...{ now, x }} y={[SERVER, client]} tone={styles.reply} />}
      {t1 && <Mark name="T1" at={t1} x={x(t1.at)} y={client} label={client + 26} />}
      {t2 && (
        <Mark name="T2" at={t2} x={x(t2.at)} y={SERVER} label={SERVER - 16} aside={apart < 130 ? 'end' : 'middle'} />
      )}
      {t3 && (
        <Mark name="T3" at={t3} x={x(t3.at)} y={SERVER} label={SERVER - 16} aside={apart < 130 ? 'start' : 'middle'} />
      )}
      {t4 && <Mark name="T4" at={t4} x={x(t4.at)} y={client} label={client + 26} />}
      {side > 100 && t1 && t2 && (
        <Difference
          name="T2 − T1"
          value={t2.reading - t1.reading}
          x={besides(x(t1.at), x(t2.at)) - 12}
          y={(client + SERVER) / 2}
          anchor="end"
        />
      )}
      {side > 100 && t3 && t4 && (
        <Difference
          name="T3 − T4"
          value={t3.reading - t4.reading}
          x={besides(x(t4.at), x(t3.at)) + 12}
          y={(client + SERVER) / 2}
          anchor="start"
        />
      )}
      {t1 && t2 && t3 && t4 && believed !== undefined && (
        <Offset
          believed={believed}
          sum={`(${signed(t2.reading - t1.reading)} ${signed(t3.reading - t4.reading)}) / 2`}
          delay={delayOf({ t1: t1.reading, t2: t2.reading, t3: t3.reading, t4: t4.reading })}
          {...{ truth, width }}
          y={height - 36}
        />
      )}
    </>
  );
}

interface LaneProps {
  readonly name: string;
  readonly clock: number;
  readonly y: number;
  readonly width: number;
}

function Lane({ name, clock, y, width }: LaneProps) {
  return (
    <>
      <Name x={14} y={y - 2}>
        {name}
      </Name>
      <Reading x={14} y={y + 16}>
        {timeText(clock)}
      </Reading>
      <line className={marks.rule} x1={NAMES} x2={width - 10} y1={y} y2={y} />
    </>
  );
}

interface WayProps {
  readonly from: Timestamp;
  readonly to: Timestamp | undefined;
  readonly now: number;
  readonly x: (at: number) => number;
  readonly y: readonly [number, number];
  readonly tone: string | undefined;
}

/** A message as far as it has come. */
function Way({ from, to, now, x, y: [start, end], tone }: WayProps) {
  if (to === undefined) return null;
  const share = Math.min(1, (now - from.at) / Math.max(1, to.at - from.at));
  const [x2, y2] = [x(from.at) + share * (x(to.at) - x(from.at)), start + share * (end - start)];
  return (
    <g className={tone}>
      <line x1={x(from.at)} y1={start} x2={x2} y2={y2} />
      {share < 1 && <circle cx={x2} cy={y2} r={8} />}
    </g>
  );
}

interface MarkProps {
  readonly name: string;
  readonly at: Timestamp;
  readonly x: number;
  readonly y: number;
  readonly label: number;
  readonly aside?: 'start' | 'middle' | 'end';
}

function Mark({ name, at: { reading }, x, y, label, aside = 'middle' }: MarkProps) {
  return (
    <>
      <circle className={marks.belief} cx={x} cy={y} r={6} />
      <Reading x={aside === 'end' ? x + 4 : aside === 'start' ? x + 8 : x} y={label} anchor={aside} halo>
        <tspan>{name}</tspan> {(reading / 1000).toFixed(1)}
      </Reading>
    </>
  );
}

interface DifferenceProps {
  readonly name: string;
  readonly value: number;
  readonly x: number;
  readonly y: number;
  readonly anchor: 'start' | 'end';
}

function Difference({ name, value, x, y, anchor }: DifferenceProps) {
  return (
    <Reading anchor={anchor} halo>
      <tspan x={x} y={y - 4}>
        {name}
      </tspan>
      <tspan x={x} y={y + 15}>
        {signed(value)}
      </tspan>
    </Reading>
  );
}

interface OffsetProps {
  /** How it is computed, with its numbers. */
  readonly sum: string;
  readonly believed: number;
  readonly delay: number;
  readonly truth: number;
  readonly width: number;
  readonly y: number;
}

/** What the client computes, with the room that the delay leaves for its error, and what is true. */
function Offset({ sum, believed, delay, truth, width, y }: OffsetProps) {
  const half = Math.max(1, delay / 2);
  const reach = Math.max(half, Math.abs(believed - truth)) * 1.1;
  const x = scaleLinear()
    .domain([believed - reach, believed + reach])
    .range([NAMES + 20, width - 30]);
  const wrong = Math.abs(believed - truth);
  const beyond = wrong > Math.ceil(half);
  const anchor = wrong < reach / 3 ? 'middle' : truth > believed ? 'end' : 'start';
  return (
    <>
      <Name x={14} y={y + 5}>
        Offset
      </Name>
      <rect
        className={marks.room}
        x={x(believed - half)}
        width={x(believed + half) - x(believed - half)}
        y={y - 9}
        height={18}
        rx={4}
      />
      <line className={beyond ? styles.beyond : styles.error} x1={x(believed)} x2={x(truth)} y1={y} y2={y} />
      <line className={marks.truth} x1={x(truth)} x2={x(truth)} y1={y - 13} y2={y + 13} />
      <circle className={marks.belief} cx={x(believed)} cy={y} r={8} />
      <Label x={x(believed)} y={y - 15} anchor="middle" ink="accent" halo>
        computed {width > 640 && !beyond ? `${sum} = ` : ''}
        {signed(believed)}
      </Label>
      <Reading x={x(truth)} y={y + 28} anchor={anchor} halo>
        true {signed(truth)}, error {amount(wrong)}
      </Reading>
    </>
  );
}
