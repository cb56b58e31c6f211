/**
 * Draws the messages in flight at the playhead. A dashed line leads to the receiver, or to an active fault that will
 * stop the message.
 */

import { between, clamp } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { faultsOnSend } from '../../../core/model/trace/fault-hits.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import { isLasting } from '../../../story/faults/fault-kinds.ts';
import { drawArrow, drawCross } from '../../scene/elements/arrow.ts';
import { isInForce } from '../../scene/input/partitions.ts';
import { line, type Shape } from '../../shapes.ts';
import type { Plane } from '../axes/plane.ts';
import { xOf } from '../axes/scale.ts';
import { blocksLink } from '../faults/barriers.ts';
import type { AnnotationInput } from '../labels/annotation-input.ts';
import { spanAt } from '../lanes/lane-spans.ts';
import { arrowEnds, type Ends } from './arrow-ends.ts';
import { linesOf, type MessageLine } from './captions.ts';
import type { Flight } from './endings.ts';

type Input = Plane & Pick<AnnotationInput, 'spans' | 'faults'>;

/** The margin that an arrow leaves at the right edge, and the minimum width available to it after the playhead, px. */
const ROOM = { edge: 8, least: 50 } as const;

/**
 * The arrow of a message that is still in flight at `now`. It shows a future loss only if the cause is already active,
 * or if a fault targets this message.
 */
export function aheadOf(
  input: Input,
  send: EventId,
  end: EventId,
  now: TrueTime,
): (Ends & { readonly isDoomed: boolean }) | undefined {
  const { trace, scale, rows } = input;
  const isDoomed = end >= 0 && trace.kind(end) === 'lost' && isLossForeseeable(input, send, trace.word(end), now);
  const ends = arrowEnds(input, send, end < 0 ? send : end, isDoomed ? 'lost' : 'arrived');
  if (ends === undefined) return undefined;
  const edge = xOf(scale, now);
  const x2 = end < 0 ? Math.max(edge, ends.x1) + 2 * rows.wordSize : ends.x2;
  const farthest = Math.max(0.4 * edge + 0.6 * scale.width, Math.min(edge + ROOM.least, scale.width - ROOM.edge));
  return { ...ends, x2: Math.max(Math.min(x2, farthest), Math.min(edge, x2)), isDoomed };
}

function isLossForeseeable(input: Input, send: EventId, cause: string, now: TrueTime): boolean {
  const { trace, spans, faults } = input;
  const [from, to] = [trace.from(send), trace.to(send)];
  if (cause === 'crashed') return spanAt(spans.lanes[to]?.outages ?? [], now)?.kind === 'down';
  return cause === 'cut'
    ? faults.some((one) => isLasting(one) && isInForce(one, now) && blocksLink(one, trace.lanes[from], trace.lanes[to]))
    : faultsOnSend(trace, input, send).some(({ kind }) => kind === 'drop' || kind === 'lose');
}

/** The lines of the messages that are on their way, each with a corner at the playhead. */
export function linesAhead(input: Input, flights: readonly Flight[], now: TrueTime): readonly MessageLine[] {
  const edge = xOf(input.scale, now);
  return flights.flatMap((flight) => {
    const [from, to] = linesOf(input, [flight])[0]?.points ?? [];
    const ahead = aheadOf(input, flight.send, flight.end, now);
    if (!from || !to || !ahead) return [];
    const corner = between(from, to, clamp((edge - from.x) / (to.x - from.x || 1), 0, 1));
    const points = [from, corner, { x: ahead.x2, y: ahead.y2 }];
    return {
      sends: [flight.send],
      isNear: flight.ink === 'near',
      points,
      isLost: false,
      target: undefined,
      isDoomed: ahead.isDoomed,
    };
  });
}

export function drawUnderWay({ points, isDoomed }: MessageLine): readonly Shape[] {
  const [rest, paint] = [points.slice(1), { strokeWidth: 1.1, dash: '4 4' }];
  const cross = rest.slice(1).map((end) => drawCross(end, 4.5, 2));
  return isDoomed ? [line(rest, { ...paint, stroke: 'muted' }), ...cross] : drawArrow(rest, 'muted', paint);
}
