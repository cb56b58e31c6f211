/** The drawings of the four protocols, by name. */
import type { Figures } from '../../views/figure/parts.ts';
import { CongestionWindow } from './congestion-figure.tsx';
import { FlowTank } from './flow-figure.tsx';
import { ConnectionLadder } from './ladder-figure.tsx';
import { TcpStates } from './states-figure.tsx';
import { TcpStream } from './stream-figure.tsx';

export const figures: Figures = {
  congestion: CongestionWindow,
  stream: TcpStream,
  window: FlowTank,
  ladder: ConnectionLadder,
  states: TcpStates,
};
