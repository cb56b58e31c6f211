/** Draws a diagram's cuts, and highlights the messages that cross them. */

import { between, distance, type Point } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { line, type Shape, text } from '../../shapes.ts';
import { FONTS } from '../../text.ts';
import { withRoundBends } from '../../track.ts';
import type { DrawnCut } from './content.ts';
import type { Layout } from './layout.ts';

/** How far a cut passes behind its event, unless the next one is near, and how far it juts out. */
const BEHIND = 22;
const JUT = 9;
/** Cuts that pass a lane between the same two events keep this distance. */
const APART = 6;
const HALO = 11;

export function drawCuts(layout: Layout, until: TrueTime): readonly Shape[] {
  return (layout.content.cuts ?? []).flatMap((cut) => {
    if (cut.at > until) return [];
    const points = cutPoints(layout, cut);
    const [first] = points.map(layout.unturned);
    const name = cut.name && first && layout.turned({ x: first.x + 10, y: first.y - 3 });
    return [
      line(withRoundBends(points), { stroke: 'accent', strokeWidth: 2.2, dash: '7 6' }),
      ...(name ? [text(cut.name, name, FONTS.strong, 'accent', 'middle')] : []),
    ];
  });
}

/** They lie behind the arrows. */
export function drawCrossings({ content, arrows }: Layout, until: TrueTime): readonly Shape[] {
  const halos = (indices: readonly number[], stroke: 'fault-soft' | 'role-leading-soft') =>
    indices
      .flatMap((index) => arrows[index] ?? [])
      .flatMap(({ points, endsAt }) => (endsAt <= until ? line(points, { stroke, strokeWidth: HALO }) : []));
  return (content.cuts ?? []).flatMap(({ at, forward, backward }) =>
    at <= until ? [...halos(forward, 'role-leading-soft'), ...halos(backward, 'fault-soft')] : [],
  );
}

export function cutPoints({ lanes, dots, content, turned }: Layout, cut: DrawnCut): readonly Point[] {
  const { cuts = [] } = content;
  return lanes.flatMap(({ ends: [start, end] }, lane) => {
    const place = cut.places[lane];
    if (place === undefined) return [];
    const before = dots[place.dot] ?? start;
    const after = dots.find((dot, index) => index > place.dot && dot.lane === lane) ?? end;
    const earlier = cuts.slice(0, cuts.indexOf(cut)).filter(({ places }) => places[lane]?.dot === place.dot).length;
    const room = distance(before, after);
    const behind = place.isThrough ? 0 : Math.min(Math.min(BEHIND, room / 2) + earlier * APART, 0.85 * room);
    const { x, y } = between(before, after, behind / (room || 1));
    return [-JUT, JUT].map((by) => turned({ x: 0, y: by })).map((by) => ({ x: x + by.x, y: y + by.y }));
  });
}
