/** Clips of the fault track, their rows and their places. */
import type { Fault, Micros, TrueTime } from '../../../core/model/scenario.ts';
import { findSend } from '../../../core/model/trace/find-send.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import { type Line, startingAt } from '../../../core/sim/staging/lines.ts';
import { hasBegun, plannedTimeOf } from '../../../core/sim/staging/written.ts';
import { isLasting } from '../../../story/faults/fault-kinds.ts';
import { type TimeScale, xOf } from '../axes/scale.ts';
import { stacker } from '../lanes/stacker.ts';

export interface ClipPlace {
  readonly index: number;
  readonly from: TrueTime;
  /** The end of the run for a permanent fault, and `from` for an instantaneous one. */
  readonly to: TrueTime;
  readonly instant: boolean;
  readonly open: boolean;
  readonly row: number;
}

export interface Clip extends ClipPlace {
  readonly fault: Fault;
}

/**
 * Packs the faults into as few rows as possible without overlap. Rows depend only on times, not on the zoom. `fixedRows`
 * fixes the rows during a drag.
 */
export function clipsOf(faults: readonly Fault[], duration: Micros, fixedRows?: readonly number[]): readonly Clip[] {
  const clips = faults.map((fault, index) => clipOf(fault, index, fixedRows?.[index] ?? 0, duration));
  if (fixedRows !== undefined && fixedRows.length === faults.length) return clips;
  const rowOf = stacker();
  const rows = new Map<number, number>();
  for (const { index, from, to } of clips.toSorted((a, b) => a.from - b.from))
    rows.set(index, rowOf(from, Math.max(to, from + 1)));
  return clips.map((clip) => ({ ...clip, row: rows.get(clip.index) ?? 0 }));
}

export function clipOf(fault: Fault, index: number, row: number, duration: Micros): Clip {
  const lasting = isLasting(fault);
  const until = lasting ? fault.until : fault.at;
  const to = until ?? Math.max(duration, fault.at);
  return { index, fault, from: fault.at, to, instant: !lasting, open: until === undefined, row };
}

/** The faults for display. A `drop` is moved to the time at which its message is lost. */
export function placedFaults(faults: readonly Fault[], trace: Trace): readonly Fault[] {
  if (!faults.some(isPinned)) return faults;
  const lost = new Map<string, TrueTime>();
  for (let id = trace.next('lost', 0); id < trace.length; id = trace.next('lost', id + 1))
    if (trace.word(id) === 'dropped')
      for (const key of [trace.address(id), `${trace.address(id)}/${trace.copy(id)}`])
        lost.set(key, lost.get(key) ?? trace.at(id));
  return faults.map((fault) => {
    if (!('message' in fault) || !isPinned(fault)) return fault;
    if (fault.kind !== 'drop') {
      const send = findSend(trace, fault.message);
      return send === undefined ? fault : { ...fault, at: trace.at(send) };
    }
    return { ...fault, at: lost.get(`${fault.message}/${fault.copy}`) ?? lost.get(fault.message) ?? fault.at };
  });
}

/** A fault that its message places, or that waits for its condition in vain, cannot be dragged. */
export function isPinned(fault: Line): boolean {
  if (!('kind' in fault)) return false;
  if (fault.staged === undefined) return fault.kind === 'drop';
  return hasBegun(fault) ? fault.staged.messages?.nth !== undefined : fault.staged.condition !== undefined;
}

/** The track also has the faults that have not begun, so that they can be changed: when they are due, or at the start. */
export function trackClips(faults: readonly Fault[], duration: Micros, fixedRows?: readonly number[]): readonly Clip[] {
  return clipsOf(
    faults.map((fault) => (hasBegun(fault) ? fault : startingAt(fault, plannedTimeOf(fault) ?? 0))),
    duration,
    fixedRows,
  );
}

export function rowCount(clips: readonly ClipPlace[]): number {
  return clips.reduce((most, clip) => Math.max(most, clip.row + 1), 1);
}

/** Width of a fault that takes no time, px. */
const INSTANT = 10;

/** Up to this many visible clips are all rendered, so that the keyboard also reaches covered ones. */
export const FEW = 60;

/** The clips in view. If there are many, skips those covered by the previous clip in their row. */
export function visibleClips<One extends ClipPlace>(clips: readonly One[], scale: TimeScale): readonly One[] {
  const inView = clips.filter((clip) => isInView(clip, scale));
  if (inView.length <= FEW) return inView;
  const covered: number[] = [];
  return inView
    .sort((a, b) => a.from - b.from)
    .filter((clip) => {
      if (xOf(scale, clip.to) <= (covered[clip.row] ?? -Infinity)) return false;
      const { x, width } = extent(clip, scale);
      covered[clip.row] = x + width;
      return true;
    });
}

/** Includes the label that may extend to the right of the clip. */
function isInView(clip: ClipPlace, scale: TimeScale): boolean {
  const { x, width } = extent(clip, scale);
  return x <= scale.width + 4 && x + Math.max(width, 200) >= -4;
}

/** A clip's position, clamped to just outside the view so that its label stays visible. */
export function extent(
  clip: ClipPlace,
  scale: TimeScale,
): { readonly x: number; readonly width: number; readonly cut: boolean } {
  const x = xOf(scale, clip.from);
  if (clip.instant) return { x: x - INSTANT / 2, width: INSTANT, cut: false };
  const end = clip.open ? Math.max(xOf(scale, clip.to), x) + 4 : xOf(scale, clip.to);
  const from = x < -12 && end > 0 ? Math.min(-12, end - 6) : x;
  const to = Math.max(Math.min(end, Math.max(scale.width + 12, from + 6)), from + 6);
  return { x: from, width: to - from, cut: from !== x };
}

/** By fault index: the width available for an instant's label before the next clip in its row. */
export function roomsOf(clips: readonly ClipPlace[], scale: TimeScale): ReadonlyMap<number, number> {
  const rooms = new Map<number, number>();
  const nextInRow = new Map<number, number>();
  for (const clip of [...clips].sort((a, b) => b.from - a.from || b.index - a.index)) {
    const x = xOf(scale, clip.from);
    rooms.set(clip.index, Math.min(nextInRow.get(clip.row) ?? scale.width, scale.width) - x - INSTANT - 6);
    nextInRow.set(clip.row, x - INSTANT / 2);
  }
  return rooms;
}
