/**
 * Places dots and arrows in the order of time, which here runs along x. Each dot moves on until neither it, its label
 * nor its arrow touches anything earlier. Labels step aside for an arrow, and one that is still blocked bends around.
 */

import { present } from '../../../core/base/assert.ts';
import { type Box, boxAt, centreOf, type Point, padded } from '../../../core/base/geometry.ts';
import type { TrueTime } from '../../../core/model/scenario.ts';
import { passesThrough } from '../../track.ts';
import { type Board, blocks, boardFrom, isFree, moveAlong, type Piece, stepAside, stepAsideFor } from './board.ts';
import type { Arrow, Content } from './content.ts';
import { type Lanes, sidesOf } from './lanes.ts';
import { detours, directRoutes, type Route } from './routes.ts';

export interface Placed {
  readonly dots: readonly Point[];
  readonly labels: readonly (Box | undefined)[];
  readonly arrows: readonly Route[];
  /** Dots, their labels, and crosses. */
  readonly obstacles: readonly Box[];
}

export interface Pace {
  /** The place of a time, after that of the time before it. */
  next(last: { readonly x: number; readonly at: TrueTime }, at: TrueTime): number;
  readonly isToScale: boolean;
  /** Further room before each dot. */
  readonly room: readonly number[];
}

/** A dot, the end of an arrow, or both. */
export interface Stop {
  readonly at: TrueTime;
  readonly dot: number | undefined;
  readonly arrow: Arrow | undefined;
}

/** What a stop adds to the board. Its pieces are its dot or cross, and then its label. */
interface Added extends Board {
  readonly end: Point;
  readonly route: Route;
}

const NUDGE = 9;
const STRAIGHT_TRIES = 12;
/** The room that a dot or a cross keeps for itself. */
const DOT = { width: 12, height: 12 };
/** The least time that an arrow takes, and one to its own lane. */
const SLANT = { across: 9, back: 27 };
/** A cross stands this far before its receiver's lane, which is outside the channel. */
const SHORT = 16;
/** Keeps lines from grazing a label. */
const RIM = 1;

export function placeEvents(content: Content, lanes: Lanes, pace: Pace): Placed {
  const board = { pieces: [] as Piece[], lines: [] as Route[] };
  const dots: Added[] = [];
  const routes = new Map<Arrow | undefined, Route>();
  // A new label can make an earlier one step to the far side of its dot.
  const reach = 3 * Math.max(DOT.width, ...lanes.labels.map(([box]) => box?.width ?? 0));
  let last = { x: 0, at: content.span.from };
  let room = 0;
  for (const stop of stopsOf(content)) {
    const { at, dot, arrow } = stop;
    room += pace.room[dot ?? -1] ?? 0;
    const due = pace.next(last, at) + room;
    const start = dots[arrow?.from ?? -1]?.end;
    const added = placeStop(content, lanes, boardFrom(board, (start?.x ?? due) - reach), {
      ...stop,
      due,
      start,
      isPut: pace.isToScale,
    });
    board.pieces.push(...added.pieces);
    board.lines.push(...added.lines);
    routes.set(arrow, added.route);
    if (dot !== undefined) dots.push(added);
    // A cross that had to move on holds up no event.
    last = { x: (dot === undefined ? due : added.end.x) - room, at };
  }
  for (const [index, { barTo = -1, stamp }] of content.dots.entries()) {
    const [start, end] = [dots[index], dots[barTo]];
    if (start?.pieces[1] && end && stamp === undefined) moveAlong(start.pieces[1], [start.end.x, end.end.x], board);
  }
  return {
    dots: dots.map(({ end }) => end),
    labels: dots.map(({ pieces }) => pieces[1] && padded(pieces[1].box, -RIM)),
    arrows: content.arrows.map((arrow) => routes.get(arrow) ?? []),
    obstacles: board.pieces.map(({ box }) => box),
  };
}

