/** The track's clips: the faults, and in the rows below them the requests. */
import type { Fault, Micros, Request, TrueTime } from '../../../core/model/scenario.ts';
import { type Line, timesOf } from '../../../core/sim/staging/lines.ts';
import { type ClipPlace, clipOf, rowCount, trackClips } from '../../../draw/timeline/faults/fault-clips.ts';

/** A request's `index` counts on after the last fault's. */
export interface LineClip extends ClipPlace {
  readonly line: Line;
}

export interface ShownRequest {
  /** Its index in the workload. */
  readonly entry: number;
  /** Plain, and at the time where it is drawn. */
  readonly request: Request;
  readonly label: string;
  readonly isUnsent: boolean;
}

export interface TrackRequests {
  readonly shown: readonly ShownRequest[];
  /** `settled` is false during a drag. */
  readonly onMove: (entry: number, at: TrueTime, settled: boolean) => void;
  readonly onRemove: (entry: number) => void;
}

/** Requests that are closer than this get different rows, µs. */
const SAME_PLACE = 1000;
const MAX_REQUEST_ROWS = 3;

/** `fixedRows` fixes the rows during a drag. */
export function lineClips(
  faults: readonly Fault[],
  requests: readonly Request[],
  duration: Micros,
  fixedRows?: readonly number[],
): readonly LineClip[] {
  const ofFaults = trackClips(faults, duration, fixedRows?.slice(0, faults.length));
  const firstRow = faults.length === 0 ? 0 : rowCount(ofFaults);
  const rows = rowsOf(requests.map((request) => timesOf(request)[0]));
  return [
    ...ofFaults.map(({ fault, ...place }) => ({ ...place, line: fault })),
    ...requests.map((request, place) => {
      const index = faults.length + place;
      return lineClip(request, index, fixedRows?.[index] ?? firstRow + (rows[place] ?? 0), duration);
    }),
  ];
}

export function lineClip(line: Line, index: number, row: number, duration: Micros): LineClip {
  if ('kind' in line) return { ...clipOf(line, index, row, duration), line };
  const [at] = timesOf(line);
  return { index, line, row, from: at, to: at, instant: true, open: false };
}

function rowsOf(times: readonly TrueTime[]): readonly number[] {
  const rows = times.map(() => 0);
  let last = { at: Number.NEGATIVE_INFINITY, row: 0 };
  for (const [place, at] of [...times.entries()].sort((a, b) => a[1] - b[1])) {
    last = { at, row: at - last.at < SAME_PLACE ? (last.row + 1) % MAX_REQUEST_ROWS : 0 };
    rows[place] = last.row;
  }
  return rows;
}
