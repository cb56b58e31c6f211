/** What a replica keeps, a row for each encoding: under each write, whether it is there, and whether it should be. */

import marks from '../../views/figure/marks.module.css';
import { boxAround, Name, Tile } from '../../views/figure/parts.ts';
import type { Kept } from './kept.ts';
import type { SchemeId } from './messages.ts';
import type { Places } from './places.ts';
import type { Write } from './tally.ts';

const TITLES: Readonly<Record<SchemeId, readonly [wide: string, narrow: string]>> = {
  dotted: ['dotted version vectors', 'dotted'],
  server: ['one vector for the key', 'one vector'],
  client: ['one counter per client', 'per client'],
};

const LOOKS = {
  kept: { look: marks.belief },
  outdated: { look: marks.wrong, ink: 'fault' },
  lost: { look: marks.crashed, ink: 'fault', struck: true },
} as const;

interface KeptWritesProps {
  readonly process: string;
  readonly kept: readonly Kept[];
  readonly writes: readonly Write[];
  readonly places: Places;
}

export function KeptWrites({ process, kept, writes, places }: KeptWritesProps) {
  const { x, keptY, width, height, font, end, isWide, rule } = places;
  return (
    <>
      <line x1={12} x2={end} y1={rule + 1} y2={rule + 1} className={marks.rule} />
      <Name x={12} y={rule + 19}>
        {process} keeps
      </Name>
      {kept.map(({ scheme, ids, outdated, lost }, row) => (
        <g key={scheme}>
          <Name x={12} y={keptY(row) + 5} ink={row === 0 ? 'plain' : 'muted'}>
            {TITLES[scheme][isWide ? 0 : 1]}
          </Name>
          {writes.map(({ id, value }, place) => {
            const look = outdated.has(id) ? 'outdated' : ids.has(id) ? 'kept' : lost.has(id) ? 'lost' : undefined;
            return (
              look !== undefined && (
                <Tile
                  key={id}
                  {...boxAround({ x: x(place), y: keptY(row) }, width, height)}
                  {...LOOKS[look]}
                  words={value}
                  size={font}
                  mono
                />
              )
            );
          })}
          <Verdict outdated={outdated.size} lost={lost.size} x={end} y={keptY(row) + 5} isWide={isWide} />
        </g>
      ))}
    </>
  );
}

interface VerdictProps {
  readonly outdated: number;
  readonly lost: number;
  readonly x: number;
  readonly y: number;
  readonly isWide: boolean;
}

function Verdict({ outdated, lost, x, y, isWide }: VerdictProps) {
  const isWrong = outdated + lost > 0;
  const words = lost > 0 ? `${lost} lost` : `${outdated} too many`;
  return (
    <Name x={x} y={y} ink={isWrong ? 'fault' : 'good'}>
      {isWrong ? `✗ ${isWide ? words : ''}` : '✓'}
    </Name>
  );
}
