/** The data plotted for one clock: its error and its uncertainty band. */
import { inMs, timeText } from '../../../core/base/words.ts';
import type { ProcessId, TrueTime } from '../../../core/model/scenario.ts';
import { type CoursePoint, pointAt } from './course.ts';

/** The process believes that true time is within ± `half` µs of its reading. Interpolated linearly. */
export interface ErrorBound {
  readonly at: TrueTime;
  readonly half: number;
}

export interface ClockTrack {
  readonly process: ProcessId;
  readonly course: readonly CoursePoint[];
  /** In time order. Empty if the process has no error bound. */
  readonly certainty: readonly ErrorBound[];
}

/** A segment of the uncertainty band (error ± half). `holds` is true if the band contains true time. */
export interface BandPiece {
  readonly from: TrueTime;
  readonly to: TrueTime;
  readonly low: readonly [number, number];
  readonly high: readonly [number, number];
  readonly holds: boolean;
}

/** The track from `from` to `to`, with a point at either end. */
export function partOf({ process, course, certainty }: ClockTrack, from: TrueTime, to: TrueTime): ClockTrack {
  const isWithin = ({ at }: { readonly at: TrueTime }) => at > from && at <= to;
  const certaintyAt = (at: TrueTime): ErrorBound[] => {
    const place = certainty.findLastIndex((one) => one.at <= at);
    const [a, b = a] = [certainty[place], certainty[place + 1]];
    return a === undefined || b === undefined ? [] : [{ at, half: between(a.at, b.at, a.half, b.half, at) }];
  };
  return {
    process,
    course: [pointAt(course, from), ...course.filter(isWithin), pointAt(course, to)],
    certainty: [...certaintyAt(from), ...certainty.filter(isWithin), ...certaintyAt(to)],
  };
}

/** Splits the band into linear segments, and also wherever true time enters or leaves it. */
export function bandOf({ course, certainty }: ClockTrack): readonly BandPiece[] {
  const pieces: BandPiece[] = [];
  let first = 1;
  for (let index = 1; index < course.length; index += 1) {
    const a = course[index - 1] as CoursePoint;
    const b = course[index] as CoursePoint;
    while ((certainty[first]?.at ?? Infinity) <= a.at) first += 1;
    for (let turn = first; turn < certainty.length; turn += 1) {
      const c = certainty[turn - 1] as ErrorBound;
      const d = certainty[turn] as ErrorBound;
      if (c.at >= b.at) break;
      const from = Math.max(a.at, c.at);
      const to = Math.min(b.at, d.at);
      if (from >= to) continue;
      const error = (at: number) => between(a.at, b.at, a.error, b.error, at);
      const half = (at: number) => between(c.at, d.at, c.half, d.half, at);
      const edges = [from, ...crossings(from, to, error, half), to];
      for (let edge = 1; edge < edges.length; edge += 1)
        pieces.push(piece(edges[edge - 1] ?? from, edges[edge] ?? to, error, half));
    }
  }
  return pieces;
}

function piece(from: number, to: number, error: (at: number) => number, half: (at: number) => number): BandPiece {
  const middle = (from + to) / 2;
  return {
    from,
    to,
    low: [error(from) - half(from), error(to) - half(to)],
    high: [error(from) + half(from), error(to) + half(to)],
    holds: Math.abs(error(middle)) <= half(middle),
  };
}

/** The times at which an edge of the band crosses true time. */
function crossings(from: number, to: number, error: (at: number) => number, half: (at: number) => number): number[] {
  return [-1, 1]
    .flatMap((sign) => {
      const start = error(from) + sign * half(from);
      const end = error(to) + sign * half(to);
      return start * end < 0 ? [from + ((to - from) * start) / (start - end)] : [];
    })
    .sort((a, b) => a - b);
}

function between(from: number, to: number, start: number, end: number, at: number): number {
  return to === from ? end : start + ((end - start) * (at - from)) / (to - from);
}

/** `+12.3 ms`, `−450 µs`, `±0`. */
export function signed(micros: number): string {
  const sign = micros > 0 ? '+' : '−';
  return Math.round(micros) === 0 ? '±0' : `${sign}${amount(Math.abs(micros))}`;
}

export function amount(micros: number): string {
  if (micros < 1000) return `${Math.round(micros)} µs`;
  if (micros < 10_000) return inMs(micros, 2);
  if (micros < 1_000_000) return inMs(micros);
  return timeText(micros, 2);
}
