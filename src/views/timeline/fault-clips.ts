/** Clips of the fault track and their rows. */
import type { Fault, Micros, TrueTime } from '../../sim/scenario.ts';
import { isLasting } from './fault-kinds.ts';

export interface Clip {
  readonly index: number;
  readonly fault: Fault;
  readonly from: TrueTime;
  /** The end of the run where the fault is for good; `from` where it is an instant. */
  readonly to: TrueTime;
  readonly instant: boolean;
  readonly open: boolean;
  readonly row: number;
}

/**
 * Every fault with a row such that no two in a row share a moment, as few rows as that allows.
 * The rows depend on times alone, not on the zoom, and `held` keeps the rows of a drag in progress.
 */
export function clipsOf(faults: readonly Fault[], duration: Micros, held?: readonly number[]): readonly Clip[] {
  const clips = faults.map((fault, index): Clip => {
    const lasting = isLasting(fault);
    const until = lasting ? fault.until : fault.at;
    const row = held?.[index] ?? 0;
    return {
      index,
      fault,
      from: fault.at,
      to: until ?? Math.max(duration, fault.at),
      instant: !lasting,
      open: until === undefined,
      row,
    };
  });
  if (held !== undefined && held.length === faults.length) return clips;
  const ends: number[] = [];
  const rows = new Map<number, number>();
  for (const clip of [...clips].sort((a, b) => a.from - b.from || a.index - b.index)) {
    const free = ends.findIndex((end) => end <= clip.from);
    const row = free < 0 ? ends.length : free;
    ends[row] = Math.max(clip.to, clip.from + 1);
    rows.set(clip.index, row);
  }
  return clips.map((clip) => ({ ...clip, row: rows.get(clip.index) ?? 0 }));
}

export function rowCount(clips: readonly Clip[]): number {
  return clips.reduce((most, clip) => Math.max(most, clip.row + 1), 1);
}
