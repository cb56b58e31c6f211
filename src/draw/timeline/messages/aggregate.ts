/**
 * Aggregates messages that are too dense to draw individually: bins them into 2 px columns and drops duplicate lines.
 */

import type { MessageKind, Tone } from '../../../core/sim/protocol/presentation.ts';
import type { Rows } from '../axes/rows.ts';
import { type Arrows, addArrow } from './arrow.ts';
import type { Ends } from './arrow-ends.ts';

/** Many messages in one 2-px column, or in several alike side by side, between two neighbouring lanes. */
export interface Column {
  readonly x: number;
  readonly width: number;
  readonly y1: number;
  readonly y2: number;
  readonly tone: Tone;
  /** The opacity, from 0 to 1. */
  readonly weight: number;
}

/** Width of a column, px. */
const COLUMN = 2;
/** Width of a ×, px. */
const CROSS = 7;
/** An arrow narrower than this looks vertical and is binned into a column, px. */
const UPRIGHT = 3;
/** The message count at which a column reaches its maximum opacity. */
const FULL = 6;

const TONES: readonly Tone[] = ['neutral', 'following', 'seeking', 'leading'];

/** A message as a line between lanes. */
export interface Crossing {
  readonly from: number;
  readonly to: number;
  readonly tone: Tone;
  readonly direction: MessageKind['direction'];
  readonly lost: boolean;
}

/** Accumulates one picture's messages. Add them all, then read `columns` once. */
export class MessageBins {
  private readonly rows: Rows;
  private readonly width: number;
  private readonly gaps: number;
  private readonly counts: Uint16Array;
  /** The lines that end in the current column. Messages are added in order of their end times. */
  private readonly lines = new Set<number>();
  private linesEnd = 0;
  private readonly crosses = new Set<number>();

  constructor(rows: Rows, width: number) {
    this.rows = rows;
    this.width = Math.ceil(width / COLUMN) + 1;
    this.gaps = Math.max(rows.rows.length - 1, 1);
    this.counts = new Uint16Array(TONES.length * this.gaps * this.width);
  }

  /** Whether a × is already drawn here. */
  seenLoss(x: number, y: number): boolean {
    return !isNew(this.crosses, Math.round(x / CROSS) * 4096 + Math.round(y / CROSS));
  }

  /** Adds a message. Returns true if it needs no line of its own. */
  takes({ x1, x2 }: Ends, message: Crossing): boolean {
    const { from, to, tone } = message;
    if (x2 - x1 >= UPRIGHT) {
      const look = (message.direction === 'reply' ? 2 : 0) + (message.lost ? 1 : 0);
      const line = ((from * this.rows.rows.length + to) * 4 + look) * 65536 + Math.round(x1 / COLUMN) + 16384;
      const end = Math.round(x2 / COLUMN);
      if (end !== this.linesEnd) this.lines.clear();
      this.linesEnd = end;
      return !isNew(this.lines, line);
    }
    const column = Math.floor(x1 / COLUMN);
    if (column < 0 || column >= this.width) return true;
    const base = TONES.indexOf(tone) * this.gaps;
    const start = this.rows.rows[from]?.place ?? 0;
    const end = this.rows.rows[to]?.place ?? 0;
    for (let gap = Math.min(start, end); gap < Math.max(start, end); gap += 1) {
      const slot = (base + gap) * this.width + column;
      this.counts[slot] = Math.min((this.counts[slot] ?? 0) + 1, 65535);
    }
    return true;
  }

  columns(): readonly Column[] {
    const columns: Column[] = [];
    TONES.forEach((tone, toneNumber) => {
      for (let gap = 0; gap < this.gaps; gap += 1) {
        const above = this.rows.ordered[gap];
        const below = this.rows.ordered[gap + 1];
        if (above === undefined || below === undefined) continue;
        const start = (toneNumber * this.gaps + gap) * this.width;
        for (let column = 0; column < this.width; column += 1) {
          const count = this.counts[start + column] ?? 0;
          if (count === 0) continue;
          const x = column * COLUMN;
          while (count >= FULL && column + 1 < this.width && (this.counts[start + column + 1] ?? 0) >= FULL)
            column += 1;
          const weight = Math.min(0.16 + (0.42 * count) / FULL, 0.58);
          columns.push({
            x,
            width: column * COLUMN - x + 1.5,
            y1: above.y + above.edge,
            y2: below.y - below.edge,
            tone,
            weight,
          });
        }
      }
    });
    return columns;
  }
}

/** Lines are sampled if they would cover more than this fraction of the picture. More would be unreadable and slow. */
const MAX_COVERAGE = 0.3;

/** Keeps every nth line, to stay within the coverage limit. */
export function thinned<Batch extends Arrows & { readonly crowded?: boolean }>(
  batches: readonly Batch[],
  width: number,
  height: number,
): readonly Batch[] {
  let ink = 0;
  for (const { lines } of batches) for (let at = 0; at < lines.length; at += 4) ink += coveredPixels(lines, at, width);
  const step = Math.ceil(ink / (width * height * MAX_COVERAGE));
  if (step <= 1) return batches;
  return batches.map((batch) => {
    const lines: number[] = [];
    for (let at = 0; at < batch.lines.length; at += 4 * step) lines.push(...batch.lines.slice(at, at + 4));
    return { ...batch, lines, heads: [], crowded: true };
  });
}

/** Sampling starts during collection once the lines exceed the coverage limit by this factor. */
const EARLY_SAMPLING_FACTOR = 8;

/** An `addArrow` that samples as it collects, to avoid allocating hundreds of thousands of lines for `thinned`. */
export function arrowSampler(width: number, height: number): typeof addArrow {
  const offered = new Map<Arrows, number>();
  let step = 1;
  let ink = 0;
  return (batch, x1, y1, x2, y2, head) => {
    const count = offered.get(batch) ?? 0;
    offered.set(batch, count + 1);
    if (count % step !== 0) return;
    addArrow(batch, x1, y1, x2, y2, step === 1 ? head : 0);
    ink += coveredPixels(batch.lines, batch.lines.length - 4, width);
    if (ink < width * height * MAX_COVERAGE * EARLY_SAMPLING_FACTOR) return;
    [step, ink] = [step * 2, ink / 2];
    for (const { lines } of offered.keys()) {
      let kept = 0;
      for (let at = 0; at < lines.length; at += 1) if (at % 8 < 4) lines[kept++] = lines[at] ?? 0;
      lines.length = kept;
    }
  };
}

/** Estimates the number of pixels covered by the line at index `at`. */
function coveredPixels(lines: readonly number[], at: number, width: number): number {
  return Math.max(
    Math.min(lines[at + 2] ?? 0, width) - Math.max(lines[at] ?? 0, 0),
    Math.abs((lines[at + 3] ?? 0) - (lines[at + 1] ?? 0)) / 2,
  );
}

function isNew(seen: Set<number>, key: number): boolean {
  const size = seen.size;
  seen.add(key);
  return seen.size > size;
}
