/** One log, and under it how far each replica has applied it and the state that this gives. */

import { timeText } from '../../base/words.ts';
import { epochClass } from '../../marks/epoch-colour.ts';
import { type ProcessId, type ProcessState, stateOf, type World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { Box, FigureProps, Figures } from '../../views/figure/parts.ts';
import { Label, Name, Note, Panel, Phrase, Reading, shareGone, Tile, useScan } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { commandText, type Entry, messageOf, nameOf } from './messages.ts';
import { replica } from './replica.ts';
import { type StateCell, scanStates } from './states.ts';

const NAMES = 48;
const HEAD = 72;
const COLUMN = 64;
/** Width of the states at the right. */
const STATE = { wide: 206, narrow: 100 };
const WIDE = 520;
/** Characters that a state has room for: of a longer text its end is shown, where things change. */
const TEXT = { wide: 16, narrow: 8 };
/** What stands around each text: `x=…` and a space. */
const AROUND = 4;
const LINE = 16;

export function Replicas({ world, trace, selection, onSelect }: FigureProps) {
  const states = useScan(trace, world.events, scanStates);
  const replicas = world.processes.filter(({ client }) => !client);
  const clients = world.processes.filter(({ client }) => client).map(({ id }) => id);
  // The sequencer's log is the order.
  const log = logOf(replicas[0]);
  const last = Math.max(...[...states.values()].map((cells) => cells.at(-1)?.event ?? -1));
  const marked = selection?.kind === 'event' ? selection.event : last;
  const differs = [...states.values()].some((cells) => cells.some((cell) => cell.differs));
  return (
    <Panel label={describe(replicas, log.length, differs)} least={HEAD + 34 * replicas.length}>
      {({ width, height }) => {
        const wide = width >= WIDE;
        const right = width - (wide ? STATE.wide : STATE.narrow);
        const room = Math.max(1, Math.floor((right - NAMES) / COLUMN));
        const first = Math.max(1, log.length - room + 1);
        const shown = Array.from({ length: Math.min(room, log.length) }, (_, place) => first + place);
        const row = Math.min(84, (height - HEAD - 6) / replicas.length);
        const x = (index: number) => NAMES + (index - first) * COLUMN;
        const y = (place: number) => HEAD + row * (place + 0.5);
        const colour = (entry: Entry | undefined) => epochClass(HUES[clients.indexOf(entry?.client ?? '')] ?? 0);
        return (
          <>
            <Titles right={right + 8} isEmpty={log.length === 0} />
            {shown.map((index) => (
              <LogEntry key={index % room} index={index} entry={log.get(index - 1)} x={x(index)} colour={colour} />
            ))}
            {replicas.map((one, place) => (
              <g key={one.id}>
                <Name x={12} y={y(place) + 5} isDown={one.status === 'crashed'}>
                  {one.id}
                </Name>
                {shown.map((index) => (
                  <Cell
                    key={index % room}
                    cell={states.get(one.id)?.[index - 1]}
                    own={logOf(one).get(index - 1)}
                    usual={log.get(index - 1)}
                    box={{ x: x(index), y: y(place) - Math.min(row - 8, 56) / 2, height: Math.min(row - 8, 56) }}
                    colour={colour}
                    marked={marked}
                    isFirst={() => index === firstWrong(states.get(one.id) ?? [], logOf(one), log)}
                    onSelect={(event) => onSelect({ kind: 'event', event })}
                  />
                ))}
                <State
                  one={one}
                  look={lookOf(states.get(one.id) ?? [], log.length)}
                  box={{ x: right + 8, y: y(place) - (row - 8) / 2, width: width - right - 16, height: row - 8 }}
                  wide={wide}
                  timed={differs}
                />
              </g>
            ))}
            <Travelling
              world={world}
              replicas={replicas.map(({ id }) => id)}
              x={x}
              y={y}
              first={first}
              colour={colour}
            />
          </>
        );
      }}
    </Panel>
  );
}

function Titles({ right, isEmpty }: { readonly right: number; readonly isEmpty: boolean }) {
  return (
    <>
      <Name x={12} y={46}>
        log
      </Name>
      {isEmpty && (
        <Note x={NAMES + 4} y={46} mono>
          empty
        </Note>
      )}
      <Name x={right} y={46}>
        state
      </Name>
    </>
  );
}

/** Commands have the colour of their client. */
const HUES = [4, 5, 3, 2, 7, 6, 1];
type Colour = (entry: Entry | undefined) => string;

/** A replica that is down has what its disk holds: the log is on it. */
interface Log {
  readonly length: number;
  readonly get: (place: number) => Entry | undefined;
}

function logOf(one: ProcessState | undefined): Log {
  return (one === undefined ? undefined : stateOf(replica, one.snapshot)?.log) ?? NOTHING;
}
const NOTHING: Log = { length: 0, get: () => undefined };

interface LogEntryProps {
  readonly index: number;
  readonly entry: Entry | undefined;
  readonly x: number;
  readonly colour: Colour;
}

function LogEntry({ index, entry, x, colour }: LogEntryProps) {
  return (
    <g className={colour(entry)}>
      <Note x={x + COLUMN / 2 - 2} y={16} anchor="middle" mono>
        {index}
      </Note>
      <Tile
        x={x}
        y={24}
        width={COLUMN - 4}
        height={34}
        look={marks.epoch}
        words={entry && commandText(entry)}
        size={14}
        mono
      />
    </g>
  );
}

interface CellProps {
  readonly cell: StateCell | undefined;
  readonly own: Entry | undefined;
  readonly usual: Entry | undefined;
  readonly box: { readonly x: number; readonly y: number; readonly height: number };
  readonly colour: Colour;
  readonly marked: number;
  /** The first entry after which this replica is no longer like the others. */
  readonly isFirst: () => boolean;
  readonly onSelect: (event: number) => void;
}

function isElsewhere(own: Entry | undefined, usual: Entry | undefined): boolean {
  return own !== undefined && usual !== undefined && own !== usual && nameOf(own) !== nameOf(usual);
}

function Cell({ cell, own, usual, box, colour, marked, isFirst, onSelect }: CellProps) {
  const elsewhere = isElsewhere(own, usual);
  const wrong = cell?.differs === true || elsewhere;
  const look = own === undefined ? marks.rule : cell === undefined ? marks.epochSoft : marks.epoch;
  const word = wrong ? (isFirst() ? '≠' : '') : cell?.effective === false ? 'again' : '';
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a shortcut; the list of events is the way by key
    <g className={colour(own)} onClick={() => cell !== undefined && onSelect(cell.event)}>
      <Tile
        {...box}
        width={COLUMN - 4}
        {...(wrong ? { look: marks.wrong, ink: 'fault', size: 18 } : { look, size: 14 })}
        words={elsewhere && own !== undefined ? commandText(own) : word}
        isLatest={cell?.event === marked}
        mono
      />
    </g>
  );
}

