/** The server of the figure: memory and disk, and what flows between them. */

import marks from '../../views/figure/marks.module.css';
import { type Box, Label, Reading } from '../../views/figure/parts.ts';
import styles from './figures.module.css';
import type { Counter } from './process.ts';

export interface ServerProps {
  readonly id: string;
  readonly server: Counter;
  readonly isUp: boolean;
  readonly box: Box;
  readonly flow: 'write' | 'read' | undefined;
}

export function Server({ id, server: { memory, disk }, isUp, box, flow }: ServerProps) {
  const { x, y, width, height } = box;
  const [top, tall, wide] = [y + 34, height - 48, width * 0.36];
  const left = { x: x + 16, middle: x + 16 + wide / 2 };
  const right = { x: x + width - 16 - wide, middle: x + width - 16 - wide / 2 };
  const centre = top + tall / 2;
  const isBehind = isUp && disk.count < memory.count;
  return (
    <g>
      <rect {...box} rx={14} className={styles.frame} />
      <Label x={x + 16} y={y + 24} size={18}>
        {id}
        {isUp ? '' : ' is down'}
      </Label>
      <Cylinder x={left.x} y={top} width={wide} height={tall} isBehind={isBehind} />
      <Reading x={left.middle} y={centre + 22} size={54} anchor="middle">
        {disk.count}
      </Reading>
      <Label x={left.middle} y={top + tall - 12} ink="muted" anchor="middle">
        disk
      </Label>
      <rect x={right.x} y={top} width={wide} height={tall} rx={8} className={isUp ? marks.good : marks.crashed} />
      {isUp && (
        <Reading x={right.middle} y={centre + 22} size={54} anchor="middle">
          {memory.count}
        </Reading>
      )}
      <Label x={right.middle} y={isUp ? top + tall - 12 : centre + 6} ink={isUp ? 'muted' : 'fault'} anchor="middle">
        {isUp ? 'memory' : 'memory lost'}
      </Label>
      {flow !== undefined && <Flow from={left.x + wide} to={right.x} y={centre} flow={flow} />}
    </g>
  );
}

function Cylinder({ x, y, width, height, isBehind }: Box & { readonly isBehind: boolean }) {
  const [rx, ry] = [width / 2, 10];
  const lid = `a${rx},${ry} 0 0`;
  return (
    <path
      transform={`translate(${x} ${y + ry})`}
      d={`M0,0${lid} 1 ${width},0v${height - 2 * ry}${lid} 1 ${-width},0zM0,0${lid} 0 ${width},0`}
      className={isBehind ? marks.held : marks.good}
    />
  );
}

function Flow({
  from,
  to,
  y,
  flow,
}: {
  readonly from: number;
  readonly to: number;
  readonly y: number;
  readonly flow: 'write' | 'read';
}) {
  const [start, end, way] = flow === 'read' ? [from + 12, to - 12, -1] : [to - 12, from + 12, 1];
  return (
    <g>
      <path d={`M${start},${y}H${end}m${10 * way},-10l${-10 * way},10l${10 * way},10`} className={styles.arrow} />
      <Label x={(from + to) / 2} y={y - 18} size={14} ink="accent" anchor="middle">
        {flow}
      </Label>
    </g>
  );
}
