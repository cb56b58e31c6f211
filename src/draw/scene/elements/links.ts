/** Draws the links between processes, and their faults. */

import { group } from 'd3';
import * as strings from '#strings/scene.ts';
import {
  asideOf,
  type Box,
  boxAt,
  centreOf,
  distanceToBox,
  type Point,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { LinkState } from '../../../core/sim/world.ts';
import { line, type Shape } from '../../shapes.ts';
import { distanceToTrack, pointOn, type Track, trackOf, trackThrough, upTo } from '../../track.ts';
import type { Run } from '../input/content.ts';
import { areSeparated, isInForce, partitionedLinks, separates, walledAt } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import type { Route } from '../layout/arrangement.ts';
import { pairKey } from '../needs/space-needs.ts';
import { type Board, fromCardToCard } from './arrow.ts';
import { drawFaultLabel, faultLabelSize } from './fault-label.ts';
import type { DrawnFocus } from './focus.ts';
import { claimPlace, isFree, type Occupied, placesAround, placesBeside, placesOn } from './labels.ts';

export interface DrawnLink {
  /** The endpoint that comes first in the scenario. */
  readonly from: ProcessId;
  readonly to: ProcessId;
  readonly track: Track;
  /** The fault label, or empty for a healthy link. */
  readonly fault: string;
  /** False if nothing is drawn along the link, as for a healthy link routed around other cards. */
  readonly isSeen: boolean;
  /** An edge of the scene's graph. It is drawn wide, and its messages run beside it. */
  readonly isEdge?: boolean;
  readonly shapes: readonly Shape[];
  /** Shapes that the page draws only on hover. */
  readonly hidden?: readonly Shape[];
  readonly label: readonly Shape[];
}

export type Link = Omit<DrawnLink, 'isSeen'>;

/**
 * The marker of a one-way cut: a bar across the link, at `share` of its length, and a chevron that shows the direction.
 */
const CROSS = { arm: 8, width: 16, height: 16, share: 0.7 };
/** If more links than this are faulty, only one of the one-way cuts gets a label. */
const MAX_LABELS = 2;
/** The maximum distance between a label and its cross, px. */
const MAX_LABEL_DISTANCE = 24;
export const HEALTHY_LINK = { stroke: 'muted', strokeWidth: 1, opacity: 0.3 } as const;
const FAULTY_LINK = { stroke: 'fault', strokeWidth: 5, opacity: 0.25 } as const;
const BAR = { stroke: 'fault', strokeWidth: 3 } as const;
/** The fraction of a cut link that is still drawn at each end. */
const STUB = 0.33;

interface LinkOptions {
  readonly board: Board;
  /** Receives the boxes of the new labels and crosses. */
  readonly occupied: Occupied;
  readonly focus: readonly DrawnFocus[];
}

interface FaultOptions extends LinkOptions {
  /** The direction that is cut, if the other one works. */
  readonly oneWay: LinkState | undefined;
  readonly hasLabel: boolean;
}

export function drawLinks({ run, world, focus }: SceneInput, options: LinkOptions): readonly Link[] {
  const { scenario } = run;
  const { board } = options;
  const partitioned = partitionedLinks(scenario, world.at);
  const isolations = scenario.faults.filter((one) => one.kind === 'isolate').filter((one) => isInForce(one, world.at));
  const wall = walledAt(scenario.faults, world.at);
  const hasFaults = scenario.faults.some(({ kind }) => kind === 'cut' || kind === 'degrade');
  const changed = changedByPair(hasFaults ? world.links : []);
  let hasSharedLabel = false;
  return [...board.routes.values()].map((route) => {
    const link = linkAlong(route, run, board);
    const { from, to, track } = link;
    if (partitioned.has(`${from}-${to}`)) {
      // An isolated process has a ring around it. Its cut links are not drawn as well if there are arrows in the
      // picture, or if the link is not drawn when healthy either.
      const isRinged = isolations.some((one) => separates(one, from, to));
      const isRingEnough = focus.length > 0 || plainLink(route, track, board).length === 0;
      const isWalled = separates(wall, from, to) || (isRinged && isRingEnough);
      return { ...link, fault: strings.cut, shapes: isWalled ? [] : drawFaultyLine(track, strings.cut) };
    }
    const states = changed.get(pairKey(from, to));
    if (states === undefined) return { ...link, shapes: plainLink(route, track, board) };
    const oneWay = onlyCut(states);
    const fault = faultOf(states, scenario.network);
    const drawn = drawFaultyLink({ ...link, fault }, { ...options, oneWay, hasLabel: !(oneWay && hasSharedLabel) });
    hasSharedLabel ||= oneWay !== undefined && drawn.label.length > 0 && changed.size > MAX_LABELS;
    return drawn;
  });
}

/** Adds the cut or degraded links to `occupied`. Skips links that a focus arrow runs along or that a wall separates. */
export function withFaultyLinks(occupied: Occupied, { run, world, focus }: SceneInput, board: Board): Occupied {
  if (focus.length === 0 || !run.scenario.faults.some(({ kind }) => kind === 'cut' || kind === 'degrade'))
    return occupied;
  const changed = changedByPair(world.links);
  const faulty = [...board.routes]
    .filter(([key, { a, b }]) => changed.has(key) && !areSeparated(run.scenario.faults, a, b, world.at))
    .filter(([key]) => !focus.some(({ from, to }) => pairKey(from, to) === key))
    .map(([, route]) => linkAlong(route, run, board).track.points);
  return { ...occupied, faulty };
}

/** The directions that are cut or degraded, by `pairKey`. */
export function changedByPair(links: readonly LinkState[]): ReadonlyMap<string, readonly LinkState[]> {
  const changed = links.filter(({ cut, degraded }) => cut || degraded);
  return group(changed, ({ from, to }) => pairKey(from, to));
}

/** A healthy link with nothing drawn yet. */
function linkAlong(route: Route, { trace }: Run, board: Board): Link {
  const [from = '', to = ''] = [route.a, route.b].sort((a, b) => trace.lanes.indexOf(a) - trace.lanes.indexOf(b));
  const track = trackThrough(fromCardToCard(trackOf(route, from, 0), from, to, board));
  return { from, to, track, fault: '', shapes: [], label: [] };
}

function drawFaultyLink(link: Link, options: FaultOptions): Link {
  const { occupied, oneWay, hasLabel } = options;
  const { shapes, ...target } = faultLine(link, options);
  const words = oneWay ? strings.cutOneWay : link.fault;
  return {
    ...link,
    shapes,
    label: drawFaultLabel(
      words,
      claimPlace(hasLabel ? labelPlaces(faultLabelSize(words), target) : [], occupied, { mayCoverLines: true }),
    ),
  };
}

/** What a label is placed against: its line, its cross if any, and the other arrows that it must stay away from. */
interface LabelTarget {
  readonly way: Track;
  readonly cross?: Point | undefined;
  readonly others: readonly DrawnFocus[];
}

/**
 * The shapes of a faulty link, and the target for its label. A one-way cut gets a direction marker, unless a lost
 * message on the link already shows the direction.
 */
function faultLine(link: Link, { oneWay, occupied, focus }: FaultOptions): LabelTarget & Pick<Link, 'shapes'> {
  const { from, to, track, fault } = link;
  const shapes = drawFaultyLine(track, fault);
  const onLink = focus.filter((one) => pairKey(one.from, one.to) === pairKey(from, to));
  const lost = fault === strings.cut && onLink.find(({ fate }) => fate === 'lost');
  if (lost) {
    const others = focus.filter((one) => one !== lost);
    return { shapes, way: trackThrough(lost.points), cross: lost.cross && centreOf(lost.cross), others };
  }
  if (oneWay === undefined) return { shapes, way: track, others: focus.filter((one) => !onLink.includes(one)) };
  const way = besideArrows(directed(link, oneWay).points, occupied, focus);
  const cross = pointOn(way, CROSS.share);
  occupied.labels.push(boxAt(cross, CROSS));
  return {
    shapes: drawFaultyLine(way, strings.cutOneWay),
    way,
    cross,
    others: focus,
  };
}

/** The link's track in the direction that is cut. */
export function directed({ from, track }: Link, oneWay: LinkState): Track {
  return oneWay.from === from ? track : trackThrough(track.points.toReversed());
}

/**
 * Draws a faulty link as a tinted band, because dashes and thin lines mean messages. A cut leaves a gap in the band. A
 * one-way cut adds a chevron and a bar instead.
 */
export function drawFaultyLine(way: Track, fault: string): readonly Shape[] {
  const at = (share: number, side: number) => {
    const { x, y } = pointOn(way, share);
    const aside = asideOf(pointOn(way, share - 0.02), { x, y }, side);
    return { x: x + aside.x, y: y + aside.y };
  };
  const bar = (share: number) => line([at(share, -CROSS.arm), at(share, CROSS.arm)], BAR);
  if (fault === strings.cut) {
    const stubs = [way, trackThrough(way.points.toReversed())].map((one) => line(upTo(one, STUB), FAULTY_LINK));
    return [...stubs, bar(STUB), bar(1 - STUB)];
  }
  const band = line(way.points, FAULTY_LINK);
  if (fault !== strings.cutOneWay) return [band];
  const [base = 0, tip = 0] = [11, 5].map((back) => CROSS.share - back / way.length);
  return [band, bar(CROSS.share), line([at(base, -5), at(tip, 0), at(base, 5)], { ...BAR, strokeWidth: 2 })];
}

/** The places that are nearer to `way` than to other arrows, and next to its cross if it has one. */
function labelPlaces(size: Size, { way, cross, others }: LabelTarget): readonly Box[] {
  const gapOf = (box: Box) => (cross ? distanceToBox(cross, box) : 0);
  const isOwn = (at: Point) =>
    others.every(({ points }) => distanceToTrack(at, trackThrough(points)) > distanceToTrack(at, way));
  const atCross = cross ? [0, 8].flatMap((gap) => placesAround(padded(boxAt(cross, CROSS), gap), size)) : [];
  return [...atCross, ...placesOn(way, size), ...[3, 12, 22].flatMap((gap) => placesBeside(way, size, gap))]
    .filter((box) => gapOf(box) < MAX_LABEL_DISTANCE && isOwn(centreOf(box)))
    .sort((a, b) => gapOf(a) - gapOf(b));
}

/**
 * Shifts a link sideways until its bar is clear of the arrows, which may pass in the other direction. It avoids
 * positions where an arrow's label would seem to belong to the link.
 */
function besideArrows(points: readonly Point[], occupied: Occupied, focus: readonly DrawnFocus[]): Track {
  const track = trackThrough(points);
  const shifted = [0, -15, 15, -26, 26].map((by) => {
    const aside = asideOf(pointOn(track, 0), pointOn(track, 1), by);
    return trackThrough(points.map(({ x, y }) => ({ x: x + aside.x, y: y + aside.y })));
  });
  const takesLabel = (one: Track) =>
    focus.some(({ shapes, box, points: own }) => {
      const gapTo = (way: Track) => distanceToTrack(centreOf(box), way);
      return shapes.length > 0 && gapTo(one) < Math.min(gapTo(track), gapTo(trackThrough(own)));
    });
  return shifted.find((one) => isFree(boxAt(pointOn(one, CROSS.share), CROSS), occupied) && !takesLabel(one)) ?? track;
}

/** The direction that is cut, if the other one works. */
export function onlyCut(states: readonly LinkState[]): LinkState | undefined {
  const cut = states.filter((link) => link.cut);
  return cut.length === 1 ? cut[0] : undefined;
}

/**
 * Draws a healthy link, unless it leads to an idle process or, outside a crowd, detours around cards. The choice is the
 * same for the whole run.
 */
function plainLink({ waypoints, a, b }: Route, { points }: Track, { routes, needs }: Board): readonly Shape[] {
  const isIdle = [a, b].some((id) => needs.cards.get(id)?.isRelevant === false);
  return isIdle || (waypoints.length > 2 && needs.scene.crowd === undefined)
    ? []
    : [line(points, routes.size > 40 ? { ...HEALTHY_LINK, opacity: 0.15 } : HEALTHY_LINK)];
}

export function faultOf(states: readonly LinkState[], { loss, delay }: Run['scenario']['network']): string {
  if (states.length === 0) return '';
  if (states.some(({ cut }) => cut)) return strings.cut;
  if (states.some((link) => link.loss > loss)) return strings.lossy;
  return states.some((link) => link.delay[1] > delay[1]) ? strings.slow : strings.changed;
}

/** Hides a healthy link under an arrow, and the line of a cut link under a lost message. */
export function underArrows(
  links: readonly Link[],
  arrows: readonly (Pick<DrawnLink, 'from' | 'to'> & { readonly fate?: string })[],
): readonly DrawnLink[] {
  const busy = new Set(arrows.map(({ from, to }) => pairKey(from, to)));
  const losing = new Set(arrows.filter(({ fate }) => fate === 'lost').map(({ from, to }) => pairKey(from, to)));
  return links.map((link) => {
    const isBusy = busy.has(pairKey(link.from, link.to));
    const isLosing = link.fault === strings.cut && losing.has(pairKey(link.from, link.to));
    return {
      ...link,
      shapes: (isBusy && link.fault === '') || isLosing ? [] : link.shapes,
      isSeen: isBusy || link.shapes.length > 0,
    };
  });
}
