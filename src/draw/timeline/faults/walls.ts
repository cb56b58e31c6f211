/** The frames around the sides of a partition. Their drawing and the messages that end at them share this. */

import { sum } from 'd3';
import type { Fault } from '../../../core/model/scenario.ts';
import type { Trace } from '../../../core/model/trace/trace.ts';
import type { TimeSpan } from '../../../story/view/time-span.ts';
import { withoutOverlaps } from '../../scene/input/partition-overlaps.ts';

export interface Wall extends TimeSpan {
  /** The lanes of each side. The first has the most servers and stays plain, and the others are fenced in. */
  readonly sides: readonly (readonly number[])[];
}

type Dividing = Extract<Fault, { kind: 'partition' | 'isolate' }>;

/** More symbols would hide the lanes. The fault track has them all. */
export const MAX_BARRIERS = 12;

export function isDividing(fault: Fault): fault is Dividing {
  return fault.kind === 'partition' || fault.kind === 'isolate';
}

export function wallsOf(trace: Trace, faults: readonly Fault[]): readonly Wall[] {
  const dividing = faults.filter(isDividing);
  return (dividing.length > MAX_BARRIERS ? dividing : withoutOverlaps(dividing).filter(isDividing)).map((fault) =>
    wallOf(trace, fault),
  );
}

export function wallOf({ lanes, serverCount }: Trace, fault: Dividing): Wall {
  const groups =
    fault.kind === 'isolate' ? [lanes.filter((id) => id !== fault.process), [fault.process]] : fault.groups;
  const sides = groups.map((ids) => ids.map((id) => lanes.indexOf(id)));
  const weightOf = (side: readonly number[]) => sum(side, (lane) => (lane < serverCount ? 1 : 0.01));
  if (fault.kind === 'partition') sides.sort((a, b) => weightOf(b) - weightOf(a));
  return { from: fault.at, to: fault.until ?? Infinity, sides };
}

/** Whether a fence runs between two lanes. */
export function isFenced({ sides }: Wall, a: number, b: number): boolean {
  return sides.some((side, index) => index > 0 && side.includes(a) !== side.includes(b));
}
