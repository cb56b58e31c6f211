/** What happened to one request: on its way to the server, at the server, and on the way back. */

import type { World } from '../../sim/define.ts';
import marks from '../../views/figure/marks.module.css';
import { Cross, Tile } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import type { RequestOutcome } from './outcomes.ts';

interface TruthProps {
  readonly one: RequestOutcome;
  readonly world: World;
  readonly from: number;
  readonly to: number;
  readonly row: number;
}

type Flight = 'ahead' | 'under way' | 'lost' | 'arrived';

export function Truth({ one, world, from, to, row }: TruthProps) {
  const { truth, server } = one;
  const status = world.processes.find(({ id }) => id === server)?.status ?? 'up';
  const done = truth.startsWith('done');
  const request: Flight = truth === 'request lost' ? 'lost' : truth === 'on the way' ? 'under way' : 'arrived';
  const reply: Flight = !done ? 'ahead' : (REPLY[truth] ?? 'ahead');
  const arrow = Math.min(86, (to - from) * 0.22);
  const box = { from: from + arrow + 5, to: to - arrow - 5 };

  const long = box.to - box.from > 118;
  const word = done ? 'executed' : status === 'up' ? (truth === 'request lost' ? 'not executed' : 'works') : status;
  return (
    <g>
      <Arrow flight={request} from={from} to={from + arrow} y={row / 2} />
      <Tile
        x={box.from}
        y={5}
        width={box.to - box.from}
        height={row - 10}
        look={done ? marks.good : status === 'up' ? marks.plain : marks.crashed}
        words={long ? `${server} ${word}` : word === 'not executed' ? 'no' : word}
        size={14}
      />
      <Arrow flight={reply} from={to - arrow} to={to} y={row / 2} />
    </g>
  );
}

const REPLY: Readonly<Partial<Record<RequestOutcome['truth'], Flight>>> = {
  'done, reply on the way': 'under way',
  'done, reply lost': 'lost',
  'done, reply came': 'arrived',
};

interface ArrowProps {
  readonly flight: Flight;
  readonly from: number;
  readonly to: number;
  readonly y: number;
}

/** A lost message ends half way, with a cross. */
function Arrow({ flight, from, to, y }: ArrowProps) {
  if (flight === 'ahead') return null;
  const end = flight === 'lost' ? (from + to) / 2 : to;
  return (
    <g data-flight={flight} className={styles.arrow}>
      <path d={`M${from} ${y}H${end}`} />
      {flight === 'lost' ? <Cross x={end} y={y} /> : <path d={`M${end - 7} ${y - 5}l7 5l-7 5`} />}
    </g>
  );
}
