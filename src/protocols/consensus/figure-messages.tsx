/** Messages between a ballot's proposer and the acceptors, on their way through the ballot's column. */

import { own } from '../../base/own.ts';
import type { World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { boxAround, shareGone, Tile } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import type { GridColumn } from './grid.ts';
import { isSame, messageOf } from './messages.ts';

/** Where a column's head ends, px. */
const TOP = 66;

/** Where ballots and acceptors meet, px. */
export interface Places {
  readonly x: (column: number) => number;
  readonly y: (row: number) => number;
}

/** Values have their colour by the order in which clients ask for them. */
export type Colours = (value: string | null) => string;

export interface MessagesProps {
  readonly world: World;
  readonly shown: readonly GridColumn[];
  readonly rows: readonly string[];
  readonly places: Places;
  /** Width of a column, px. */
  readonly column: number;
  readonly colours: Colours;
}

/** As the sentence of the moment has them. */
const WORDS: Readonly<Record<string, string>> = { Prepare: 'prepare', Promise: 'promise', Refuse: 'no' };
/** A column this wide has words on its messages, px. */
const WORDY = 180;

export function Messages({ world, shown, rows, places, column: wide, colours }: MessagesProps) {
  return world.drawnFlights.map((flight) => {
    const { message, copy, from, to, type } = flight;
    const payload = messageOf(flight)?.payload;
    if (payload === undefined || !('ballot' in payload)) return null;
    const { ballot } = payload;
    const column = shown.findIndex((one) => isSame(one.ballot, ballot));
    const row = Math.max(rows.indexOf(from), rows.indexOf(to));
    if (column < 0 || row < 0 || ![from, to].includes(ballot.process)) return null;
    const way = shareGone(flight, world.at);
    const up = rows.includes(from) ? way : 1 - way;
    const y = places.y(row) + (TOP - places.y(row)) * up;
    // Columns are narrow and rows many: messages of different rows go side by side.
    const x = places.x(column) + (row - (rows.length - 1) / 2) * Math.max(12, wide / (rows.length + 0.5));
    const carried =
      'value' in payload ? payload.value : 'accepted' in payload ? (payload.accepted?.value ?? null) : null;
    const words = carried?.slice(0, 8) ?? (wide > WORDY ? own(WORDS, type) : undefined);
    const half = 11 + 4.2 * (words?.length ?? 0);
    return (
      <g key={`${message}/${copy}`} className={colours(carried)} transform={`translate(${x} ${y})`}>
        {words === undefined ? (
          <circle r={7} className={type === 'Refuse' ? marks.fault : styles.question} />
        ) : (
          <Tile
            {...boxAround({ x: 0, y: 0 }, 2 * half, 26)}
            look={carried === null ? styles.question : styles.token}
            ink={carried === null ? 'plain' : 'inverse'}
            words={words}
            size={14}
            isRound
          />
        )}
      </g>
    );
  });
}
