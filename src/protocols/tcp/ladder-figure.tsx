/** A connection from top to bottom: the states of both ends, the segments between them, and the time before any data travels. */

import { useMemo } from 'react';
import { count, lengthText } from '../../base/words.ts';
import type { World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { type FigureProps, Label, Name, Panel, shareGone, Tile } from '../../views/figure/parts.ts';
import { type Exchange, type Ladder, ladderOf, type StateChange } from './ladder.ts';
import styles from './ladder-figure.module.css';
import { wordsOf } from './messages.ts';

/** px */
const HEAD = 30;
/** The room is shared anew only when these many are full, and then for each. */
const ROWS = { steps: [5, 9], least: 19 } as const;
const FONT = 15;
const STATE = { wide: 158, narrow: 100 } as const;
const WIDE = 520;
/** The shortest line that has words on it. */
const WORDS = 90;

interface Places {
  readonly y: (at: number) => number;
  /** The edges between which segments travel: of the end that sends first, and of the other. */
  readonly left: number;
  readonly right: number;
  readonly row: number;
}

export function ConnectionLadder({ world, trace, selection }: FigureProps) {
  const all = world.processes.filter(({ client }) => !client).map(({ id }) => id);
  const chosen = selection?.kind === 'process' ? Math.max(0, all.indexOf(selection.process)) : 0;
  // Ends stand in pairs: S1 and S2, S3 and S4.
  const names = all
    .slice(chosen - (chosen % 2))
    .slice(0, 2)
    .join();
  const ladder = useMemo(() => ladderOf(trace, world.events, names.split(',')), [trace, world.events, names]);
  const [first = '', second = ''] = names.split(',');
  return (
    <Panel label={describe(ladder)} least={HEAD + 5 * ROWS.least}>
      {({ width, height }) => {
        // A connection is seen whole as long as its rows can be read.
        const needed = rowsOf(ladder);
        const row = Math.max(ROWS.least, (height - HEAD) / (ROWS.steps.find((rows) => rows >= needed) ?? needed));
        const rows = Math.floor((height - HEAD) / row + 0.01);
        const start = Math.max(0, needed - rows);
        const state = width < WIDE ? STATE.narrow : STATE.wide;
        const places: Places = {
          y: (at) => HEAD + (ladder.moments.indexOf(at) - start + 0.5) * row,
          left: 10 + state,
          right: width - 10 - state,
          row,
        };
        const isShown = (at: number) => ladder.moments.indexOf(at) >= start;
        return (
          <>
            <NoData ladder={ladder} places={places} isShown={isShown} />
            {[first, second].map((id, side) => (
              <g key={id}>
                <Name x={side === 0 ? 14 : places.right + 4} y={20}>
                  {id}
                </Name>
                <path d={`M${side === 0 ? places.left : places.right} ${HEAD}V${height - 4}`} className={marks.rule} />
              </g>
            ))}
            {ladder.exchanges
              .filter(({ sentAt }) => isShown(sentAt))
              .map((one) => (
                <Segments key={one.message} one={one} goes={one.from === first} places={places} world={world} />
              ))}
            {ladder.changes
              .filter(({ at }) => isShown(at))
              .map((one) => (
                <State
                  key={`${one.process}/${one.at}`}
                  one={one}
                  x={one.process === first ? 10 : places.right + 4}
                  width={state - 4}
                  places={places}
                  isLast={ladder.changes.findLast(({ process }) => process === one.process) === one}
                />
              ))}
          </>
        );
      }}
    </Panel>
  );
}

/** One for each moment, and one for the arrival of what still travels. */
function rowsOf({ moments, exchanges }: Ladder): number {
  return moments.length + (exchanges.some(({ end }) => end === 'travelling') ? 1 : 0);
}

interface StateProps {
  readonly one: StateChange;
  readonly x: number;
  readonly width: number;
  readonly places: Places;
  /** Where the process is now. */
  readonly isLast: boolean;
}

function State({ one: { at, states }, x, width, places: { y, row }, isLast }: StateProps) {
  return (
    <Tile
      x={x}
      y={y(at) - row / 2 + 2}
      width={width}
      height={row - 4}
      look={isLast ? marks.full : marks.track}
      words={states.at(-1)}
      size={Math.min(FONT, row * 0.7, width * 0.115)}
    />
  );
}

interface SegmentsProps {
  readonly one: Exchange;
  readonly goes: boolean;
  readonly places: Places;
  readonly world: World;
}

/** From the moment of its sending to that of its arrival; one that travels has come as far as its line. */
function Segments({ one, goes, places: { y, left, right, row }, world }: SegmentsProps) {
  const { message, sentAt, arrivedAt, end, types } = one;
  const flight = world.flights.find((other) => other.message === message);
  const share = end === 'arrived' ? 1 : end === 'lost' || flight === undefined ? 0.5 : shareGone(flight, world.at);
  const top = y(sentAt);
  const bottom = arrivedAt === undefined ? top + row : y(arrivedAt);
  const [from, to] = goes ? [left, right] : [right, left];
  const [x2, y2] = [from + (to - from) * share, top + (bottom - top) * share];
  // Words stand on the line, so they wait until it is long enough.
  const middle = Math.min(0.3, share / 2);
  const angle = (Math.atan2(bottom - top, to - from) * 180) / Math.PI;
  return (
    <g className={end === 'lost' ? styles.lost : styles.segment}>
      <path d={`M${from} ${top}L${x2} ${y2}`} />
      <path
        d={end === 'lost' ? 'M-8 -8L8 8M8 -8L-8 8' : 'M-11 -6L-1 0L-11 6'}
        transform={`translate(${x2} ${y2}) rotate(${angle})`}
      />
      {Math.abs(x2 - from) > WORDS && (
        <Name
          x={from + (to - from) * middle}
          y={top + (bottom - top) * middle + 5}
          anchor="middle"
          ink={end === 'lost' ? 'fault' : 'plain'}
          size={right - left > 260 ? 16 : 13}
          mono
          halo
        >
          {wordsOf(types)}
        </Name>
      )}
    </g>
  );
}

interface NoDataProps {
  readonly ladder: Ladder;
  readonly places: Places;
  readonly isShown: (at: number) => boolean;
}

/** From the last SYN that opened a connection to the first data after it. */
function NoData({ ladder: { exchanges, moments }, places: { y, left, right, row }, isShown }: NoDataProps) {
  const inOrder = [...exchanges].sort((a, b) => a.sentAt - b.sentAt);
  const begun = inOrder.findLast(({ types }) => types.includes('SYN'))?.sentAt;
  if (begun === undefined || !isShown(begun)) return null;
  // Where both ends open at once a line crosses the place of the words.
  const hasRoom = inOrder.filter(({ sentAt }) => sentAt === begun).length === 1;
  const data = inOrder.find(({ sentAt, types }) => sentAt > begun && types.includes('Data'))?.sentAt;
  const until = data ?? moments.at(-1) ?? begun;
  return (
    <g>
      <rect x={left} width={right - left} y={y(begun) - row / 2} height={y(until) - y(begun)} className={styles.wait} />
      {data !== undefined && hasRoom && (
        <Label x={right - 10} y={y(begun) + 5} ink="held" anchor="end">
          {lengthText(data - begun)}
          {right - left > 260 && ' without data'}
        </Label>
      )}
    </g>
  );
}

function describe({ changes, exchanges }: Ladder): string {
  const now = [...new Set(changes.map(({ process }) => process))].map(
    (id) => `${id} is in ${changes.findLast(({ process }) => process === id)?.states.at(-1)}`,
  );
  return `${now.join(', ') || 'Both ends are closed'}, after ${count(exchanges.length, 'exchange')}.`;
}
