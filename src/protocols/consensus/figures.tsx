/** Ballots as columns, acceptors as rows; what a new ballot must take over travels from the old one to it. */

import type { ReactNode } from 'react';
import { epochClass } from '../../marks/epoch-colour.ts';
import { type ProcessState, type Scan, stateOf } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import type { FigureProps, Figures, Point, Size } from '../../views/figure/parts.ts';
import { boxAround, Label, Name, Note, Panel, Tile, useScan } from '../../views/figure/parts.ts';
import { acceptor } from './acceptor.ts';
import { partOf } from './cast.ts';
import { type Colours, Messages, type Places } from './figure-messages.tsx';
import styles from './figures.module.css';
import { type GridCell, type GridColumn, latestOf, scanGrid } from './grid.ts';
import { learner } from './learner.ts';
import { ballotText, isBelow, isSame } from './messages.ts';
import { proposer } from './proposer.ts';

const NAMES = 52;
const HEAD = 70;
const FOOT = 34;
/** More ballots than fit in any width. */
const MOST = 40;
const COLUMN = { least: 84, most: 400 };
/** A column this wide says in words what an acceptor did, px. */
const WORDY = 150;

export function Ballots({ world, trace, scenario, selection, onSelect }: FigureProps) {
  const acceptors = world.processes.filter(({ id, client }) => !client && partOf(id) === 'acceptor');
  const all = latestOf(useScan(trace, world.events, scanGrid, scenario.processes), MOST);
  const colours = useScan(trace, trace.length, scanColours);
  const last = Math.max(...all.flatMap(({ cells }) => Object.values(cells).map(({ event }) => event)));
  const marked = selection?.kind === 'event' ? selection.event : last;
  return (
    <Panel label={describe(all)} least={HEAD + FOOT + 32 * acceptors.length}>
      {({ width, height }) => {
        const shown = latestOf(all, Math.max(2, Math.floor((width - NAMES) / COLUMN.least)));
        const column = Math.min(COLUMN.most, (width - NAMES - 8) / Math.max(2, shown.length));
        const row = Math.min(84, (height - HEAD - FOOT) / acceptors.length);
        const places: Places = {
          x: (place) => NAMES + column * (place + 0.5),
          y: (place) => HEAD + row * (place + 0.5),
        };
        const box = { width: column - 6, height: Math.min(row - 8, 64) };
        return (
          <>
            {shown.map((one, place) => (
              <Head
                key={ballotText(one.ballot)}
                column={one}
                wanted={wantedBy(world.processes, one.ballot.process)}
                x={places.x(place)}
                width={box.width}
                colours={colours}
              />
            ))}
            {acceptors.map((one, y) => (
              <Row key={one.id} one={one} shown={shown} y={places.y(y)} places={places} box={box}>
                {(cell, ballot, x) => (
                  <Mark
                    cell={cell}
                    value={ballot.value}
                    colours={colours}
                    from={shown.findIndex((other) => isSame(other.ballot, cell.reported?.ballot ?? null))}
                    at={{ x, y: places.y(y) }}
                    places={places}
                    box={box}
                    marked={cell.event === marked}
                    onSelect={() => onSelect({ kind: 'event', event: cell.event })}
                  />
                )}
              </Row>
            ))}
            <Messages
              world={world}
              shown={shown}
              rows={acceptors.map(({ id }) => id)}
              places={places}
              column={column}
              colours={colours}
            />
            <Decided processes={world.processes} y={HEAD + row * acceptors.length + 22} colours={colours} />
          </>
        );
      }}
    </Panel>
  );
}

const HUES = [5, 4, 3, 2, 7, 6, 1];

/** In the order in which the values were asked for. */
function scanColours(): Scan<Colours> {
  const hues = new Map<string | null, number | undefined>();
  return {
    read: (trace, id) => {
      if (trace.kind(id) !== 'invoke') return;
      const { value = '' } = trace.asked(trace.subject(id));
      if (!hues.has(value)) hues.set(value, HUES[hues.size % HUES.length]);
    },
    result: () => (value) => epochClass(hues.get(value) ?? 0),
  };
}

/** The value that the proposer's client asked for. */
function wantedBy(processes: readonly ProcessState[], id: string): string | null {
  const found = processes.find((one) => one.id === id);
  return (found === undefined ? undefined : stateOf(proposer, found.snapshot))?.requested ?? null;
}

interface HeadProps {
  readonly column: GridColumn;
  readonly wanted: string | null;
  readonly x: number;
  readonly width: number;
  readonly colours: Colours;
}

