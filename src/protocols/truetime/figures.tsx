/** Each write on one axis of true time: what its server's clock said, the timestamp, and the wait until it has passed. */

import { scaleLinear } from 'd3';
import { inMs } from '../../base/words.ts';
import { amount } from '../../views/clocks/clock-track.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, Figures } from '../../views/figure/parts.ts';
import { Cross, Empty, Label, Name, Note, Panel, Reading, useScan } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { inversionOf, scanWrites, type Write } from './writes.ts';

/** Room for names on the left, for the axis above, for the verdict below, px. */
const NAMES = 70;
const HEAD = 22;
const FOOT = 28;
/** Height of a row that can be read, px. */
const ROW = { least: 46, most: 104 };

/** Room for the timestamp beside its mark, px. */
const STAMP = 64;

export function Intervals({ world, trace, selection, onSelect }: FigureProps) {
  const writes = useScan(trace, trace.length, scanWrites).filter(({ event }) => event < world.events);
  if (writes.length === 0) return <Empty>No write has a timestamp yet.</Empty>;
  return (
    <Panel
      label={writes.slice(-4).map(inWords).join('. ')}
      least={HEAD + FOOT + ROW.least * Math.min(2, writes.length)}
      usual={{ width: 600, height: HEAD + FOOT + 76 * Math.min(4, Math.max(2, writes.length)) }}
    >
      {({ width, height }) => {
        const room = height - HEAD - FOOT;
        const shown = writes.slice(-Math.max(1, Math.min(4, Math.floor(room / ROW.least))));
        const row = Math.min(ROW.most, room / shown.length);
        const times = shown.flatMap(({ at, earliest, latest, timestamp, known, failed }) => [
          at,
          earliest,
          latest,
          timestamp,
          known ?? failed ?? at,
        ]);
        const x = scaleLinear()
          .domain([Math.min(...times), Math.max(...times)])
          .range([NAMES + 14, width - 24]);
        const bottom = HEAD + row * shown.length;
        const now = x(world.at);
        return (
          <>
            {x.ticks(Math.max(2, Math.floor((width - NAMES) / 110))).map((tick) => (
              <g key={tick}>
                <line className={marks.rule} x1={x(tick)} x2={x(tick)} y1={HEAD} y2={bottom} />
                <Note x={x(tick)} y={16} anchor="middle">
                  {tick / 1000} ms
                </Note>
              </g>
            ))}
            {now < width && <line className={marks.open} x1={now} x2={now} y1={HEAD - 4} y2={bottom} />}
            {shown.map((write, place) => (
              <Row
                key={write.name}
                {...{ write, x }}
                right={width}
                top={HEAD + row * place}
                height={row}
                now={world.at}
                isKnown={(write.commit ?? world.events) < world.events}
                chosen={selection?.kind === 'event' && selection.event === write.event}
                onSelect={() => onSelect({ kind: 'event', event: write.event })}
              />
            ))}
            <Verdict writes={writes} events={world.events} x={width / 2} y={bottom + 19} />
          </>
        );
      }}
    </Panel>
  );
}

interface RowProps {
  readonly write: Write;
  readonly x: (time: number) => number;
  /** Edge of the picture. */
  readonly right: number;
  readonly top: number;
  readonly height: number;
  readonly now: number;
  readonly isKnown: boolean;
  readonly chosen: boolean;
  readonly onSelect: () => void;
}

function Row({ write, x, right, top, height, now, isKnown, chosen, onSelect }: RowProps) {
  const { at, earliest, latest, timestamp, known, failed = now, label, server } = write;
  const [interval, wait] = [top + height * 0.36, top + height * 0.76];
  const isLost = !isKnown && failed < now;
  const isRight = x(timestamp) + STAMP < right;
  const end = isKnown ? (known ?? now) : Math.min(now, failed);
  const waited = end - at < 1000 && isKnown ? 'no wait' : `${isKnown ? 'waited' : 'waits'} ${amount(end - at)}`;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a shortcut; the list of events is the way by key
    <g className={marks.pressable} onClick={onSelect}>
      <title>{inWords(write)}</title>
      <Name x={12} y={interval + 5} ink={chosen ? 'accent' : 'plain'}>
        {label}
      </Name>
      <Note x={12} y={wait + 4}>
        {server}
      </Note>
      <rect
        className={marks.room}
        x={x(earliest)}
        width={Math.max(2, x(latest) - x(earliest))}
        y={interval - 11}
        height={22}
        rx={4}
      />
      <line className={marks.truth} x1={x(at)} x2={x(at)} y1={interval - 15} y2={wait + 8} />
      <line className={styles.wait} x1={x(at)} x2={x(end)} y1={wait} y2={wait} />
      <line className={styles.passed} x1={x(timestamp)} x2={x(timestamp)} y1={interval} y2={wait + 8} />
      <path className={marks.belief} d={`M${x(timestamp)} ${interval - 11}l11 11l-11 11l-11 -11z`} />
      <Reading x={x(timestamp) + (isRight ? 16 : -16)} y={interval + 5} anchor={isRight ? 'start' : 'end'} halo>
        {(timestamp / 1000).toFixed(1)}
      </Reading>
      {isLost && <Cross x={x(end)} y={wait} arm={8} />}
      {isKnown && <circle className={marks.full} cx={x(end)} cy={wait} r={8} />}
      <Note x={x(at) + 8} y={wait - 8} ink="held" halo>
        {isLost ? 'lost' : waited}
      </Note>
    </g>
  );
}

interface VerdictProps {
  readonly writes: readonly Write[];
  readonly events: number;
  readonly x: number;
  readonly y: number;
}

function Verdict({ writes, events, x, y }: VerdictProps) {
  const known = writes.filter(({ commit }) => commit !== undefined && commit < events);
  const inverted = inversionOf(writes, known);
  if (inverted === undefined && (writes.length < 2 || known.length === 0)) return null;
  return (
    <Label x={x} y={y} anchor="middle" ink={inverted ? 'fault' : 'good'}>
      {inverted
        ? `✗ ${inverted[1].label} came after ${inverted[0].label}, but has the lower timestamp`
        : '✓ Later writes have higher timestamps'}
    </Label>
  );
}

function inWords({ label, server, at, earliest, latest, timestamp }: Write): string {
  return `${label} at ${server}: the clock says between ${inMs(earliest)} and ${inMs(latest)}, true time is ${inMs(at)}, the timestamp ${inMs(timestamp)}`;
}

export const figures: Figures = {
  intervals: Intervals,
};
