/** The coordinates that all layers of the timeline share. */

import type { Box, Point } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { FONTS, type Font, textWidth } from '../../text.ts';
import type { Rows } from './rows.ts';
import { type TimeScale, xOf } from './scale.ts';

export interface Plane {
  readonly trace: Trace;
  readonly rows: Rows;
  readonly scale: TimeScale;
  readonly reached: TrueTime;
}

export function pointOf({ trace, rows, scale }: Plane, event: EventId): Point {
  return { x: xOf(scale, trace.at(event)), y: rows.rows[trace.lane(event)]?.y ?? 0 };
}

/** The part of a span that is computed and in view, px. The width is not positive if there is none. */
export function extentOf({ scale, reached }: Plane, { from, to }: TimeSpan): Pick<Box, 'x' | 'width'> {
  const x = Math.max(xOf(scale, from), 0);
  return { x, width: Math.min(xOf(scale, Math.min(to, reached)), scale.width) - x };
}

/** The width of a text in ems. */
export function emsOf(words: string, font: Font = FONTS.strong): number {
  return textWidth(words, font) / font.size;
}
