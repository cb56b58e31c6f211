/** Makes the processes that a moment's sentence names the loudest, and lets idle ones recede. */

import type { Color, Hue } from '../../colors.ts';
import type { Paint, Shape } from '../../shapes.ts';
import type { CardContent } from '../input/content.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { isSlide, namedIn, type Presence } from './presence.ts';

export type Emphasis = 'strong' | 'plain' | 'quiet';

/** Of a longer list of names, only the acting process stands out. */
const MAX_STRONG = 3;

/** An idle process's opacities: of lines and solid fills, and of tints. */
export const QUIET = { solid: 0.35, tint: 0.55 };

export function emphasisOf(card: CardContent, input: SceneInput, presence: Presence = 'full'): Emphasis {
  const { moment, hidesNotes } = input;
  if (presence !== 'full') return 'quiet';
  const isActing = moment?.process === card.id && moment.at > 0;
  // A lesson's question may be about any process.
  if (!isSlide(input) || hidesNotes) return isActing ? 'strong' : 'plain';
  const named = namedIn(input);
  if (named.length === 0) return isActing ? 'strong' : 'plain';
  return named.includes(card.id) && (isActing || named.length <= MAX_STRONG) ? 'strong' : 'plain';
}

export function isGrey(hue: Hue): boolean {
  return hue === 'epoch-0' || hue === 'role-following';
}

export function outlineOf(hue: Hue, emphasis: Emphasis): Paint {
  if (emphasis === 'strong') return { stroke: isGrey(hue) ? 'ink' : hue, strokeWidth: 2.3 };
  return { stroke: hue, strokeWidth: 1.1, opacity: 0.7 };
}

/** An idle process keeps its colours, which carry meaning, and its text stays opaque, for contrast. */
export function withEmphasis(shapes: readonly Shape[], emphasis: Emphasis): readonly Shape[] {
  return emphasis === 'quiet' ? shapes.map(quiet) : shapes;
}

const QUIET_INKS: Partial<Record<Color, Color>> = { ink: 'muted', surface: 'ink' };

function quiet(shape: Shape): Shape {
  if (shape.kind === 'text')
    return { ...shape, fill: QUIET_INKS[shape.fill] ?? shape.fill, font: { ...shape.font, weight: 500 } };
  const { fill, stroke, opacity = 1 } = shape;
  if (fill === 'surface' && stroke === undefined) return shape;
  const isTint = fill === 'surface' || fill === 'sunken' || fill?.endsWith('-soft');
  return { ...shape, opacity: Math.min(opacity, isTint ? QUIET.tint : QUIET.solid) };
}
