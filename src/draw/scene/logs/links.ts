/** Draws the links between logs and cards, and their faults. */

import { range } from 'd3';
import * as strings from '#strings/scene.ts';
import { boundsOf, centreOf, cutTo, type Point, padded } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Tiers } from '../../../core/scene/scene.ts';
import { besideTrack } from '../../label-place.ts';
import { line, pathThrough, type Shape } from '../../shapes.ts';
import { linesCross, pointOn, type Segment, trackThrough } from '../../track.ts';
import { pillSize } from '../elements/arrow.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import { type Occupied, placesBeside, placesOn } from '../elements/labels.ts';
import {
  changedByPair,
  type DrawnLink,
  drawFaultLabel,
  FAULTY_LINK,
  faultOf,
  HEALTHY_LINK,
  type Link,
  onlyCut,
  underArrows,
} from '../elements/links.ts';
import { isSlide, presenceOf } from '../elements/presence.ts';
import { drawWall, drawWallName } from '../elements/walls.ts';
import { areSeparated, partitionedLinks, separates, walledAt } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { otherMessages } from '../input/scene-input.ts';
import { layoutNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import { healedPairs, isAmong } from '../overlays/with-links.ts';
import type { LogsLayout } from './layout.ts';
import { areNeighbours, routeOf } from './routes.ts';

/** How far a wall goes on beyond the cross of a message that it stops. */
const OVERHANG = 14;
/** The distance of a label that stands beside its link. */
const LABEL_GAP = 12;

/** The lines between separated neighbours. They span the picture, so that they also stop arrows beside the rows. */
export function wallsOf(input: SceneInput, layout: LogsLayout): readonly Segment[] {
  const { logs, boxes, frame } = layout;
  return logs.slice(1).flatMap((id, index): Segment[] => {
    const above = logs[index] ?? id;
    if (!areSeparated(input.run.scenario.faults, above, id, input.world.at)) return [];
    const { y } = centreOf(boundsOf([above, id].flatMap((one) => boxes.get(one) ?? [])));
    return [
      [
        { x: 0, y },
        { x: frame.width, y },
      ],
    ];
  });
}

/** The sides of a partition that walls between the rows cannot show: the rows of one are not neighbours, or no rows are parted. */
export function scatteredSides({ run, world }: SceneInput, { logs }: LogsLayout): Tiers | undefined {
  const { groups } = walledAt(run.scenario.faults, world.at);
  const sides = logs.map((id) => groups.findIndex((ids) => ids.includes(id))).filter((side) => side >= 0);
  const hasWall = logs.some((id, row) => separates({ kind: 'partition', at: 0, groups }, id, logs[row - 1] ?? id));
  const isScattered = sides.some((side, row) => side !== sides[row - 1] && sides.indexOf(side) < row);
  return groups.length > 0 && (isScattered || !hasWall) ? groups : undefined;
}

interface LinkOptions {
  readonly layout: LogsLayout;
  readonly needs: SpaceNeeds;
  /** Receives the boxes of the new labels. */
  readonly occupied: Occupied;
  readonly focus: readonly DrawnFocus[];
}

interface PartitionOptions extends LinkOptions {
  /** The processes that the picture leaves out. */
  readonly omitted: readonly ProcessId[];
  readonly input: SceneInput;
}

/** A link between neighbours runs below their names, and a partition between them is a wall. */
export function drawLinks(input: SceneInput, options: LinkOptions): readonly DrawnLink[] {
  const { run, world, content, isInteractive } = input;
  const { layout, needs } = options;
  const parted = partitionedLinks(run.scenario, world.at);
  const changed = changedByPair(world.links);
  const used = new Set(
    [...needs.focuses, ...layoutNeeds(needs).focuses].flat().map(({ from, to }) => pairKey(from, to)),
  );
  const omitted = content.cards.filter((card) => !isInteractive && presenceOf(card, input, needs) !== 'full');
  const partition = { ...options, input, omitted: omitted.map(({ id }) => id) };
  const healed = healedPairs(input);
  const isHealed = (link: Link) => isAmong(healed, link);
  const links = routedLinks(run.trace.lanes, options).map((link) => {
    const states = changed.get(pairKey(link.from, link.to)) ?? [];
    const isParted = parted.has(`${link.from}-${link.to}`);
    const fault = isParted ? strings.cut : faultOf(states, run.scenario.network);
    if (fault === '')
      return isInteractive || !isSlide(input) || isHealed(link) ? drawHealthy(link, layout, used) : link;
    if (isParted) return drawParted({ ...link, fault }, partition);
    return { ...dotted(link), fault, label: drawLabel(link, onlyCut(states) ? strings.cutOneWay : fault, options) };
  });
  // Omit `fate` to keep cuts visible: in this form, a lost message is not drawn on top of its link.
  return underArrows(
    withWallName(links, partition),
    input.focus.map(({ from, to }) => ({ from, to })),
  );
}

/** The links between neighbours and between processes that exchange messages, with nothing drawn yet. */
function routedLinks(processes: readonly ProcessId[], { layout, needs }: LinkOptions): readonly Link[] {
  const belowNames = -0.5 - layout.headWidth / 2 / layout.pitch;
  return processes
    .flatMap((from, index) => processes.slice(index + 1).map((to) => ({ from, to })))
    .filter((ends) => areNeighbours(layout, ends) || needs.pairs.has(pairKey(ends.from, ends.to)))
    .flatMap((ends) => {
      const points = routeOf({ ...layout, isDense: false }, { ...ends, column: belowNames });
      return points ? { ...ends, track: trackThrough(points), fault: '', shapes: [], label: [] } : [];
    });
}

/** Neighbours have a line. So do a card and a log, if some moment has `used` their link. */
function drawHealthy(link: Link, layout: LogsLayout, used: ReadonlySet<string>): Link {
  const { from, to, track } = link;
  const joinsCardAndLog = layout.logs.includes(from) !== layout.logs.includes(to);
  const isSeen = areNeighbours(layout, link) || (joinsCardAndLog && used.has(pairKey(from, to)));
  return isSeen ? { ...link, shapes: [line(track.points, HEALTHY_LINK)] } : link;
}

/** A partition has one notation: walls, or else the letters of its sides. A process that is cut off has a ring. */
function drawParted(link: Link, options: PartitionOptions): Link {
  const { layout, omitted, input } = options;
  const { from, to, track } = link;
  const isWalled = separates(walledAt(input.run.scenario.faults, input.world.at), from, to);
  if (isWalled && scatteredSides(input, layout) !== undefined) return link;
  const isRinged = input.content.cards.some(({ id, fault }) => fault === 'cutOff' && (id === from || id === to));
  if (isRinged && !isWalled && input.focus.length > 0) return link;
  if (areNeighbours(layout, link))
    return isWalled ? { ...link, shapes: drawWall(pathThrough(wallAcross(link, options))) } : dotted(link);
  if (omitted.includes(from) || omitted.includes(to) || (track.points.length > 2 && layout.logs.includes(to)))
    return link;
  if (!isWalled) return dotted(link);
  // The link of a card runs into a short piece of wall.
  const { at, normal } = besideTrack(track, 0.5, { width: 0, height: 0 }, 0);
  const piece = [-OVERHANG, OVERHANG].map((by) => ({ x: at.x + by * normal.x, y: at.y + by * normal.y }));
  // A lost message has its own cross, and must not seem to pass the wall.
  const isPassed =
    options.focus.some(({ points }) => linesCross(points, piece)) ||
    isAmong([...input.focus, ...otherMessages(input)], link);
  if (isPassed) return dotted(link);
  return { ...link, shapes: [...dotted(link).shapes, ...drawWall(pathThrough(piece))] };
}

/** The first wall between two rows has the name. */
function withWallName(links: readonly Link[], options: PartitionOptions): readonly Link[] {
  const { input, layout, occupied } = options;
  const wall = walledAt(input.run.scenario.faults, input.world.at);
  const first = links.find(
    (link) => link.shapes.length > 0 && areNeighbours(layout, link) && separates(wall, link.from, link.to),
  );
  if (first === undefined) return links;
  const across = trackThrough(wallAcross(first, options));
  const points = [pointOn(first.track, 0.5), ...range(0.1, 1, 0.1).map((share) => pointOn(across, share))];
  const label = drawWallName(input, points, occupied);
  return links.map((link) => (link === first ? { ...link, label } : link));
}

function dotted(link: Link): Link {
  return { ...link, shapes: [line(link.track.points, FAULTY_LINK)] };
}

/** On the link, else in the gap between two neighbours, else beside the link. */
function drawLabel(link: Link, words: string, options: LinkOptions): readonly Shape[] {
  const size = pillSize(words);
  const inGap = areNeighbours(options.layout, link) ? placesOn(trackThrough(wallAcross(link, options)), size) : [];
  const places = [
    ...placesOn(link.track, size),
    ...inGap.toSorted((a, b) => a.x - b.x),
    ...placesBeside(link.track, size, LABEL_GAP),
  ];
  return drawFaultLabel(words, places, options.occupied);
}

/** A wall is drawn along the rows, and as far beyond them as it stops arrows. */
function wallAcross({ track }: Link, { layout, focus }: LinkOptions): readonly Point[] {
  const { y } = pointOn(track, 0.5);
  const stops = focus.flatMap(({ cross }) =>
    cross && Math.abs(centreOf(cross).y - y) < 1 ? padded(cross, OVERHANG) : [],
  );
  const { x, width } = cutTo(layout.frame, boundsOf([layout.block, ...stops]));
  return [x, x + width].map((end) => ({ x: end, y }));
}
