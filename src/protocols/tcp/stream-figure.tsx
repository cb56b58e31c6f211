/** A stream as segments on a ruler: what the sender has sent, what travels, what the receiver has, and the hole that holds back the rest. */

import type { Flight, Trace, World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';

import type { FigureProps } from '../../views/figure/parts.ts';
import { boxAround, Cross, Name, Phrase, Reading, shareGone, Tile } from '../../views/figure/parts.ts';
import { PILL, pillsOf } from './ack-pills.ts';
import { type Direction, Directions } from './directions.tsx';
import { messageOf, stepsNamed } from './messages.ts';
import { toOffset } from './sequence.ts';
import { numberOf, type TcpContext } from './state.ts';
import { textOf } from './stream.ts';
import styles from './stream-figure.module.css';

/** px */
const ROWS = { most: 56, share: 0.2 };
const LEFT = 40;
const LETTERS = 30;
/** A segment narrower than this cannot be read: then only those around the window are shown. */
const LEAST_CELL = 31;

const SENT = { done: marks.full, flight: marks.good, rest: marks.track };
const RECEIVED = { done: marks.full, held: marks.held, hole: marks.crashed, rest: marks.track };

interface Cell {
  /** Offsets of its bytes, the first and one beyond the last. */
  readonly from: number;
  readonly to: number;
}

export function TcpStream({ world, trace, selection }: FigureProps) {
  return (
    <Directions
      {...{ world, selection, describe }}
      draw={(direction, size) => <Stream {...direction} {...size} world={world} trace={trace} />}
    />
  );
}

interface StreamProps extends Direction {
  readonly world: World;
  readonly trace: Trace;
  readonly width: number;
  readonly height: number;
}

function Stream({ sender, receiver, world, trace, width, height }: StreamProps) {
  const cells = cellsOf(sender, Math.floor((width - LEFT - 12) / LEAST_CELL));
  const first = cells[0]?.from ?? 1;
  const step = (width - LEFT - 12) / Math.max(1, cells.length);
  const x = (offset: number) => LEFT + ((offset - first) / sender.settings.mss) * step;
  const row = Math.min(ROWS.most, height * ROWS.share);
  const [top, bottom] = [12, height - LETTERS - row - 6];
  const travels = world.flights.filter(({ from, to }) => from === sender.id && to === receiver.id);
  const answers = world.flights.filter(({ from, to }) => from === receiver.id && to === sender.id);
  const covered = new Set(travels.map((flight) => offsetIn(flight, sender)));
  const font = { mono: true, size: step > 40 ? 15 : 12 };
  const visible = (offset: number) => offset >= first && offset < (cells.at(-1)?.to ?? 0);
  const acks = answers.flatMap((flight) => {
    const answer = messageOf(flight);
    const next = toOffset(answer?.payload.ack ?? 0, sender.send.iss, sender.send.una, sender.space);
    if (answer?.type !== 'ACK' || next < first || next > (cells.at(-1)?.to ?? 0)) return [];
    const y = bottom - 12 - shareGone(flight, world.at) * (bottom - top - row - 20);
    return { x: Math.min(width - 42, x(next)), y, next };
  });
  return (
    <g>
      <Name x={8} y={top + row / 2 + 5.5}>
        {sender.id}
      </Name>
      <Name x={8} y={bottom + row / 2 + 5.5}>
        {receiver.id}
      </Name>
      {cells.map((cell) => {
        const [sent, got] = [sentState(sender, cell), receivedState(sender, receiver, cell)];
        const isLost = sent === 'flight' && (got === 'rest' || got === 'hole') && !covered.has(cell.from);
        const middle = x(cell.from) + step / 2;
        const box = { x: x(cell.from) + 1.5, width: Math.max(2, x(cell.to) - x(cell.from) - 3), height: row, ...font };
        return (
          <g key={cell.from}>
            <Tile {...box} y={top} look={SENT[sent]} words={cell.from} />
            <Tile {...box} y={bottom} look={RECEIVED[got]} words={got === 'hole' ? '?' : got !== 'rest' && cell.from} />
            {isLost && <Cross x={middle} y={(top + row + bottom) / 2} arm={8} />}
          </g>
        );
      })}
      {travels.map((flight) => {
        const offset = offsetIn(flight, sender);
        if (!visible(offset) || messageOf(flight)?.type !== 'Data') return null;
        const y = top + row + shareGone(flight, world.at) * (bottom - top - row - 24);
        return (
          <g key={`${flight.message}/${flight.copy}`}>
            <Tile x={x(offset) + 3} y={y} width={step - 6} height={24} look={marks.good} words={offset} {...font} />
          </g>
        );
      })}
      {pillsOf(acks).map(({ next, copies, ...at }) => (
        <Tile
          key={`${next}/${at.y}`}
          {...boxAround(at, PILL.width, PILL.height)}
          look={marks.plain}
          words={`ack ${next}${copies > 1 ? ` ×${copies}` : ''}`}
          size={copies > 1 ? 12 : font.size}
          mono
          isRound
        />
      ))}
      <Letters sender={sender} receiver={receiver} trace={trace} events={world.events} width={width} y={height - 10} />
    </g>
  );
}

/** The stream in segments, or as many of them as have room, from a little before the oldest in flight. */
function cellsOf({ total, settings: { mss }, send }: TcpContext, room: number): readonly Cell[] {
  const all = Math.ceil(total / mss);
  const shown = Math.min(all, Math.max(1, room));
  const begun = Math.floor(Math.max(0, send.una - 1) / mss) - Math.floor(shown / 4);
  const first = Math.max(0, Math.min(begun, all - shown));
  return Array.from({ length: shown }, (_, index) => {
    const from = 1 + (first + index) * mss;
    return { from, to: Math.min(total + 1, from + mss) };
  });
}

function sentState({ send }: TcpContext, { from, to }: Cell): 'done' | 'flight' | 'rest' {
  if (to <= send.una) return 'done';
  return from < send.max ? 'flight' : 'rest';
}

function receivedState(
  sender: TcpContext,
  { receive }: TcpContext,
  { from, to }: Cell,
): 'done' | 'held' | 'hole' | 'rest' {
  if (receive.irs !== sender.send.iss) return 'rest';
  if (to <= receive.next) return 'done';
  if (receive.held.some(({ offset, data }) => offset <= from && from < offset + data.length)) return 'held';
  return receive.held.some(({ offset }) => offset > from) ? 'hole' : 'rest';
}

function offsetIn(flight: Flight, { send, space }: TcpContext): number {
  return toOffset(messageOf(flight)?.payload.seq ?? 0, send.iss, send.una, space);
}

interface LettersProps extends Direction {
  readonly trace: Trace;
  readonly events: number;
  readonly width: number;
  readonly y: number;
}

/** The last letters that the application has read on this connection; those that nobody wrote stand out. */
function Letters({ sender, receiver, trace, events, width, y }: LettersProps) {
  const met = stepsNamed(trace, 'meet', receiver.id, events).at(-1);
  const reads = stepsNamed(trace, 'deliver', receiver.id, events).filter(({ id }) => met !== undefined && id > met.id);
  const text = reads.map(({ detail }) => detail.data).join('');
  const from = Math.max(0, text.length - Math.floor((width - 190) / 8.5));
  const wrote = textOf(sender.id, numberOf(sender), from + 1, text.length);
  const same = receiver.receive.irs === sender.send.iss;
  return (
    <Reading x={8} y={y} size={14}>
      <Phrase ink="muted">application has read </Phrase>
      {text === '' ? 'nothing' : from > 0 ? '…' : ''}
      {[...text.slice(from)].map((letter, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: a letter is its place in the stream
        <tspan key={from + place} className={same && letter !== wrote[place] ? styles.wrong : undefined}>
          {letter}
        </tspan>
      ))}
    </Reading>
  );
}

function describe({ sender: { id, send, total }, receiver }: Direction): string {
  const acknowledged = Math.max(0, Math.min(total, send.una - 1));
  const held = receiver.receive.held.reduce((sum, { data }) => sum + data.length, 0);
  return `of ${total} bytes of ${id}, ${acknowledged} are acknowledged; ${receiver.id} has read ${receiver.receive.read} and holds ${held} out of order`;
}
