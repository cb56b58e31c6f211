/** A drawing for each way in which a stream flows: from S1 to S2, and back where both send. */

import type { ReactNode } from 'react';
import { listOf } from '../../base/words.ts';
import { type ProcessId, stateOf, type World } from '../../sim/define.ts';
import { type FigureProps, Panel, type Size } from '../../views/figure/parts.ts';
import { tcpProcess } from './machine.ts';
import type { TcpContext } from './state.ts';

/** An end that sends, and the one it sends to. */
export interface Direction {
  readonly sender: TcpContext;
  readonly receiver: TcpContext;
}

/** Those of the chosen process alone where there is one. */
function directionsOf(world: World, chosen: ProcessId | undefined): readonly Direction[] {
  const ends = world.processes.flatMap(({ snapshot }) => stateOf(tcpProcess, snapshot) ?? []);
  const all = ends.flatMap((sender) => {
    const receiver = ends.find(({ id }) => id === sender.peer);
    return receiver === undefined || sender.total === 0 ? [] : [{ sender, receiver }];
  });
  const own = all.filter(({ sender, receiver }) => chosen === sender.id || chosen === receiver.id);
  return own.length > 0 ? own : all;
}

interface DirectionsProps extends Pick<FigureProps, 'world' | 'selection'> {
  readonly describe: (direction: Direction) => string;
  readonly draw: (direction: Direction, size: Size) => ReactNode;
}

export function Directions({ world, selection, describe, draw }: DirectionsProps) {
  const directions = directionsOf(world, selection?.kind === 'process' ? selection.process : undefined);
  const label = listOf(directions.map(describe)) || 'No end has anything to send in this run.';
  return (
    <Panel label={label} least={170 * directions.length}>
      {({ width, height }) =>
        directions.map((direction, place) => (
          <g key={direction.sender.id} transform={`translate(0 ${(place * height) / directions.length})`}>
            {draw(direction, { width, height: height / directions.length })}
          </g>
        ))
      }
    </Panel>
  );
}
