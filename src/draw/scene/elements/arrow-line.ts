/** Draws a message's arrow. All scene forms share this code for its colour, width, dashes and tip. */

import type { Point } from '../../../core/base/geometry.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { type Color, hueNamedIn } from '../../colors.ts';
import { line, path, rounded, type Shape } from '../../shapes.ts';
import { pointOn, type Track, trackThrough, upTo } from '../../track.ts';
import type { FocusArrow } from '../input/focus-arrows.ts';
import { drawArrow, drawCross, headOf, headRoom } from './arrow.ts';

export interface RoutedArrow extends FocusArrow {
  /** From the sender's edge to the receiver's. */
  readonly points: readonly Point[];
  /** The send event. Set only on the timeline, where arrows have no `message`. */
  readonly send?: EventId;
  /** The points end where the message is lost, or will arrive. */
  readonly endsAtFate?: boolean;
  /** Draws the arrow dashed whatever its `fate`, because the message has not yet arrived or been lost. */
  readonly isDashed?: boolean;
  /** Defaults to a colour chosen by the arrow's fate, tone and weight. */
  readonly color?: Color | undefined;
}

/** Stroke widths at font size 14. */
export const WIDTHS = { key: 3.8, chain: 2.2, sibling: 1.2 };
const PAST_WIDTHS = { key: 2.4, chain: 1.5, sibling: 1 };
/** A message that has just been sent is drawn this far along its way, so that it is clear of its sender. */
const HEAD_START = 0.25;
/** The style of the part of the path that a lost or overdue message has not travelled. */
const UNTRAVELLED_STYLE = { strokeWidth: 1.2, dash: '1 4', opacity: 0.45 };
/** The opacity of the path ahead of a message in flight. */
const AHEAD_OPACITY = 0.45;
/** The fraction of its path that is drawn for a lost or overdue message. */
const PART_WAY = 0.7;
export const CROSS = 6;
const SMALL_CROSS = 4.5;

export function colorOf({ color, fate, weight, tone, words, mark, isUntold }: RoutedArrow): Color {
  if (mark !== undefined) return 'fault';
  if (fate === 'lost' || fate === 'missing' || fate === 'silent') return color ?? 'fault';
  const named = weight === 'sibling' ? undefined : hueNamedIn(words);
  if (named !== undefined) return named;
  if (tone !== undefined) return color ?? (tone === 'settled' ? 'role-leading' : 'fault');
  return color ?? (weight === 'sibling' || isUntold ? 'muted' : 'accent');
}

export function isStopped({ fate, message }: FocusArrow): boolean {
  return fate === 'lost' || message?.blockedAt !== undefined;
}

/**
 * Whether the arrow ends in a cross. A message in flight towards a wall has none, because its path ends at the wall.
 */
export function hasCross(arrow: RoutedArrow): boolean {
  if (arrow.progress !== undefined && arrow.endsAtFate) return false;
  return isStopped(arrow) || arrow.fate === 'crashed';
}

/** The fraction of its path that the message travels. */
export function endOf(arrow: RoutedArrow, track: Track): number {
  if (arrow.fate === 'crashed') return Math.max(0.5, 1 - (2 * CROSS) / track.length);
  return !arrow.endsAtFate && (isStopped(arrow) || arrow.fate === 'missing') ? PART_WAY : 1;
}

/** The fraction of the arrow's length at which a message with this progress is drawn. */
export function reachedShare(progress: number): number {
  return HEAD_START + (1 - HEAD_START) * progress;
}

/**
 * The line is solid once the message has arrived or been lost. A message in flight is dashed, with a dot at its
 * position.
 */
export function drawLine(arrow: RoutedArrow, unit = 1): readonly Shape[] {
  const { fate, weight, progress, isPast } = arrow;
  const track = trackThrough(arrow.points);
  const end = endOf(arrow, track);
  const color = colorOf(arrow);
  const isFaint = weight === 'sibling' && progress === undefined;
  const strokeWidth =
    (isPast ? PAST_WIDTHS : WIDTHS)[fate === 'silent' || (weight === 'sibling' && !isFaint) ? 'chain' : weight] * unit;
  const gap = Math.round(strokeWidth + 3);
  const hasEnded = fate === 'arrived' || fate === 'lost' || fate === 'crashed';
  const dash = hasEnded && !arrow.isDashed ? undefined : `${fate === 'silent' ? 1 : gap + 2} ${gap}`;
  const paint = { strokeWidth, dash, opacity: isFaint ? 0.75 : 1 };
  const cross = hasCross(arrow)
    ? [drawCross(pointOn(track, end), (weight === 'sibling' ? SMALL_CROSS : CROSS) * unit)]
    : [];
  if (progress !== undefined) {
    const ahead = { ...paint, opacity: AHEAD_OPACITY };
    const radius = 2.4 * unit + strokeWidth / 1.5;
    const last = Math.max(end / 2, end - (headRoom(strokeWidth) + radius) / track.length);
    const share = Math.min(end * reachedShare(progress), last);
    return [
      ...(isStopped(arrow)
        ? [line(upTo(track, end), { ...ahead, stroke: color })]
        : drawArrow(track.points, color, ahead)),
      ...cross,
      line(upTo(track, share), { ...paint, stroke: color }),
      drawMark(pointOn(track, share), radius, color),
    ];
  }
  const way = upTo(track, end);
  const rest = end < 1 && fate !== 'crashed' ? drawArrow(track.points, color, UNTRAVELLED_STYLE) : [];
  // A message that was never sent has no arrowhead, to distinguish it from a real one.
  // A line that is too short for a head is drawn without one, unless it is faint anyway.
  const hasHead = cross.length === 0 && fate !== 'silent' && (isFaint || headOf(way, strokeWidth) !== undefined);
  return [...rest, ...(hasHead ? drawArrow(way, color, paint) : [line(way, { ...paint, stroke: color })]), ...cross];
}

/** The dot of a message in flight. It is a path, not a circle, so that the page can animate it like the line. */
function drawMark({ x, y }: Point, radius: number, color: Color): Shape {
  const half = (sign: number) => `a${rounded(radius)} ${rounded(radius)} 0 0 1 ${sign * 2 * rounded(radius)} 0`;
  return path(`M${rounded(x - radius)} ${rounded(y)}${half(1)}${half(-1)}z`, { fill: color, isHead: true });
}
