/** Draws labelled frames around groups of processes. A group is split if non-members lie between its members. */

import { present } from '../../../core/base/assert.ts';
import {
  type Box,
  boundsOf,
  centreOf,
  contains,
  cutTo,
  overlaps,
  padded,
  type Size,
} from '../../../core/base/geometry.ts';
import type { ProcessId } from '../../../core/model/scenario.ts';
import { soft } from '../../colors.ts';
import { rect, type Shape, text } from '../../shapes.ts';
import { FONTS, textWidth } from '../../text.ts';
import { passesThrough } from '../../track.ts';
import type { Content } from '../input/content.ts';
import { GROUP_LABEL, groupPadding } from '../layout/arrangement.ts';
import type { Board } from './arrow.ts';
import { isClear, type Occupied } from './labels.ts';

export function drawGroups(groups: Content['groups'], board: Board, occupied: Occupied) {
  const depths: number[] = [];
  const frames = groups.map(({ of }, index) => {
    const inside = groups
      .slice(0, index)
      .flatMap((other, place) =>
        other.of.some((id) => of.includes(id)) ? [present(depths[place], 'group depth')] : [],
      );
    const depth = Math.min(1 + Math.max(0, ...inside), board.needs.groupDepth);
    depths.push(depth);
    return framesAround(of, board).map((box) => cutTo(padded(board.frame, -1), padded(box, groupPadding(depth))));
  });
  const straight = [...board.routes.values()].flatMap(({ waypoints }) => (waypoints.length === 2 ? [waypoints] : []));
  const drawn = groups.map(({ label, hue }, index) => {
    const boxes = frames[index] ?? [];
    const size = { width: textWidth(label, FONTS.strong) + 14, height: GROUP_LABEL };
    const tabs = (label === '' ? [] : boxes).flatMap((frame) => {
      const clear = tabsOf(frame, size, [...board.boxes.values()]).filter((box) => isClear(box, occupied, 1));
      const tab = clear.find((box) => !straight.some((points) => passesThrough(points, padded(box, 6)))) ?? clear[0];
      if (tab !== undefined) occupied.labels.push(tab);
      return tab === undefined
        ? []
        : [
            rect(tab, GROUP_LABEL / 2, { fill: 'surface', stroke: hue, strokeWidth: 1.1 }),
            text(label, centreOf(tab), FONTS.strong, hue, 'middle'),
          ];
    });
    return {
      fills: boxes.map((box) => rect(box, 13, { fill: soft(hue), opacity: 0.4 })),
      outlines: boxes.map((box) => rect(box, 13, { stroke: hue, strokeWidth: 1.1 })),
      tabs,
    };
  });
  const ground: readonly Shape[] = [
    ...drawn.flatMap(({ fills }) => fills),
    ...drawn.flatMap(({ outlines }) => outlines),
  ];
  return { ground, labels: drawn.flatMap(({ tabs }): readonly Shape[] => tabs) };
}

/** Merges members into one frame as long as it overlaps no other card. */
export function framesAround(members: readonly ProcessId[], { boxes }: Pick<Board, 'boxes'>): readonly Box[] {
  const others = [...boxes].flatMap(([id, box]) => (members.includes(id) ? [] : [box]));
  const frames: Box[] = [];
  for (const [id, box] of boxes) {
    if (!members.includes(id)) continue;
    const place = frames.findIndex((frame) => !others.some((other) => overlaps(other, boundsOf([frame, box]))));
    if (place < 0) frames.push(box);
    else frames[place] = boundsOf([frames[place] ?? box, box]);
  }
  return frames;
}

/** Candidate label positions, best first: the frame's top edge, its bottom edge, and between its cards. */
function tabsOf(frame: Box, size: Size, cards: readonly Box[]): readonly Box[] {
  const spare = frame.width - size.width;
  const xs = spare < 24 ? [spare / 2, 0, spare] : [12, spare - 12, spare / 2];
  const between = cards.filter((card) => contains(frame, card)).map(({ y }) => y - frame.y - size.height - 3);
  const ys = [4 - size.height, frame.height - 4, -size.height, frame.height, ...between.reverse()];
  return ys.flatMap((y) => xs.map((x) => ({ x: frame.x + x, y: frame.y + y, ...size })));
}
