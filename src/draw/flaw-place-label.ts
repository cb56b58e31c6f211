/** Marks the place where a missing or changed rule first matters, once the run has come that far. */
import * as strings from '#strings/claims.ts';
import { boxAt, contains, overlaps, type Point } from '../core/base/geometry.ts';
import type { TrueTime } from '../core/model/scenario.ts';
import type { FlawPlace } from '../story/flaw-place.ts';
import type { Picture } from './scene/picture.ts';
import { circle, type Shape, text } from './shapes.ts';
import { FONTS } from './text.ts';
import type { Spotlight } from './timeline/moment/spotlight.ts';

const SIGN_RADIUS = 10;
/** How far a rounded corner lies inside its box, as a share of its radius. */
const CORNER_INSET = 0.25;

function flawSign(center: Point, radius: number): readonly Shape[] {
  return [
    circle(center, radius, { fill: 'fault', stroke: 'surface' }),
    text('!', center, { ...FONTS.strong, size: 1.5 * radius }, 'surface', 'middle'),
  ];
}

export function pictureWithFlaw(picture: Picture, place: FlawPlace | undefined, at: TrueTime): Picture {
  if (place === undefined || at < place.at) return picture;
  const radius = SIGN_RADIUS / picture.scale;
  const center = onTimeAxis(picture, place, radius) ?? atFreeCorner(picture, place, radius);
  return center === undefined ? picture : { ...picture, labels: [...picture.labels, ...flawSign(center, radius)] };
}

function onTimeAxis({ timeAxes }: Picture, { at }: FlawPlace, radius: number): Point | undefined {
  const axis = timeAxes?.findLast(({ from, to }) => from <= at && at < to);
  if (axis === undefined) return undefined;
  const { box, from, to } = axis;
  return { x: box.x + (box.width * (at - from)) / (to - from), y: box.y + box.height - radius / 2 };
}

/** A corner of the process where the sign covers no text. */
function atFreeCorner({ cards, labels, focus, frame }: Picture, place: FlawPlace, radius: number): Point | undefined {
  const card = cards.find(({ content }) => content.id === place.process);
  if (!card?.shapes.length || (card.presence ?? 'full') !== 'full') return undefined;
  const { x, y, width, height } = card.box;
  const inset = CORNER_INSET * card.radius;
  const texts = [...labels, ...[...cards, ...focus].flatMap(({ shapes }) => shapes)].filter(
    (one) => one.kind === 'text',
  );
  return [y + inset, y + height - inset]
    .flatMap((edge) => [x + width - inset, x + inset].map((side) => ({ x: side, y: edge })))
    .find((point) => {
      const box = boxAt(point, { width: radius, height: radius });
      return contains(frame, box) && !texts.some((one) => overlaps(one.box, box));
    });
}

export function spotlightWithFlaw(spotlight: Spotlight, place: FlawPlace | undefined): Spotlight {
  const { notes, moment } = spotlight;
  if (place?.event === undefined || moment.at < place.at || notes.some(({ event }) => event === place.event))
    return spotlight;
  const words = place.isChanged ? strings.ruleIsChanged : strings.ruleIsMissing;
  return { ...spotlight, notes: [...notes, { event: place.event, words, tone: 'fault' }] };
}
