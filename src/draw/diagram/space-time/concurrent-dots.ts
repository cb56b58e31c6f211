/** Which events of a diagram are concurrent with one of them. Messages that it leaves out count too. */
import { cross } from 'd3';
import { compare, ticks } from '../../../core/model/trace/causality.ts';
import type { Simulation } from '../../../core/sim/engine/handle.ts';
import type { Dot } from './content.ts';
import type { Layout } from './layout.ts';

export function concurrentDots({ trace }: Simulation, { dots }: Layout, index: number): readonly number[] {
  const eventsOf = ({ events = [] }: Dot) => events.filter((event) => ticks(trace, event));
  const own = dots[index] ? eventsOf(dots[index]) : [];
  return dots.flatMap((dot, other) => {
    const orders = cross(own, eventsOf(dot), (a, b) => compare(trace, a, b));
    return orders.length > 0 && orders.every((order) => order === 'concurrent') ? other : [];
  });
}
