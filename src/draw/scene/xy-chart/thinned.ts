/** Downsampling and paging, so that the cost of a chart depends on its width and not on the run's length. */

/** Keeps elements that are at least `gap` px after the last kept element of their kind. `elements` must be sorted by x. */
export function spaced<Item>(
  elements: readonly Item[],
  x: (element: Item) => number,
  gap: number,
  kindOf?: (element: Item) => unknown,
): readonly Item[] {
  const last = new Map<unknown, number>();
  return elements.filter((element) => {
    const kind = kindOf?.(element);
    const place = x(element);
    const hasRoom = place - (last.get(kind) ?? -Infinity) >= gap;
    if (hasRoom) last.set(kind, place);
    return hasRoom;
  });
}

/** Downsamples a curve to the first, lowest, highest and last point in each pixel column. */
export function outline<Point>(
  points: readonly Point[],
  x: (point: Point) => number,
  y: (point: Point) => number,
): readonly Point[] {
  const kept: Point[] = [];
  const at = (index: number) => points[index] as Point; // all are within the list
  for (let first = 0, next = 0; first < points.length; first = next) {
    const edge = Math.floor(x(at(first))) + 1;
    let low = first;
    let high = first;
    for (next = first + 1; next < points.length && x(at(next)) < edge; next += 1) {
      if (y(at(next)) < y(at(low))) low = next;
      if (y(at(next)) > y(at(high))) high = next;
    }
    for (const index of new Set([first, Math.min(low, high), Math.max(low, high), next - 1])) kept.push(at(index));
  }
  return kept;
}

/** The visible time window, µs: the page of length `span` that contains `at`, or the whole run if it is shorter. */
export function pageAt(
  at: number,
  duration: number,
  span = 30_000_000,
): { readonly from: number; readonly to: number } {
  const from = Math.max(0, Math.min(Math.floor(at / span) * span, duration - span));
  return { from, to: Math.min(from + span, duration) };
}