/** What is proposed; a wish that gave way to a value that may have been chosen is struck out. */
function Head({ column: { ballot, value, chosen }, wanted, x, width, colours }: HeadProps) {
  const gaveWay = value !== null && wanted !== null && value !== wanted && width > WORDY;
  const words = (
    <>
      {gaveWay && <tspan className={styles.gaveWay}>{wanted}</tspan>}
      {gaveWay && ' → '}
      {value === null ? (wanted === null || width < WORDY ? '?' : `wants ${wanted}`) : value}
      {chosen && (width < WORDY ? ' ✓' : ' is chosen')}
    </>
  );
  const look = value === null ? marks.open : chosen ? marks.epoch : marks.epochSoft;
  return (
    <g className={colours(value)}>
      <Note x={x} y={18} size={14} anchor="middle" mono>
        {width > 110 ? `ballot ${ballotText(ballot)}` : ballotText(ballot)}
      </Note>
      <Tile x={x - width / 2} y={27} width={width} height={34} look={look} words={words} size={18} isRound />
    </g>
  );
}

interface RowProps {
  readonly one: ProcessState;
  readonly shown: readonly GridColumn[];
  readonly y: number;
  readonly places: Places;
  readonly box: Size;
  readonly children: (cell: GridCell, column: GridColumn, x: number) => ReactNode;
}

/** Ballots below its promise are closed to an acceptor. */
function Row({ one, shown, y, places, box, children }: RowProps) {
  const down = one.status === 'crashed';
  const promised = stateOf(acceptor, one.snapshot)?.promised ?? null;
  return (
    <g>
      <Name x={12} y={y + 5} isDown={down}>
        {one.id}
      </Name>
      {shown.map((column, place) => (
        <rect
          key={ballotText(column.ballot)}
          x={places.x(place) - box.width / 2}
          y={y - box.height / 2}
          {...box}
          rx={7}
          className={isBelow(column.ballot, promised) ? marks.rule : marks.track}
        />
      ))}
      {shown.map((column, place) => {
        const cell = column.cells[one.id];
        return cell === undefined ? null : (
          <g key={ballotText(column.ballot)}>{children(cell, column, places.x(place))}</g>
        );
      })}
    </g>
  );
}

interface MarkProps {
  readonly cell: GridCell;
  readonly value: string | null;
  readonly colours: Colours;
  /** Column of the ballot whose value it reported; −1: none. */
  readonly from: number;
  readonly at: Point;
  readonly places: Places;
  readonly box: Size;
  readonly marked: boolean;
  readonly onSelect: () => void;
}

function Mark({ cell: { state, reported }, value, colours, from, at, places, box, marked, onSelect }: MarkProps) {
  const radius = Math.min(13, box.height / 2 - 3);
  const tile = { ...boxAround(at, box.width, box.height), size: 18, isLatest: marked };
  const had = reported?.value ?? null;
  const promise = had === null ? marks.plain : marks.epochSoft;
  return (
    // biome-ignore lint/a11y/noStaticElementInteractions: a shortcut; the list of events is the way by key
    <g className={marks.pressable} onClick={onSelect}>
      {from >= 0 && reported !== null && (
        <g className={colours(reported.value)}>
          <path d={`M${places.x(from) + box.width / 2 - 4},${at.y}H${at.x - radius - 3}`} className={styles.carried} />
        </g>
      )}
      <g className={colours(state === 'accepted' ? value : had)}>
        {state === 'accepted' ? (
          <Tile {...tile} look={marks.epoch} words={box.width > WORDY ? `accepted ${value}` : value} />
        ) : state !== 'promised' ? (
          <Tile {...tile} look={marks.wrong} words={box.width > WORDY ? '× refused' : '×'} />
        ) : box.width > WORDY ? (
          <Tile {...tile} look={promise} words={had === null ? 'promised' : `promised, but has ${had}`} />
        ) : (
          <Tile {...boxAround(at, 2 * radius, 2 * radius)} look={promise} isLatest={marked} isRound />
        )}
      </g>
    </g>
  );
}

interface DecidedProps {
  readonly processes: readonly ProcessState[];
  readonly y: number;
  readonly colours: Colours;
}

/** What proposers and learners believe, below what is so. */
function Decided({ processes, y, colours }: DecidedProps) {
  const known = processes.flatMap(({ id, snapshot }) => {
    const state = stateOf(proposer, snapshot) ?? stateOf(learner, snapshot);
    return state === undefined ? [] : [{ id, value: state.decided?.value ?? null }];
  });
  return (
    <g>
      <Label x={12} y={y} ink="muted">
        decided
      </Label>
      {known.map(({ id, value }, place) => (
        <Label key={id} x={NAMES + 24 + place * 88} y={y} ink="muted">
          {id} <tspan className={value === null ? '' : `${colours(value)} ${styles.known}`}>{value ?? '–'}</tspan>
        </Label>
      ))}
    </g>
  );
}

function describe(all: readonly GridColumn[]): string {
  const chosen = new Set(all.flatMap(({ chosen: is, value }) => (is ? [value] : [])));
  const ballots = all.map(({ ballot, value, cells }) => {
    const marks = Object.entries(cells).map(([process, { state }]) => `${process} ${state}`);
    return `ballot ${ballotText(ballot)}, ${value ?? 'no value yet'}: ${marks.join(', ') || 'no answer'}`;
  });
  return `${chosen.size === 0 ? 'No value is chosen' : `Chosen: ${[...chosen].join(' and ')}`}. ${ballots.join('; ')}`;
}

export const figures: Figures = { ballots: Ballots };
