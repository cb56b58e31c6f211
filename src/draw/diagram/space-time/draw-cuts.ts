/** Draws a diagram's cuts, and highlights the messages that cross them. */

import type { TrueTime } from '../../../core/model/scenario.ts';
import { line, type Shape } from '../../shapes.ts';
import { withRoundBends } from '../../track.ts';
import type { Layout } from './layout.ts';

const HALO = 11;

export function drawCuts(layout: Layout, until: TrueTime): readonly Shape[] {
  return layout.cuts.flatMap(({ at, points }) =>
    at > until ? [] : line(withRoundBends(points), { stroke: 'accent', strokeWidth: 2.2, dash: '7 6' }),
  );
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
