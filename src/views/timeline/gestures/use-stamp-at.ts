/** Finds the event whose timestamp is drawn at a point. */
import { least } from 'd3';
import { useMemo } from 'react';
import { distance, type Point } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { ShownClock } from '../../../core/model/trace/logical-clock.ts';
import type { EventId } from '../../../core/model/trace/trace-event.ts';
import type { Plane } from '../../../draw/timeline/axes/plane.ts';
import { firstStamped, NO_CLOCKS, placeStamps } from '../../../draw/timeline/causality/stamps.ts';
import { selectedEvents } from '../../../draw/timeline/draw-overlay.ts';
import type { Excerpt } from '../../../draw/timeline/excerpt/excerpt.ts';
import type { Spotlight } from '../../../draw/timeline/moment/spotlight.ts';
import type { TimelineProps } from '../timeline-props.ts';
import { REACH } from './hit.ts';

interface StampOptions extends Pick<Plane, 'rows' | 'scale'>, Pick<TimelineProps, 'trace' | 'protocol' | 'selection'> {
  readonly clock: ShownClock | undefined;
  readonly lit: Spotlight | undefined;
  readonly reached: TrueTime;
  readonly excerpt: Excerpt | undefined;
}

/** Of the stamps under the point, or within `slack` px of it, the one whose centre is nearest. */
export type StampAt = (point: Point, slack?: number) => EventId | undefined;

export function useStampAt({
  trace,
  rows,
  scale,
  reached,
  protocol,
  excerpt,
  clock,
  selection,
  lit,
}: StampOptions): StampAt {
  const own = protocol.logicalClock !== undefined;
  const kind = clock ?? protocol.logicalClock;
  const { stamps } = useMemo(() => {
    const first = firstStamped(selectedEvents(trace, selection), lit);
    return kind ? placeStamps({ trace, rows, scale, reached, kind, own, first, events: excerpt?.events }) : NO_CLOCKS;
  }, [trace, rows, scale, reached, kind, own, excerpt, selection, lit]);
  return (point, slack = 0) => {
    const near = stamps.filter(
      ({ x, y, width }) =>
        Math.abs(x - point.x) <= width / 2 + 2 + slack && Math.abs(y - point.y) <= REACH.coarse + slack,
    );
    return least(near, (stamp) => distance(stamp, point))?.event;
  };
}
