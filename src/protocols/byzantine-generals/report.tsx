/** One report in the figure: a flag that falls down the column of who says it, to the row of who listens. */

import type { ProcessId, World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { Name, Note, shareGone } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { Flag } from './flag.tsx';
import { messageOf } from './messages.ts';
import type { Place } from './place.ts';
import type { Told } from './reports.ts';
import type { General } from './state.ts';

interface ReportProps {
  readonly one: Told;
  readonly isLatest: boolean;
  readonly world: World;
  readonly generals: readonly General[];
  readonly place: Place;
}

export function Report({ one, isLatest, world, generals, place }: ReportProps) {
  const { path, from, to, value, outcome, isLie } = one;
  const isSigned = generals[0]?.signed === true;
  // A signed order stands with who relays it; an oral one with whose word it is about.
  const [speaker, witness] = isSigned ? [from, path[1]] : [path[1] ?? from, from];
  const placeOf = (process: ProcessId) => generals.findIndex(({ id }) => id === process);
  const { x, y } = place.cell(placeOf(speaker), placeOf(to));
  if (path.length > 2) {
    const others = generals.slice(1).filter(({ id }) => id !== speaker && id !== to);
    return (
      <Hearsay one={one} index={others.findIndex(({ id }) => id === witness)} x={x} y={y} size={place.flag * 0.4} />
    );
  }
  if (value === undefined)
    return (
      <Note x={x} y={y + 5} anchor="middle">
        {place.column > 60 ? 'silent' : '–'}
      </Note>
    );
  const flight = world.flights.find(
    (each) => each.to === to && each.from === from && messageOf(each)?.payload.path.length === path.length,
  );
  const start = place.cell(0, 0).y;
  const hasWord = place.wide && !place.isDeep && place.column > 108 && flight === undefined;
  const left = hasWord ? x - 30 : place.isDeep ? x - place.flag * 0.45 : x;
  const half = { x: place.column / 2 - 7, y: place.row / 2 - 5 };
  const isHeard = outcome === 'heard';
  return (
    <g>
      {isLatest && (
        <rect x={x - half.x} y={y - half.y} width={2 * half.x} height={2 * half.y} rx={8} className={styles.latest} />
      )}
      <Flag
        value={value}
        x={left}
        y={start + (flight === undefined ? 1 : shareGone(flight, world.at)) * (y - start)}
        size={place.flag}
        isSealed={isSigned}
        className={isHeard || flight !== undefined ? undefined : styles.out}
      />
      {hasWord && (
        <Name x={left + 20} y={y + 6} ink={isLie ? 'fault' : 'plain'}>
          {isHeard ? value : outcome === 'sent' ? 'waits' : outcome}
        </Name>
      )}
      {outcome === 'rejected' && <path d={`M${left - 15},${y + 15}l30,-30`} className={marks.lost} />}
    </g>
  );
}

interface HearsayProps {
  readonly one: Told;
  readonly index: number;
  readonly x: number;
  readonly y: number;
  readonly size: number;
}

/** What another general says of that word: a small square beside it. */
function Hearsay({ one: { value, outcome }, index, x, y, size }: HearsayProps) {
  const at = { x: x + 3 + (index % 2) * (size + 3), y: y - size - 1 + Math.floor(index / 2) * (size + 3) };
  const look = outcome !== 'heard' || value === undefined ? marks.rule : styles[value];
  return <rect {...at} width={size} height={size} rx={2} className={look} />;
}
