/** The part of the timeline that a slide shows at one moment. */
import { atOnce } from '../../core/base/at-once.ts';
import type { Size } from '../../core/base/geometry.ts';
import type { Simulation } from '../../core/sim/engine/simulation.ts';
import type { TrueTime } from '../../core/sim/scenario.ts';
import { shownMoment } from '../../story/moments/moments.ts';
import { revealing, type Spacing } from '../../story/view/spacing.ts';
import { clamp, type TimeSpan } from '../../story/view/time-span.ts';
import { firstRolesOf } from './first-roles.ts';
import { momentsThatFit } from './rows.ts';
import { spotlightOf } from './spotlight.ts';
import { frameOf, type TimelineInput } from './timeline-drawing.ts';

/** Returns the view for a timeline that fits `room` evenly spaced moments. The store's `viewAt` creates one. */
export type FitView = (room: number) => { readonly window: TimeSpan; readonly spacing: Spacing | undefined };

/** A slide cannot be zoomed, so zoom in on a message chain that takes less than this fraction of the view. */
const SLIVER = 0.1;

export function slideInput(simulation: Simulation, at: TrueTime, fitView: FitView, size: Size): TimelineInput {
  const { trace, protocol, scenario, reached, verdicts } = simulation;
  const moment = atOnce(shownMoment(simulation, at));
  const spotlight = moment && spotlightOf(simulation, moment);
  const run = { trace, protocol, scenario, reached, verdicts, firstRoles: firstRolesOf(simulation) };
  const input = { ...run, ...size, at, spotlight };
  const { rows, scale } = frameOf({ ...input, ...fitView(1) });
  const { window, spacing } = fitView(momentsThatFit(scale.width, rows, protocol.logicalClock));
  const span = { from: spotlight?.span.from ?? at, to: Math.max(spotlight?.span.to ?? at, at) };
  const length = span.to - span.from;
  const isSliver =
    spacing === undefined &&
    spotlight?.messages.some(({ step = 0 }) => step > 1) &&
    length > 0 &&
    length < (window.to - window.from) * SLIVER;
  const view = isSliver ? clamp({ from: span.from - length / 2, to: span.to + length / 2 }, scenario.duration) : window;
  return { ...input, spacing, window: revealing(spacing, view, scenario.duration, span) };
}
