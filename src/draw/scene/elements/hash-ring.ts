/** The circle of a hash ring: its arcs, a dot for each position of a process, and its points. */

import { boundsOf, boxAt, centreOf, distance } from '../../../core/base/geometry.ts';
import type { Circle } from '../../../core/scene/scene.ts';
import { withNames } from '../../../story/names.ts';
import type { Hue, Hues } from '../../colors.ts';
import { circle as disc, line, linesBelow, path, rect, rounded, type Shape, text } from '../../shapes.ts';
import { FONTS, fitted, textWidth, wrapped } from '../../text.ts';
import { isCircle } from '../form-name.ts';
import type { CardContent, Content } from '../input/content.ts';
import { DOT_RADIUS } from '../layout/arrangement.ts';
import { pointOnCircle, turnsOf } from '../layout/circle.ts';
import { type Board, drawArrow, fromCardToCard } from './arrow.ts';
import { claimPlace, isClear, type Occupied } from './labels.ts';

type Ring = NonNullable<Board['circle']>;

/** An arc in turns. */
interface Stretch {
  readonly start: number;
  readonly length: number;
  readonly hue: Hue;
}

const WIDEST_POINT = 70;
const RULE = { width: 116, line: 17, radius: 18 };
const ARC_WIDTH = 9;
/** The radius of an unlabelled dot. */
const SMALL_DOT = 6.5;

export function drawHashRing({ layout, cards, pointers, hues }: Content, board: Board, occupied: Occupied) {
  const { circle: ring, needs } = board;
  if (ring === undefined || !isCircle(layout) || !isCircle(needs.layout)) return { ground: [], labels: [] };
  const ever = needs.layout;
  const stretches = stretchesOf(layout, hues);
  const dots = cards.map((card) => {
    const now = turnsOf(layout, card.id);
    const turns = now.length > 0 ? now : turnsOf(ever, card.id);
    return drawDots({ card, turns, isHollow: now.length === 0 }, stretches, { ...board, circle: ring }, occupied);
  });
  // A label could hide the whole of a short pointer.
  for (const { from, to } of pointers) {
    const [start, end] = [from, to].map((id) => ring.dots.get(id));
    if (start && end && distance(start, end) < 6 * DOT_RADIUS)
      occupied.labels.push(boundsOf([start, end].map((at) => ({ ...at, width: 0, height: 0 }))));
  }
  const points = drawPoints(layout, ring, hues, occupied);
  const outline = disc(ring, ring.radius, { stroke: 'muted', strokeWidth: 1.5, opacity: 0.5 });
  return {
    ground: [
      outline,
      ...drawArcs(stretches, ring),
      ...dots.flatMap(({ below }) => below),
      ...points.ticks,
      ...dots.flatMap(({ main }) => main),
    ],
    labels: [...dots.flatMap(({ label }) => label), ...points.labels],
  };
}

/** Draws the ring's rule text near its centre, unless arrows leave no space. */
export function drawRule({ layout, named }: Content, { circle: ring }: Board, occupied: Occupied): readonly Shape[] {
  if (ring === undefined || !isCircle(layout) || !layout.rule) return [];
  const lines = wrapped(withNames(named, layout.rule), FONTS.label, RULE.width);
  const size = { width: RULE.width, height: 2 * RULE.radius + lines.length * RULE.line };
  const places = [
    ring,
    ...[0.25, 0, 0.5, 0.75].map((turns) => pointOnCircle({ ...ring, radius: ring.radius - 0.68 * RULE.width }, turns)),
  ].map((centre) => boxAt(centre, size));
  const box = claimPlace(places, occupied);
  if (box === undefined) return [];
  const { x } = centreOf(box);
  const small = { x, y: box.y + RULE.radius, radius: RULE.radius };
  const turn = Array.from({ length: 21 }, (_, index) => pointOnCircle(small, index * 0.035 - 0.3));
  return [
    ...drawArrow(turn, 'muted', { strokeWidth: 2 }),
    ...linesBelow(lines, { x, y: small.y + RULE.radius }, RULE.line, FONTS.label, 'muted', 'middle'),
  ];
}

/** The clockwise distance between two angles, in turns, in (0, 1]. */
function clockwise(from: number, to: number): number {
  return to - from - Math.floor(to - from) || 1;
}

function stretchesOf(layout: Circle, hues: Hues): readonly Stretch[] {
  const { arcs, size } = layout;
  const stretch = (start: number, end: number, hue: Hue) => ({ start, length: clockwise(start, end), hue });
  if (arcs !== undefined) return arcs.map(({ from, to, color }) => stretch(from / size, to / size, hues.of(color)));
  const ends = Object.keys(layout.circle)
    .flatMap((id) => turnsOf(layout, id).map((turns) => ({ id, turns })))
    .sort((a, b) => a.turns - b.turns)
    .filter(({ turns }, index, all) => turns !== all[index - 1]?.turns);
  return ends.map(({ id, turns }, index) => stretch(ends.at(index - 1)?.turns ?? 0, turns, hues.of(id)));
}

