/** A process's timer, as a stopwatch or an arc that runs down. */

import { sinCos } from '../../../core/base/elementary.ts';
import { clamp, type Point } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import type { TimerState } from '../../../core/sim/world.ts';
import type { Hue } from '../../colors.ts';
import { circle, type Paint, path, rounded, type Shape } from '../../shapes.ts';
import { QUIET } from './emphasis.ts';

export interface DrawnTimer extends TimerState, Point {
  readonly hue: Hue;
  readonly isQuiet?: boolean;
  /** Makes it an arc with this outer radius. */
  readonly arc?: { readonly radius: number; readonly width: number };
}

export const TIMER_RADIUS = 6.5;

export function timerPaint({ hue, isQuiet }: DrawnTimer): Paint {
  return isQuiet ? { fill: hue, opacity: QUIET.solid } : { fill: hue };
}

export function drawStopwatch(at: Point, hue: Hue): readonly Shape[] {
  const crown = path(`M${at.x - 2} ${at.y - TIMER_RADIUS - 2.5}h4`, { stroke: hue });
  return [circle(at, TIMER_RADIUS, { fill: 'surface', stroke: hue }), crown];
}

/** The SVG path of a timer's remaining time, as a pie slice or an arc. */
export function timerPath(
  { x, y, setAt, dueAt, arc }: Pick<DrawnTimer, 'arc' | 'x' | 'y' | 'setAt' | 'dueAt'>,
  at: TrueTime,
): string {
  const left = clamp((dueAt - at) / Math.max(1, dueAt - setAt), 0, 0.99);
  const [sin, cos] = sinCos(-left);
  const radius = arc?.radius ?? TIMER_RADIUS - 1.8;
  const end = `${rounded(x + radius * sin)} ${rounded(y - radius * cos)}`;
  const large = left > 0.5 ? 1 : 0;
  const inner = arc === undefined ? 0 : radius - arc.width;
  const start = `${rounded(x)} ${rounded(y - inner)}`;
  const back =
    arc && `L${rounded(x + inner * sin)} ${rounded(y - inner * cos)}A${inner} ${inner} 0 ${large} 1 ${start}`;
  return `M${start}v${inner - radius}A${radius} ${radius} 0 ${large} 0 ${end}${back ?? ''}z`;
}
