/** Words beside the lanes: the sentence's notes, and the names of faults. */

import * as strings from '#strings/scene.ts';
import { type Box, boxAt, centreOf, clamp, distanceToBox, type Point, type Size } from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { withNames } from '../../../story/names.ts';
import { type Hue, soft } from '../../colors.ts';
import { line, rect, type Shape, text } from '../../shapes.ts';
import type { DrawnFocus } from '../elements/focus.ts';
import { claimPlace, isClear, type Occupied, placesAround } from '../elements/labels.ts';
import type { Stop } from './bands.ts';
import { bold, ems, type Grid, plain } from './layout.ts';
import type { Place } from './spacing.ts';
import type { Story } from './story.ts';

export const HUES = { now: 'accent', settled: 'role-leading', fault: 'fault' } as const;

/** The greatest distance of words from their lane, in ems. It clears a badge of two lines. */
const FARTHEST = 2.3;

export function drawNotes({ notes, say }: Story, grid: Grid, occupied: Occupied): readonly Shape[] {
  return notes.flatMap(({ stop, words, tone }) => {
    const place = grid.placeOf(stop) ?? endOfBand(stop, grid);
    if (place === undefined) return [];
    const hasBadge = stop.badges.length > 0;
    const at = { x: hasBadge ? (place.left + place.right) / 2 : place.x, y: grid.yOf(stop.process) };
    // A stem ties the words to their lane, so they may stand nearer to the next one.
    const places = around(at, say(words), grid, hasBadge ? undefined : FARTHEST * grid.em);
    const result = occupied.cards.find((card) => hasBadge && distanceToBox(at, card) === 0);
    const beside = result ? placesAround(result, sizeOfWords(say(words), grid.em)).map(centreOf) : [];
    const label = drawWords(say(words), [...places, ...beside], grid, occupied, HUES[tone]);
    const box = occupied.labels.at(-1);
    if (label.length === 0 || box === undefined || hasBadge) return label;
    const foot = { x: clamp(at.x, box.x + 4, box.x + box.width - 4), y: centreOf(box).y };
    return [line([at, foot], { stroke: HUES[tone], strokeWidth: 1 }), ...label];
  });
}

/** The place of a stop that its band has no room for. */
function endOfBand({ band }: Stop, { columns, em }: Grid): Place | undefined {
  const { box } = columns.find(({ index }) => index === band) ?? {};
  if (box === undefined) return undefined;
  const x = box.x + box.width - 0.5 * em;
  return { x, left: x, right: x };
}

/** The badges of the moment's stop, or its point on the lane. */
export function actingBox({ acting }: Story, grid: Grid): Box | undefined {
  return acting && stopBox(acting, grid);
}

export function laneEnds({ stops }: Story, grid: Grid): ReadonlyMap<ProcessId, Box> {
  return new Map(
    stops
      .toSorted((a, b) => a.event - b.event)
      .flatMap((stop) => {
        const box = stopBox(stop, grid);
        return box ? [[stop.process, box]] : [];
      }),
  );
}

function stopBox(stop: Stop, grid: Grid): Box | undefined {
  const place = grid.placeOf(stop);
  if (!place) return undefined;
  const y = grid.yOf(stop.process);
  if (stop.badges.length === 0) return { x: place.x, y, width: 0, height: 0 };
  return boxAt({ x: (place.left + place.right) / 2, y }, { width: place.right - place.left, height: 1.5 * grid.em });
}

/** One word for the crosses of each band. */
export function drawLosses(arrows: readonly DrawnFocus[], grid: Grid, occupied: Occupied): readonly Shape[] {
  const crosses = arrows.flatMap(({ fate, cross, words }) =>
    fate === 'lost' && words === '' && cross ? centreOf(cross) : [],
  );
  const far = (ems(strings.lost) / 2 + 1) * grid.em;
  return grid.columns.flatMap(({ box }) => {
    const own = crosses.filter(({ x }) => x > box.x && x < box.x + box.width);
    const places = [far, -far].flatMap((dx) => own.map(({ x, y }) => ({ x: x + dx, y })));
    return drawWords(strings.lost, places, grid, occupied);
  });
}

/** Places for words above and below a point on a lane, the nearest first. */
export function around({ x, y }: Point, words: string, { em, size, pitch }: Grid, reach = pitch / 2): readonly Point[] {
  const half = (ems(words) / 2 + 0.4) * em;
  return [1.35 * em, 1.7 * em, Math.min(FARTHEST * em, reach)].flatMap((dy) =>
    [0, half - em, em - half, half, -half].flatMap((dx) =>
      [-dy, dy].map((by) => ({ x: Math.min(x + dx, size.width - half), y: y + by })),
    ),
  );
}

/** At the first of the places that covers no arrow, or else no text. */
export function drawWords(
  words: string,
  places: readonly Point[],
  { em }: Grid,
  occupied: Occupied,
  hue: Hue = 'fault',
): readonly Shape[] {
  const boxes = places.map((at) => boxAt(at, sizeOfWords(words, em)));
  const box = claimPlace(boxes, occupied, { mayCoverLines: true });
  if (box === undefined) return [];
  return [rect(box, 5, { fill: soft(hue) }), text(words, centreOf(box), bold(em), hue, 'middle')];
}

function sizeOfWords(words: string, em: number): Size {
  return { width: (ems(words) + 0.6) * em, height: 1.3 * em };
}

export function drawKey({ reader, input }: Story, footer: Box, em: number, occupied: Occupied): readonly Shape[] {
  if (reader.key === undefined || footer.height === 0) return [];
  const key = text(
    withNames(input.content.named, reader.key),
    { x: footer.width + 2 * em, y: centreOf(footer).y },
    plain(em),
    'muted',
  );
  return isClear(key.box, occupied) ? [key] : [];
}
