/** A process as a disc in the colour of its state, with its name, a badge and the arc of a timer. A client is square. */

import { boxAt, padded } from '../../../core/base/geometry.ts';
import type { TimerState } from '../../../core/sim/world.ts';
import { type Color, type Hue, soft } from '../../colors.ts';
import { type Paint, rect, text } from '../../shapes.ts';
import { FONTS, type Font, fitted, textWidth } from '../../text.ts';
import type { DrawnCard } from '../elements/card.ts';
import { type Emphasis, outlineOf, withEmphasis } from '../elements/emphasis.ts';
import type { CardContent } from '../input/content.ts';
import { discBox, type Seat } from './seats.ts';

/** The margin around each disc, for a timer arc or halo. */
export const DISC_MARGIN = 7;
const ARC_WIDTH = 3.6;
const NAME: Font = { ...FONTS.name, size: 19 };
const LINE = 17.5;
const WIDEST_LINE = 96;
const LEAST_RADIUS = 18;

interface Line {
  readonly words: string;
  readonly font: Font;
}

interface DiscOptions {
  readonly emphasis: Emphasis;
  readonly hasBadge: boolean;
  readonly hasSmallDisc: boolean;
  readonly timer: TimerState | undefined;
}

export function radiusFor(card: CardContent, hasBadge: boolean): number {
  const corners = linesOf(card, hasBadge).map(({ words, font }, index, { length }) => {
    const x = textWidth(words, font) / 2;
    const y = Math.abs(index - (length - 1) / 2) * LINE + 6;
    return Math.sqrt(x * x + y * y);
  });
  return Math.ceil(Math.max(LEAST_RADIUS, ...corners)) + 3;
}

/** A disc that is too small for its name shows its id. The name then becomes a tag. */
function nameFits(card: CardContent, { radius }: Seat, hasBadge: boolean): boolean {
  return radiusFor(card, hasBadge) <= radius;
}

export function discPaint(hue: Hue, isSolid = hue === 'accent'): Paint {
  if (hue === 'epoch-0' && !isSolid) return { fill: 'surface', stroke: hue, strokeWidth: 1 };
  return { fill: isSolid ? hue : soft(hue), stroke: hue, strokeWidth: hue === 'role-following' ? 0.4 : 1.8 };
}

export function drawDisc(
  content: CardContent,
  seat: Seat,
  { hasBadge, hasSmallDisc, timer, emphasis }: DiscOptions,
): DrawnCard {
  const { fault, role } = content;
  const isDown = fault === 'crashed' || fault === 'paused';
  const hue = isDown ? 'fault' : (content.color ?? content.hue);
  const isSolid = !isDown && (content.hue === 'accent' || (content.hue === 'role-leading' && role !== ''));
  const box = discBox(seat);
  const radius = seat.isClient ? Math.min(15, 0.6 * seat.radius) : seat.radius;
  const inset = (by: number, paint: Paint) => rect(padded(box, -by), radius - by, paint);
  const lines =
    hasSmallDisc || (seat.isClient && seat.radius < LEAST_RADIUS)
      ? [shortName(content, seat)]
      : linesOf(nameFits(content, seat, hasBadge) ? content : { ...content, name: content.id }, hasBadge);
  const ink: Color = isSolid ? 'surface' : isDown ? 'fault' : 'ink';
  const lineAt = (index: number) => ({ x: seat.x, y: seat.y + (index - (lines.length - 1) / 2) * LINE });
  const arc = isDown ? undefined : timer;
  const arcHue = hue === 'epoch-0' ? 'role-following' : hue;
  return {
    content,
    box,
    radius,
    shapes: withEmphasis(
      [
        inset(DISC_MARGIN, { fill: 'surface' }),
        ...(isSolid ? [inset(0, { fill: soft(hue) })] : []),
        ...(arc ? [inset(ARC_WIDTH / 2, { stroke: soft(arcHue), strokeWidth: ARC_WIDTH })] : []),
        ...(fault === 'cutOff' ? [inset(-3, { stroke: 'fault', strokeWidth: 3 })] : []),
        inset(DISC_MARGIN, {
          ...discPaint(hue, isSolid),
          ...(emphasis === 'strong' && outlineOf(hue, emphasis)),
          dash: fault === 'crashed' ? '6 5' : undefined,
        }),
        ...lines.map(({ words, font }, index) => text(words, lineAt(index), font, ink, 'middle')),
      ],
      emphasis,
    ),
    timer: arc && {
      ...arc,
      x: seat.x,
      y: seat.y,
      hue: arcHue,
      isQuiet: emphasis === 'quiet',
      arc: { radius: seat.radius, width: ARC_WIDTH },
    },
    rows:
      hasBadge && !hasSmallDisc
        ? [{ row: 0, box: boxAt(lineAt(lines.length - 1), { width: 1.4 * seat.radius, height: LINE }) }]
        : [],
  };
}

/** `Node 12` has a small word above a large number. */
function linesOf({ name, rows: [first] }: CardContent, hasBadge: boolean): readonly Line[] {
  const badge = hasBadge && first?.kind === 'value' ? `${first.label} ${first.text}`.trim() : '';
  const split = name.lastIndexOf(' ') + 1;
  const last = name.slice(split);
  return [
    { words: name.slice(0, split).trim(), font: FONTS.label },
    { words: last, font: last.length > 3 ? FONTS.name : NAME },
    { words: badge, font: FONTS.label },
  ]
    .filter(({ words }) => words !== '')
    .map(({ words, font }) => ({ words: fitted(words, font, WIDEST_LINE), font }));
}

function shortName({ id, name }: CardContent, { isClient, radius }: Seat): Line {
  const number = isClient ? undefined : / (\d+)$/.exec(name)?.[1];
  return { words: fitted(number ?? id, FONTS.name, 2 * radius), font: FONTS.name };
}
