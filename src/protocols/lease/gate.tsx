/** The resource as a gate: it remembers the highest token that it has seen and turns lower ones away. */

import { epochClass } from '../../marks/epoch-colour.ts';
import { type EventId, type ProcessId, stateOf, type World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { boxAround, Label, Note, shareGone, Tile } from '../../views/figure/parts.ts';
import { type TimeScale, xOf } from '../../views/ui/scale.ts';
import styles from './figures.module.css';
import { messageOf } from './messages.ts';
import type { Ownership, WriteAttempt } from './ownership.ts';
import { resourceMachine } from './resource.ts';

/** Below the top: a refused write, the gate, an accepted one. */
const REFUSED = 18;
const LINE = 38;
const TAKEN = 60;
const PIN = 11;
/** On their way; the oldest are the ones that matter. */
const MOST_WRITES = 50;
/** Between two pins whose tokens have room, px. */
const ROOM = 25;
/** What is said of a late write, px. */
const WORDS = 140;
/** What the gate lets pass, in words and as a sign, px. */
const RULE = 150;
const SIGN = 50;

export interface GateProps {
  readonly world: World;
  readonly ownership: Ownership;
  readonly scale: TimeScale;
  readonly y: number;
  /** Where the writes of a holder begin. */
  readonly from: (process: ProcessId) => number;
  readonly onSelect: (event: EventId) => void;
}

export function Gate({ world, ownership, scale, y, from, onSelect }: GateProps) {
  const { writes, highest } = ownership;
  const resource = world.processes.map(({ snapshot }) => stateOf(resourceMachine, snapshot)).find(Boolean);
  const looksAtTokens = resource?.takesAll === false && resource.check === 'token';
  const now = xOf(scale, world.at);
  const newest = highest.at(-1)?.token ?? 0;
  let last = Number.NEGATIVE_INFINITY;
  const large = writes.map(({ at, accepted, token, highest }) => {
    const x = xOf(scale, at);
    const isLarge = !accepted || token < highest || x - last > ROOM;
    if (isLarge) last = x;
    return isLarge;
  });
  return (
    <g transform={`translate(0 ${y})`}>
      {looksAtTokens ? (
        highest.map(({ from: since, token }, place) => {
          const x = xOf(scale, since);
          const end = Math.min(now, xOf(scale, highest[place + 1]?.from ?? world.at));
          return (
            <g key={token} className={epochClass(token)}>
              <line x1={x} x2={end} y1={LINE} y2={LINE} className={styles.gate} />
            </g>
          );
        })
      ) : (
        <line x1={0} x2={now} y1={LINE} y2={LINE} className={styles.open} />
      )}
      {looksAtTokens ? (
        newest > 0 && <Rule now={now} room={scale.width - now} token={newest} />
      ) : (
        <Rule now={now} room={scale.width - now} words={resource?.takesAll ? 'no check' : 'checks the version'} />
      )}
      {world.flights
        .filter(({ type }) => type === 'Write')
        .slice(0, MOST_WRITES)
        .map((flight) => {
          const { message, copy, from: process, sentAt } = flight;
          const sent = messageOf(flight);
          if (sent?.type !== 'Write') return null;
          const start = from(process) - y;

          const end = start + (REFUSED - start) * shareGone(flight, world.at);
          const { token } = sent.payload;
          return (
            <g key={`${message}/${copy}`} className={epochClass(token)}>
              <line x1={xOf(scale, sentAt)} y1={start} x2={now} y2={end} className={styles.way} />
              <Pin x={now} y={end} token={token} look={marks.epoch} />
            </g>
          );
        })}
      {writes.map((write, place) => (
        <Attempt
          key={write.event}
          write={write}
          large={large[place] === true}
          start={from(write.process) - y}
          scale={scale}
          onSelect={onSelect}
        />
      ))}
    </g>
  );
}

interface RuleProps {
  readonly now: number;
  /** Behind the playhead, px. */
  readonly room: number;
  /** The lowest that it lets pass. */
  readonly token?: number;
  readonly words?: string;
}

/** What the gate looks at. It stands before the playhead where there is no room behind it; a token can be said in a sign. */
function Rule({ now, room, token, words }: RuleProps) {
  const isNarrow = room < RULE;
  const atEnd = token === undefined ? isNarrow : room < SIGN;
  return (
    <g className={epochClass(token ?? 0)}>
      <Note
        x={atEnd ? now - 8 : now + 8}
        y={atEnd ? LINE - 7 : LINE + 5}
        anchor={atEnd ? 'end' : 'start'}
        ink={token === undefined ? 'muted' : 'epoch'}
      >
        {words ?? (isNarrow ? `≥ ${token}` : `token ${token} or higher`)}
      </Note>
    </g>
  );
}

interface AttemptProps extends Pick<GateProps, 'scale' | 'onSelect'> {
  readonly write: WriteAttempt;
  readonly large: boolean;
  readonly start: number;
}

function Attempt({ write, large, start, scale, onSelect }: AttemptProps) {
  const { at, sentAt, token, accepted, highest, event } = write;
  const x = xOf(scale, at);
  const y = accepted ? TAKEN : REFUSED;
  const late = token < highest;
  const isAtEnd = scale.width - x < WORDS;
  return (
    <g className={epochClass(token)} onPointerDown={() => onSelect(event)}>
      <line x1={xOf(scale, sentAt)} y1={start} x2={x} y2={y} className={late ? styles.lateWay : styles.way} />
      {large ? (
        <Pin x={x} y={y} token={token} look={late ? marks.fault : marks.epoch} />
      ) : (
        <circle cx={x} cy={y} r={4} className={marks.epoch} />
      )}
      {late && (
        <Label
          x={isAtEnd ? x - PIN - 6 : x + PIN + 6}
          y={y + 5}
          size={14}
          ink="fault"
          anchor={isAtEnd ? 'end' : 'start'}
          halo
        >
          {accepted ? `after ${highest}: overwrites` : `refused: ${token} < ${highest}`}
        </Label>
      )}
    </g>
  );
}

interface PinProps {
  readonly x: number;
  readonly y: number;
  readonly token: number;
  readonly look: string | undefined;
}

function Pin({ x, y, token, look }: PinProps) {
  return <Tile {...boxAround({ x, y }, 2 * PIN, 2 * PIN)} look={look} words={token} size={12} isRound />;
}
