/** The length of each process's queue over time, as an area that stands on its lane. */

import * as strings from '#strings/queues.ts';
import type { Point } from '../../../core/base/geometry.ts';
import { type Pieces, walk } from '../../../core/base/pieces.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { FONTS } from '../../text.ts';
import type { Plane } from '../axes/plane.ts';
import type { Rows } from '../axes/rows.ts';
import { smallFont } from '../axes/rows.ts';
import { shown, type TimeMap, xOf } from '../axes/scale.ts';
import type { LaneNote } from '../labels/notes.ts';
import { firstFrom } from '../messages/endings.ts';

/** The full height stands for the run's longest queue, but for at least this many messages. */
const LEAST_PEAK = 5;
/** Notes are placed in every frame, so with more events in view there are none. */
const MAX_NOTED_EVENTS = 100_000;

interface QueueInput {
  readonly trace: Trace;
  readonly rows: Rows;
  readonly scale: TimeMap;
  readonly window: TimeSpan;
  readonly reached: TrueTime;
}

/** The changes within one pixel. */
interface Column {
  readonly x: number;
  most: number;
  last: number;
}

/** An outline for each lane that has a queue. All have the same scale. */
export function* queueAreas({
  trace,
  rows,
  scale,
  window,
  reached,
}: QueueInput): Pieces<readonly (readonly Point[])[]> {
  const end = Math.min(window.to, reached);
  const lanes = trace.lanes.map((): Column[] => []);
  let peak = LEAST_PEAK;
  yield* walk(trace.next('queued', 0), trace.length, (id) => {
    const columns = lanes[trace.kind(id) === 'queued' ? trace.to(id) : trace.lane(id)];
    const column = columns?.at(-1);
    const length = lengthAfter(trace, id, column?.last ?? 0);
    peak = Math.max(peak, length);
    if (length === (column?.last ?? 0) || trace.at(id) > end) return;
    const x = Math.floor(xOf(scale, Math.max(trace.at(id), window.from)));
    if (column?.x !== x) return void columns?.push({ x, most: length, last: length });
    column.most = trace.at(id) < window.from ? length : Math.max(column.most, length);
    column.last = length;
  });
  const busy = rows.ordered.filter(({ lane }) => end > window.from && lanes[lane]?.length);
  const room = Math.min(...busy.map(({ height, edge }) => Math.max(height / 2 - edge, 5)));
  return busy.map(({ lane, y, edge }) => {
    const at = (x: number, length: number) => ({ x, y: y - edge - (room * length) / peak });
    const right = xOf(scale, end);
    const steps = (lanes[lane] ?? []).flatMap(({ x, most, last }, index, all) => [
      ...(most > last ? [at(x, most), at(x + 1, most), at(x + 1, last)] : [at(x, last)]),
      at(all[index + 1]?.x ?? right, last),
    ]);
    return [at(steps[0]?.x ?? 0, 0), ...steps, at(right, 0)];
  });
}

function lengthAfter(trace: Trace, id: EventId, before: number): number {
  const kind = trace.kind(id);
  if (kind === 'queued') return Number(trace.extra(id));
  if (kind === 'crash') return 0;
  // A message to oneself does not wait.
  return kind === 'receive' && trace.from(id) !== trace.to(id) ? Math.max(before - 1, 0) : before;
}

/** Writes the length at each lane's highest peak in view, if a message had to wait there. */
export function queueNotes({ trace, rows, scale, reached }: Plane): readonly LaneNote[] {
  const { from, to } = shown(scale);
  const first = firstFrom(trace, from);
  const end = trace.countAt(Math.min(to, reached));
  if (end - first > MAX_NOTED_EVENTS) return [];
  const peaks = new Map<number, { readonly at: TrueTime; readonly length: number }>();
  for (let id = trace.next('queued', first, end); id < end; id = trace.next('queued', id + 1, end)) {
    const length = Number(trace.extra(id));
    if (length > (peaks.get(trace.to(id))?.length ?? 1)) peaks.set(trace.to(id), { at: trace.at(id), length });
  }
  const look = { font: smallFont(rows, FONTS.strong), color: 'role-seeking', isBelow: true } as const;
  return [...peaks].map(([lane, { at, length }]) => ({ ...look, lane, at, wordings: [strings.queue(length)] }));
}
