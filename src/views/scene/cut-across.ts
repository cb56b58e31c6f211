/** Turns a stroke that the user draws across a figure into a partition: the crossed links and the resulting groups. */

import { cross, distance, type Point, type Size } from '../../core/base/geometry.ts';
import type { ProcessId } from '../../core/model/scenario.ts';

/** The figure's size and the positions of its processes. */
export interface ProcessPositions {
  readonly size: Size;
  readonly processes: readonly ProcessId[];
  readonly places: ReadonlyMap<ProcessId, Point>;
}

export interface CutAcross {
  /** Keys `a-b` of the links that the stroke crosses. */
  readonly crossed: ReadonlySet<string>;
  /** Two or more groups, or empty if the stroke does not separate the processes. */
  readonly groups: ProcessId[][];
}

/** Shorter strokes are ignored as accidental, px. */
const MIN_STROKE_LENGTH = 36;

/** The stroke is extended at both ends, so that it need not start outside the figure. */
export function cutAcross(stroke: readonly Point[], positions: ProcessPositions): CutAcross {
  const first = stroke[0];
  const last = stroke[stroke.length - 1];
  if (first === undefined || last === undefined || distance(first, last) < MIN_STROKE_LENGTH)
    return { crossed: new Set(), groups: [] };
  const path = extendStroke(stroke, first, last, positions);
  const crossed = new Set<string>();
  const { processes, places } = positions;
  processes.forEach((a, index) => {
    for (const b of processes.slice(index + 1)) {
      const from = places.get(a);
      const to = places.get(b);
      if (from !== undefined && to !== undefined && crossings(path, from, to) % 2 === 1) crossed.add(`${a}-${b}`);
    }
  });
  const groups = groupsOf(processes, crossed);
  return { crossed, groups: groups.length > 1 ? groups : [] };
}

/** Counts how often the path crosses a link. An even count leaves both ends on the same side. */
function crossings(path: readonly Point[], a: Point, b: Point): number {
  let count = 0;
  for (let at = 1; at < path.length; at += 1) if (cross(path[at - 1] as Point, path[at] as Point, a, b)) count += 1;
  return count;
}

function extendStroke(
  stroke: readonly Point[],
  first: Point,
  last: Point,
  { size }: ProcessPositions,
): readonly Point[] {
  const far = (size.width + size.height) / distance(first, last);
  const dx = (last.x - first.x) * far;
  const dy = (last.y - first.y) * far;
  return [{ x: first.x - dx, y: first.y - dy }, ...stroke, { x: last.x + dx, y: last.y + dy }];
}

/** The connected components of the uncrossed links, in the order of `processes`. */
function groupsOf(processes: readonly ProcessId[], crossed: ReadonlySet<string>): ProcessId[][] {
  const groups: ProcessId[][] = [];
  const placed = new Set<ProcessId>();
  const joined = (a: ProcessId, b: ProcessId) => !crossed.has(`${a}-${b}`) && !crossed.has(`${b}-${a}`);
  for (const start of processes) {
    if (placed.has(start)) continue;
    const group = [start];
    placed.add(start);
    for (const member of group) {
      for (const other of processes) {
        if (placed.has(other) || !joined(member, other)) continue;
        placed.add(other);
        group.push(other);
      }
    }
    groups.push(processes.filter((id) => group.includes(id)));
  }
  return groups;
}
