/** Draws the links between logs and cards, and their faults. */

import * as strings from '#strings/scene.ts';
import { boundsOf, centreOf, type Point, padded } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import type { Tiers } from '../../../core/scene/scene.ts';
import { line, pathThrough, type Shape } from '../../shapes.ts';
import { pointOn, type Segment, trackThrough } from '../../track.ts';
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
import { drawWall } from '../elements/walls.ts';
import { areSeparated, partitionedLinks, walledAt } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { layoutNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import type { LogsLayout } from './layout.ts';
import { areNeighbours, routeOf } from './routes.ts';

/** How far a wall goes on beyond the cross of a message that it stops. */
const OVERHANG = 14;
/** The distance of a label that stands beside its link. */
const LABEL_GAP = 12;

/** The lines between separated neighbours. They span the picture, so that they also stop arrows beside the rows. */
export function wallsOf({ run, world }: SceneInput, { logs, boxes, frame }: LogsLayout): readonly Segment[] {
  return logs.slice(1).flatMap((id, index): Segment[] => {
    const above = logs[index] ?? id;
    if (!areSeparated(run.scenario.faults, above, id, world.at)) return [];
    const { y } = centreOf(boundsOf([above, id].flatMap((one) => boxes.get(one) ?? [])));
    return [
      [
        { x: 0, y },
        { x: frame.width, y },
      ],
    ];
  });
}

/** The sides of a partition, if the rows of one are not all neighbours. Walls alone would then suggest more sides. */
export function scatteredSides({ run, world }: SceneInput, { logs }: LogsLayout): Tiers | undefined {
  const { groups } = walledAt(run.scenario.faults, world.at);
  const sides = logs.map((id) => groups.findIndex((ids) => ids.includes(id))).filter((side) => side >= 0);
  return sides.some((side, row) => side !== sides[row - 1] && sides.indexOf(side) < row) ? groups : undefined;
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
  /** A card's links across a partition fan out, and share one label. This collects the cards that have theirs. */
  readonly labelled: Set<ProcessId>;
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
  const partition = { ...options, omitted: omitted.map(({ id }) => id), labelled: new Set<ProcessId>() };
  const links = routedLinks(run.trace.lanes, options).map((link) => {
    const states = changed.get(pairKey(link.from, link.to)) ?? [];
    const isParted = parted.has(`${link.from}-${link.to}`);
    const fault = isParted ? strings.cut : faultOf(states, run.scenario.network);
    if (fault === '') return isInteractive || !isSlide(input) ? drawHealthy(link, layout, used) : link;
    const words = onlyCut(states) ? strings.cutOneWay : fault;
    if (isParted) return drawParted({ ...link, fault }, words, partition);
    return { ...dotted(link), fault, label: drawLabel(link, words, options) };
  });
  // Omit `fate` to keep cuts visible: in this form, a lost message is not drawn on top of its link.
  return underArrows(
    links,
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

function drawParted(link: Link, words: string, options: PartitionOptions): Link {
  const { layout, omitted, labelled } = options;
  const { from, to, track } = link;
  const isWall = areNeighbours(layout, link);
  if (!isWall && (omitted.includes(from) || omitted.includes(to))) return link;
  const isDetour = track.points.length > 2;
  if (isDetour) return layout.logs.includes(to) ? link : dotted(link);
  if (isWall) {
    const shapes = drawWall(pathThrough(wallAcross(link, options)));
    return { ...link, shapes, label: drawLabel(link, strings.partition, options) };
  }
  const card = [from, to].find((id) => !layout.logs.includes(id));
  const label = card && labelled.has(card) ? [] : drawLabel(link, words, options);
  if (card && label.length > 0) labelled.add(card);
  return { ...dotted(link), label };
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
  const { x, width } = boundsOf([layout.block, ...stops]);
  return [x, x + width].map((end) => ({ x: end, y }));
}
