/** Draws the links between logs and cards, and their faults. */

import * as strings from '#strings/scene.ts';
import { boundsOf, centreOf, type Point, padded } from '../../../core/base/geometry.ts';
import type { Tiers } from '../../../core/sim/protocol/scene.ts';
import { line, pathThrough } from '../../shapes.ts';
import { pointOn, type Segment, trackThrough } from '../../track.ts';
import { drawPill, pillSize } from '../elements/arrow.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import { isFree, type Occupied, placesBeside, placesOn } from '../elements/labels.ts';
import { type DrawnLink, faultOf, HEALTHY_LINK, underArrows } from '../elements/links.ts';
import { isSlide, presenceOf } from '../elements/presence.ts';
import { drawWall } from '../elements/walls.ts';
import { areSeparated, partitionedLinks, walledAt } from '../input/partitions.ts';
import type { SceneInput } from '../input/scene-input.ts';
import { layoutNeeds, pairKey, type SpaceNeeds } from '../needs/space-needs.ts';
import type { LogsLayout } from './layout.ts';
import { areNeighbours, routeOf } from './routes.ts';

/** How far a wall goes on beyond the cross of a message that it stops. */
const OVERHANG = 14;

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

/** A wall is drawn along the rows, and as far beyond them as it stops arrows. */
function drawnPart(y: number, { block }: LogsLayout, focus: readonly DrawnFocus[]): readonly Point[] {
  const stops = focus.flatMap(({ cross }) =>
    cross && Math.abs(centreOf(cross).y - y) < 1 ? padded(cross, OVERHANG) : [],
  );
  const { x, width } = boundsOf([block, ...stops]);
  return [x, x + width].map((end) => ({ x: end, y }));
}

/** A link between neighbours runs below their names, and a partition between them is a wall. */
export function drawLinks(
  input: SceneInput,
  layout: LogsLayout,
  needs: SpaceNeeds,
  occupied: Occupied,
  focus: readonly DrawnFocus[],
): readonly DrawnLink[] {
  const { run, world } = input;
  const { headWidth, pitch, logs } = layout;
  const parted = partitionedLinks(run.scenario, world.at);
  const changed = world.links.filter(({ cut, degraded }) => cut || degraded);
  const used = new Set(
    [...needs.focuses, ...layoutNeeds(needs).focuses].flat().map(({ from, to }) => pairKey(from, to)),
  );
  const pairs = run.trace.lanes.flatMap((from, lane, all) => all.slice(lane + 1).map((to) => ({ from, to })));
  const omitted = input.content.cards.filter(
    (card) => !input.isInteractive && presenceOf(card, input, needs) !== 'full',
  );
  // A card's links across a partition fan out, and share one label.
  const labelled = new Set<string>();
  const links = pairs.flatMap(({ from, to }) => {
    const isShort = areNeighbours(layout, { from, to });
    const pair = needs.pairs.get(pairKey(from, to));
    const points =
      isShort || pair
        ? routeOf({ ...layout, isDense: false }, { from, to, column: -0.5 - headWidth / 2 / pitch })
        : undefined;
    if (points === undefined) return [];
    const track = trackThrough(points);
    const isParted = parted.has(`${from}-${to}`);
    const states = changed.filter((link) => pairKey(link.from, link.to) === pairKey(from, to));
    const fault = isParted ? strings.cut : faultOf(states, run.scenario.network);
    const link = { from, to, track, fault, shapes: [], label: [] };
    if (isParted && !isShort && omitted.some(({ id }) => id === from || id === to)) return [link];
    if (fault === '') {
      const isSeen = isShort || (logs.includes(from) !== logs.includes(to) && used.has(pairKey(from, to)));
      return [
        isSeen && (input.isInteractive || !isSlide(input)) ? { ...link, shapes: [line(points, HEALTHY_LINK)] } : link,
      ];
    }
    const dotted = line(points, { stroke: 'fault', strokeWidth: 2, dash: '1 6', opacity: 0.8 });
    if (isParted && points.length > 2) return [logs.includes(to) ? link : { ...link, shapes: [dotted] }];
    const isWall = isParted && isShort;
    const wall = drawnPart(pointOn(track, 0.5).y, layout, focus);
    const fan = isParted && !isShort ? [from, to].find((id) => !logs.includes(id)) : undefined;
    if (fan !== undefined && labelled.has(fan)) return [{ ...link, shapes: [dotted] }];
    const isOneWay = states.filter(({ cut }) => cut).length === 1;
    const words = isWall ? strings.partition : isOneWay ? strings.cutOneWay : fault;
    const size = pillSize(words);
    const along = isShort ? placesOn(trackThrough(wall), size).toSorted((a, b) => a.x - b.x) : [];
    const place = [...placesOn(track, size), ...along, ...placesBeside(track, size, 12)].find((box) =>
      isFree(box, occupied),
    );
    if (place !== undefined) occupied.labels.push(place);
    if (place !== undefined && fan !== undefined) labelled.add(fan);
    const shapes = isWall ? drawWall(pathThrough(wall)) : [dotted];
    return [{ ...link, shapes, label: place ? drawPill(words, centreOf(place), 'fault', true) : [] }];
  });
  // Omit `fate` to keep cuts visible: in this form, a lost message is not drawn on top of its link.
  return underArrows(
    links,
    input.focus.map(({ from, to }) => ({ from, to })),
  );
}