/** One filled path for each colour: there can be hundreds of arcs, each narrower than a line's round end. */
function drawArcs(stretches: readonly Stretch[], ring: Ring): readonly Shape[] {
  const outer = ring.radius + ARC_WIDTH / 2;
  const inner = ring.radius - ARC_WIDTH / 2;
  const at = (radius: number, turns: number) => {
    const { x, y } = pointOnCircle({ ...ring, radius }, turns);
    return `${rounded(x)} ${rounded(y)}`;
  };
  const sector = (from: number, to: number) =>
    `M${at(outer, from)}A${outer} ${outer} 0 0 1 ${at(outer, to)}L${at(inner, to)}A${inner} ${inner} 0 0 0 ${at(inner, from)}z`;
  const paths = new Map<Hue, string>();
  for (const { start, length, hue } of stretches) {
    // SVG draws an arc of half a turn or more imprecisely, or not at all.
    const parts = Math.ceil(length * 3);
    for (let part = 0; part < parts; part += 1) {
      const from = start + (length * part) / parts;
      paths.set(hue, (paths.get(hue) ?? '') + sector(from, from + length / parts));
    }
  }
  return [...paths].map(([hue, data]) => path(data, { fill: hue, opacity: 0.55 }));
}

interface Member {
  readonly card: CardContent;
  readonly turns: readonly number[];
  /** The process is not on the ring now, but is at another time in the run. */
  readonly isHollow: boolean;
}

/** Draws a process's dots. The first has a line to the card, and shows the id if it fits. */
function drawDots(
  { card, turns: [first, ...further], isHollow }: Member,
  stretches: readonly Stretch[],
  board: Board & { readonly circle: Ring },
  occupied: Occupied,
): Readonly<Record<'below' | 'main' | 'label', readonly Shape[]>> {
  const port = board.circle.ports.get(card.id);
  if (first === undefined || port === undefined) return { below: [], main: [], label: [] };
  const isDown = card.fault === 'crashed' || card.fault === 'paused';
  const isFilled = !isHollow && !isDown;
  const hueAt = (turns: number): Hue => {
    if (!isFilled) return isDown ? 'fault' : 'epoch-0';
    return stretches.findLast(({ start, length }) => clockwise(start, turns) <= length)?.hue ?? card.hue;
  };
  const dot = (turns: number, radius: number) =>
    disc(
      pointOnCircle(board.circle, turns),
      radius,
      isFilled ? { fill: hueAt(turns), stroke: 'surface' } : { fill: 'surface', stroke: hueAt(turns), dash: '3 3' },
    );
  const centre = pointOnCircle(board.circle, first);
  const id = text(card.id, centre, FONTS.strong, isFilled ? 'surface' : hueAt(first), 'middle');
  const hasRoom = id.box.width <= 2 * DOT_RADIUS && isClear(id.box, occupied);
  if (hasRoom) occupied.labels.push(boxAt(centre, { width: id.box.width, height: 1.6 * DOT_RADIUS }));
  const stalk = fromCardToCard({ points: [centre, port], length: 0 }, '', card.id, board);
  return {
    below: [line(stalk, { stroke: hueAt(first), opacity: 0.6 }), ...further.map((turns) => dot(turns, SMALL_DOT))],
    main: [dot(first, hasRoom ? DOT_RADIUS : SMALL_DOT)],
    label: hasRoom ? [id] : [],
  };
}

/** Point labels go outside the circle if they fit, because messages cross the inside. */
function drawPoints({ points = [], size }: Circle, ring: Ring, hues: Hues, occupied: Occupied) {
  const ticks: Shape[] = [];
  const labels: Shape[] = [];
  for (const { at, text: words = '', color, marked } of points) {
    const hue = color === undefined ? 'ink' : hues.of(color);
    const outside = (by: number) => pointOnCircle({ ...ring, radius: ring.radius + by }, at / size);
    ticks.push(disc(outside(0), 4, { fill: 'ink', stroke: 'surface', strokeWidth: 1 }));
    const shown = fitted(String(words), FONTS.value, WIDEST_POINT);
    const box = { width: textWidth(shown, FONTS.value) + 6, height: 18 };
    const { x, y } = pointOnCircle({ x: 0, y: 0, radius: 0.5 }, at / size);
    const reach = Math.abs(x) * box.width + Math.abs(y) * box.height + 8;
    const place = (shown === '' ? [] : [reach, reach + 10, -reach, -reach - 20])
      .map((by) => boxAt(outside(by), box))
      .find((one) => isClear(one, occupied));
    if (place === undefined) continue;
    occupied.labels.push(place);
    labels.push(
      rect(place, 5, { fill: marked ? hue : 'surface' }),
      text(shown, centreOf(place), FONTS.value, marked ? 'surface' : hue, 'middle'),
    );
  }
  return { ticks, labels };
}
