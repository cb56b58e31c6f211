/** What lies behind the lanes: the grid, and the selected lane or fault. */

import type { Fault, Micros } from '../../../core/model/scenario.ts';
import { groupOf, isLasting } from '../../../story/faults/fault-kinds.ts';
import { path, rect, type Shape } from '../../shapes.ts';
import { linePath } from '../messages/arrow.ts';
import type { Tick } from './axis-ticks.ts';
import type { Plane } from './plane.ts';
import { xOf } from './scale.ts';

export const FAULT_COLORS = {
  network: 'fault',
  clock: 'role-seeking',
  process: 'role-following',
  lie: 'cone-future',
} as const;

export function drawGrid({ scale, rows }: Plane, ticks: readonly Tick[], duration: Micros): readonly Shape[] {
  const [start, end] = [Math.max(xOf(scale, 0), 0), Math.min(xOf(scale, duration), scale.width + 2)];
  const uprights = (isMajor: boolean) =>
    ticks.flatMap(({ x, major }) => (major === isMajor ? [x, 0, x, scale.spacing ? 5 : rows.height] : []));
  const clients = rows.ordered.flatMap(({ client, y }) => (client ? [start, y, end, y] : []));
  return [
    path(linePath(uprights(false)), { stroke: scale.spacing ? 'muted' : 'line', strokeWidth: 1, opacity: 0.55 }),
    path(linePath(uprights(true)), { stroke: 'line', strokeWidth: 1 }),
    path(linePath(clients), { stroke: 'muted', strokeWidth: 1, opacity: 0.5 }),
  ];
}

export function drawChosenLane({ trace, scale, rows }: Plane, process: string): readonly Shape[] {
  const row = rows.rows[trace.lanes.indexOf(process)];
  if (row === undefined) return [];
  return [
    rect({ x: 0, y: row.top + 2, width: scale.width, height: row.height - 2 }, 0, { fill: 'accent', opacity: 0.06 }),
  ];
}

export function drawFaultSpan({ scale, rows: { height } }: Plane, fault: Fault): readonly Shape[] {
  const color = FAULT_COLORS[groupOf(fault)];
  const from = Math.max(xOf(scale, fault.at), -10);
  const until = isLasting(fault) ? (fault.until ?? Infinity) : fault.at;
  const to = Math.max(Math.min(xOf(scale, until), scale.width + 10), from);
  return [
    rect({ x: from, y: 0, width: to - from, height }, 0, { fill: color, opacity: 0.07 }),
    path(linePath([from, 0, from, height, to, 0, to, height]), { stroke: color, strokeWidth: 1, dash: '1 4' }),
  ];
}
