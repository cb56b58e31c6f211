/** What can be pressed in the plain diagram. */

import { least } from 'd3';
import * as strings from '#strings/diagram.ts';
import { present } from '../../core/base/assert.ts';
import {
  type Box,
  centreOf,
  distance,
  distanceToBox,
  distanceToSegment,
  type Point,
} from '../../core/base/geometry.ts';
import { outlineOf } from '../../draw/diagram/space-time/draw-layout.ts';
import type { Layout } from '../../draw/diagram/space-time/layout.ts';
import { middleOf } from '../../draw/diagram/space-time/layout.ts';
import { distanceToTrack, trackThrough } from '../../draw/track.ts';

export interface DiagramPart {
  readonly of: 'lane' | 'dot' | 'arrow' | 'pointer' | 'frame';
  readonly index: number;
}

export interface Handle extends DiagramPart {
  readonly name: string;
  /** A dot's line is its bar, or has no length. A lane is pressed only at its label. */
  readonly points: readonly Point[];
  readonly label: Box | undefined;
}

/** How near a press must be, px. */
export const REACH = 10;

/** In the order of reading: the lanes, each event with its messages, and then the author's frames and arrows. */
export function handlesOf({ content, lanes, dots, arrows, remarks, pointers }: Layout): readonly Handle[] {
  const laneName = (lane: number) => content.lanes[lane]?.text ?? '';
  const joined = (...words: readonly (string | false | undefined)[]) => words.filter(Boolean).join(', ');
  return [
    ...lanes.map(
      ({ label }, index): Handle => ({ of: 'lane', index, name: laneName(index), points: [], label: label?.box }),
    ),
    ...dots.flatMap((dot, place): Handle[] => {
      const number = dots.filter(({ lane }, other) => lane === dot.lane && other <= place).length;
      const name = joined(strings.eventOn(laneName(dot.lane), number), dot.words?.text, !dot.isBlank && dot.stamp);
      const leaving = arrows.flatMap(({ from, lane, words, ending, points, label }, index): Handle[] => {
        if (from !== place) return [];
        const said = joined(
          `${laneName(dot.lane)} → ${laneName(lane)}`,
          words?.text,
          ending === 'lost' && strings.lost,
        );
        return [{ of: 'arrow', index, name: said, points, label: label?.box }];
      });
      return [
        { of: 'dot', index: place, name, points: [dot, dots[dot.barTo ?? -1] ?? dot], label: dot.label?.box },
        ...leaving,
      ];
    }),
    ...remarks.flatMap(({ mark, words, box, label }, index): Handle[] =>
      mark?.kind === 'frame'
        ? [{ of: 'frame', index, name: joined(strings.frame, words.text), points: outlineOf(box), label: label?.box }]
        : [],
    ),
    ...pointers.map(
      ({ words, points, label }, index): Handle => ({
        of: 'pointer',
        index,
        name: joined(strings.pointer, words.text),
        points,
        label: label?.box,
      }),
    ),
  ];
}

export function dotAt({ dots }: Layout, point: Point): Layout['dots'][number] | undefined {
  const nearest = least(dots, (dot) => distance(dot, point));
  return nearest && distance(nearest, point) <= REACH ? nearest : undefined;
}

export function distanceToLane({ lanes }: Layout, lane: number, point: Point): number {
  return distanceToSegment(point, ...present(lanes[lane], 'lane').ends);
}

/** A dot comes before a label, and that before the nearest arrow or bar. */
export function handleAt(layout: Layout, handles: readonly Handle[], point: Point): Handle | undefined {
  const dot = dotAt(layout, point);
  if (dot !== undefined) return handles.find(({ of, index }) => of === 'dot' && layout.dots[index] === dot);
  const far = ({ points, label }: Handle) =>
    Math.min(label && distanceToBox(point, label) < 2 ? 0 : Infinity, distanceToTrack(point, trackThrough(points)));
  const nearest = least(handles, far);
  return nearest && far(nearest) <= REACH ? nearest : undefined;
}

/** The `shift` that moves a part's label by this much on the page. */
export function shiftOf({ unturned }: Layout, { of, points, label }: Handle, by: Point): Point | undefined {
  if (label === undefined) return undefined;
  const [now, origin] = [centreOf(label), middleOf(of === 'dot' ? points.slice(0, 1) : points)];
  return unturned({ x: now.x + by.x - origin.x, y: now.y + by.y - origin.y });
}
