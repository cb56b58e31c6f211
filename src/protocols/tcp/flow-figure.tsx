/** Flow control as a tank: segments fill the receiver's buffer, its application empties it, and the room left is announced. */

import type { World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { type FigureProps, Label, MessageMark, Name, Note } from '../../views/figure/parts.ts';
import { type Direction, Directions } from './directions.tsx';
import styles from './flow-figure.module.css';
import { messageOf } from './messages.ts';
import type { TcpContext } from './state.ts';

/** px */
const SENDER = { wide: 170, narrow: 92 };
const TANK = { wide: 190, narrow: 104 };
const TOP = 34;
const TAP = 44;
/** From this width on there is room for whole words. */
const WIDE = 560;

export function FlowTank({ world, selection }: FigureProps) {
  return (
    <Directions
      {...{ world, selection, describe }}
      draw={(direction, size) => <Tank {...direction} {...size} world={world} />}
    />
  );
}

interface TankProps extends Direction {
  readonly world: World;
  readonly width: number;
  readonly height: number;
}

function Tank({ sender, receiver, world, width, height }: TankProps) {
  const wide = width >= WIDE;
  const [box, tank] = wide ? [SENDER.wide, TANK.wide] : [SENDER.narrow, TANK.narrow];
  const left = width - tank - 24;
  const bottom = height - TAP;
  const { buffer, readBytes, readEvery } = receiver.settings;
  const filled = fillOf(receiver);
  const level = (Math.min(1, filled / buffer) * (bottom - TOP)) | 0;
  const room = roomOf(sender);
  return (
    <g>
      <rect
        x={12}
        y={TOP}
        width={box}
        height={bottom - TOP}
        rx={10}
        className={room === 0 ? marks.crashed : styles.sender}
      />
      <Name x={12 + box / 2} y={22} anchor="middle">
        {sender.id}
      </Name>
      <Label x={12 + box / 2} y={(TOP + bottom) / 2 + 4} size={34} ink={room === 0 ? 'fault' : 'plain'} anchor="middle">
        {room}
      </Label>
      <Note x={12 + box / 2} y={(TOP + bottom) / 2 + 26} anchor="middle">
        {room === 0 ? (wide ? 'window closed: it waits' : 'waits') : wide ? 'bytes it may still send' : 'may send'}
      </Note>
      <Name x={left + tank / 2} y={22} anchor="middle">
        {receiver.id}
        {wide && `: buffer of ${buffer} bytes`}
      </Name>
      <rect x={left} y={bottom - level} width={tank} height={level} className={styles.water} />
      <path d={`M${left} ${TOP}V${bottom}H${left + tank}V${TOP}`} className={styles.tank} />
      <Label x={left + tank / 2} y={Math.min(bottom - 10, bottom - level + 42)} size={34} anchor="middle">
        {filled}
      </Label>
      <path d={`M${left + tank / 2} ${bottom}v14`} className={styles.tap} />
      <Note x={Math.min(left + tank / 2, width - (wide ? 130 : 62))} y={height - 10} anchor="middle">
        {readEvery === 0
          ? 'read at once'
          : wide
            ? `application reads ${readBytes} every ${readEvery / 1000} ms`
            : `${readBytes} / ${readEvery / 1000} ms`}
      </Note>
      <Ways from={12 + box} to={left} bottom={bottom} isShut={room === 0} wide={wide} />
      {world.drawnFlights.map((flight) => {
        const segment = messageOf(flight)?.payload;
        const [goes, comes] = [flight.from === sender.id, flight.from === receiver.id];
        if (segment === undefined || !(comes || (goes && segment.data !== ''))) return null;
        const y = goes ? TOP + 26 : bottom - 26;
        const [near, far] = [
          { x: 12 + box, y },
          { x: left, y },
        ];
        const marked = goes
          ? { from: near, to: far, words: String(segment.data.length), tone: 'leading' as const }
          : { from: far, to: near, words: `room ${segment.window}`, tone: toneOf(segment.window) };
        return <MessageMark key={`${flight.message}/${flight.copy}`} {...{ flight, ...marked }} now={world.at} />;
      })}
    </g>
  );
}

interface WaysProps {
  readonly from: number;
  readonly to: number;
  readonly bottom: number;
  readonly isShut: boolean;
  readonly wide: boolean;
}

/** The way of the data, shut or open, and the way back of what is announced. */
function Ways({ from, to, bottom, isShut, wide }: WaysProps) {
  return (
    <>
      <path d={`M${from} ${TOP + 26}H${to}`} className={isShut ? styles.shut : styles.pipe} />
      <path d={`M${to} ${bottom - 26}H${from + 3}m9 -6l-9 6l9 6`} className={marks.axis} />
      {wide && (
        <>
          <Label
            x={(from + to) / 2}
            y={TOP + 62}
            size={isShut ? 16 : 13}
            ink={isShut ? 'fault' : 'muted'}
            anchor="middle"
          >
            {isShut ? '× nothing may be sent' : 'data'}
          </Label>
          <Note x={(from + to) / 2} y={bottom - 48} anchor="middle">
            room that is left
          </Note>
        </>
      )}
    </>
  );
}

/** A window that closes stands out. */
function toneOf(room: number): 'seeking' | 'neutral' {
  return room === 0 ? 'seeking' : 'neutral';
}

/** Bytes that wait in the buffer, in order or not. */
function fillOf({ receive }: TcpContext): number {
  return receive.unread.length + receive.held.reduce((sum, { data }) => sum + data.length, 0);
}

/** As the sender believes. */
function roomOf({ send }: TcpContext): number {
  return Math.max(0, send.edge - send.next);
}

function describe({ sender, receiver }: Direction): string {
  return `${sender.id} may send ${roomOf(sender)} bytes more; the buffer of ${receiver.id} holds ${fillOf(receiver)} of ${receiver.settings.buffer} bytes`;
}