/** The first index at which a replica has another command or another state than the others; 0: none. */
function firstWrong(cells: readonly StateCell[], own: Log, usual: Log): number {
  const isWrong = ({ differs, index }: StateCell) => differs || isElsewhere(own.get(index - 1), usual.get(index - 1));
  return cells.find(isWrong)?.index ?? 0;
}

const LOOKS = { same: marks.good, behind: marks.open, different: marks.wrong };
type Look = keyof typeof LOOKS;

/** How a replica's state stands to that of the others. */
function lookOf(cells: readonly StateCell[], length: number): Look {
  if (cells.some(({ differs }) => differs)) return 'different';
  return cells.length > 0 && cells.length === length ? 'same' : 'behind';
}

interface StateProps {
  readonly one: ProcessState;
  readonly look: Look;
  readonly box: Box;
  readonly wide: boolean;
  /** Somewhere states differ after the same log: the times of the last changes tell why. */
  readonly timed: boolean;
}

function State({ one, look, box, wide, timed }: StateProps) {
  const items = [...(stateOf(replica, one.snapshot)?.state.items.entries() ?? [])];
  const [x, y] = [box.x + 9, box.y + box.height / 2];
  if (one.status === 'crashed')
    return (
      <Label x={x} y={y + 6} ink="fault">
        {wide ? 'state lost' : 'lost'}
      </Label>
    );
  // Keys stand side by side where the figure is wide, and one below the other where not.
  const shown = items.slice(
    0,
    wide ? Math.floor(TEXT.wide / (AROUND + 1)) : Math.max(1, Math.floor(box.height / LINE) - Number(timed)),
  );
  const most = (wide ? Math.floor(TEXT.wide / Math.max(1, shown.length)) : TEXT.narrow) - AROUND;
  const texts = shown.map(([key, { text }]) => `${key}=${text.length > most ? `…${text.slice(-most)}` : text}`);
  const [line, ...below] = wide ? [texts.join(' ')] : texts;
  return (
    <>
      <rect {...box} rx={8} className={LOOKS[look]} />
      <Reading x={x} y={y + (timed ? -1 : 6) - (below.length * LINE) / 2} size={wide ? 19 : 15}>
        {line || '–'}
        {below.map((text) => (
          <tspan key={text} x={x} dy={LINE}>
            {text}
          </tspan>
        ))}
        {timed && items[0] !== undefined && (
          <Phrase x={x} dy={16} size={13} ink="muted" mono>
            at {timeText(items[0][1].changed)}
          </Phrase>
        )}
      </Reading>
    </>
  );
}

interface TravellingProps {
  readonly world: World;
  readonly replicas: readonly ProcessId[];
  readonly x: (index: number) => number;
  readonly y: (place: number) => number;
  readonly first: number;
  readonly colour: Colour;
}

/** Entries on their way from the log to a replica. */
function Travelling({ world, replicas, x, y, first, colour }: TravellingProps) {
  return world.drawnFlights.map((flight) => {
    const { message, copy, to } = flight;
    const sent = messageOf(flight);
    if (sent?.type !== 'Entries') return null;
    const { after, entries } = sent.payload;
    if (after + 1 < first) return null;

    const top = 41 + (y(replicas.indexOf(to)) - 41) * shareGone(flight, world.at);
    return (
      <circle
        key={`${message}/${copy}`}
        cx={x(after + 1) + COLUMN / 2 - 2 + (replicas.indexOf(to) - replicas.length / 2) * 9}
        cy={top}
        r={8}
        className={`${colour(entries[0])} ${styles.travelling}`}
      />
    );
  });
}

function describe(replicas: readonly ProcessState[], length: number, differs: boolean): string {
  const applied = replicas.map((one) => `${one.id} ${stateOf(replica, one.snapshot)?.applied ?? 0}`).join(', ');
  return `A log of ${length} entries; applied: ${applied}. ${differs ? 'The same log has led to different states.' : ''}`;
}

export const figures: Figures = { replicas: Replicas };
