/** An author's cuts. The first passes each lane after its first marked event, and so on. */

import { max, range } from 'd3';
import { between, distance } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { line, type Shape } from '../../shapes.ts';
import { withRoundBends } from '../../track.ts';
import type { Layout } from './layout.ts';

/** How far a cut passes behind its event, unless the next one is near, and how far it juts out. */
const BEHIND = 22;
const JUT = 9;

/** On a lane with too few marks, a cut passes where the one before does, or else before all events. */
export function drawCuts({ lanes, dots }: Layout, until: TrueTime): readonly Shape[] {
  const byLane = lanes.map(({ ends }, lane) => {
    const ofLane = dots.filter((dot) => dot.lane === lane);
    return { ends, ofLane, marked: ofLane.filter(({ style }) => style?.includes('cut')) };
  });
  return range(max(byLane, ({ marked }) => marked.length) ?? 0).flatMap((cut) => {
    if (byLane.some(({ marked }) => (marked[cut]?.at ?? 0) > until)) return [];
    const points = byLane.flatMap(({ ends: [start, end], ofLane, marked }) => {
      const dot = marked[cut] ?? marked.at(-1);
      const [before, after] = [dot ?? start, ofLane[dot ? ofLane.indexOf(dot) + 1 : 0] ?? end];
      const { x, y } = between(before, after, Math.min(0.5, BEHIND / distance(before, after)));
      return [-JUT, JUT].map((by) => (start.x === end.x ? { x: x + by, y } : { x, y: y + by }));
    });
    return line(withRoundBends(points), { stroke: 'accent', strokeWidth: 2.2, dash: '7 6' });
  });
}