function placeStop(
  content: Content,
  lanes: Lanes,
  board: Board,
  stop: Stop & { readonly due: number; readonly start: Point | undefined; readonly isPut: boolean },
): Added {
  const { dot, arrow, due, start } = stop;
  const y =
    dot === undefined && arrow ? shortOf(content, lanes, arrow) : (content.dots[dot ?? 0]?.lane ?? 0) * lanes.gap;
  const labels = lanes.labels[dot ?? -1] ?? [];
  const isTold = content.dots[dot ?? -1]?.isTold && content.dots[dot ?? -1]?.stamp === undefined;
  const edges = exitEdges(content, lanes, dot);
  // A label that steps aside can come nearer.
  const front = stop.isPut ? board : boardFrom(board, due - DOT.width - (labels[0]?.width ?? 0));
  const attempt = (x: number, mayBend: boolean, place = 0): Added | undefined => {
    const end = { x, y };
    const places = labels.map((box) => padded({ ...box, x: x + box.x, y: y + box.y }, RIM));
    const pieces = [{ box: boxAt(end, DOT), dot }, ...places.slice(place, place + 1).map((box) => ({ box, places }))];
    const exits = edges.map((edge) => [end, { x, y: edge }]);
    if (stop.isPut) stepAsideFor({ pieces, lines: exits }, board);
    if (!pieces.every(({ box }) => isFree(front, box))) return undefined;
    if (isTold && front.pieces.some((piece) => isOver(places[place], piece, y))) return undefined;
    if (front.pieces.some(({ box }) => exits.some((exit) => passesThrough(exit, box)))) return undefined;
    // Another place must also be clear of the dot's own arrows.
    if (place > 0 && exits.some((exit) => passesThrough(exit, present(places[place], 'place')))) return undefined;
    if (arrow === undefined || start === undefined) return { end, pieces, lines: exits, route: [] };
    const route = (mayBend ? detours : directRoutes)(content, lanes, arrow, [start, end]).find((one) => {
      if (place > 0 && passesThrough(one, present(places[place], 'place'))) return false;
      if (mayBend) return !board.pieces.some((piece) => blocks(piece, one, arrow.from));
      if (board.pieces.some((piece) => !piece.places && blocks(piece, one, arrow.from))) return false;
      const inTheWay = board.pieces.filter((piece) => piece.places && blocks(piece, one, arrow.from));
      return stepAside(inTheWay, { pieces: [...board.pieces, ...pieces], lines: [one, ...exits, ...board.lines] });
    });
    return route && { end, pieces, route, lines: [route, ...exits] };
  };
  const least = Math.max(due, start ? start.x + (start.y === y ? SLANT.back : SLANT.across) : 0);
  const beyond = Math.max(least, ...board.pieces.map(({ box }) => box.x + box.width)) + (labels[0]?.width ?? 0);
  let added: Added | undefined;
  // An event that was put at a time stays there if its label has any free place.
  for (const place of stop.isPut ? labels.keys() : []) added ??= attempt(least, false, place);
  for (let tries = 0; !added && tries < STRAIGHT_TRIES; tries += 1) added = attempt(least + tries * NUDGE, false);
  for (let x = least; !added && x <= beyond + 3 * NUDGE; x += NUDGE) added = attempt(x, false) ?? attempt(x, true);
  return present(added, 'a free route beyond all earlier events');
}

/** Whether most of a label lies beside an earlier dot of its lane, so that it could be taken for that one's. */
function isOver(label: Box | undefined, { dot, box }: Piece, y: number): boolean {
  return (
    label !== undefined && dot !== undefined && centreOf(box).y === y && centreOf(box).x > label.x + label.width / 8
  );
}

export function stopsOf({ dots, arrows }: Content): readonly Stop[] {
  const arriving = new Map(arrows.map((arrow) => [arrow.to, arrow]));
  return [
    ...dots.map(({ at }, dot) => ({ at, dot, arrow: arriving.get(dot) })),
    ...arrows.filter(({ to }) => to === undefined).map((arrow) => ({ at: arrow.endsAt, dot: undefined, arrow })),
  ].sort((a, b) => a.at - b.at);
}

/** The channels to which a dot's way must stay free, for the arrows that leave it. */
function exitEdges(content: Content, lanes: Lanes, dot: number | undefined): readonly number[] {
  const sides = content.arrows.filter(({ from }) => from === dot).map((arrow) => sidesOf(content, arrow)[0]);
  return [...new Set(sides)].map((side) => lanes.edge(content.dots[dot ?? 0]?.lane ?? 0, side));
}

/** The y at which an arrow ends that does not arrive. */
function shortOf(content: Content, lanes: Lanes, arrow: Arrow): number {
  return arrow.lane * lanes.gap + sidesOf(content, arrow)[1] * SHORT;
}
