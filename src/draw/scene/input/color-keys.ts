import type { ColorKey, Scene } from '../../../core/scene/scene.ts';
import { isCircle } from '../form-name.ts';

/** Every colour key in a scene. The processes of a hash ring are the keys of their arcs. */
export function colorKeysOf({ cards = {}, layout = 'ring', tree, plots = [] }: Scene): readonly ColorKey[] {
  const cells = Object.values(cards).flatMap(({ rows = [] }) =>
    rows.flatMap((row) => ('cells' in row ? row.cells : [])),
  );
  const ring = isCircle(layout)
    ? [...(layout.arcs ?? Object.keys(layout.circle).map((color) => ({ color }))), ...(layout.points ?? [])]
    : [];
  return [
    ...Object.values(cards),
    ...cells,
    ...ring,
    ...(tree?.blocks ?? []),
    ...plots.flatMap(({ marks }) => marks),
  ].flatMap((one) => (typeof one === 'object' ? (one.color ?? []) : []));
}
