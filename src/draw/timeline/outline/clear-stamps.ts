/** Widens gaps of the axis, so that no arrow runs through a timestamp on a lane between its ends. All widths are in ems. */

import { least } from 'd3';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { type ClockKind, stampOf } from '../../../core/model/trace/logical-clock.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { Simulation } from '../../../core/sim/engine/simulation.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { stampAtSpot, stampWidth } from '../causality/stamps.ts';
import { type Gap, spacingFor, totalRoom } from './allot.ts';
import type { Part } from './parts.ts';

/** A timestamp that an arrow passes. */
interface Passing extends TimeSpan {
  readonly at: TrueTime;
  readonly width: number;
  /** The part of its way, from 0 to 1, in which the arrow is level with the timestamp. */
  readonly shares: readonly [number, number];
}

/** Half a timestamp's height, as a share of a usual lane's. */
const HALF_HEIGHT = 0.25;
/** The room that is tried before and after a timestamp. */
const WIDENINGS = [2, 4, 8, 16];
/** Each costs some layouts of the axis. */
const MAX_CLEARED = 6;

/** For a protocol with its own clock, whose lanes are in the order of the trace. Only spare `room` is used. */
export function clearOfStamps(
  { trace, protocol }: Simulation,
  drawn: Pick<Part, 'flights' | 'events'>,
  gaps: readonly Gap[],
  room: number,
): readonly Gap[] {
  if (protocol.logicalClock === undefined) return gaps;
  const passings = passingsOf(trace, drawn, protocol.logicalClock);
  const hitsIn = (tried: readonly Gap[]) => hitsOf(passings, tried, room);
  return hitsIn(gaps)
    .slice(0, MAX_CLEARED)
    .reduce((best, { at }) => {
      const wider = WIDENINGS.filter((more) => totalRoom(best) + more <= room).flatMap((more) =>
        (['from', 'to'] as const).map((end) =>
          best.map((gap) => (gap[end] === at ? { ...gap, room: gap.room + more } : gap)),
        ),
      );
      return least([best, ...wider], (tried) => hitsIn(tried).length) ?? best;
    }, gaps);
}

function passingsOf(
  trace: Trace,
  { flights, events }: Pick<Part, 'flights' | 'events'>,
  clock: ClockKind,
): readonly Passing[] {
  const stamps = [...new Set(events.flatMap((id) => stampOf(trace, id) ?? []))];
  return flights
    .filter(({ ending }) => ending === 'arrived')
    .flatMap(({ send, end }) =>
      stamps.flatMap((id): readonly Passing[] => {
        const lanes = trace.to(send) - trace.from(send);
        const share = (trace.lane(id) - trace.from(send)) / lanes;
        if (!(share > 0 && share < 1)) return [];
        const half = HALF_HEIGHT / Math.abs(lanes);
        const width = stampWidth(stampAtSpot(trace, id, clock, true)?.text ?? '');
        return [
          { from: trace.at(send), to: trace.at(end), at: trace.at(id), width, shares: [share - half, share + half] },
        ];
      }),
    );
}

function hitsOf(passings: readonly Passing[], gaps: readonly Gap[], room: number): readonly Passing[] {
  const end = gaps.at(-1)?.to ?? 0;
  const spacing = spacingFor(gaps, room, end);
  const em = (spacing(end) - spacing(gaps[0]?.from ?? 0)) / room;
  return passings.filter(({ from, to, at, width, shares: [first, last] }) => {
    const way = (spacing(to) - spacing(from)) / em;
    const x = (spacing(at) - spacing(from)) / em;
    return x + width / 2 > first * way && x - width / 2 < last * way;
  });
}
