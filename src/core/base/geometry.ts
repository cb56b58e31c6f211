/** Points, segments and rectangles in the plane, px. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Size {
  readonly width: number;
  readonly height: number;
}

export interface Box {
  readonly x: number;
  readonly y: number;
  readonly width: number;
  readonly height: number;
}

export function distance(a: Point, b: Point): number {
  return lengthOf(b.x - a.x, b.y - a.y);
}

/** Not `Math.hypot`, which takes ten times as long and differs between engines in the last bit. */
export function lengthOf(x: number, y: number): number {
  return Math.sqrt(x * x + y * y);
}

export function between(a: Point, b: Point, share: number): Point {
  return { x: a.x + (b.x - a.x) * share, y: a.y + (b.y - a.y) * share };
}

/** How near `point` comes to the segment from `a` to `b`. */
export function distanceToSegment(point: Point, a: Point, b: Point): number {
  const x = b.x - a.x;
  const y = b.y - a.y;
  const along = (point.x - a.x) * x + (point.y - a.y) * y;
  const share = along <= 0 ? 0 : Math.min(1, along / (x * x + y * y));
  return lengthOf(a.x + x * share - point.x, a.y + y * share - point.y);
}

/** Whether the segments a–b and c–d cross; a point on a line counts to one side of it, so that a path crosses once. */
export function cross(a: Point, b: Point, c: Point, d: Point): boolean {
  return turn(a, b, c) > 0 !== turn(a, b, d) > 0 && turn(c, d, a) > 0 !== turn(c, d, b) > 0;
}

/** Where two crossing segments meet, as a share of the way from `a` to `b`. */
export function crossingShare(a: Point, b: Point, c: Point, d: Point): number {
  return turn(c, d, a) / (turn(c, d, a) - turn(c, d, b));
}

export function overlaps(a: Box, b: Box): boolean {
  return a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
}

/** Whether the segment from `a` to `b`, which both stand outside, goes through the box: then it cuts one of its diagonals. */
export function crosses({ x, y, width, height }: Box, a: Point, b: Point): boolean {
  const right = x + width;
  const bottom = y + height;
  if ((a.x < x && b.x < x) || (a.x > right && b.x > right)) return false;
  if ((a.y < y && b.y < y) || (a.y > bottom && b.y > bottom)) return false;
  return cross(a, b, { x, y }, { x: right, y: bottom }) || cross(a, b, { x, y: bottom }, { x: right, y });
}

/** How near `point` comes to the box; 0 inside. */
export function distanceToBox(point: Point, box: Box): number {
  const dx = Math.max(box.x - point.x, 0, point.x - box.x - box.width);
  const dy = Math.max(box.y - point.y, 0, point.y - box.y - box.height);
  return lengthOf(dx, dy);
}

/** Positive: c lies to one side of a→b; negative: to the other. */
function turn(a: Point, b: Point, c: Point): number {
  return (b.x - a.x) * (c.y - a.y) - (b.y - a.y) * (c.x - a.x);
}

export function centreOf({ x, y, width, height }: Box): Point {
  return { x: x + width / 2, y: y + height / 2 };
}

export function boxAt({ x, y }: Point, { width, height }: Size): Box {
  return { x: x - width / 2, y: y - height / 2, width, height };
}

/** Larger on every side. */
export function padded({ x, y, width, height }: Box, by: number): Box {
  return { x: x - by, y: y - by, width: width + 2 * by, height: height + 2 * by };
}

/** The smallest box around at least one box. */
export function boundsOf(boxes: readonly Box[]): Box {
  let [left, top, right, bottom] = [Infinity, Infinity, -Infinity, -Infinity];
  for (const { x, y, width, height } of boxes) {
    left = Math.min(left, x);
    top = Math.min(top, y);
    right = Math.max(right, x + width);
    bottom = Math.max(bottom, y + height);
  }
  return { x: left, y: top, width: right - left, height: bottom - top };
}

export function contains(outer: Box, { x, y, width, height }: Box): boolean {
  return x >= outer.x && y >= outer.y && x + width <= outer.x + outer.width && y + height <= outer.y + outer.height;
}

export function nearestIn(box: Box, { x, y }: Point): Point {
  return { x: clamp(x, box.x, box.x + box.width), y: clamp(y, box.y, box.y + box.height) };
}

/** The part of a box that lies inside the frame. */
export function cutTo(frame: Box, box: Box): Box {
  const x = Math.max(frame.x, box.x);
  const y = Math.max(frame.y, box.y);
  const width = Math.min(frame.x + frame.width, box.x + box.width) - x;
  const height = Math.min(frame.y + frame.height, box.y + box.height) - y;
  return { x, y, width: Math.max(0, width), height: Math.max(0, height) };
}

export function clamp(value: number, least: number, most: number): number {
  return Math.max(least, Math.min(most, value));
}

/** The vector of this length at a right angle to the line. */
export function asideOf(start: Point, end: Point, length: number): Point {
  const share = length / (distance(start, end) || 1);
  return { x: (end.y - start.y) * share, y: (start.x - end.x) * share };
}
