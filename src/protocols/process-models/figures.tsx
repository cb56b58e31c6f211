/** The server as two halves, memory and disk: a crash empties one, a restart fills it from the other. Beside it what its client was told. */

import type { Trace, World } from '../../sim/define.ts';
import type { Box, FigureProps, Figures } from '../../views/figure/parts.ts';
import { Label, MessageMark, Panel, Reading } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import { messageOf, stepAt } from './messages.ts';
import type { Counter } from './process.ts';
import { Server, type ServerProps } from './server.tsx';
import { counters } from './tell.ts';

/** Below this width the client stands under the server, px. */
const WIDE = 480;
const EDGE = 10;

export function MemoryAndDisk({ world, trace }: FigureProps) {
  const { server, client } = counters(world);
  const [first, second] = world.processes;
  if (server === undefined || client === undefined) return null;
  const isUp = first?.status !== 'crashed';
  return (
    <Panel label={inWords(server, client, isUp)} least={200} usual={{ width: 620, height: 290 }}>
      {({ width, height }) => {
        const { frame, told, from, to } = placeAll(width, height);
        return (
          <>
            <Server
              id={first?.id ?? ''}
              server={server}
              isUp={isUp}
              box={frame}
              flow={isUp ? flowOf(trace, world) : undefined}
            />
            <Told id={second?.id ?? ''} server={server} client={client} isUp={isUp} box={told} />
            {world.drawnFlights.map((flight) => {
              const message = messageOf(flight);
              const isAnswer = message?.type === 'Added';
              return (
                <MessageMark
                  key={`${flight.message}/${flight.copy}`}
                  flight={flight}
                  now={world.at}
                  from={isAnswer ? from : to}
                  to={isAnswer ? to : from}
                  words={isAnswer ? String(message.payload.count) : '+1'}
                  tone={isAnswer ? 'leading' : 'seeking'}
                />
              );
            })}
          </>
        );
      }}
    </Panel>
  );
}

function placeAll(width: number, height: number) {
  const inner = { width: width - 2 * EDGE, height: Math.min(height - 2 * EDGE, width < WIDE ? 420 : 340) };
  if (width >= WIDE) {
    const frame: Box = { x: EDGE, y: EDGE, width: inner.width * 0.58, height: inner.height };
    const told: Box = { ...frame, x: EDGE + inner.width * 0.79, width: inner.width * 0.21 };
    const y = EDGE + inner.height / 2;
    return { frame, told, from: { x: frame.x + frame.width, y }, to: { x: told.x, y } };
  }
  const frame: Box = { x: EDGE, y: EDGE, width: inner.width, height: inner.height * 0.52 };
  const told: Box = { ...frame, y: EDGE + inner.height * 0.7, height: inner.height * 0.3 };
  const x = width / 2;
  return { frame, told, from: { x, y: frame.y + frame.height }, to: { x, y: told.y } };
}

/** What the server did last: it wrote to its disk, or read from it. */
function flowOf(trace: Trace, { events }: World): 'write' | 'read' | undefined {
  for (let id = events - 1; id >= 0; id -= 1) {
    const step = stepAt(trace, id);
    if (step?.name === 'load') return 'read';
    if (step?.name === 'flush') return 'write';
    if (step?.name === 'add') return step.detail.written ? 'write' : undefined;
  }
  return undefined;
}

interface ToldProps extends Omit<ServerProps, 'flow'> {
  readonly client: Counter;
}

/** More than the server has: it has lost something, or it lies. */
function Told({ id, server, client: { told }, isUp, box }: ToldProps) {
  const { x, y, width, height } = box;
  const middle = x + width / 2;
  const excess = isUp ? told - server.memory.count : 0;
  return (
    <g>
      <rect {...box} rx={14} className={styles.frame} />
      <Label x={x + 16} y={y + 24} size={18}>
        {id}
      </Label>
      <Reading x={middle} y={y + height / 2 + 22} size={54} ink={excess > 0 ? 'fault' : 'plain'} anchor="middle">
        {told}
      </Reading>
      <Label x={middle} y={y + height - 14} ink={excess > 0 ? 'fault' : 'muted'} anchor="middle">
        {excess > 0 ? `${excess} too many` : 'was told'}
      </Label>
    </g>
  );
}

function inWords({ server, memory, disk }: Counter, { told }: Counter, isUp: boolean): string {
  const inMemory = isUp ? `has ${memory.count} in memory` : 'is down, its memory is lost';
  return `${server} ${inMemory}, and ${disk.count} on disk. Its client was told ${told}.`;
}

export const figures: Figures = { counts: MemoryAndDisk };
