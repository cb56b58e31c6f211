/** Draws the links between logs and cards, and their faults. */

import * as strings from '#strings/scene.ts';
import { centreOf } from '../../../core/base/geometry.ts';
import { line } from '../../shapes.ts';
import { pointOn, trackThrough } from '../../track.ts';
import { drawPill, pillSize } from '../marks/arrow.ts';
import { isFree, type Occupied, placesBeside, placesOn } from '../marks/labels.ts';
import { faultOf, HEALTHY_LINK, type LinkMark, underArrows } from '../marks/links.ts';
import { isSlide, presenceOf } from '../marks/presence.ts';
import { partitionedLinks } from '../partitions.ts';
import { pairKey, type Room } from '../room.ts';
import type { Still } from '../still.ts';
import type { LogsLayout } from './layout.ts';
import { areNeighbours, routeOf } from './routes.ts';

/** A link between neighbours runs below their names, and a partition between them is a wall. */
export function drawLinks(still: Still, layout: LogsLayout, room: Room, occupied: Occupied): readonly LinkMark[] {
  const { run, world } = still;
  const { block, headWidth, pitch, logs } = layout;
  const parted = partitionedLinks(run.scenario, world.at);
  const changed = world.links.filter(({ cut, degraded }) => cut || degraded);
  const used = new Set(room.focuses.flat().map(({ from, to }) => pairKey(from, to)));
  const pairs = run.trace.lanes.flatMap((from, lane, all) => all.slice(lane + 1).map((to) => ({ from, to })));
  const omitted = still.content.cards.filter(
    (card) => !still.isInteractive && presenceOf(card, still, room) !== 'full',
  );
  const links = pairs.flatMap(({ from, to }) => {
    const isShort = areNeighbours(layout, { from, to });
    const pair = room.pairs.get(pairKey(from, to));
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
        isSeen && (still.isInteractive || !isSlide(still)) ? { ...link, shapes: [line(points, HEALTHY_LINK)] } : link,
      ];
    }
    const dotted = line(points, { stroke: 'fault', strokeWidth: 2, dash: '1 6', opacity: 0.8 });
    if (isParted && points.length > 2) return [logs.includes(to) ? link : { ...link, shapes: [dotted] }];
    const isWall = isParted && isShort;
    const { y } = pointOn(track, 0.5);
    const wall = [block.x, block.x + block.width].map((x) => ({ x, y }));
    const isOneWay = states.filter(({ cut }) => cut).length === 1;
    const words = isWall ? strings.partition : isOneWay ? strings.cutOneWay : fault;
    const size = pillSize(words);
    const along = isShort ? placesOn(trackThrough(wall), size).toSorted((a, b) => a.x - b.x) : [];
    const place = [...placesOn(track, size), ...along, ...placesBeside(track, size, 12)].find((box) =>
      isFree(box, occupied),
    );
    if (place !== undefined) occupied.labels.push(place);
    const shapes = [isWall ? line(wall, { stroke: 'fault', strokeWidth: 3, opacity: 0.6 }) : dotted];
    return [{ ...link, shapes, label: place ? drawPill(words, centreOf(place), 'fault', true) : [] }];
  });
  // Omit `fate` to keep cuts visible: in this form, a lost message is not drawn on top of its link.
  return underArrows(
    links,
    still.focus.map(({ from, to }) => ({ from, to })),
  );
}
