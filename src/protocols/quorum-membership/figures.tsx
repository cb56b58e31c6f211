/** Who hears whom as a matrix, under it the verdict of the majority; on the diagonal what a process thinks of itself. */

import { useMemo } from 'react';
import { listOf } from '../../base/words.ts';
import type { ProcessId } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { type Box, type FigureProps, type Figures, Label, Name, Panel, Tile } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { type Belief, lastHeartbeats, type MemberStatus, type Opinion, opinionsOf, statusesOf } from './opinions.ts';

const HEAD = 28;
const NAMES = { wide: 104, narrow: 64 };
const WIDE = 520;
const WORDS = 17;
/** Most height of a row, px. */
const ROW = 92;

export function Membership({ world, trace }: FigureProps) {
  const statuses = statusesOf(world);
  const size = statuses.length;
  const last = useMemo(() => lastHeartbeats(trace, world.events, size), [trace, world.events, size]);
  const opinions = opinionsOf(world, last);
  return (
    <Panel label={inWords(statuses)} least={HEAD + 26 * (size + 1)}>
      {({ width, height }) => {
        const names = width < WIDE ? NAMES.narrow : NAMES.wide;
        const column = (width - names - 8) / size;
        const row = Math.min(ROW, (height - HEAD - 16) / (size + 1));
        const boxOf = (x: number, y: number): Box => ({
          x: names + x * column + 3,
          y: HEAD + y * row + (y === size ? 12 : 3),
          width: column - 6,
          height: row - 6,
        });
        const place = (process: ProcessId) => statuses.findIndex((one) => one.process === process);
        return (
          <>
            {statuses.map((one, index) => (
              <g key={one.process}>
                <Label x={names + (index + 0.5) * column} y={20} size={18} anchor="middle">
                  {one.process}
                </Label>
                <Name x={12} y={HEAD + (index + 0.5) * row + 5}>
                  {one.process} {width >= WIDE && 'hears'}
                </Name>
                <Self status={one} box={boxOf(index, index)} />
                <Verdict status={one} size={size} box={boxOf(index, size)} />
              </g>
            ))}
            {opinions.map((one) => (
              <Cell key={`${one.of} ${one.about}`} opinion={one} box={boxOf(place(one.about), place(one.of))} />
            ))}
            <Name x={12} y={HEAD + (size + 0.5) * row + 14}>
              {width < WIDE ? 'all' : 'majority'}
            </Name>
          </>
        );
      }}
    </Panel>
  );
}

/** Full when a heartbeat arrives; empty: time to vote. */
function Cell({ opinion: { left, votesDead }, box }: { readonly opinion: Opinion; readonly box: Box }) {
  if (votesDead) return <Tile {...box} look={marks.fault} words="dead" size={WORDS} />;
  return (
    <>
      <rect {...box} rx={6} className={marks.track} />
      <rect {...box} width={box.width * left} rx={6} className={styles.heard} />
    </>
  );
}

const BELIEFS: Readonly<Record<Belief, string>> = {
  acts: 'I act',
  waits: 'I wait',
  rejoins: 'I rejoin',
  down: 'crashed',
  paused: 'paused',
};

/** What it thinks of itself does not count. */
function Self({ status: { belief, isDeclaredDead }, box }: { readonly status: MemberStatus; readonly box: Box }) {
  const isWrong = belief === 'acts' && isDeclaredDead;
  const look = belief === 'down' ? marks.crashed : isWrong ? marks.wrong : marks.open;
  return <Tile {...box} look={look} words={BELIEFS[belief]} size={WORDS} />;
}

interface VerdictProps {
  readonly status: MemberStatus;
  readonly size: number;
  readonly box: Box;
}

function Verdict({ status: { against, isDeclaredDead }, size, box }: VerdictProps) {
  const count = `${against.length} of ${size}`;
  const isAccused = against.length > 0 && !isDeclaredDead;
  const verdict = isDeclaredDead ? 'dead' : isAccused ? 'dead?' : 'alive';
  const votes = isAccused ? `${count} vote dead` : against.length > 0 ? `dead: ${count} votes` : verdict;
  const look = isDeclaredDead ? marks.fault : isAccused ? marks.waiting : marks.full;
  return <Tile {...box} look={look} words={box.width > 130 ? votes : verdict} size={WORDS} isRound />;
}

function inWords(statuses: readonly MemberStatus[]): string {
  const dead = statuses.filter(({ isDeclaredDead }) => isDeclaredDead);
  const wrong = dead.filter(({ belief }) => belief === 'acts').map(({ process }) => process);
  if (dead.length === 0) return 'The majority holds every process alive.';
  const said = `Declared dead: ${listOf(dead.map(({ process }) => process))}.`;
  return wrong.length === 0 ? said : `${said} Still acting: ${listOf(wrong)}.`;
}

export const figures: Figures = { membership: Membership };
